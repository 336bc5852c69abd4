import { getMeasureCertainty } from '../../api/index.ts';
import type { RunHighlights, TraceInfo } from '../../api/index.ts';

/**
 * Returns the longest client downtime of a whole run, whether or not there was an election. Returns null if no
 * client waited.
 */
export function getLongestDowntimeMs(
  { coverage, forgotten }: Pick<TraceInfo, 'coverage' | 'forgotten'>,
  unanswered: RunHighlights['unanswered'],
): number | 'unknown' | null {
  if (forgotten.length > 0 || getMeasureCertainty('latency', coverage) === 'unknown') return 'unknown';
  return unanswered && unanswered.waitedNs / 1e6;
}
