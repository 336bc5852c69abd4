import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch } from 'vue';
import {
  allowsParameterChart,
  allowsThroughputAxis,
  listGridParameters,
  THROUGHPUT_AXIS,
  buildFigure,
  changeFigureChoice,
  chooseFigureKind,
  chooseStatistic,
  chooseXAxis,
  chooseXParameter,
} from '../../../../src-main/api/index.ts';
import type {
  ExperimentFigureKind,
  Figure,
  FigureChoice,
  FigureSubject,
} from '../../../../src-main/api/index.ts';
import { useActionWithError } from '../../../stores/attempt.ts';
import { useBridge } from '../../../stores/bridge.ts';
import { useExperimentsStore } from '../experiments-store.ts';
import { useExperimentResultsStore } from '../outcome-store.ts';

type ChartForm = ExperimentFigureKind | 'histogram';

/** Holds the main chart of the open results, and saves the user's choice with them. */
export const useExperimentFigureStore = defineStore('experiment-figure', () => {
  const bridge = useBridge();
  const experiments = useExperimentsStore();
  const store = useExperimentResultsStore();
  const { error, attempt } = useActionWithError();
  /** The choice since the results were opened. It applies even if it could not be saved. */
  const edited = shallowRef<FigureChoice | null>(null);
  /** Only the window draws a histogram, so it is not part of the saved choice. */
  const isHistogram = ref(false);
  const showsPublished = ref(true);
  watch(
    () => experiments.openId,
    () => {
      edited.value = null;
      error.value = null;
      isHistogram.value = false;
      showsPublished.value = true;
    },
    { flush: 'sync' },
  );

  const choice = computed(() => edited.value ?? store.outcome?.figureChoice ?? {});
  const subject = computed((): FigureSubject => ({
    results: store.outcome ?? { measures: [], quantiles: [] },
    points: store.points,
    measure: store.measure,
    choice: choice.value,
  }));
  const forms = computed((): ChartForm[] => [
    ...(allowsParameterChart(subject.value) ? (['parameter'] as const) : []),
    'cdf',
    'histogram',
    'boxes',
  ]);
  const form = computed<ChartForm>({
    get: () => (isHistogram.value ? 'histogram' : chooseFigureKind(subject.value)),
    set: (chart) => {
      isHistogram.value = chart === 'histogram';
      if (chart !== 'histogram') change({ chart });
    },
  });
  const hasCurves = computed(() => form.value === 'cdf' || form.value === 'histogram');
  const measure = computed({
    get: () => store.measure,
    set: (id) => {
      store.measure = id;
      change({ measure: id });
    },
  });
  const parameter = computed(() => chooseXParameter(store.points, choice.value));
  const measureIds = computed(() => store.outcome?.measures.map(({ id }) => id) ?? []);
  /** The name of the parameter, or of the throughput if that is on the x axis instead. */
  const xAxis = computed(() => chooseXAxis(store.points, measureIds.value, measure.value, choice.value));
  const xAxes = computed(() => [
    ...listGridParameters(store.points).map(({ name }) => name),
    ...(allowsThroughputAxis(store.points, measureIds.value, measure.value) ? [THROUGHPUT_AXIS] : []),
  ]);
  const statistic = computed(() => chooseStatistic(subject.value));
  /** The configurations that have a curve in a CDF or a histogram. */
  const shownPoints = computed(() => store.points.filter(({ point }) => store.hueOf(point) !== null));
  /** The figure on screen. Undefined for a histogram. */
  const figure = computed(() => (form.value === 'histogram' ? undefined : build(form.value, true)));

  function build(kind: ExperimentFigureKind, isOnScreen = false): Figure | undefined {
    const { outcome: results, trials } = store;
    if (results === null) return undefined;
    const points = kind === 'cdf' ? shownPoints.value : store.points;
    return buildFigure(kind, {
      results,
      isOnScreen,
      points,
      trials,
      measure: measure.value,
      withPublished: showsPublished.value,
      choice: choice.value,
    });
  }

  let saving: Promise<unknown> = Promise.resolve();
  function change(fields: FigureChoice): void {
    const resultsId = experiments.openId;
    if (resultsId === null) return;
    const next = changeFigureChoice(choice.value, fields);
    edited.value = next;
    // Saves run in order, so that the last choice is the one that stays.
    saving = saving.then(() => attempt(() => bridge.call('saveFigureChoice', { resultsId, choice: next })));
  }

  return {
    choice,
    measure,
    form,
    forms,
    hasCurves,
    parameter,
    xAxis,
    xAxes,
    statistic,
    shownPoints,
    showsPublished,
    figure,
    error,
    build,
    change,
  };
});
