import { defineStore } from 'pinia';
import { computed, onScopeDispose, shallowRef, watch } from 'vue';
import type { ClusterState } from '../../src-main/api/index.ts';
import { listShownNodes } from '../../src-main/explain/wording/shown-nodes.ts';
import { trackWhile } from '../bridge/activity.ts';
import { useClusterState } from './cluster-state.ts';
import { useCursorStore } from './cursor.ts';
import { useRunStore } from './run.ts';

/**
 * The minimum time between updates of displayed text. `RUNNING_MS` applies in a live run or during playback,
 * and `MOVING_MS` while the user moves the cursor.
 */
const RUNNING_MS = 200;
const MOVING_MS = 100;

/**
 * A throttled copy of the cluster state and the cursor, for display as text. Everything updates together a
 * few times per second. Faster updates would be unreadable, and would use CPU time that could distort the
 * timings of a live cluster. Significant changes, such as a new role, term or fault, appear immediately.
 */
export const useThrottledClusterStateStore = defineStore('displayed', () => {
  const cluster = useClusterState();
  const cursor = useCursorStore();
  const run = useRunStore();
  /** In a live run, the displayed time advances even when no events are recorded. */
  const newestNs = computed(() =>
    run.live && cursor.atEdge ? Math.max(cursor.atNs, run.snapshot?.reachedNs ?? 0) : cursor.atNs,
  );
  const newest = computed(() => ({ snapshot: run.snapshot, state: cluster.state, atNs: newestNs.value }));
  const shown = shallowRef(newest.value);
  let shownAtMs = -Infinity;
  let timer: ReturnType<typeof setTimeout> | undefined;

  function show(): void {
    clearTimeout(timer);
    timer = undefined;
    shownAtMs = performance.now();
    shown.value = newest.value;
  }

  watch(newest, (next) => {
    const waitMs = shownAtMs + (cursor.atEdge || cursor.playing ? RUNNING_MS : MOVING_MS) - performance.now();
    if (waitMs <= 0 || hasSignificantChange(shown.value.state, next.state)) show();
    else timer ??= setTimeout(show, waitMs);
  });
  trackWhile('throttled state', () => shown.value !== newest.value);
  trackWhile('running', () => run.live || cursor.playing);
  onScopeDispose(() => clearTimeout(timer));

  const snapshot = computed(() => shown.value.snapshot);
  const state = computed(() => shown.value.state);
  const atNs = computed(() => shown.value.atNs);
  const nodes = computed(() => listShownNodes(state.value?.nodes ?? [], run.coverage));
  const faults = computed(() => state.value?.faults ?? []);
  return { snapshot, state, atNs, nodes, faults };
});

/** Returns true if the states differ in more than counters, so that the change must be shown immediately. */
function hasSignificantChange(before: ClusterState | null, after: ClusterState | null): boolean {
  if (!before || !after) return before !== after;
  if (before.clients !== after.clients || before.faults.length !== after.faults.length) return true;
  if (before.nodes.length !== after.nodes.length) return true;
  return after.nodes.some((node, at) => {
    const was = before.nodes[at];
    return (
      was?.id !== node.id ||
      was.status !== node.status ||
      was.role !== node.role ||
      was.term !== node.term ||
      (was.lease === null) !== (node.lease === null) ||
      was.asleepSinceNs !== node.asleepSinceNs ||
      (was.transfer === null) !== (node.transfer === null) ||
      was.configuration?.index !== node.configuration?.index ||
      was.configuration?.committed !== node.configuration?.committed
    );
  });
}
