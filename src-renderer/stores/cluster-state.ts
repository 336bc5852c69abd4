import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch } from 'vue';
import type { ClusterState, NodeState } from '../../src-main/api/index.ts';
import { useCursorStore } from './cursor.ts';
import { useRunStore } from './run.ts';

/**
 * The minimum time between state queries during playback. The cursor moves every frame, but faster updates
 * would be unreadable.
 */
const PLAYING_MS = 200;

function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}

/**
 * The cluster state at the cursor. It comes from the live snapshot while following a live run, and from a
 * trace query otherwise. One query is in flight at a time, and the next one uses the latest cursor position,
 * so a fast cursor skips positions instead of queueing them.
 */
export const useClusterState = defineStore('clusterState', () => {
  const run = useRunStore();
  const cursor = useCursorStore();
  const loaded = shallowRef<ClusterState | null>(null);
  const error = ref<string | null>(null);
  const state = computed(() => (cursor.atEdge && run.snapshot ? run.snapshot.state : loaded.value));
  const nodes = computed<NodeState[]>(() => state.value?.nodes ?? []);
  /** The running leader with the highest term, if any. */
  const leader = computed(() => {
    let best: NodeState | null = null;
    for (const node of nodes.value) {
      if (node.role !== 'leader' || node.status !== 'running') continue;
      if (!best || node.term > best.term) best = node;
    }
    return best;
  });

  let isLoading = false;

  function node(id: string): NodeState | null {
    return nodes.value.find((candidate) => candidate.id === id) ?? null;
  }

  async function load(): Promise<void> {
    if (isLoading) return;
    isLoading = true;
    try {
      for (;;) {
        const runId = run.runId;
        const atNs = cursor.atNs;
        if (!runId || !run.info || (cursor.atEdge && run.snapshot)) return;
        const answer = await run.query('stateAt', { atNs });
        if (run.runId === runId) loaded.value = answer;
        error.value = null;
        if (run.runId === runId && cursor.atNs === atNs) return;
        if (cursor.playing) await sleep(PLAYING_MS);
      }
    } catch (cause) {
      error.value = cause instanceof Error ? cause.message : String(cause);
    } finally {
      isLoading = false;
    }
  }

  watch(
    () => run.runId,
    () => {
      loaded.value = null;
      error.value = null;
    },
  );
  watch(
    () => [run.runId, run.info, cursor.atEdge, cursor.atEdge && run.snapshot ? 0 : cursor.atNs],
    () => void load(),
    { immediate: true },
  );

  return { state, nodes, leader, error, node };
});
