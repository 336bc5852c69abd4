<script setup lang="ts">
import { computed, nextTick, useTemplateRef } from 'vue';
import {
  describeExperimentRules,
  describeRepeatsAfterSleep,
  describeSplitRates,
  describeUnanswered,
  describeGridPoint,
  formatRealRunSize,
  renameLabels,
  describeMeasuredTimes,
} from '../../../src-main/api/index.ts';
import DisclosureHeading from '../../components/DisclosureHeading.vue';
import { usePanel } from '../../stores/panels.ts';
import ChangesNote from './ChangesNote.vue';
import ExpectationsNote from './ExpectationsNote.vue';
import FailureNote from './FailureNote.vue';
import ChartOptions from './figure/ChartOptions.vue';
import { useExperimentFigureStore } from './figure/figure-store.ts';
import ResultExport from './figure/ResultExport.vue';
import { useExperimentResultsStore } from './outcome-store.ts';
import ResultChart from './ResultChart.vue';
import ResultSection from './ResultSection.vue';
import ResultStatistics from './ResultStatistics.vue';
import RealRunButton from './setup/RealRunButton.vue';
import ResultSetup from './setup/ResultSetup.vue';
import SlowestTrial from './SlowestTrial.vue';
import TrialsPanes from './TrialsPanes.vue';
import ErrorMessage from '../../components/ErrorMessage.vue';

/** The results of an experiment: the conclusion and one chart. The rest opens on request. */
defineProps<{
  asTable: boolean;
  /** True if the question form is above it, which has the page's main button and takes room from the chart. */
  isAnswer: boolean;
}>();
const store = useExperimentResultsStore();
const chart = useExperimentFigureStore();
const showsStatistics = usePanel('experiment.statistics');
const showsTrials = usePanel('experiment.trials');
const showsSetup = usePanel('experiment.setup');
const trials = useTemplateRef<{ $el: HTMLElement }>('trials');

const conclusion = computed(() => store.outcome?.conclusions[store.measure] ?? []);
const named = computed(() =>
  store.points.map((point) => ({ ...point, labels: renameLabels(point.labels, store.outcome?.names ?? {}) })),
);
const isUnsafe = computed(() => store.points.some(({ violated }) => violated > 0));
const hasUnchecked = computed(() =>
  store.points.some(({ checked, trials, failed }) => checked < trials + failed),
);
const remarks = computed(() =>
  [
    ...conclusion.value.slice(1),
    describeUnanswered(named.value, store.measured, describeGridPoint),
    describeSplitRates(named.value),
    hasUnchecked.value && !isUnsafe.value && store.outcome?.safety,
  ]
    .filter(Boolean)
    .join(' '),
);
const rules = computed(() => describeExperimentRules(store.points, store.outcome?.names ?? {}));
const limits = computed(() => store.outcome?.limits[store.measure]?.map(({ text }) => text).join(' '));
const measured = computed(() => describeMeasuredTimes(store.points));
const realRun = computed(() => store.outcome?.realRuns[store.measure]);
const noise = computed(() => store.points.find((point) => point.noise?.warning)?.noise?.warning);
const repeats = computed(() =>
  describeRepeatsAfterSleep(
    store.points.reduce((sum, point) => sum + (point.noise?.repeatsAfterSleep ?? 0), 0),
  ),
);

/** Shows the trials of a configuration. With a value, only the nearest trial is selected. */
async function showTrial(point: number, value?: number): Promise<void> {
  if (value === undefined) store.choose(point);
  else store.chooseNearestTrial(point, value);
  showsStatistics.value = true;
  showsTrials.value = true;
  await nextTick();
  trials.value?.$el.scrollIntoView({ block: 'nearest' });
  // The keyboard continues from the trials, which may be far below the chart.
  trials.value?.$el.querySelector('button')?.focus({ preventScroll: true });
}
</script>

<template>
  <ErrorMessage v-if="store.error" class="error-text mb-3" :text="store.error" />
  <p v-if="store.outcome && store.points.length === 0" class="text-t2">
    {{ store.outcome.state === 'running' ? 'The first trials are running.' : 'No trial has finished.' }}
  </p>
  <template v-else-if="store.outcome">
    <h2
      class="mb-1 min-h-7 text-[1.1875rem] leading-7 font-semibold tracking-tight"
      :class="isUnsafe && 'text-fault'"
      data-testid="conclusion"
    >
      {{ conclusion[0] }}
    </h2>
    <p v-if="remarks" class="mb-1 text-t2" data-testid="remarks">{{ remarks }}</p>
    <p v-for="rule in rules" :key="rule" class="mb-1 wrap-anywhere" data-testid="changed-rule">{{ rule }}</p>
    <ExpectationsNote />
    <FailureNote />
    <ChangesNote :changes="store.outcome" />
    <p v-if="noise" class="mt-2 border-l-2 border-fault pl-3" role="status">Warning: {{ noise }}.</p>
    <p v-if="repeats" class="mt-2 text-t2">{{ repeats }}</p>
    <ResultChart
      class="mt-1.5"
      :class="isAnswer ? 'h-[clamp(22.25rem,100vh-24rem,30rem)]' : 'h-[clamp(24rem,100vh-19rem,36rem)]'"
      :results="store.outcome"
      :as-table="asTable"
      @choose="showTrial"
    />
    <p v-if="limits" class="mb-1 text-t2" data-testid="limits">{{ limits }}</p>
    <p v-if="measured" class="mb-1 text-t2" data-testid="measured">{{ measured }}</p>
    <!-- Opening scrolls this section into view. It ends before the tables, so that the chart stays near its options. -->
    <section class="grid gap-2 py-1.5" aria-label="Chart options">
      <div class="flex flex-wrap items-center gap-x-3 gap-y-1">
        <DisclosureHeading v-model="showsStatistics" class="mr-auto"
          >Statistics and chart options</DisclosureHeading
        >
        <RealRunButton v-if="realRun" :run="realRun" />
        <ResultExport :results="store.outcome" :is-main="!isAnswer" />
      </div>
      <template v-if="showsStatistics">
        <ChartOptions :as-table="asTable" />
        <p v-if="chart.figure && !asTable" class="text-t2" data-testid="caption">{{ chart.figure.note }}</p>
        <p v-if="realRun" class="text-t2">The real run would have {{ formatRealRunSize(realRun) }}.</p>
        <SlowestTrial />
      </template>
    </section>
    <template v-if="showsStatistics">
      <ResultStatistics @choose="showTrial" />
      <ResultSection
        ref="trials"
        v-model="showsTrials"
        title="Trials"
        about="Every trial, ready to open and replay"
      >
        <TrialsPanes :as-table="asTable" :file="store.outcome.title" />
      </ResultSection>
      <ResultSection
        v-model="showsSetup"
        title="Setup"
        about="What was measured and checked, and where the results are saved"
      >
        <ResultSetup :results="store.outcome" />
      </ResultSection>
    </template>
  </template>
</template>
