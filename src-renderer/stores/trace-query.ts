import { onScopeDispose, ref, shallowRef, watch } from 'vue';
import type { Ref, ShallowRef } from 'vue';
import type { QueryResult, QueryName, QueryParams } from '../../src-main/api/index.ts';
import { getErrorMessage } from '../wording/format.ts';
import { useRunStore } from './run.ts';

/**
 * Runs a trace query, and runs it again whenever its parameters change. Outdated results are dropped. One
 * query is in flight at a time, and only the latest pending parameters are queried next. The previous result
 * stays until the new one arrives, so that the layout does not jump.
 *
 * @param params Returns the query parameters, or null to skip the query.
 * @param again The query is repeated whenever the value returned by this getter changes.
 */
export function useTraceQuery<Q extends QueryName>(
  query: Q,
  params: () => QueryParams<Q> | null,
  again: () => string | number | boolean | undefined = () => undefined,
): { answer: ShallowRef<QueryResult<Q> | null>; error: Ref<string | null>; asking: Ref<boolean> } {
  const run = useRunStore();
  const answer: ShallowRef<QueryResult<Q> | null> = shallowRef(null);
  const error = ref<string | null>(null);
  const asking = ref(false);
  /** Incremented on every change of the parameters, even if the change does not trigger a query. */
  let generation = 0;
  /**
   * Identifies the loop that is currently sending queries for the open run. When another run is opened, a new
   * loop starts without waiting for the old one.
   */
  let activeLoop: symbol | null = null;

  async function load(): Promise<void> {
    const own = (activeLoop = Symbol());
    let number: number;
    do {
      number = generation;
      const wanted = params();
      if (wanted === null) break;
      try {
        const given = await run.query(query, wanted);
        if (number !== generation) continue;
        answer.value = given;
        error.value = null;
      } catch (cause) {
        if (number === generation) error.value = getErrorMessage(cause);
      }
    } while (number !== generation && own === activeLoop);
    if (own !== activeLoop) return;
    activeLoop = null;
    asking.value = false;
  }

  // Compare the parameters as JSON, because they are small and the getter returns a new object on every
  // evaluation.
  watch(
    [() => run.runId, () => JSON.stringify(params()), again],
    ([runId], before) => {
      generation++;
      const isOther = before[0] !== runId;
      if (isOther) activeLoop = null;
      if (isOther || params() === null) answer.value = null;
      asking.value = runId !== null && params() !== null;
      if (asking.value && activeLoop === null) void load();
    },
    { immediate: true },
  );
  onScopeDispose(() => {
    generation++;
    activeLoop = null;
  });
  return { answer, error, asking };
}
