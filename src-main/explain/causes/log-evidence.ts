/** Loads what the server logs show around an incident, and answers the questions that the rules ask. */
import { listVoters } from '../../consensus/members.ts';
import type { NodeId } from '../../consensus/replica.ts';
import type {
  EventOf,
  EventKind,
  MemberLog,
  Nanoseconds,
  ServerWarningKind,
  TraceEvent,
} from '../../trace/model/events.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import type { ElectionRow, FaultRow } from '../../trace/model/queries/rows.ts';
import { countToleratedFailures, readQuorums } from '../../trace/model/quorums.ts';
import type { ServerWarning } from '../../trace/model/server-warnings.ts';
import { getSystemFamily, type SystemFamily } from './system-family.ts';
import { WINDOW_NS } from './time-windows.ts';
import { loadIfFew, loadRunEvents, type RunEvents } from './run-events.ts';
import { getVotersAt, type VoterHistory } from './voter-history.ts';

export interface DiagnosedRun {
  readonly info: TraceInfo;
  /** Undefined if the run is not from server logs, or was imported by an earlier version. */
  readonly logs: readonly MemberLog[] | undefined;
  readonly elections: readonly ElectionRow[];
  readonly faults: readonly FaultRow[];
  readonly voters: VoterHistory;
  /** The types of message that a fault is limited to, and that the run never sent. */
  readonly unsentMessages: readonly string[];
}

/** A burst of warnings with the interval that it covers. */
export type Warning = ServerWarning & { readonly fromNs: Nanoseconds; readonly toNs: Nanoseconds };

/** Returns the member that a failed snapshot transfer was for, or null if the sender's line names no known member. */
export function getSnapshotReceiver({ source, peer, isReceiver }: ServerWarning): NodeId | null {
  return isReceiver ? source : (peer ?? null);
}

/** The limit on the events that are loaded on each side of the start of an incident. */
const EVENTS_MAX = 400;
const KINDS: EventKind[] = ['role', 'term', 'leader', 'transfer', 'link', 'node-started', 'process-paused'];

export async function loadLogEvidence(
  ask: TraceQueryFunction,
  run: DiagnosedRun,
  atNs: Nanoseconds,
): Promise<LogEvidence> {
  return new LogEvidence(run, atNs, await loadRunEvents(ask, run), [
    ...(await loadEventsAround(ask, run, KINDS, atNs, WINDOW_NS.loaded)),
    // Refused votes have their own limit, because a member that is cut off causes very many.
    ...(await loadEventsAround(ask, run, ['refuse'], atNs, WINDOW_NS.missingMember)),
  ]);
}

/**
 * Returns the events that are nearest to a time, in order.
 *
 * @param run The ranges of a run's incidents overlap, so rare events are loaded only once for each such object.
 */
export async function loadEventsAround(
  ask: TraceQueryFunction,
  run: object,
  kinds: EventKind[],
  atNs: Nanoseconds,
  withinNs: Nanoseconds,
): Promise<TraceEvent[]> {
  const middleNs = Math.max(Math.round(atNs), 0);
  const [fromNs, toNs] = [Math.max(middleNs - withinNs, 0), middleNs + withinNs];
  const all = (await loadIfFew(ask, run, kinds))?.map(({ event }) => event);
  if (all)
    return [
      ...all.filter((event) => fromNs <= event.atNs && event.atNs < middleNs).slice(-EVENTS_MAX),
      ...all.filter((event) => middleNs <= event.atNs && event.atNs < toNs).slice(0, EVENTS_MAX),
    ];
  const query = { limit: EVENTS_MAX, filter: { kinds } };
  const before = await ask('events', { ...query, fromNs, toNs: middleNs, newestFirst: true });
  const after = await ask('events', { ...query, fromNs: middleNs, toNs });
  return [...before.events.toReversed(), ...after.events].map(({ event }) => event);
}

export class LogEvidence {
  readonly run: DiagnosedRun;
  readonly family: SystemFamily;
  /** The voters when the incident began. */
  readonly voters: readonly NodeId[];
  readonly #whole: RunEvents;
  readonly #events: readonly TraceEvent[];

  constructor(run: DiagnosedRun, atNs: Nanoseconds, whole: RunEvents, events: readonly TraceEvent[]) {
    this.run = run;
    this.voters = listVoters(getVotersAt(run, atNs));
    this.family = getSystemFamily(run.info);
    this.#whole = whole;
    this.#events = events;
  }

  /** Returns the warnings whose interval overlaps the given one, optionally only those of one member. */
  warnings(kinds: readonly ServerWarningKind[], fromNs: number, toNs: number, by?: NodeId): Warning[] {
    return this.#whole.warnings.filter(
      (one) =>
        one.fromNs <= toNs &&
        one.toNs >= fromNs &&
        kinds.includes(one.about) &&
        (by === undefined || one.source === by),
    );
  }

  events<Kind extends EventKind>(kind: Kind, fromNs: number, toNs: number, by?: NodeId): EventOf<Kind>[] {
    return this.#events.filter(
      (one): one is EventOf<Kind> =>
        one.kind === kind &&
        fromNs <= one.atNs &&
        one.atNs <= toNs &&
        (by === undefined || one.source === by),
    );
  }

  exits(node: NodeId, fromNs: number, toNs: number): EventOf<'process-exited'>[] {
    return this.#whole.exits.filter((one) => one.node === node && fromNs <= one.atNs && one.atNs <= toNs);
  }

  /** Returns the crash or shutdown from which the member had not recovered at that time. */
  outageAt(node: NodeId, atNs: number): FaultRow | undefined {
    return this.run.faults.findLast(
      ({ type, targets, fromNs, toNs }) =>
        ['crash', 'stop', 'kill'].includes(type) &&
        targets.includes(node) &&
        fromNs <= atNs &&
        atNs < (toNs ?? Infinity),
    );
  }

  /** True if the member itself wrote a line in this interval. False proves nothing. */
  hasLogged(node: NodeId, fromNs: number, toNs: number): boolean {
    const isIn = (atNs: number): boolean => fromNs <= atNs && atNs <= toNs;
    return (
      this.#events.some(({ source, via, atNs }) => source === node && via === 'log' && isIn(atNs)) ||
      this.#whole.warnings.some(
        (one) => one.source === node && (isIn(one.toNs) || isIn(one.toNs - one.forNs)),
      )
    );
  }

  /** True if the input has any log of the member. */
  hasLog(node: NodeId): boolean {
    return this.run.logs?.some((one) => one.node === node) ?? this.hasLogged(node, -Infinity, Infinity);
  }

  /** True if the member's own log covers that time, and would show an election that it starts. */
  showsRoles(node: NodeId, atNs: number): boolean {
    return (
      this.run.logs?.some(
        (one) => one.node === node && one.shows !== 'warnings' && one.fromNs <= atNs && atNs <= one.toNs,
      ) ??
      (this.hasLogged(node, -Infinity, atNs) && this.hasLogged(node, atNs, Infinity))
    );
  }

  /** The number of members that can fail without costing the quorum, as far as the members are known. */
  get tolerated(): number {
    return Math.max(countToleratedFailures(this.voters.length, readQuorums(this.run.info.options)), 1);
  }
}
