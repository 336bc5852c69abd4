import { formatDuration } from '../../text/time-format.ts';
import { isQueueMaterial } from '../../trace/model/load/latency.ts';
import type { OperationRow } from '../../trace/model/queries/rows.ts';

/**
 * Formats the time from when an operation was due until it ended, such as `56 ms` or
 * `3.80 s (3.48 s waiting for a free client)`. Returns undefined if it has not ended.
 */
export function formatOperationLatency({ dueNs, invokedNs, completedNs }: OperationRow): string | undefined {
  if (completedNs === null) return undefined;
  const latency = formatDuration(completedNs - dueNs);
  return isQueueMaterial(invokedNs - dueNs, completedNs - dueNs)
    ? `${latency} (${formatDuration(invokedNs - dueNs)} waiting for a free client)`
    : latency;
}
