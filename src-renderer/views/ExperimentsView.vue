<script setup lang="ts">
import { ArrowLeft } from '@lucide/vue';
import { computed, onUnmounted, ref, useTemplateRef, watch } from 'vue';
import { defineCommands } from '../commands/registry.ts';
import FileInput from '../components/FileInput.vue';
import ClaimsPage from '../features/experiments/claims/ClaimsPage.vue';
import ExperimentProgress from '../features/experiments/ExperimentProgress.vue';
import { useExperimentsStore } from '../features/experiments/experiments-store.ts';
import OutcomePage from '../features/experiments/OutcomePage.vue';
import OwnExperiments from '../features/experiments/OwnExperiments.vue';
import { usePlanStore } from '../features/experiments/plan/plan-store.ts';
import QuestionCards from '../features/experiments/QuestionCards.vue';
import { QUESTIONS } from '../features/experiments/questions.ts';
import ResultsTable from '../features/experiments/ResultsTable.vue';
import RunExperimentForm from '../features/experiments/RunExperimentForm.vue';
import EditExperiment from '../features/experiments/setup/EditExperiment.vue';
import ErrorMessage from '../components/ErrorMessage.vue';

/** The Experiments view: questions that many trials can answer, the user's own experiments, and results. */
const experiments = useExperimentsStore();
onUnmounted(experiments.look());
const plans = usePlanStore();
const heading = useTemplateRef('heading');
const scroller = useTemplateRef('scroller');
const fileField = useTemplateRef('fileField');
const asTable = ref(false);

const TITLES: Readonly<Record<string, string>> = {
  own: 'Your own experiments',
  results: 'Earlier results',
  claims: 'Tested claims',
};
const isOpen = computed(() => experiments.openId !== null);
const isStart = computed(() => !isOpen.value && experiments.page === 'questions');
const summary = computed(() => experiments.byId.get(experiments.openId ?? ''));
const question = computed(() => QUESTIONS.find(({ id }) => id === experiments.page));
const questionExperiment = computed(() =>
  experiments.experiments.find(({ name }) => name === question.value?.preset?.name),
);
const title = computed(() =>
  isOpen.value
    ? (summary.value?.title ?? 'Results')
    : (question.value?.text ?? TITLES[experiments.page] ?? 'Experiments'),
);
const source = computed(() => {
  if (summary.value === undefined) return '';
  const { systems, engine } = summary.value;
  return engine === 'simulation' ? 'Simulation' : `Measured on ${systems ?? 'real processes'}`;
});
const running = computed(() => experiments.byId.get(experiments.running?.id ?? ''));

// The button that changed the page is gone, so the keyboard continues from the new heading.
watch(
  [() => experiments.page, () => experiments.openId, () => experiments.page === 'plan' && plans.plan],
  () => {
    scroller.value?.scrollTo({ top: 0 });
    heading.value?.focus({ preventScroll: true });
  },
  { flush: 'post' },
);

function showLatestPlan(): void {
  plans.page = 'result';
  experiments.show('plan');
}

const dispose = defineCommands([
  {
    id: 'experiments.table',
    title: 'Experiments: switch between charts and tables',
    group: 'View',
    keys: ['T'],
    when: () => isOpen.value,
    run: () => (asTable.value = !asTable.value),
  },
  {
    id: 'experiments.list',
    title: 'Experiments: show earlier results',
    group: 'View',
    keys: ['Backspace'],
    when: () => isOpen.value,
    run: () => experiments.show('results'),
  },
  {
    id: 'experiments.stop',
    title: 'Experiments: stop the running experiment',
    group: 'View',
    keys: [],
    when: () => experiments.running !== null || 'no experiment is running.',
    run: () => experiments.stop(),
  },
  {
    id: 'experiments.file',
    title: 'Experiments: open a file',
    group: 'View',
    keys: [],
    run: () => fileField.value?.click(),
  },
]);
onUnmounted(dispose);
</script>

<template>
  <div
    ref="scroller"
    class="relative h-full overflow-y-auto px-8 py-5 outline-none"
    data-page-scroll
    tabindex="-1"
  >
    <div class="@container mx-auto max-w-[70rem]">
      <button
        v-if="!isStart"
        type="button"
        class="link mb-2 inline-flex items-center gap-1"
        @click="experiments.show(isOpen ? experiments.page : 'questions')"
      >
        <ArrowLeft class="size-3.5" aria-hidden="true" />
        Back
      </button>
      <header class="flex flex-wrap items-center gap-x-5 gap-y-1" :class="isStart ? 'mt-6 mb-2' : 'mb-2'">
        <h1
          ref="heading"
          class="mr-auto min-w-0 font-bold tracking-tight wrap-anywhere !outline-none"
          :class="isStart ? 'text-[2rem] leading-10' : 'text-[1.5rem] leading-8'"
          tabindex="-1"
        >
          {{ title }}
        </h1>
        <template v-if="isStart">
          <button
            v-for="(text, page) in TITLES"
            :key="page"
            type="button"
            class="link"
            @click="experiments.show(page)"
          >
            {{ text }}
          </button>
        </template>
        <template v-else-if="experiments.openId !== null">
          <span class="text-t2">{{ source }}</span>
          <ExperimentProgress :id="experiments.openId" />
          <EditExperiment :id="experiments.openId" />
        </template>
      </header>
      <ErrorMessage v-if="experiments.error" class="error-text mb-3" :text="experiments.error" />

      <OutcomePage v-if="experiments.openId !== null" :key="experiments.openId" :as-table="asTable" />
      <template v-else-if="experiments.page === 'results'">
        <button v-if="plans.latest" type="button" class="link mb-3" @click="showLatestPlan">
          Latest timeout advice
        </button>
        <ResultsTable />
      </template>
      <ClaimsPage v-else-if="experiments.page === 'claims'" />
      <OwnExperiments v-else-if="experiments.page === 'own'" />
      <component :is="question.page" v-else-if="question?.page" />
      <template v-else-if="question?.preset">
        <RunExperimentForm
          v-if="questionExperiment"
          :experiment="questionExperiment"
          :preset="question.preset"
        />
      </template>
      <template v-else>
        <p class="text-[0.9375rem] leading-6 text-t2">
          Choose a question. The lab simulates many trials and shows what it measured.
        </p>
        <div class="flex min-h-12 flex-wrap items-center gap-x-3">
          <template v-if="running">
            <button type="button" class="link font-semibold" @click="experiments.openId = running.id">
              {{ running.title }}
            </button>
            <ExperimentProgress :id="running.id" />
          </template>
          <p v-else-if="experiments.starting" class="text-t2" role="status">Starting the trials…</p>
        </div>
        <QuestionCards />
      </template>
      <FileInput
        ref="fileField"
        accept=".yaml,.yml"
        aria-label="Experiment file"
        @choose="experiments.addFile($event[0])"
      />
    </div>
  </div>
</template>
