import { computed, ref, watch } from 'vue';
import type { ComputedRef, Ref, ShallowRef } from 'vue';
import type { LogIndex, NodeLogsSlice } from '../../../src-main/api/index.ts';
import { useQueryAtCursor } from '../../stores/trace-query.ts';
import { useClusterState } from '../../stores/cluster-state.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useThrottledClusterStateStore } from '../../stores/displayed.ts';
import { useRunStore } from '../../stores/run.ts';
import { useViewStore } from '../../stores/view.ts';
import { getPageStartForIndex, getPageStartForLogTail, getPageStartAfterPaging } from './log-paging.ts';

/** The minimum time between reloads in a live run or during playback. Faster changes would be unreadable. */
const RUNNING_MS = 400;

interface LogsAtCursor {
  readonly answer: ShallowRef<NodeLogsSlice | null>;
  readonly error: Ref<string | null>;
  /** The visible log indexes, whether or not they hold an entry. */
  readonly indexes: ComputedRef<readonly LogIndex[]>;
  readonly lastIndex: ComputedRef<LogIndex>;
  /** True if the ends of the logs are visible. */
  readonly atEnds: ComputedRef<boolean>;
  /** Scrolls a log entry into view and keeps it there. Pass null to stop keeping an entry in view. */
  reveal(index: LogIndex | null): void;
  /** Moves forward by `pages` pages, or backward if it is negative. */
  turn(pages: number): void;
  toEnds(): void;
}

/** Loads `count` consecutive entries of each node's log, as they were at the playback cursor. */
export function useLogsAtCursor(count: ComputedRef<number>): LogsAtCursor {
  const run = useRunStore();
  const cursor = useCursorStore();
  const clusterState = useClusterState();
  const displayed = useThrottledClusterStateStore();
  // Below the node boxes, the grid shows the same moment as they do, or their commit indexes would differ.
  const isBelowNodes = useViewStore().name === 'cluster';
  const atNs = computed(() => (isBelowNodes ? (displayed.state?.atNs ?? 0) : cursor.atNs));
  const lastIndex = computed(() => Math.max(0, ...clusterState.nodes.map((node) => node.lastIndex)));
  const pinned = ref<LogIndex | null>(null);
  /** The index of the log entry to keep in view until the user moves to another page. */
  const wanted = ref<LogIndex | null>(null);
  const first = computed(
    () => pinned.value ?? getPageStartForIndex(wanted.value, lastIndex.value, count.value),
  );
  const { answer, error } = useQueryAtCursor(
    'logs',
    () =>
      clusterState.nodes.length === 0
        ? null
        : { atNs: Math.floor(atNs.value), firstIndex: first.value, count: count.value },
    isBelowNodes ? 0 : RUNNING_MS,
  );
  watch(() => run.runId, toEnds);
  const indexes = computed(() => {
    const shown = answer.value?.firstIndex ?? first.value;
    return Array.from({ length: count.value }, (_, at) => shown + at);
  });
  function reveal(index: LogIndex | null): void {
    wanted.value = index;
    if (index !== null) pinned.value = null;
  }
  function turn(pages: number): void {
    pinned.value = getPageStartAfterPaging(first.value, count.value, pages, lastIndex.value);
  }
  function toEnds(): void {
    pinned.value = null;
    wanted.value = null;
  }
  const atEnds = computed(() => first.value === getPageStartForLogTail(lastIndex.value, count.value));
  return { answer, error, indexes, lastIndex, atEnds, reveal, turn, toEnds };
}
