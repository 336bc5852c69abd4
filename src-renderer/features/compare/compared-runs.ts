/**
 * Loads the data of both compared runs: the events at which they can be aligned, their metrics and their
 * first difference.
 */
import type { ComputedRef, ShallowRef, Ref } from 'vue';
import { computed, onScopeDispose, ref, shallowRef, watch } from 'vue';
import type {
  RunDivergence,
  ConsensusCosts,
  RunId,
  RunVerdict,
  TraceQueryFunction,
} from '../../../src-main/api/index.ts';
import { findForkPoints } from '../../../src-main/explain/comparison/find-fork-points.ts';
import type { RunRows } from '../../../src-main/explain/summary/find-incidents.ts';
import {
  loadComparedRun,
  type ComparedRunResults,
} from '../../../src-main/explain/comparison/load-compared-run.ts';
import { loadRunRows } from '../../../src-main/explain/summary/load-run-rows.ts';
import {
  findDivergence,
  queryTrace,
  readDisplayNames,
  toDisplayNames,
  toNodeIds,
  toRunVerdict,
} from '../../../src-main/api/index.ts';
import { useRunsStore } from '../../stores/runs.ts';
import { useBridge } from '../../stores/bridge.ts';
import { formatError } from '../../../src-main/explain/wording/format.ts';
import { listAlignmentChoices, type AlignmentChoice } from './alignment.ts';
import type { useCompareStore } from './compare-store.ts';
import type { ComparisonSide } from './linked-sides.ts';
import { explainIncomparableEvents } from './setup-warning.ts';

interface ComparedRunData extends ComparedRunResults {
  readonly runId: RunId;
  readonly choices: readonly AlignmentChoice[];
}

interface ComparedRuns {
  readonly both: ShallowRef<Record<ComparisonSide, ComparedRunData> | null>;
  /** The result of checking each run. Null while the check runs, if it failed, and for a live run. */
  readonly verdicts: ShallowRef<Record<ComparisonSide, RunVerdict | null>>;
  /** The error message if a query on either run failed. */
  readonly error: Ref<string | null>;
  /**
   * Each run's cost metrics, such as messages and bytes per command. Null while they are loading, or if they
   * are unavailable.
   */
  readonly costs: ShallowRef<Record<ComparisonSide, ConsensusCosts | null>>;
  /** Messages that explain why a run's cost metrics or check are unavailable. */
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
  const runs = useRunsStore();
  const verdicts: ComparedRuns['verdicts'] = shallowRef({ a: null, b: null });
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

  async function loadRuns(ids: Record<ComparisonSide, RunId>): Promise<[ComparedRunData, ComparedRunData]> {
    const [a, b] = await Promise.all([loadRunRows(queryOf(ids.a)), loadRunRows(queryOf(ids.b))]);
    const forkNs = findForkPoints(a.info, b.info);
    return Promise.all([loadRun(ids.a, a, forkNs?.a), loadRun(ids.b, b, forkNs?.b)]);
  }

  function queryOf(runId: RunId): TraceQueryFunction {
    return (name, params) => queryTrace(bridge, runId, name, params);
  }

  async function loadRun(runId: RunId, rows: RunRows, forkNs: number | undefined): Promise<ComparedRunData> {
    const query = queryOf(runId);
    const { bookmarks } = await query('bookmarks', {});
    const names = readDisplayNames(rows.info.options);
    // The runs can also be aligned at an election of the setup, which the results leave out.
    const { info, elections, faults } = rows;
    const choices = listAlignmentChoices(
      toDisplayNames({ info, elections, faults, bookmarks, forkNs }, names),
    );
    return { ...toDisplayNames(await loadComparedRun(query, rows, forkNs), names), runId, choices };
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
      const [a, b] = await loadRuns(ids);
      if (number !== loadGeneration) return;
      compare.choices = { a: a.choices, b: b.choices };
      // Before its fork point, a fork either equals its original or only starts its nodes.
      if (a.forkNs !== undefined) compare.whole = false;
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
        problems.push(`Could not compute the costs of run ${side.toUpperCase()}: ${formatError(cause)}`);
        return null;
      });
    const [a, b] = await Promise.all([of('a'), of('b')]);
    if (number !== loadGeneration) return;
    costs.value = { a, b };
    untold.value = [...untold.value, ...problems.sort()];
  }

  async function search(): Promise<void> {
    const number = ++searchGeneration;
    const loaded = both.value;
    divergence.value = null;
    const isSearched = loaded !== null && unlike.value === null && compare.showsDifference;
    searched.value = isSearched ? 0 : null;
    if (!isSearched) return;
    const { alignNs, whole, scope } = compare;
    const compared = (side: ComparisonSide) => ({
      alignNs: alignNs[side],
      fromNs: whole ? 0 : alignNs[side],
      ask: (params: Parameters<typeof queryTrace<'outline'>>[3]) =>
        queryTrace(
          bridge,
          loaded[side].runId,
          'outline',
          toNodeIds(params, readDisplayNames(loaded[side].info.options)),
        ),
    });
    try {
      const found = await findDivergence(compared('a'), compared('b'), {
        sources: [...new Set([...loaded.a.info.nodes, ...loaded.b.info.nodes, 'lab'])],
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
      // A live run is loaded again when it has ended.
      return ids && [ids.a, ids.b].map((id) => `${id} ${runs.byId.get(id)?.status === 'live'}`).join();
    },
    ask,
    { immediate: true },
  );
  watch(
    [both, () => compare.showsDifference, () => compare.scope, () => compare.whole, () => compare.alignNs],
    search,
  );
  watch(both, (loaded, _, onCleanup) => {
    verdicts.value = { a: null, b: null };
    for (const side of ['a', 'b'] as const) {
      if (loaded === null || loaded[side].info.status === 'recording') continue;
      onCleanup(
        bridge.subscribe(
          'checkRun',
          { runId: loaded[side].runId },
          ({ check }) => check && (verdicts.value = { ...verdicts.value, [side]: toRunVerdict(check) }),
          (reason) =>
            (untold.value = [...untold.value, `Could not check run ${side.toUpperCase()}: ${reason}`]),
        ),
      );
    }
  });
  onScopeDispose(() => {
    loadGeneration++;
    searchGeneration++;
  });
  return { both, verdicts, error, costs, untold, divergence, unlike, searched };
}
