import { getImportFormat, hasServerClocks } from '../../src-main/api/index.ts';
import type { TraceInfo } from '../../src-main/api/index.ts';

/** Says how much of its run a saved trace contains. An import may cover any part of a cluster's life. */
export function describeTraceStatus({
  status,
  statusReason,
  forgotten,
  options,
  coverage,
}: TraceInfo): string {
  if (status === 'recording') return 'being recorded by another process';
  if (status !== 'complete') return statusReason ?? 'truncated';
  if (forgotten.length > 0) return 'only some time ranges were kept in detail';
  if (getImportFormat(options) === undefined) return 'complete trace';
  return hasServerClocks(coverage) ? 'imported logs' : 'imported trace';
}
