/** Cuts a run into periods in which the faults, the leader and the setup stay the same, and loads their writes. */
import { parseRecordedCommand } from '../../trace/model/commands/parse-recorded-command.ts';
import type { WriteTimings } from '../../trace/model/queries/queries.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import type { FaultRow } from '../../trace/model/queries/rows.ts';
import { findUncoveredIntervals, type TimeInterval } from '../../trace/model/time-intervals.ts';
import { isActiveAt, type RunRows } from '../summary/find-incidents.ts';

export interface Write {
  readonly atNs: number;
  /** The time of the cluster's answer, by which writes are compared. */
  readonly ns: number;
  /** How long it waited for a free client before `atNs`. */
  readonly queuedNs: number;
  readonly isAnswered: boolean;
  readonly client: string | null;
  /** The member that answered it. */
  readonly node: string | null;
  /** The number of writes that this one represents in a sample. */
  readonly weight: number;
  /** False if it spent most of its time in later periods, so that it is no evidence about its own. */
  readonly isOwn: boolean;
}

/** The workload, options and members from one change to the next. Only periods with one setup are compared. */
interface Setup {
  readonly fromNs: number;
  /** Undefined if the trace does not record it, as in a client history. */
  readonly workload: { readonly clients: number; readonly perSecond?: number } | undefined;
}

export interface Period extends TimeInterval {
  readonly setup: Setup;
  readonly leader: string | undefined;
  readonly faults: readonly FaultRow[];
  /** The writes that were invoked in it, in that order, except those that ran into an outage. */
  readonly writes: readonly Write[];
  /** The slowest writes. Unlike `writes`, these are never a sample. */
  readonly slowest: readonly Write[];
}

/** About this many operations are read per period, and fewer in a run with very many periods. */
const [SAMPLE_MAX, SAMPLE_MIN, ALL_SAMPLES_MAX] = [1_000, 200, 40_000];
const RANGES_PER_QUERY = 200;
const COMMANDS_MAX = 5_000;
/** A write that has waited this long was slow, whatever happened next. */
const LONG_WAIT_NS = 500e6;
const SETUP_COMMANDS =
  /^(workload|set-options|change-membership|add-node|remove-node|promote|demote|leave-joint)$/;

/** True if the command has a lasting effect, although it starts no fault. */
export function changesSetup(command: object): boolean {
  return 'kind' in command && SETUP_COMMANDS.test(String(command.kind));
}

/** Returns the periods in time order. The start-up, outages and discarded times are gaps between them. */
export async function loadPeriods(ask: TraceQueryFunction, run: RunRows): Promise<Period[]> {
  const { info, faults, elections } = run;
  const { setups, endNs } = await loadSetups(ask, info.durationNs);
  const gaps = [...run.periods, ...run.stalls, ...info.forgotten]
    .map(({ fromNs, toNs }) => ({ fromNs, toNs: toNs ?? Infinity }))
    .sort((a, b) => a.fromNs - b.fromNs);
  const cuts = [
    ...new Set([
      ...faults.flatMap(({ fromNs, toNs }) => [fromNs, toNs ?? endNs]),
      ...setups.map(({ fromNs }) => fromNs),
      ...elections.map(({ electedNs }) => electedNs),
    ]),
  ].sort((a, b) => a - b);
  const startNs = info.coverage.roles === 'full' ? (elections[0]?.electedNs ?? 0) : 0;
  const ranges = findUncoveredIntervals(gaps, { fromNs: startNs, toNs: endNs }).flatMap(({ fromNs, toNs }) =>
    [fromNs, ...cuts.filter((ns) => fromNs < ns && ns < toNs)].map((ns, at, starts) => ({
      fromNs: ns,
      toNs: starts[at + 1] ?? toNs,
    })),
  );
  const limit = Math.round(Math.min(Math.max(ALL_SAMPLES_MAX / ranges.length, SAMPLE_MIN), SAMPLE_MAX));
  const timings: WriteTimings[] = [];
  for (let at = 0; at < ranges.length; at += RANGES_PER_QUERY)
    timings.push(
      ...(await ask('writeTimings', { ranges: ranges.slice(at, at + RANGES_PER_QUERY), limit })).timings,
    );
  return ranges.map((range, at) => {
    const gapNs = gaps.find(({ fromNs }) => fromNs >= range.toNs)?.fromNs ?? Infinity;
    const list = (some?: WriteTimings): Write[] => (some ? listWrites(some, range.toNs, gapNs, endNs) : []);
    const [writes, slowest] = [list(timings[at]), timings[at]?.slowest];
    return {
      ...range,
      setup: setups.findLast(({ fromNs }) => fromNs <= range.fromNs) ?? setups[0],
      leader: elections.findLast(({ electedNs }) => electedNs <= range.fromNs)?.leader,
      faults: faults.filter((fault) => isActiveAt(fault, range.fromNs)),
      writes,
      slowest: slowest ? list(slowest) : writes,
    };
  });
}

function listWrites(timings: WriteTimings, toNs: number, gapNs: number, endNs: number): Write[] {
  const writes: Write[] = [];
  for (const [at, atNs] of timings.invokedNs.entries()) {
    const ns = timings.tookNs[at] ?? endNs - atNs;
    const isAnswered = timings.isAnswered[at] === true;
    const isCutOff = !isAnswered && atNs + ns >= endNs && endNs - atNs < 4 * LONG_WAIT_NS;
    const isOwn = toNs - atNs >= Math.min(ns / 2, LONG_WAIT_NS);
    const queuedNs = timings.queuedNs[at] ?? 0;
    const [client = null, node = null] = [timings.clients[at], timings.nodes[at]];
    if (atNs + ns <= gapNs && !isCutOff)
      writes.push({ atNs, ns, queuedNs, isAnswered, client, node, weight: timings.weight, isOwn });
  }
  return writes;
}

/** `endNs` is when the clients stopped, or the time after which the setup is unknown. */
async function loadSetups(
  ask: TraceQueryFunction,
  durationNs: number,
): Promise<{ setups: [Setup, ...Setup[]]; endNs: number }> {
  const range = { fromNs: 0, toNs: durationNs + 1, limit: COMMANDS_MAX };
  const { events, total } = await ask('events', { ...range, filter: { kinds: ['operator'] } });
  const setups: [Setup, ...Setup[]] = [{ fromNs: 0, workload: undefined }];
  for (const { event } of events) {
    if (event.kind !== 'operator' || event.refused !== undefined) continue;
    const command = parseRecordedCommand(event.command);
    if (command?.kind === 'end') return { setups, endNs: event.atNs };
    if (changesSetup(event.command))
      setups.push({
        fromNs: event.atNs,
        workload: command?.kind === 'workload' ? command : setups.at(-1)?.workload,
      });
  }
  return { setups, endNs: total > events.length ? (events.at(-1)?.event.atNs ?? 0) : durationNs };
}
