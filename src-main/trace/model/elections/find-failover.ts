/** Finds the failover that an experiment measures, and its elections. */
import type { Nanoseconds } from '../events.ts';
import type { ElectionRow, LeaderlessPeriodRow } from '../queries/rows.ts';

/**
 * Finds the leaderless period that a failover is measured by: the first one after the last fault that was
 * followed by any. Without such a fault, it is the run's first period.
 *
 * @param getLastFaultNs Returns the start of the last fault up to the given time, or 0 if there is none.
 */
export function findFailoverPeriod<Period extends Pick<LeaderlessPeriodRow, 'fromNs'>>(
  periods: readonly Period[],
  getLastFaultNs: (untilNs: Nanoseconds) => Nanoseconds,
): Period | undefined {
  const faultNs = getLastFaultNs(periods.at(-1)?.fromNs ?? 0);
  return periods.find(({ fromNs }) => fromNs >= faultNs);
}

/** True for the first election of a run, which replaces no leader. */
export function isFirstElection({ previousLeader }: Pick<ElectionRow, 'previousLeader'>): boolean {
  return previousLeader === null;
}

/** Returns the last leaderless period if the trace does not show its end. */
export function findOpenPeriod(periods: readonly LeaderlessPeriodRow[]): LeaderlessPeriodRow | undefined {
  const last = periods.at(-1);
  return last?.toNs === null ? last : undefined;
}

/** Returns the elections of a leaderless period, in order. Only the winner of the last one can have committed. */
export function listElectionsOfPeriod(
  { fromNs }: Pick<LeaderlessPeriodRow, 'fromNs'>,
  elections: readonly ElectionRow[],
): ElectionRow[] {
  return elections.filter((election) => election.startedNs === fromNs && !isFirstElection(election));
}
