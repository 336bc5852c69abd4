/** Loads the logs with their values for the nodes of the Cluster view. */
import { computed, watch, type ComputedRef } from 'vue';
import { hasShortLogs, SHORT_LOG_ENTRIES_MAX } from '../../../../src-main/api/index.ts';
import type { ClusterState, NodeLogsSlice, QueryParams } from '../../../../src-main/api/index.ts';
import { useCursorStore } from '../../../stores/cursor.ts';
import { useThrottledClusterStateStore } from '../../../stores/displayed.ts';
import { useRunStore } from '../../../stores/run.ts';
import { useQueryAtCursor } from '../../../stores/trace-query.ts';

/** Returns the whole logs at the displayed time. While they are not short, it returns null and runs no query. */
export function useShortLogs(): ComputedRef<NodeLogsSlice | null> {
  const displayed = useThrottledClusterStateStore();
  const cursor = useCursorStore();
  const run = useRunStore();
  const wanted = computed<{ atNs: number; logs: string } | null>((before) => {
    const { state } = displayed;
    if (!state || run.coverage.logs === 'none' || !hasShortLogs(state)) return null;
    // In a live run, the heartbeats of an idle cluster must not cause queries.
    const logs = run.live && cursor.atEdge ? summarizeLogs(state) : '';
    return logs !== '' && before?.logs === logs ? before : { atNs: state.atNs, logs };
  });
  const { answer } = useQueryAtCursor('logs', () => wanted.value && getShortLogsParams(wanted.value.atNs), 0);
  // An answer from before a load, or before a jump of the cursor across one, must not return afterwards.
  watch(
    () => wanted.value === null,
    () => (answer.value = null),
  );
  return computed(() => wanted.value && answer.value);
}

export function getShortLogsParams(atNs: number): QueryParams<'logs'> {
  return { atNs: Math.floor(atNs), firstIndex: 1, count: SHORT_LOG_ENTRIES_MAX };
}

/** Returns a text that changes whenever a log does. The last disk write reveals a new value with the same ballot. */
function summarizeLogs({ nodes }: ClusterState): string {
  return JSON.stringify(
    nodes.map((node) => [
      node.incarnation,
      node.log,
      node.commit,
      node.compacted,
      node.lastHash,
      node.lastSyncNs,
    ]),
  );
}
