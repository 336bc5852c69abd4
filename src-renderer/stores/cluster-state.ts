import { defineStore } from 'pinia';
import { computed } from 'vue';
import type { NodeState } from '../../src-main/api/index.ts';
import { findRunningLeader } from '../../src-main/api/index.ts';
import { useCursorStore } from './cursor.ts';
import { useLoader } from './loader.ts';
import { useRunStore } from './run.ts';

/**
 * The minimum time between state queries during playback. The cursor moves every frame, but faster updates
 * would be unreadable.
 */
const PLAYING_MS = 200;

/**
 * The cluster state at the cursor. It comes from the live snapshot while following a live run, and from a
 * trace query otherwise.
 */
export const useClusterState = defineStore('clusterState', () => {
  const run = useRunStore();
  const cursor = useCursorStore();
  const { answer: loaded, error } = useLoader(
    () => (run.info && !(cursor.atEdge && run.snapshot) ? { atNs: cursor.atNs } : null),
    (params) => run.query('stateAt', params),
    { again: () => run.info, minIntervalMs: () => (cursor.playing ? PLAYING_MS : 0), showsOutdated: true },
  );
  const state = computed(() => (cursor.atEdge && run.snapshot ? run.snapshot.state : loaded.value));
  const nodes = computed<NodeState[]>(() => state.value?.nodes ?? []);
  /** The running leader with the highest term, if any. */
  const leader = computed(() => findRunningLeader(nodes.value) ?? null);

  function node(id: string): NodeState | null {
    return nodes.value.find((candidate) => candidate.id === id) ?? null;
  }

  return { state, nodes, leader, error, node };
});
