import { useDocumentVisibility } from '@vueuse/core';
import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch } from 'vue';
import {
  chooseMeasure,
  labelParameters,
  readTrialSample,
  VISIBLE_CURVES_MAX,
} from '../../../src-main/api/index.ts';
import type {
  GridPointResults,
  GridPointTrials,
  ExperimentResults,
  Sample,
} from '../../../src-main/api/index.ts';
import { findNearestIndex } from '../../../src-main/explain/charts/curves.ts';
import type { ChartSelection } from '../../components/charts/brush.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useBridge } from '../../stores/bridge.ts';
import { useLoader } from '../../stores/loader.ts';
import { formatError } from '../../../src-main/explain/wording/format.ts';
import { useExperimentsStore } from './experiments-store.ts';
import { filterTrialsBySelection, toggleGridPointVisibility, buildTrialRows } from './grid-points.ts';
import type { TrialRow } from './grid-points.ts';
import { useOpenTrialTrace } from './trial-trace.ts';

/** How often the results are reloaded while the experiment is still running. */
const GROWING_MS = 1_000;
/** Measures that help explain why a trial was slow. They are loaded if the experiment includes them. */
const PARTS = ['detection', 'campaign', 'firstCommit', 'splitVotes'];

/** Holds the results of the open experiment, the visible curves and the selected trials. */
export const useExperimentResultsStore = defineStore('outcome', () => {
  const bridge = useBridge();
  const experiments = useExperimentsStore();
  const announcer = useAnnouncer();
  const showTrace = useOpenTrialTrace();
  const visibility = useDocumentVisibility();
  const outcome = shallowRef<ExperimentResults | null>(null);
  const trials = shallowRef<readonly GridPointTrials[]>([]);
  const wantedMeasure = ref<string | null>(null);
  const wantedReference = ref<number | null>(null);
  /**
   * For each chart colour, the index of the grid point (experiment configuration) that is drawn in it, or
   * null if the colour is unused.
   */
  const shown = ref<(number | null)[]>([]);
  const focused = ref<number | null>(null);
  const brush = shallowRef<ChartSelection | null>(null);
  /**
   * True once the user has chosen which experiment configurations to show. Until then, each one is shown
   * automatically when its first results arrive.
   */
  let isChosen = false;
  /** The number of the trial whose trace is being opened, or null. */
  const opening = ref<number | null>(null);

  const measure = computed({
    get: () =>
      wantedMeasure.value ?? chooseMeasure(outcome.value?.measures ?? [], outcome.value?.figureChoice),
    set: (next: string) => {
      wantedMeasure.value = next;
      brush.value = null;
    },
  });
  /**
   * The grid point (experiment configuration) that the others are compared with. Null if there is only one.
   */
  const reference = computed({
    get: () => wantedReference.value ?? outcome.value?.reference ?? null,
    set: (next: number | null) => (wantedReference.value = next),
  });
  const measured = computed(() => outcome.value?.measures.find(({ id }) => id === measure.value));
  /** Published curves and the requested precision apply only to the first measure. */
  const isFirstMeasure = computed(() => measure.value === outcome.value?.measures[0]?.id);
  const measureTitle = computed(() => measured.value?.title ?? measure.value);
  /** The unit of the selected measure. Empty for a count. */
  const unit = computed(() => {
    const found = measured.value?.unit ?? 'ms';
    return found === 'count' ? '' : found;
  });
  const points = computed(() => outcome.value?.points ?? []);
  /** The heading above the names of the configurations. */
  const parametersTitle = computed(() =>
    labelParameters(Object.keys(points.value[0]?.labels ?? {}), outcome.value?.names ?? {}),
  );
  /** The grid point (experiment configuration) whose individual trials are shown. */
  const focus = computed<GridPointResults | null>(
    () => points.value.find(({ point }) => point === focused.value) ?? points.value[0] ?? null,
  );
  const rowsByPoint = computed(
    () => new Map(trials.value.map((one) => [one.point, buildTrialRows(one, measure.value)])),
  );
  const rows = computed(() => rowsByPoint.value.get(focus.value?.point ?? -1) ?? []);
  /**
   * The total number of trials of the selected experiment configuration. It can exceed the number of loaded
   * rows, which is limited.
   */
  const total = computed(() => trials.value.find(({ point }) => point === focus.value?.point)?.total ?? 0);
  const selected = computed(() => filterTrialsBySelection(rows.value, brush.value));
  /**
   * The loaded trial with the highest value, or null if all values are equal. `isOfAll` is false if there are too many
   * trials to load.
   */
  const slowest = computed(() => {
    let found: { point: GridPointResults; row: TrialRow; value: number } | null = null;
    let lowest = Infinity;
    for (const point of points.value)
      for (const row of rowsByPoint.value.get(point.point) ?? []) {
        if (row.value === null) continue;
        lowest = Math.min(lowest, row.value);
        if (row.value > (found?.value ?? -Infinity)) found = { point, row, value: row.value };
      }
    if (found === null || found.value === lowest) return null;
    return { ...found, isOfAll: trials.value.every((one) => one.trials.length === one.total) };
  });

  function readSample(point: number): Sample {
    return readTrialSample(
      trials.value.find((one) => one.point === point),
      measured.value,
    );
  }

  /**
   * Returns the number of the chart colour (starting at 1) that is assigned to an experiment configuration,
   * or null if its curve is hidden.
   */
  function hueOf(point: number): number | null {
    const hue = shown.value.indexOf(point);
    return hue === -1 ? null : hue + 1;
  }
  function toggle(point: number): void {
    isChosen = true;
    shown.value = toggleGridPointVisibility(shown.value, point);
  }
  function choose(point: number): void {
    isChosen = true;
    focused.value = point;
    brush.value = null;
    if (!shown.value.includes(point)) toggle(point);
  }
  /** Selects a configuration and the one of its trials whose value is closest to `value`. */
  function chooseNearestTrial(point: number, value: number): void {
    choose(point);
    const row =
      rows.value[
        findNearestIndex(
          rows.value.map((one) => one.value),
          value,
        )
      ];
    if (row && row.value !== null)
      brush.value = { trials: [row.trial, row.trial], values: [row.value, row.value] };
  }

  /** Changes when the experiment has new results. It stays the same while the window is hidden. */
  const shownProgress = computed<string>((previous = '') => {
    const { running, byId, openId } = experiments;
    const summary = byId.get(openId ?? '');
    const progress = [
      running?.id === openId ? running?.done : undefined,
      summary?.done,
      summary?.state,
    ].join();
    return visibility.value === 'hidden' ? previous : progress;
  });
  watch(
    () => experiments.openId,
    () => {
      outcome.value = null;
      trials.value = [];
      wantedMeasure.value = null;
      wantedReference.value = null;
      shown.value = [];
      isChosen = false;
      focused.value = null;
      brush.value = null;
    },
    { flush: 'sync' },
  );
  const { error, reload: refresh } = useLoader(
    () => {
      const resultsId = experiments.openId;
      return resultsId === null
        ? null
        : { resultsId, wanted: wantedMeasure.value, against: wantedReference.value };
    },
    async ({ resultsId, wanted, against }) => {
      const results = await bridge.call('experimentOutcome', {
        resultsId,
        ...(against === null ? {} : { reference: against }),
      });
      const known = new Set(results.measures.map(({ id }) => id));
      const first = wanted ?? chooseMeasure(results.measures, results.figureChoice);
      const measures = [...new Set([first, ...PARTS])].filter((id) => known.has(id));
      return { results, ...(await bridge.call('experimentTrials', { resultsId, measures })) };
    },
    {
      source: () => experiments.openId,
      again: () => shownProgress.value,
      minIntervalMs: (isRepeat) =>
        isRepeat && experiments.running?.id === experiments.openId ? GROWING_MS : 0,
      onAnswer: (loaded) => {
        outcome.value = loaded.results;
        trials.value = loaded.points;
        if (!isChosen && brush.value === null) show(loaded.results);
      },
    },
  );

  /**
   * Chooses which experiment configurations are shown initially, preferring those that have enough results
   * for a median.
   */
  function show({ points: all, measures }: ExperimentResults): void {
    const [first] = measures;
    const medianOf = ({ figures }: GridPointResults): number | null => {
      const found = figures[first?.id ?? ''];
      return found?.medianFrom ?? found?.quantiles['p50'] ?? null;
    };
    const known = all.filter((point) => medianOf(point) !== null);
    const some = (known.length > 0 ? known : all).slice(0, VISIBLE_CURVES_MAX);
    shown.value = some.map(({ point }) => point);
    // Select the most typical configuration: the middle one when they are sorted by their medians.
    const rising = [...some].sort((one, other) => (medianOf(one) ?? 0) - (medianOf(other) ?? 0));
    focused.value = rising[rising.length >> 1]?.point ?? null;
  }

  /** Opens a trial's trace on what the selected measure describes. */
  async function openTrial(point: number, trial: number): Promise<void> {
    const resultsId = experiments.openId;
    if (resultsId === null || opening.value !== null) return;
    opening.value = trial;
    try {
      const { runId } = await bridge.call('openTrial', { resultsId, point, trial });
      await showTrace(runId, measured.value?.latency !== undefined);
    } catch (cause) {
      error.value = formatError(cause);
      announcer.announceError(error.value);
    } finally {
      opening.value = null;
    }
  }

  return {
    outcome,
    trials,
    error,
    measure,
    reference,
    measured,
    measureTitle,
    isFirstMeasure,
    unit,
    points,
    parametersTitle,
    shown,
    focus,
    rows,
    total,
    rowsByPoint,
    selected,
    slowest,
    brush,
    opening,
    refresh,
    readSample,
    hueOf,
    toggle,
    choose,
    chooseNearestTrial,
    openTrial,
  };
});
