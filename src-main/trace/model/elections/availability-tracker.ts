/** Feeds the trackers of elections, leaderless periods and outages, and combines their results. This module does no I/O. */
import type { NodeId } from '../../../consensus/replica.ts';
import { FULL_COVERAGE, hasServerClocks, showsStalls, type Coverage } from '../coverage/coverage.ts';
import type { EventKind, Nanoseconds, TraceEvent } from '../events.ts';
import { affectsMessages, getFaultEffect } from '../faults/effects.ts';
import { getHistoryBoundary } from '../given-logs-start.ts';
import { OutageTracker } from '../outages/outage-tracker.ts';
import { WriteWaitTracker } from '../outages/write-waits.ts';
import { ROUND_TRIPS } from '../protocols/round-trips.ts';
import type { ElectionRow, LeaderlessPeriodRow, OutageRow } from '../queries/rows.ts';
import { readHeartbeatNs } from '../state/pending-entries.ts';
import { ElectionTracker } from './election-tracker.ts';
import { LEADERLESS_TIME_EVENT_KINDS, LeaderlessTimeTracker } from './leaderless.ts';
import { LeaderlessPeriods, type LastElectionState } from './leaderless-periods.ts';
import { LOGGED_LEADERLESS_EVENT_KINDS, LoggedLeaderlessTracker } from './logged-leaderless.ts';
import { readQuorums } from '../quorums.ts';

/** The kinds of events that the availability tracker processes. */
export const ELECTION_EVENT_KINDS: ReadonlySet<EventKind> = new Set<EventKind>([
  ...LEADERLESS_TIME_EVENT_KINDS,
  'tally',
]);

/** Returns the kinds of events that the availability tracker needs for a trace. */
export function getElectionEventKinds(coverage: Coverage): ReadonlySet<EventKind> {
  const more = hasServerClocks(coverage) ? LOGGED_LEADERLESS_EVENT_KINDS : (['operator'] as const);
  return new Set([...ELECTION_EVENT_KINDS, ...more]);
}

/** True for a command other than the start or the end of the history that builds given logs. */
export function isUnrelatedCommand(event: TraceEvent): boolean {
  return event.kind === 'operator' && getHistoryBoundary(event) === undefined;
}

/** While given logs are built, the trackers learn only which nodes are up. */
const MEMBER_EVENT_KINDS: ReadonlySet<EventKind> = new Set<EventKind>([
  'run-started',
  'node-started',
  'node-stopped',
  'process-exited',
  'configuration',
]);

/** In a run from a history and server logs, true for the history's events. Faults from logs have `via`. */
function isFromHistory(event: TraceEvent): boolean {
  if (event.kind === 'fault-started' || event.kind === 'fault-ended') return event.via === undefined;
  return event.kind === 'invoke' || event.kind === 'complete';
}

const NEEDED_MESSAGES = [...ROUND_TRIPS.contact, ...ROUND_TRIPS.proposal].flat();

/**
 * Elections and leaderless periods that were already computed, for a part of the run whose events may have
 * been discarded.
 */
export interface StoredElectionRows {
  readonly elections: readonly ElectionRow[];
  readonly leaderless: readonly LeaderlessPeriodRow[];
  readonly outages?: readonly OutageRow[];
  /**
   * The time up to which the stored rows are complete. Elections and leaderless periods that started earlier
   * are taken from these rows instead of being recomputed.
   */
  readonly beforeNs: Nanoseconds;
}

const NO_STORED_ROWS: StoredElectionRows = { elections: [], leaderless: [], beforeNs: 0 };

/** Finds elections, leaderless periods and outages. Pass the events ordered by (atNs, source, incarnation, seq). */
export class AvailabilityTracker {
  readonly #coverage: Coverage;
  readonly #heartbeatNs: Nanoseconds;
  readonly #leaderless: LeaderlessTimeTracker;
  readonly #elections: ElectionTracker;
  readonly #unrelatedFaults = new Set<string>();
  readonly #periods: LeaderlessPeriods;
  readonly #waits: WriteWaitTracker;
  readonly #outages: OutageTracker;
  #isBuildingLogs = false;

  /** @param options The options with which the run started. They may come from an untrusted trace. */
  constructor(
    options: object = {},
    { elections, leaderless, outages = [], beforeNs }: StoredElectionRows = NO_STORED_ROWS,
    coverage: Coverage = FULL_COVERAGE,
  ) {
    const quorums = readQuorums(options);
    this.#coverage = coverage;
    this.#heartbeatNs = readHeartbeatNs(options);
    this.#leaderless = new LeaderlessTimeTracker(quorums.commit, this.#heartbeatNs);
    this.#elections = new ElectionTracker(elections, quorums.elect, coverage, this.#heartbeatNs);
    this.#periods = new LeaderlessPeriods(leaderless, beforeNs);
    this.#waits = new WriteWaitTracker(this.#leaderless, options);
    this.#outages = new OutageTracker(this.#waits, outages, beforeNs);
  }

