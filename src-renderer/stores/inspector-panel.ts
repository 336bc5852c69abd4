import { defineStore } from 'pinia';
import { computed, ref, watch } from 'vue';
import { usePanel } from './panels.ts';
import { useSelectionStore } from './selection.ts';
import { useViewStore } from './view.ts';

/**
 * Whether the inspector is open. It opens with a selection and closes with it, unless the user has pinned it.
 * In the Cluster view, a selected node or link has a menu instead, which offers the details. The Latency view
 * explains an election itself, and has nothing to add about a node or link.
 */
export const useInspectorPanel = defineStore('inspector-panel', () => {
  const selection = useSelectionStore();
  const view = useViewStore();
  const isPinned = usePanel('inspector');
  /** What the user asked for since the selection began, or null if they did not ask. */
  const request = ref<'open' | 'closed' | null>(null);
  const isOpen = computed(() => {
    if (isPinned.value) return true;
    const kind = selection.item?.kind;
    if (view.name === 'latency' && (kind === 'election' || kind === 'node' || kind === 'link')) return false;
    if (request.value !== null) return request.value === 'open';
    return kind !== undefined && !(view.name === 'cluster' && (kind === 'node' || kind === 'link'));
  });
  watch(
    () => selection.item,
    (item) => {
      if (item === null || request.value === 'closed') request.value = null;
    },
    { flush: 'sync' },
  );

  function open(): void {
    request.value = 'open';
  }
  function close(): void {
    isPinned.value = false;
    request.value = 'closed';
  }
  /** Closes the inspector, or opens it and keeps it open without a selection. */
  function toggle(): void {
    if (isOpen.value) close();
    else isPinned.value = true;
  }
  return { isOpen, open, close, toggle };
});
