/** Decides which time of a run its results describe. The manual's page `measures.md` gives the rules. */
import { isFirstElection } from '../elections/find-failover.ts';
import type { Nanoseconds } from '../events.ts';
import type { ElectionRow, OutageRow } from '../queries/rows.ts';
import type { TimeInterval } from '../time-intervals.ts';
import { joinOutages } from '../outages/join-outages.ts';
import type { CommandHistory } from './command-history.ts';
import type { ClientRecord } from './client-record.ts';
import type { WindowOpening } from '../../../text/measured-time.ts';

type Span = Pick<OutageRow, 'fromNs' | 'toNs'>;

/** A failover that begins later than this after a transfer or a campaign has another cause. */
const PLACEMENT_NS = 1e9;

export interface MeasuredWindow extends TimeInterval {
  readonly opening: WindowOpening;
  /** The last step or, without one, the end of the trace. Whatever has not ended is counted up to this time. */
  readonly endNs: Nanoseconds;
  /** True if the step `measure: stop` closed the window. */
  readonly isStopped: boolean;
  /** The times in which a leader was placed before the clients started. They are neither outages nor leader changes. */
  readonly setup: readonly TimeInterval[];
}

/** @param latestNs The time of the latest event. */
export function findMeasuredWindow(
  { history, operations }: ClientRecord,
  outageRows: readonly Span[],
  latestNs: Nanoseconds,
  elections: readonly ElectionRow[] = [],
): MeasuredWindow {
  const firstInvokedNs = operations.length > 0 ? operations.getInvokedNs(0) : Infinity;
  const { marks, end, faultsNs, isFirstFaultScripted, beginNs } = history;
  const endNs = end?.atNs ?? latestNs;
  const outages = joinOutages(outageRows, endNs).filter(({ fromNs }) => fromNs <= endNs);
  const stepsEndNs = outages.reduce(
    (latest, { toNs }) => Math.max(latest, Math.min(toNs ?? endNs, endNs)),
    endNs - (end?.pauseNs ?? 0),
  );
  const toNs = marks.stop ?? stepsEndNs;
  const faultNs = faultsNs.find((atNs) => isFirstFaultScripted && atNs <= toNs);
  return {
    fromNs: Math.min(marks.start ?? faultNs ?? beginNs, toNs),
    toNs,
    opening: marks.start === undefined ? (faultNs === undefined ? 'run' : 'fault') : 'step',
    endNs,
    isStopped: marks.stop !== undefined,
    setup: findSetup(history, outages, elections, Math.min(history.firstWorkloadNs, firstInvokedNs), endNs),
  };
}

/** In a run without clients, a transfer is the subject, and no set-up. */
function findSetup(
  { leaderChoices, faultsNs }: CommandHistory,
  outages: readonly Span[],
  elections: readonly ElectionRow[],
  clientsNs: Nanoseconds,
  endNs: Nanoseconds,
): TimeInterval[] {
  if (clientsNs > endNs) return [];
  return leaderChoices.flatMap(({ atNs, node }) => {
    const election = elections.find(({ electedNs }) => electedNs >= atNs);
    if (atNs > clientsNs || election === undefined || isFirstElection(election)) return [];
    const { leader, previousLeader, startedNs, electedNs } = election;
    if (leader !== node || previousLeader === node || startedNs < atNs || startedNs > atNs + PLACEMENT_NS)
      return [];
    const outage = outages.find(({ fromNs, toNs }) => fromNs <= startedNs && startedNs < (toNs ?? Infinity));
    const faultNs = faultsNs.find((ns) => ns >= electedNs) ?? Infinity;
    const toNs = Math.min(outage ? (outage.toNs ?? Infinity) : electedNs, faultNs);
    return toNs <= endNs ? { fromNs: startedNs, toNs } : [];
  });
}

/** Removes the set-up from outages or leaderless periods. A time of the set-up always begins with an outage. */
export function omitSetup<Row extends Span>(rows: readonly Row[], setup: readonly TimeInterval[]): Row[] {
  return rows.flatMap((row) => {
    const time = setup.find(({ fromNs, toNs }) => fromNs <= row.fromNs && row.fromNs < toNs);
    if (time === undefined) return [row];
    return row.toNs !== null && row.toNs <= time.toNs ? [] : [{ ...row, fromNs: time.toNs }];
  });
}

/** Returns the parts of the outages that lie in the window. An outage that had not ended at the last step stays open. */
export function cutToWindow<Row extends Span>(rows: readonly Row[], window: MeasuredWindow): Row[] {
  return omitSetup(rows, window.setup).flatMap((row) => {
    const toNs = row.toNs ?? Infinity;
    if (row.fromNs > window.toNs || (toNs <= window.fromNs && row.fromNs < window.fromNs)) return [];
    const isOpen = toNs > window.endNs && window.toNs === window.endNs;
    const fromNs = Math.max(row.fromNs, window.fromNs);
    return { ...row, fromNs, toNs: isOpen ? null : Math.min(toNs, window.toNs) };
  });
}

export function isOfSetup(
  { electedNs }: Pick<ElectionRow, 'electedNs'>,
  setup: readonly TimeInterval[],
): boolean {
  return setup.some(({ fromNs, toNs }) => fromNs <= electedNs && electedNs <= toNs);
}

/** Returns the elections that replaced or re-elected a leader in the window. */
export function listLeaderChanges(elections: readonly ElectionRow[], window: MeasuredWindow): ElectionRow[] {
  return elections.filter(
    (row) =>
      !isFirstElection(row) &&
      !isOfSetup(row, window.setup) &&
      window.fromNs <= row.electedNs &&
      row.electedNs <= window.toNs,
  );
}

/** True if a leader that was lost at this time is a result of the window. */
export function isLostInTime(lostNs: Nanoseconds, { isStopped, toNs }: MeasuredWindow): boolean {
  // The step after `measure: stop` can have the same time.
  return !isStopped || lostNs < toNs;
}
