import { defineStore } from 'pinia';
import { computed } from 'vue';
import type { OperationId } from '../../../src-main/api/index.ts';
import { useSelectionStore } from '../selection.ts';
import { useViewStore } from '../view.ts';
import { usePageParam } from './page-params.ts';

export interface TimeRange {
  readonly fromNs: number;
  readonly toNs: number;
}

/** The time range and the write that the user has chosen in the Latency view. Each is null until then. */
export const useWritesPlaceStore = defineStore('writes-place', () => {
  const selection = useSelectionStore();
  const view = useViewStore();
  const half = usePageParam('latency', 'half', null);
  const during = usePageParam('latency', 'during', null);
  const write = usePageParam('latency', 'write', null);
  const range = computed((): TimeRange | null => {
    const [, from, to] = /^(\d{1,15})-(\d{1,15})$/.exec(during.value ?? '') ?? [];
    return Number(from) < Number(to) ? { fromNs: Number(from), toNs: Number(to) } : null;
  });

  /** Opens the Writes half with this write, or with a typical one. */
  function open(id: OperationId | null): void {
    half.value = 'writes';
    write.value = id;
    selection.clear();
    view.show('latency');
  }

  /** Opens the Writes half with a typical write of the time range. */
  function showRange({ fromNs, toNs }: TimeRange): void {
    during.value = `${Math.floor(fromNs)}-${Math.ceil(toNs)}`;
    open(null);
  }

  return { range, write, showRange, showWrite: open };
});
