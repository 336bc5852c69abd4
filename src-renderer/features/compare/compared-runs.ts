/**
 * Loads the data of both compared runs: the events at which they can be aligned, their metrics and their
 * first difference.
 */
import type { ComputedRef, ShallowRef, Ref } from 'vue';
import { computed, onScopeDispose, ref, shallowRef, watch } from 'vue';
import type {
  BallotOutcomeCounts,
  BookmarkRow,
  RunDivergence,
  ElectionRow,
  FaultRow,
  LeaderlessPeriodRow,
  OutageRow,
  ConsensusCosts,
  RunHighlights,
  RunMetrics,
  RunId,
  TraceInfo,
} from '../../../src-main/api/index.ts';
import { loadRunRows } from '../../../src-main/explain/summary/load-run-rows.ts';
import {
  findDivergence,
  getImportFormat,
  isLeaderlessProtocol,
  queryTrace,
  readDisplayNames,
  toDisplayNames,
  toNodeIds,
} from '../../../src-main/api/index.ts';
import { useBridge } from '../../stores/bridge.ts';
import { formatError } from '../../../src-main/explain/wording/format.ts';
import { listAlignmentChoices } from './alignment.ts';
import type { useCompareStore } from './compare-store.ts';
import type { ComparisonSide } from './linked-sides.ts';
import { explainIncomparableEvents } from './setup-warning.ts';

interface ComparedRunData {
  readonly runId: RunId;
  readonly info: TraceInfo;
  readonly elections: readonly ElectionRow[];
  readonly leaderless: readonly LeaderlessPeriodRow[];
  readonly outages: readonly OutageRow[];
  readonly faults: readonly FaultRow[];
  readonly bookmarks: readonly BookmarkRow[];
  readonly figures: RunMetrics;
  readonly unanswered: RunHighlights['unanswered'];
  readonly snapshotsInstalled: number | null;
  readonly ballots: readonly BallotOutcomeCounts[] | undefined;
}

interface ComparedRuns {
  readonly both: ShallowRef<Record<ComparisonSide, ComparedRunData> | null>;
  /** The error message if a query on either run failed. */
  readonly error: Ref<string | null>;
  /**
   * Each run's cost metrics, such as messages and bytes per command. Null while they are loading, or if they
   * are unavailable.
   */
  readonly costs: ShallowRef<Record<ComparisonSide, ConsensusCosts | null>>;
  /** Messages that explain why a run's cost metrics are unavailable. */
  readonly untold: Ref<readonly string[]>;
  readonly divergence: ShallowRef<RunDivergence | null>;
  /** Why the two runs cannot be compared event by event, or null if they can. */
  readonly unlike: ComputedRef<string | null>;
  /**
   * The progress of the search for the first difference between the runs: the number of steps that are
   * identical so far. Null if no search is running.
   */
  readonly searched: Ref<number | null>;
}

