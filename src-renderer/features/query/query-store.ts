import { useStorage } from '@vueuse/core';
import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch } from 'vue';
import type { MethodResult, RunId } from '../../../src-main/api/index.ts';
import { useBridge } from '../../stores/bridge.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { useTimelineStore } from '../../stores/timeline.ts';
import { useViewStore } from '../../stores/view.ts';
import { formatError } from '../../../src-main/explain/wording/format.ts';
import { suggestChart, type ChartChoice } from './chart-data.ts';
import { addToHistory, parseHistory, serializeHistory } from './query-history.ts';
import { useFollowedItemStore } from '../following/following-store.ts';
import type { ChartTable } from '../../components/charts/chart-table.ts';
import { toChartTable } from './result.ts';
import type { RowTarget } from './row-target.ts';
import { useSessionState } from '../../stores/place/session-state.ts';

/** How much time the Timeline shows on each side of a row's event. */
const CONTEXT_NS = 100e6;

/** The state of the Query view. It is kept while other views are shown. */
export const useQueryStore = defineStore('query', () => {
  const bridge = useBridge();
  const run = useRunStore();
  const cursor = useCursorStore();
  const selection = useSelectionStore();
  const timeline = useTimelineStore();
  const following = useFollowedItemStore();
  const views = useViewStore();

  /** The text in the editor. */
  const sql = useSessionState('sql', '');
  const history = useStorage<string[]>('quorum-lab.query-history', [], undefined, {
    serializer: { read: parseHistory, write: serializeHistory },
    onError: () => undefined,
  });
  /** The tables of the trace, and the presets. */
  const description = shallowRef<MethodResult<'describeSql'> | null>(null);
  /** The latest result, with the query that produced it. */
  const result = shallowRef<(MethodResult<'runSql'> & { sql: string }) | null>(null);
  const error = ref<string | null>(null);
  const wasCancelled = ref(false);
  /** The query in progress. An answer to any other query is dropped. */
  const pending = shallowRef<{ runId: RunId } | null>(null);
  const isRunning = computed(() => pending.value !== null);
  const form = ref<'table' | 'chart'>('table');
  const page = ref(0);
  const chart = ref<ChartChoice | null>(null);

  async function describe(): Promise<void> {
    const { runId } = run;
    if (runId === null || description.value !== null) return;
    try {
      const answer = await bridge.call('describeSql', { runId });
      if (run.runId === runId) description.value = answer;
    } catch (cause) {
      if (run.runId === runId) error.value = formatError(cause);
    }
  }

  /** Runs the text in the editor. The lab cancels any query in progress. */
  async function execute(): Promise<void> {
    if (run.runId === null) return;
    const own = { runId: run.runId };
    const text = sql.value.trim();
    pending.value = own;
    wasCancelled.value = false;
    error.value = null;
    history.value = addToHistory(history.value, text);
    try {
      const answer = await bridge.call('runSql', { ...own, sql: text });
      if (pending.value !== own) return;
      // Keep the user's choice of chart if the columns are the same.
      if (chart.value === null || answer.columns.join() !== result.value?.columns.join())
        chart.value = suggestChart(answer);
      result.value = { ...answer, sql: text };
      page.value = 0;
    } catch (cause) {
      if (pending.value !== own) return;
      result.value = null;
      error.value = formatError(cause);
    }
    pending.value = null;
  }

  /** Returns every row of the shown result. If the table has only the first ones, it runs the query again. */
  async function loadAllRows(): Promise<ChartTable> {
    const { runId } = run;
    const shown = result.value;
    if (runId === null || shown === null) throw new Error('Run a query first.');
    return toChartTable(
      shown.isTruncated ? await bridge.call('runSql', { runId, sql: shown.sql, allRows: true }) : shown,
    );
  }

  async function cancel(): Promise<void> {
    const own = pending.value;
    if (own === null) return;
    pending.value = null;
    result.value = null;
    wasCancelled.value = true;
    // The call fails only if the run or the lab is gone, and then so is the query.
    await bridge.call('cancelSql', own).catch(() => undefined);
  }

  /** Shows a row's event in the Timeline, or its time if the trace has no such event. */
  async function showOnTimeline(target: RowTarget): Promise<void> {
    const story = target.operation ? await run.query('operationStory', { id: target.operation }) : null;
    if (story) return following.showOperation(story.operation);
    const detail = target.event === null ? null : await run.query('event', { id: target.event });
    const atNs = detail?.event.atNs ?? target.atNs;
    if (atNs === null) throw new Error(`This run has no event ${target.event ?? ''}.`);
    cursor.pauseAt(atNs);
    timeline.show(Math.max(0, cursor.atNs - CONTEXT_NS), cursor.atNs + CONTEXT_NS, 0);
    if (detail) selection.select('event', detail.id);
    else selection.clear();
    views.show('timeline');
  }

  watch(
    () => run.runId,
    () => {
      void cancel();
      description.value = result.value = error.value = null;
      wasCancelled.value = false;
    },
    { flush: 'sync' },
  );

  return {
    sql,
    history,
    description,
    result,
    error,
    wasCancelled,
    isRunning,
    form,
    page,
    chart,
    describe,
    execute,
    loadAllRows,
    cancel,
    showOnTimeline,
  };
});
