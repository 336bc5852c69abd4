import { onScopeDispose, ref, shallowRef, watch } from 'vue';
import type { Ref, ShallowRef } from 'vue';
import type { QueryAnswer, QueryName, QueryParams } from '../../src-main/api/index.ts';
import { sentenceOf } from '../wording/figures.ts';
import { useCursorStore } from './cursor.ts';
import { useRunStore } from './run.ts';

/**
 * Runs a query that depends on the cursor, which may move faster than the trace can respond. One query is in
 * flight at a time. A late result is still shown, and the latest position is then queried. Null parameters
 * skip the query.
 * @param runningMs The minimum time between queries in a live run or during playback.
 */
export function useAskedAtCursor<Q extends QueryName>(
  query: Q,
  params: () => QueryParams<Q> | null,
  runningMs: number,
): { answer: ShallowRef<QueryAnswer<Q> | null>; error: Ref<string | null> } {
  const run = useRunStore();
  const cursor = useCursorStore();
  const answer: ShallowRef<QueryAnswer<Q> | null> = shallowRef(null);
  const error = ref<string | null>(null);
  let underWay = false;
  let again = false;
  let ended = false;
  let lastMs = -Infinity;
  let timer: ReturnType<typeof setTimeout> | undefined;

  async function ask(): Promise<void> {
    if (underWay) {
      again = true;
      return;
    }
    const runId = run.runId;
    const wanted = params();
    if (!runId || ended || wanted === null) return;
    underWay = true;
    again = false;
    lastMs = performance.now();
    try {
      const given = await run.query(query, wanted);
      if (ended || run.runId !== runId) return;
      // Usually nothing has changed, so avoid re-rendering a thousand cells.
      if (JSON.stringify(given) !== JSON.stringify(answer.value)) answer.value = given;
      error.value = null;
    } catch (cause) {
      if (run.runId === runId) error.value = sentenceOf(cause);
    } finally {
      underWay = false;
      if (again && !ended) wish();
    }
  }
  function wish(): void {
    clearTimeout(timer);
    const every = (cursor.atEdge && run.live) || cursor.playing ? runningMs : 0;
    timer = setTimeout(() => void ask(), Math.max(lastMs + every - performance.now(), 0));
  }
  watch(
    () => run.runId,
    () => {
      answer.value = null;
      error.value = null;
    },
  );
  watch([() => run.runId, () => JSON.stringify(params())], wish, { immediate: true });
  onScopeDispose(() => {
    ended = true;
    clearTimeout(timer);
  });
  return { answer, error };
}