export function useComparedRuns(
  runIds: () => Record<ComparisonSide, RunId> | null,
  compare: ReturnType<typeof useCompareStore>,
): ComparedRuns {
  const bridge = useBridge();
  const both: ComparedRuns['both'] = shallowRef(null);
  const error = ref<string | null>(null);
  const divergence: ComparedRuns['divergence'] = shallowRef(null);
  const searched = ref<number | null>(null);
  const costs: ComparedRuns['costs'] = shallowRef({ a: null, b: null });
  const untold = ref<readonly string[]>([]);
  const unlike = computed(
    () => both.value && explainIncomparableEvents(both.value.a.info, both.value.b.info),
  );
  let loadGeneration = 0;
  let searchGeneration = 0;

  async function loadRun(runId: RunId): Promise<ComparedRunData> {
    const [info, { elections, periods, faults }, { outages }, bookmarks, figures, { unanswered }] =
      await Promise.all([
        queryTrace(bridge, runId, 'info', {}),
        loadRunRows((name, params) => queryTrace(bridge, runId, name, params)),
        queryTrace(bridge, runId, 'outages', {}),
        queryTrace(bridge, runId, 'bookmarks', {}),
        queryTrace(bridge, runId, 'figures', {}),
        queryTrace(bridge, runId, 'keyMoments', {}),
      ]);
    const totals = isLeaderlessProtocol(info.protocol) ? await queryTrace(bridge, runId, 'totals', {}) : null;
    const loaded = {
      runId,
      info,
      elections,
      leaderless: periods,
      outages,
      faults,
      bookmarks: bookmarks.bookmarks,
      figures,
      unanswered,
      ballots: totals?.ballots,
      snapshotsInstalled: await countInstalledSnapshots(runId, info),
    };
    return toDisplayNames(loaded, readDisplayNames(info.options));
  }

  /** Returns null unless the trace has every event of the lab's own nodes. */
  async function countInstalledSnapshots(runId: RunId, info: TraceInfo): Promise<number | null> {
    const isOwn = info.system === undefined && getImportFormat(info.options) === undefined;
    if (!isOwn || info.gaps > 0 || info.forgotten.length > 0) return null;
    const whole = { fromNs: 0, toNs: info.durationNs + 1, buckets: 1 };
    const { marks } = await queryTrace(bridge, runId, 'marks', whole);
    return marks.reduce((sum, { kind, count }) => sum + (kind === 'snapshot-installed' ? count : 0), 0);
  }

  async function ask(): Promise<void> {
    const number = ++loadGeneration;
    both.value = null;
    divergence.value = null;
    costs.value = { a: null, b: null };
    untold.value = [];
    error.value = null;
    const ids = runIds();
    if (!ids) return;
    try {
      const [a, b] = await Promise.all([loadRun(ids.a), loadRun(ids.b)]);
      if (number !== loadGeneration) return;
      compare.choices = { a: listAlignmentChoices(a), b: listAlignmentChoices(b) };
      both.value = { a, b };
      void loadCosts(number, ids);
    } catch (cause) {
      if (number === loadGeneration) error.value = formatError(cause);
    }
  }

  /**
   * Loads the cost metrics, such as messages and bytes per command. This is done last, because it is slow for
   * long runs.
   */
  async function loadCosts(number: number, ids: Record<ComparisonSide, RunId>): Promise<void> {
    const problems: string[] = [];
    const of = (side: ComparisonSide): Promise<ConsensusCosts | null> =>
      queryTrace(bridge, ids[side], 'costs', {}).catch((cause: unknown) => {
        problems.push(
          `Could not compute the cost metrics of run ${side.toUpperCase()}: ${formatError(cause)}`,
        );
        return null;
      });
    const [a, b] = await Promise.all([of('a'), of('b')]);
    if (number !== loadGeneration) return;
    costs.value = { a, b };
    untold.value = problems.sort();
  }

  async function search(): Promise<void> {
    const number = ++searchGeneration;
    const runs = both.value;
    divergence.value = null;
    const isSearched = runs !== null && unlike.value === null && compare.showsDifference;
    searched.value = isSearched ? 0 : null;
    if (!isSearched) return;
    const { alignNs, whole, scope } = compare;
    const compared = (side: ComparisonSide) => ({
      alignNs: alignNs[side],
      fromNs: whole ? 0 : alignNs[side],
      ask: (params: Parameters<typeof queryTrace<'outline'>>[3]) =>
        queryTrace(
          bridge,
          runs[side].runId,
          'outline',
          toNodeIds(params, readDisplayNames(runs[side].info.options)),
        ),
    });
    try {
      const found = await findDivergence(compared('a'), compared('b'), {
        sources: [...new Set([...runs.a.info.nodes, ...runs.b.info.nodes, 'lab'])],
        scope,
        onProgress: (same) => {
          if (number === searchGeneration) searched.value = same;
        },
        isCancelled: () => number !== searchGeneration,
      });
      if (number === searchGeneration) divergence.value = found;
    } catch (cause) {
      if (number === searchGeneration) error.value = formatError(cause);
    } finally {
      if (number === searchGeneration) searched.value = null;
    }
  }

  watch(
    () => {
      const ids = runIds();
      return ids && `${ids.a} ${ids.b}`;
    },
    ask,
    { immediate: true },
  );
  watch(
    [both, () => compare.showsDifference, () => compare.scope, () => compare.whole, () => compare.alignNs],
    search,
  );
  onScopeDispose(() => {
    loadGeneration++;
    searchGeneration++;
  });
  return { both, error, costs, untold, divergence, unlike, searched };
}
