/** Summary statistics for the charts of a run. */
import type { ElectionRow, LeaderlessPeriodRow } from '../../api/index.ts';
import { interpolateMedian } from '../../runtime/quantile.ts';
import { listLeaderlessDurationsMs } from './distribution-metrics.ts';

interface ElectionSummary {
  readonly elections: number;
  /**
   * The median length of all completed periods without a leader, including those that ended without an
   * election.
   */
  readonly medianLeaderlessMs: number | null;
  readonly splitVotes: number;
}

export function summarizeElections(
  elections: readonly ElectionRow[],
  leaderless: readonly LeaderlessPeriodRow[],
): ElectionSummary {
  return {
    elections: elections.length,
    medianLeaderlessMs: interpolateMedian(listLeaderlessDurationsMs(leaderless)),
    splitVotes: elections.reduce((sum, row) => sum + row.splitVotes, 0),
  };
}
