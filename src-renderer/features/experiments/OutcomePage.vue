<script setup lang="ts">
import { computed, nextTick, useTemplateRef } from 'vue';
import {
  describeRepeatsAfterSleep,
  describeSplitRates,
  describeUnanswered,
  describeGridPoint,
  formatMeasureAmount,
} from '../../../src-main/api/index.ts';
import { formatSplitVotes } from '../../../src-main/explain/wording/election-times.ts';
import CommandButton from '../../components/CommandButton.vue';
import { usePanel } from '../../stores/panels.ts';
import ChangesNote from './ChangesNote.vue';
import ExpectationsNote from './ExpectationsNote.vue';
import FailureNote from './FailureNote.vue';
import { useExperimentResultsStore } from './outcome-store.ts';
import ResultChart from './ResultChart.vue';
import ResultSection from './ResultSection.vue';
import ResultStatistics from './ResultStatistics.vue';
import RealRunButton from './setup/RealRunButton.vue';
import ResultSetup from './setup/ResultSetup.vue';
import TrialsPanes from './TrialsPanes.vue';
import ErrorMessage from '../../components/ErrorMessage.vue';

/** The results of an experiment: one sentence, one chart and the slowest trial. The rest opens on request. */
defineProps<{
  asTable: boolean;
  /** True if the question form is above it, which has the page's main button and takes room from the chart. */
  isAnswer: boolean;
}>();
const store = useExperimentResultsStore();
const showsStatistics = usePanel('experiment.statistics');
const showsTrials = usePanel('experiment.trials');
const showsSetup = usePanel('experiment.setup');
const trials = useTemplateRef<{ $el: HTMLElement }>('trials');

const conclusion = computed(() => store.outcome?.conclusions[store.measure] ?? []);
const remarks = computed(() =>
  [
    ...conclusion.value.slice(1),
    describeUnanswered(store.points, store.measured, describeGridPoint),
    describeSplitRates(store.points),
  ]
    .filter(Boolean)
    .join(' '),
);
const limits = computed(() => store.outcome?.limits[store.measure]?.map(({ text }) => text).join(' '));
const realRun = computed(() => store.outcome?.realRuns[store.measure]);
const noise = computed(() => store.points.find((point) => point.noise?.warning)?.noise?.warning);
const repeats = computed(() =>
  describeRepeatsAfterSleep(
    store.points.reduce((sum, point) => sum + (point.noise?.repeatsAfterSleep ?? 0), 0),
  ),
);
const slowest = computed(() => {
  if (store.slowest === null) return null;
  const { point, row, value, isOfAll } = store.slowest;
  const votes = row.parts['splitVotes'] ?? 0;
  const parts = [
    store.unit === 'ms' ? 'Slowest trial' : 'Trial with the highest value',
    isOfAll ? ': ' : ' among those loaded: ',
    row.open ? (store.measured?.latency ? 'at least ' : 'timed out at ') : '',
    formatMeasureAmount(value, store.unit),
    store.points.length > 1 ? ` with ${describeGridPoint(point)}` : '',
    votes > 0 ? `, after ${formatSplitVotes(votes)}` : '',
  ];
  const hasTrace = row.recorded || store.outcome?.engine === 'simulation';
  return { text: `${parts.join('')}.`, point: point.point, trial: row.trial, hasTrace };
});

async function showTrial(point: number, value: number): Promise<void> {
  store.chooseNearestTrial(point, value);
  showsTrials.value = true;
  await nextTick();
  trials.value?.$el.scrollIntoView({ block: 'nearest' });
}
</script>

<template>
  <ErrorMessage v-if="store.error" class="error-text mb-3" :text="store.error" />
  <p v-if="store.outcome && store.points.length === 0" class="text-t2">
    {{ store.outcome.state === 'running' ? 'The first trials are running.' : 'No trial has finished.' }}
  </p>
  <template v-else-if="store.outcome">
    <h2
      class="mb-1 min-h-7 font-semibold tracking-tight"
      :class="isAnswer ? 'text-[1.1875rem] leading-7' : 'text-[0.9375rem] leading-6'"
      data-testid="conclusion"
    >
      {{ conclusion[0] }}
    </h2>
    <p v-if="remarks" class="mb-1 text-t2" data-testid="remarks">{{ remarks }}</p>
    <ExpectationsNote />
    <FailureNote />
    <ChangesNote :changes="store.outcome" />
    <p v-if="noise" class="mt-2 border-l-2 border-fault pl-3" role="status">Warning: {{ noise }}.</p>
    <p v-if="repeats" class="mt-2 text-t2">{{ repeats }}</p>
    <ResultChart
      :class="isAnswer ? 'h-[clamp(20rem,100vh-24.5rem,34rem)]' : 'h-[clamp(24rem,100vh-21.5rem,38rem)]'"
      :as-table="asTable"
      :is-main="!isAnswer"
      @choose="showTrial"
    />
    <div v-if="limits" class="mb-1 flex flex-wrap items-center justify-end gap-x-6 gap-y-1">
      <p class="flex-1 basis-80" data-testid="limits">{{ limits }}</p>
      <RealRunButton v-if="realRun" :run="realRun" />
    </div>
    <div class="mb-2 flex flex-wrap items-center gap-x-3">
      <p v-if="slowest" data-testid="slowest-trial">{{ slowest.text }}</p>
      <button
        v-if="slowest?.hasTrace"
        type="button"
        class="link"
        :disabled="store.opening !== null"
        @click="store.openTrial(slowest.point, slowest.trial)"
      >
        {{ store.opening === slowest.trial ? 'Opening…' : 'Open this trial' }}
      </button>
      <CommandButton command="experiments.table" hide-key class="button-bare ml-auto text-t2">
        {{ asTable ? 'Show as charts' : 'Show as tables' }}
      </CommandButton>
      <RealRunButton v-if="realRun && !limits" class="ml-auto" :run="realRun" />
    </div>
    <ResultSection
      v-model="showsStatistics"
      title="Statistics"
      about="Percentiles, confidence intervals and significance"
    >
      <ResultStatistics @choose="showTrial" />
    </ResultSection>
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
      about="What was measured, and where the results are saved"
    >
      <ResultSetup :results="store.outcome" />
    </ResultSection>
  </template>
</template>