  /** The leader that no fault blocks, or null if there is none. */
  get leader(): NodeId | null {
    return this.#leaderless.leader;
  }

  /** True if any running node can exchange messages with a quorum. */
  get hasAnyQuorum(): boolean {
    return this.#leaderless.hasAnyQuorum;
  }

  get cutsOfQuorum(): LeaderlessTimeTracker['cutsOfQuorum'] {
    return this.#leaderless.cutsOfQuorum;
  }

  /** The number of waits for a commit that were long enough to be stalls. */
  get longWaits(): number {
    return this.#waits.ended.length;
  }

  /** True once a leader was elected or, in basic Paxos, the nodes are up. There are no outages before that. */
  get hasStarted(): boolean {
    return this.#waits.hasStarted;
  }

  feed(event: TraceEvent): void {
    if (event.kind === 'operator') return this.#noteCommand(event);
    if (this.#isBuildingLogs && !MEMBER_EVENT_KINDS.has(event.kind)) return;
    if (this.#coverage.alignment !== undefined && isFromHistory(event)) return;
    if (this.#isUnrelatedFault(event)) return this.#waits.feedUnrelatedFault(event);
    const { isAwaited, sinceNs: lostNs } = this.#leaderless;
    this.#measureLeaderless(event);
    this.#elections.feed(event, { lostNs, isAwaited, canCommit: this.leader === event.source });
  }

  /** The first election after the history of given logs is the first of the run. */
  #noteCommand(event: TraceEvent): void {
    const boundary = getHistoryBoundary(event);
    if (boundary !== undefined) this.#isBuildingLogs = boundary === 'start';
    if (boundary === 'end') this.#elections.startAt(event.atNs);
  }

  /** A fault on messages that neither commits nor heartbeats need must not date, excuse or end an outage. */
  #isUnrelatedFault(event: TraceEvent): boolean {
    if (event.kind === 'fault-started' && !affectsMessages(getFaultEffect(event), NEEDED_MESSAGES))
      this.#unrelatedFaults.add(event.fault);
    const isChange =
      event.kind === 'fault-started' || event.kind === 'fault-lifted' || event.kind === 'fault-ended';
    return isChange && this.#unrelatedFaults.has(event.fault);
  }

  #measureLeaderless(event: TraceEvent): void {
    const { clusterSize, commits } = this.#coverage;
    if (event.kind === 'run-started' && event.logs !== undefined)
      this.#elections.logged = new LoggedLeaderlessTracker(
        event.nodes,
        event.logs,
        clusterSize === undefined,
      );
    const { logged } = this.#elections;
    if (logged !== undefined) return logged.feed(event);
    // A pending write prolongs a leaderless period until the next commit, which the trace may never show.
    if (event.kind !== 'invoke' || commits !== 'none') this.#leaderless.feed(event);
    if (showsStalls(this.#coverage)) this.#waits.feed(event);
  }

  /** Returns the elections in term order. The same array is returned until something changes. */
  elections(): ElectionRow[] {
    return this.#elections.rows();
  }

  /**
   * Returns the periods in which no leader could commit, in order. The same array is returned until something
   * changes.
   */
  leaderless(): LeaderlessPeriodRow[] {
    const elections = this.elections();
    const { logged } = this.#elections;
    if (logged !== undefined) {
      const unelected = { interruptions: logged.listPeriodsWithoutElection(), sinceNs: null, lost: null };
      const afterSetup = elections.filter(({ event }) => !logged.isPartOfSetup(event));
      return this.#periods.rows(afterSetup, unelected, 'over');
    }
    return this.#periods.rows(elections, this.#leaderless, this.#judgeLastElection());
  }

  #judgeLastElection(): LastElectionState {
    const leader = this.#elections.findUncommittedLeader();
    if (leader === undefined) return 'over';
    if (!leader.hasEnded) return 'awaiting-commit';
    if (this.#leaderless.sinceNs !== null) return 'failed';
    // A scenario can end as soon as a leader is elected, which leaves it no time to commit.
    return leader.exitedAfterNs <= this.#heartbeatNs ? 'over' : 'awaiting-commit';
  }

  /**
   * Returns the times in which the cluster could not commit, in order.
   *
   * @param nowNs The current time, if it is later than the last event. A cluster that hangs records few events.
   */
  outages(nowNs: Nanoseconds = 0): OutageRow[] {
    this.#waits.advanceTo(nowNs);
    return this.#outages.rows(this.leaderless());
  }

  /**
   * Finalizes the elections that ended before `beforeNs` and frees the data that only they need. This limits
   * memory use in long runs.
   */
  forget(beforeNs: Nanoseconds): void {
    this.#elections.forget(beforeNs);
  }
}
