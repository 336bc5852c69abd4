import { onScopeDispose, ref, shallowRef, watch } from 'vue';
import type { Ref, ShallowRef } from 'vue';
import type { QueryResult, QueryName, QueryParams } from '../../src-main/api/index.ts';
import { getErrorMessage } from '../wording/format.ts';
import { useCursorStore } from './cursor.ts';
import { useRunStore } from './run.ts';

/**
 * Runs a trace query that depends on the playback cursor, which may move faster than queries complete. Only
 * one query is in flight at a time. Its result is shown even if the cursor has moved since, and the latest
 * position is then queried. If `params` returns null, no query is made.
 * @param runningMs The minimum time between queries in a live run or during playback.
 */
export function useQueryAtCursor<Q extends QueryName>(
  query: Q,
  params: () => QueryParams<Q> | null,
  runningMs: number,
): { answer: ShallowRef<QueryResult<Q> | null>; error: Ref<string | null> } {
  const run = useRunStore();
  const cursor = useCursorStore();
  const answer: ShallowRef<QueryResult<Q> | null> = shallowRef(null);
  const error = ref<string | null>(null);
  let isLoading = false;
  let again = false;
  let ended = false;
  let lastMs = -Infinity;
  let timer: ReturnType<typeof setTimeout> | undefined;

  async function load(): Promise<void> {
    if (isLoading) {
      again = true;
      return;
    }
    const runId = run.runId;
    const wanted = params();
    if (!runId || ended || wanted === null) return;
    isLoading = true;
    again = false;
    lastMs = performance.now();
    try {
      const given = await run.query(query, wanted);
      if (ended || run.runId !== runId) return;
      // Usually the result has not changed. Keep the old object in that case, to avoid re-rendering a large
      // grid.
      if (JSON.stringify(given) !== JSON.stringify(answer.value)) answer.value = given;
      error.value = null;
    } catch (cause) {
      if (run.runId === runId) error.value = getErrorMessage(cause);
    } finally {
      isLoading = false;
      if (again && !ended) schedule();
    }
  }
  function schedule(): void {
    clearTimeout(timer);
    const every = (cursor.atEdge && run.live) || cursor.playing ? runningMs : 0;
    timer = setTimeout(() => void load(), Math.max(lastMs + every - performance.now(), 0));
  }
  watch(
    () => run.runId,
    () => {
      answer.value = null;
      error.value = null;
    },
  );
  watch([() => run.runId, () => JSON.stringify(params())], schedule, { immediate: true });
  onScopeDispose(() => {
    ended = true;
    clearTimeout(timer);
  });
  return { answer, error };
}
