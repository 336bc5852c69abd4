/** The metrics of a run that the distribution chart can show. */
import type { ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import type { ElectionRow, LeaderlessPeriodRow } from '../../trace/model/queries/rows.ts';
import { capitalize } from '../wording/format.ts';

export const DISTRIBUTION_METRICS = [
  { value: 'operation', label: 'Write latency' },
  { value: 'read', label: 'Read latency' },
  { value: 'leaderless', label: 'Time without a working leader' },
  { value: 'election', label: 'Detection + campaign' },
  { value: 'detection', label: 'Detection' },
  { value: 'campaign', label: 'Campaign' },
  { value: 'firstCommit', label: 'First commit' },
  { value: 'downtime', label: 'Longest wait' },
] as const;
export type DistributionMetric = (typeof DISTRIBUTION_METRICS)[number]['value'];
/** The metrics that are measured per operation. Links name the latency of writes `operation`. */
export type LatencyMetric = 'operation' | 'read';
/** The metrics that are measured per election. */
export type ElectionMetric = Exclude<DistributionMetric, LatencyMetric | 'leaderless'>;

export function isLatencyMetric(metric: string): metric is LatencyMetric {
  return metric === 'operation' || metric === 'read';
}

/** Returns the label of a metric in the protocol's terminology. */
export function getMetricLabel(
  subject: DistributionMetric,
  { firstCommit }: Pick<ProtocolVocabulary, 'firstCommit'>,
): string {
  if (subject === 'firstCommit') return capitalize(firstCommit);
  return DISTRIBUTION_METRICS.find(({ value }) => value === subject)?.label ?? subject;
}

/**
 * Returns the length in milliseconds of each period without a leader. A period that never ended counts until `endNs`,
 * so its length is a lower bound.
 */
export function listLeaderlessDurationsMs(periods: readonly LeaderlessPeriodRow[], endNs: number): number[] {
  return periods.map(({ fromNs, toNs }) => Math.max((toNs ?? endNs) - fromNs, 0) / 1e6);
}

/**
 * Returns one metric of an election that replaced a leader. Returns null for the first election of a run,
 * because it follows startup rather than a leader failure.
 */
export function getElectionMetric(row: ElectionRow, subject: ElectionMetric): number | null {
  if (row.previousLeader === null) return null;
  if (subject === 'election') return row.detectionMs + row.campaignMs;
  return {
    detection: row.detectionMs,
    campaign: row.campaignMs,
    firstCommit: row.firstCommitMs,
    downtime: row.downtimeMs,
  }[subject];
}
