/** Follows the leaders of a trial, and measures its outages, its leader changes and one failover. */
import type { NodeId } from '../../consensus/replica.ts';
import {
  AvailabilityTracker,
  getElectionEventKinds,
} from '../../trace/model/elections/availability-tracker.ts';
import { FULL_COVERAGE } from '../../trace/model/coverage/coverage.ts';
import type { EventKind, Nanoseconds, TraceEvent } from '../../trace/model/events.ts';
import { findFailoverPeriod, listElectionsOfPeriod } from '../../trace/model/elections/find-failover.ts';
import {
  cutToWindow,
  isLostInTime,
  isOfSetup,
  listLeaderChanges,
  omitSetup,
  type MeasuredWindow,
} from '../../trace/model/load/measured-window.ts';
import { sumDurationsNs } from '../../trace/model/outages/outage-tracker.ts';
import { omitsNode } from '../../trace/model/faults/links.ts';
import {
  ENDS_IN_OUTAGE,
  ENDS_PARTITIONED,
  ENDS_WITH_OMITTED_NODE,
  ENDS_WITHOUT_QUORUM,
} from '../model/results.ts';
import { FailoverMeter, NO_FAILOVER, type Failover } from './failover.ts';
import type { ElectionRow, OutageRow } from '../../trace/model/queries/rows.ts';
import { toMeasuredValue, type MeasuredValue } from './measured-value.ts';

/** The measures of how long one failover took. */
export const FAILOVER_TIMES: ReadonlySet<string> = new Set(['leaderless', 'election', 'detection', 'outage']);

/**
 * A trial with such a measure stores under this name how often a timeout deposed a leader that had committed and was up and
 * connected, outside the failover that it measured. It stores no 0.
 */
export const DEPOSED_LEADERS = 'deposedLeaders';

/** A trial with a changed rule stores under this name how many nodes stopped on an error. It stores no 0. */
export const FAILED_NODES = 'failedNodes';

/** The events with which a fault takes effect. */
const FAULT_EFFECTS: ReadonlySet<EventKind> = new Set(['fault-started', 'fault-applied']);

export class FailoverMetricsCollector {
  static readonly kinds = getElectionEventKinds(FULL_COVERAGE);
  readonly #detector: AvailabilityTracker;
  readonly #meter = new FailoverMeter();
  readonly #faultsNs: Nanoseconds[] = [];
  readonly #depositionsNs: Nanoseconds[] = [];
  /** When a fault removed a leader. */
  readonly #removalsNs: Nanoseconds[] = [];
  /** The latest leader, while it has that role. */
  #elected: NodeId | null = null;
  /** True if the latest leader has committed. */
  #hasCommitted = false;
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
    if (event.kind === 'role' && event.to === 'leader') this.#hasCommitted = false;
    if (event.kind === 'commit' && event.source === leader) this.#hasCommitted = true;
    this.#noteRemoval(event, leader);
    this.#meter.feed(event);
  }

  /** A leader that a fault already blocks can still be killed or paused. */
  #noteRemoval(event: TraceEvent, leader: NodeId | null): void {
    if (event.kind === 'role' && (event.to === 'leader' || event.source === this.#elected))
      this.#elected = event.to === 'leader' ? event.source : null;
    const isDown =
      (event.kind === 'process-exited' || event.kind === 'process-paused') && event.node === this.#elected;
    const isBlocked = leader !== null && this.#detector.leader === null && FAULT_EFFECTS.has(event.kind);
    if (isDown || isBlocked) this.#removalsNs.push(event.atNs);
  }

  /** @param leader The leader that no fault blocked before the event. */
  #noteDeposition(event: TraceEvent, leader: NodeId | null): void {
    if (event.kind !== 'role' && event.kind !== 'term') return;
    const isFirstStep =
      event.kind === 'role' &&
      (event.to === 'pre-candidate' || (event.to === 'candidate' && event.from !== 'pre-candidate'));
    if (isFirstStep) this.#isByTimeout = event.reasonCode === 'election-timeout';
    if (leader !== null && this.#detector.leader !== leader && this.#isByTimeout && this.#hasCommitted)
      this.#depositionsNs.push(event.atNs);
  }

  get elections(): ElectionRow[] {
    return this.#detector.elections();
  }

  listOutages(endNs: Nanoseconds): OutageRow[] {
    return this.#detector.outages(endNs);
  }

  read(window: MeasuredWindow): Record<string, MeasuredValue> {
    const failover = this.#findFailover(window);
    const { fromNs = Infinity, toNs = null } = failover ?? {};
    const outages = cutToWindow(this.listOutages(window.endNs), window);
    const elections = this.#detector.elections();
    return {
      ...(failover === undefined ? NO_FAILOVER : this.#meter.measure(failover, window.endNs)),
      [DEPOSED_LEADERS]: this.#depositionsNs.filter((atNs) => atNs < fromNs || atNs > (toNs ?? Infinity))
        .length,
      leaderChanges: elections.length === 0 ? null : listLeaderChanges(elections, window).length,
      unavailable: this.#detector.hasStarted ? toOutageTime(outages, window) : null,
      [ENDS_IN_OUTAGE]: Number(outages.some((outage) => outage.toNs === null)),
      [ENDS_WITHOUT_QUORUM]: Number(!this.#detector.hasAnyQuorum),
      [ENDS_PARTITIONED]: Number(this.#detector.cutsOfQuorum.length > 0),
      [ENDS_WITH_OMITTED_NODE]: Number(this.#detector.cutsOfQuorum.some(omitsNode)),
    };
  }

  #findFailover(window: MeasuredWindow): Failover | undefined {
    const { opening, setup } = window;
    const periods = this.#detector
      .leaderless()
      .filter((period) => omitSetup([period], setup).length > 0)
      .filter(({ fromNs }) => isLostInTime(fromNs, window))
      .filter(({ toNs }) => opening !== 'step' || (toNs ?? Infinity) > window.fromNs);
    const rows = this.#detector.elections();
    // A fault that removes a leader before its first commit prolongs the period, but starts a failover of its own.
    const restarts = periods.flatMap((period) => {
      const { electedNs = Infinity } = listElectionsOfPeriod(period, rows)[0] ?? {};
      const removalsNs = this.#removalsNs.filter(
        (atNs) => electedNs <= atNs && atNs < (period.toNs ?? Infinity),
      );
      return [period.fromNs, ...removalsNs].map((fromNs) => ({ fromNs, period }));
    });
    const found = findFailoverPeriod(
      restarts,
      (untilNs) => this.#faultsNs.findLast((atNs) => atNs <= untilNs) ?? 0,
    );
    if (found === undefined) return undefined;
    const { fromNs, period } = found;
    const elections = listElectionsOfPeriod(period, rows).filter(
      (row) => (fromNs === period.fromNs || row.electedNs > fromNs) && !isOfSetup(row, setup),
    );
    const lostTerm = rows.at(elections[0] ? elections[0].number - 2 : -1)?.term ?? 0;
    return { fromNs, toNs: period.toNs, elections, lostTerm };
  }
}

/** @param outages The result of `cutToWindow`. */
export function toOutageTime(
  outages: readonly Pick<OutageRow, 'fromNs' | 'toNs'>[],
  { endNs }: MeasuredWindow,
): MeasuredValue {
  return toMeasuredValue(
    sumDurationsNs(outages, endNs),
    outages.some(({ toNs }) => toNs === null),
  );
}
