import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch } from 'vue';
import type { ClusterState, NodeState } from '../../src-main/api/index.ts';
import { findRunningLeader } from '../../src-main/api/index.ts';
import { getErrorMessage } from '../wording/format.ts';
import { useCursorStore } from './cursor.ts';
import { useQueryLoop } from './query-loop.ts';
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
 * trace query otherwise.
 */
export const useClusterState = defineStore('clusterState', () => {
  const run = useRunStore();
  const cursor = useCursorStore();
  const loaded = shallowRef<ClusterState | null>(null);
  const error = ref<string | null>(null);
  const state = computed(() => (cursor.atEdge && run.snapshot ? run.snapshot.state : loaded.value));
  const nodes = computed<NodeState[]>(() => state.value?.nodes ?? []);
  /** The running leader with the highest term, if any. */
  const leader = computed(() => findRunningLeader(nodes.value) ?? null);

  function node(id: string): NodeState | null {
    return nodes.value.find((candidate) => candidate.id === id) ?? null;
  }

  const load = useQueryLoop(
    () => (run.runId && run.info && !(cursor.atEdge && run.snapshot) ? `${run.runId}/${cursor.atNs}` : null),
    async () => {
      const [runId, atNs] = [run.runId, cursor.atNs];
      const answer = await run.query('stateAt', { atNs });
      if (run.runId === runId) loaded.value = answer;
      error.value = null;
      if (cursor.playing && (run.runId !== runId || cursor.atNs !== atNs)) await sleep(PLAYING_MS);
    },
    (cause) => (error.value = getErrorMessage(cause)),
  );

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
