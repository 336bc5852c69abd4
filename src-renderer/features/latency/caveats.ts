/** The sentences that qualify a run's durations. The view shows them, and exported figures repeat them. */
import { getMeasureCertainty } from '../../../src-main/api/index.ts';
import type { Coverage } from '../../../src-main/api/index.ts';

export function describeMissingTimestamps(coverage: Coverage): string | undefined {
  if (coverage.times !== 'none') return undefined;
  return 'The file that this run was imported from has no timestamps. Its lines are placed 1 ms apart, so the charts show only their order, not real durations.';
}

export function describeDetectionBound(coverage: Coverage): string | undefined {
  if (getMeasureCertainty('detection', coverage) !== 'at-least') return undefined;
  return 'This run does not record every fault. A leader may have hung or been partitioned before the first recorded sign of it, so detection and failover times are lower bounds.';
}
