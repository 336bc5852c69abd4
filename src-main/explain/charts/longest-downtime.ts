import { getMeasureCertainty } from '../../trace/model/coverage/certainty.ts';
import type { LongestWait, TraceInfo } from '../../trace/model/queries/queries.ts';

/**
 * Returns the longest wait of a run's clients, whether or not there was an election. Returns null if no
 * client waited.
 */
export function getLongestDowntimeMs(
  { coverage, forgotten }: Pick<TraceInfo, 'coverage' | 'forgotten'>,
  wait: LongestWait | null,
): number | 'unknown' | null {
  if (forgotten.length > 0 || getMeasureCertainty('latency', coverage) === 'unknown') return 'unknown';
  return wait && wait.waitedNs / 1e6;
}
