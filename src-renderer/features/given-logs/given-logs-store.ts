import { defineStore } from 'pinia';
import { computed, shallowRef, watch } from 'vue';
import { parsePastedLogs, searchHistory } from '../../../src-main/api/index.ts';
import type { HistoryVerdict, PastedLogs } from '../../../src-main/api/index.ts';
import { trackPromise } from '../../bridge/activity.ts';
import { useSessionState } from '../../stores/place/session-state.ts';

export type GivenLogsAnswer =
  | { readonly problem: string }
  | (PastedLogs & { readonly found: HistoryVerdict | null });

/** The search gives the window a turn after this long, so that typing never waits for it. */
const SLICE_MS = 8;

/** The text on the page "Start from given logs", and the answer to it. */
export const useGivenLogsStore = defineStore('given-logs', () => {
  const text = useSessionState('given-logs', '');
  const pasted = computed(() => parsePastedLogs(String(text.value)));
  /** Null while the search for the current text is running. */
  const found = shallowRef<HistoryVerdict | null>(null);

  async function search(wanted: PastedLogs): Promise<void> {
    const steps = searchHistory(wanted.logs);
    for (let sliceEndMs = performance.now() + SLICE_MS; wanted === pasted.value;) {
      const { done, value } = steps.next();
      if (done) return void (found.value = value);
      if (performance.now() < sliceEndMs) continue;
      await new Promise((resolve) => setTimeout(resolve));
      sliceEndMs = performance.now() + SLICE_MS;
    }
  }

  watch(
    pasted,
    (wanted) => {
      found.value = null;
      if ('logs' in wanted && wanted.logs.length > 0) void trackPromise('history search', search(wanted));
    },
    { immediate: true, flush: 'sync' },
  );

  const answer = computed<GivenLogsAnswer>(() =>
    'problem' in pasted.value ? pasted.value : { ...pasted.value, found: found.value },
  );
  return { text, answer };
});
