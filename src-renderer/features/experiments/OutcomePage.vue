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
import ResultSetup from './setup/ResultSetup.vue';
import TrialsPanes from './TrialsPanes.vue';
import ErrorMessage from '../../components/ErrorMessage.vue';

/** The results of an experiment: one sentence, one chart and the slowest trial. The rest opens on request. */
defineProps<{ asTable: boolean }>();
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
    <p class="min-h-12 max-w-4xl text-[0.9375rem] leading-6" data-testid="conclusion">{{ conclusion[0] }}</p>
    <p v-if="remarks" class="mb-1 max-w-4xl text-t2">{{ remarks }}</p>
    <ExpectationsNote />
    <FailureNote />
    <ChangesNote :changes="store.outcome" />
    <p v-if="noise" class="mt-2 border-l-2 border-fault pl-3" role="status">Warning: {{ noise }}.</p>
    <p v-if="repeats" class="mt-2 text-t2">{{ repeats }}</p>
    <ResultChart class="mt-2 h-[clamp(24rem,100vh-20.5rem,38rem)]" :as-table="asTable" @choose="showTrial" />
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
