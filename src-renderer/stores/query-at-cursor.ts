import { onScopeDispose, ref, shallowRef, watch } from 'vue';
import type { Ref, ShallowRef } from 'vue';
import type { QueryResult, QueryName, QueryParams } from '../../src-main/api/index.ts';
import { getErrorMessage } from '../wording/format.ts';
import { useCursorStore } from './cursor.ts';
import { useRunStore } from './run.ts';

/**
 * Runs a query that depends on the cursor, which may move faster than the trace can respond. One query is in
 * flight at a time. A late result is still shown, and the latest position is then queried. Null parameters
 * skip the query.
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
      // Usually nothing has changed, so avoid re-rendering a thousand cells.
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
