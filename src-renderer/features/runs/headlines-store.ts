import { defineStore } from 'pinia';
import { computed, reactive, watch } from 'vue';
import {
  batchQueries,
  HEADLINE_CHARS_MAX,
  queryTrace,
  readDisplayNames,
  toDisplayNames,
  toNodeIds,
} from '../../../src-main/api/index.ts';
import type { RunId, TraceCheckResult } from '../../../src-main/api/index.ts';
import { loadSummary } from '../../../src-main/explain/summary/load-summary.ts';
import { useBridge } from '../../stores/bridge.ts';
import { useRunStore } from '../../stores/run.ts';
import { useRunsStore } from '../../stores/runs.ts';
import { useViewStore } from '../../stores/view.ts';

/**
 * Finds the result of each listed run whose Summary was never opened, and gives it to the lab to remember. It works
 * on one run at a time, and not while a cluster is running, which it would slow down.
 */
export const useHeadlinesStore = defineStore('headlines', () => {
  const bridge = useBridge();
  const runs = useRunsStore();
  const run = useRunStore();
  const view = useViewStore();
  /** The runs whose rows are on the screen. */
  const visible = reactive(new Set<RunId>());
  /** A run that fails is not tried again. Opening it shows the error. */
  const tried = reactive(new Set<RunId>());

  function lacksHeadline(runId: RunId): boolean {
    const { status, headline } = runs.byId.get(runId) ?? {};
    // The result would be a hint for the exercise that the user is solving.
    if (runId === run.runId && view.lessonTabs !== null) return false;
    return (status === 'complete' || status === 'truncated') && headline === undefined && !tried.has(runId);
  }

  function check(runId: RunId, signal: AbortSignal): Promise<TraceCheckResult> {
    const { promise, resolve, reject } = Promise.withResolvers<TraceCheckResult>();
    const unsubscribe = bridge.subscribe(
      'checkRun',
      { runId },
      ({ check }) => check && resolve(check),
      reject,
    );
    signal.addEventListener('abort', reject);
    return promise.finally(unsubscribe);
  }

  async function noteHeadline(runId: RunId, signal: AbortSignal): Promise<void> {
    const checked = await check(runId, signal);
    const names = readDisplayNames((await queryTrace(bridge, runId, 'info', {})).options);
    const ask = batchQueries(async (name, params) => {
      signal.throwIfAborted();
      return toDisplayNames(await queryTrace(bridge, runId, name, toNodeIds(params, names)), names);
    });
    const { headline } = await loadSummary(ask, checked);
    // A summary leaves out the parts whose queries were cancelled.
    if (!signal.aborted && headline.length <= HEADLINE_CHARS_MAX)
      await bridge.call('noteRunHeadline', { runId, headline });
  }

  const next = computed(() =>
    runs.runs.some(({ status }) => status === 'live') ? undefined : [...visible].find(lacksHeadline),
  );
  watch(next, async (runId, _, onCleanup) => {
    if (runId === undefined) return;
    const loading = new AbortController();
    onCleanup(() => loading.abort());
    await noteHeadline(runId, loading.signal).catch(() => undefined);
    if (!loading.signal.aborted) tried.add(runId);
  });

  return { visible };
});
