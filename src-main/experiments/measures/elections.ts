/**
 * Measures each phase of a leader failover, using the same phase boundaries as the elections table in a
 * trace.
 */
import type { NodeId, Term } from '../../consensus/replica.ts';
import {
  AvailabilityTracker,
  getElectionEventKinds,
} from '../../trace/model/elections/availability-tracker.ts';
import { FULL_COVERAGE } from '../../trace/model/coverage/coverage.ts';
import type { Nanoseconds, TraceEvent } from '../../trace/model/events.ts';
import { findFailoverPeriod, listElectionsOfPeriod } from '../../trace/model/elections/find-failover.ts';
import { sumDurationsNs } from '../../trace/model/outages/outage-tracker.ts';
import type { ElectionRow, LeaderlessPeriodRow } from '../../trace/model/queries/rows.ts';
import type { IncrementalMetricCollector, MeasuredValue } from './metric-collector.ts';
import { omitsNode } from '../../trace/model/faults/links.ts';
import {
  ENDS_IN_OUTAGE,
  ENDS_PARTITIONED,
  ENDS_WITH_OMITTED_NODE,
  ENDS_WITHOUT_QUORUM,
} from '../model/results.ts';

/** The measures of how long one failover took. */
export const FAILOVER_TIMES: ReadonlySet<string> = new Set([
  'leaderless',
  'election',
  'detection',
  'downtime',
  'outage',
]);

/**
 * A trial with such a measure stores under this name how often a timeout deposed a leader that was up and connected,
 * outside the failover that it measured. It stores no 0.
 */
export const DEPOSED_LEADERS = 'deposedLeaders';

const NOTHING = {
  leaderless: null,
  election: null,
  detection: null,
  campaign: null,
  firstCommit: null,
  downtime: null,
  splitVotes: null,
  termsWithoutLeader: null,
} as const satisfies Record<string, MeasuredValue>;

export class FailoverMetricsCollector implements IncrementalMetricCollector {
  readonly kinds = getElectionEventKinds(FULL_COVERAGE);
  readonly #detector: AvailabilityTracker;
  /** The nodes that were candidates in each term, and when the first of them became one. */
  readonly #candidates = new Map<Term, { readonly firstNs: Nanoseconds; readonly nodes: Set<NodeId> }>();
  readonly #won = new Set<Term>();
  readonly #faultsNs: Nanoseconds[] = [];
  readonly #depositionsNs: Nanoseconds[] = [];
  /** True if the latest election was started by a timer, and not by a command. */
  #isByTimeout = false;

  constructor(options: object) {
    this.#detector = new AvailabilityTracker(options);
  }

  feed(event: TraceEvent): void {
    const { leader } = this.#detector;
    this.#detector.feed(event);
    this.#noteDeposition(event, leader);
    if (event.kind === 'fault-started') this.#faultsNs.push(event.atNs);
    if (event.kind !== 'role') return;
    const { source, term } = event;
    if (event.to === 'leader') this.#won.add(term);
    if (event.to !== 'candidate') return;
    const candidates = this.#candidates.get(term);
    if (candidates === undefined)
      this.#candidates.set(term, { firstNs: event.atNs, nodes: new Set([source]) });
    else candidates.nodes.add(source);
  }

  /** @param leader The leader that no fault blocked before the event. */
  #noteDeposition(event: TraceEvent, leader: NodeId | null): void {
    if (event.kind !== 'role' && event.kind !== 'term') return;
    const isFirstStep =
      event.kind === 'role' &&
      (event.to === 'pre-candidate' || (event.to === 'candidate' && event.from !== 'pre-candidate'));
    if (isFirstStep) this.#isByTimeout = event.reasonCode === 'election-timeout';
    if (leader !== null && this.#detector.leader !== leader && this.#isByTimeout)
      this.#depositionsNs.push(event.atNs);
  }

  read(endNs: Nanoseconds): Record<string, MeasuredValue> {
    const period = findFailoverPeriod(
      this.#detector.leaderless(),
      (untilNs) => this.#faultsNs.findLast((atNs) => atNs <= untilNs) ?? 0,
    );
    const { fromNs = Infinity, toNs = null } = period ?? {};
    const outages = this.#detector.outages(endNs);
    const elections = this.#detector.elections().length;
    return {
      ...(period === undefined ? NOTHING : this.#readFailover(period, endNs)),
      [DEPOSED_LEADERS]: this.#depositionsNs.filter((atNs) => atNs < fromNs || atNs > (toNs ?? Infinity))
        .length,
      leaderChanges: elections === 0 ? null : elections - 1,
      unavailable: this.#detector.hasStarted ? sumDurationsNs(outages, endNs) / 1e6 : null,
      [ENDS_IN_OUTAGE]: Number(outages.some((outage) => outage.toNs === null)),
      [ENDS_WITHOUT_QUORUM]: Number(!this.#detector.hasAnyQuorum),
      [ENDS_PARTITIONED]: Number(this.#detector.cutsOfQuorum.length > 0),
      [ENDS_WITH_OMITTED_NODE]: Number(this.#detector.cutsOfQuorum.some(omitsNode)),
    };
  }

  /**
   * Returns the duration of the last leaderless period caused by a fault, and of each phase of the election
   * in it. A duration that was incomplete when the trial ended is reported as a lower bound.
   */
  #readFailover(
    period: LeaderlessPeriodRow,
    endNs: Nanoseconds,
  ): Record<keyof typeof NOTHING, MeasuredValue> {
    const { fromNs, toNs } = period;
    const lasted = { atLeast: (endNs - fromNs) / 1e6 };
    const leaderless = toNs === null ? lasted : (toNs - fromNs) / 1e6;
    const rows = this.#detector.elections();
    const own = listElectionsOfPeriod(period, rows);
    const row = own.at(-1);
    const lostTerm = rows.at(own[0] ? own[0].number - 2 : -1)?.term ?? 0;
    const waitedMs = this.#detector.waitedMs(endNs);
    const downtime = row?.downtimeMs ?? (toNs === null && waitedMs > 0 ? { atLeast: waitedMs } : null);
    if (row !== undefined) {
      const contested = this.#contested(lostTerm, row.term, row.electedNs);
      const splitVotes = own.reduce((sum, election) => sum + election.splitVotes, 0);
      return { leaderless, downtime, ...partsOf(row), ...contested, splitVotes };
    }
    if (toNs !== null) return { ...NOTHING, leaderless };
    const contested = this.#contested(lostTerm, Infinity, Infinity);
    return { ...NOTHING, leaderless, election: lasted, downtime, ...contested };
  }

  /**
   * Counts the terms strictly between `from` and `to` that began by `untilNs` and had no winner. An isolated node
   * can reach such a term long after the election.
   */
  #contested(from: Term, to: Term, untilNs: Nanoseconds): { splitVotes: number; termsWithoutLeader: number } {
    let splitVotes = 0;
    let termsWithoutLeader = 0;
    for (const [term, { firstNs, nodes }] of this.#candidates) {
      if (term <= from || term >= to || firstNs > untilNs || this.#won.has(term)) continue;
      termsWithoutLeader++;
      if (nodes.size > 1) splitVotes++;
    }
    return { splitVotes, termsWithoutLeader };
  }
}

function partsOf({ detectionMs, campaignMs, firstCommitMs }: ElectionRow) {
  return {
    election: detectionMs + campaignMs,
    detection: detectionMs,
    campaign: campaignMs,
    firstCommit: firstCommitMs,
  };
}
