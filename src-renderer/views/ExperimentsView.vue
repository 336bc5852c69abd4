<script setup lang="ts">
import { ArrowLeft } from '@lucide/vue';
import { computed, onUnmounted, ref, useTemplateRef, watch } from 'vue';
import { defineCommands } from '../commands/registry.ts';
import FileInput from '../components/FileInput.vue';
import ClaimsPage from '../features/experiments/claims/ClaimsPage.vue';
import { useExperimentResultsStore } from '../features/experiments/outcome-store.ts';
import { useDocumentsStore } from '../stores/documents.ts';
import ExperimentProgress from '../features/experiments/ExperimentProgress.vue';
import { useExperimentsStore } from '../features/experiments/experiments-store.ts';
import OutcomePage from '../features/experiments/OutcomePage.vue';
import { usePlanStore } from '../features/experiments/plan/plan-store.ts';
import OwnFiles from '../features/experiments/question/OwnFiles.vue';
import { useQuestionStore } from '../features/experiments/question/question-store.ts';
import QuestionForm from '../features/experiments/question/QuestionForm.vue';
import { STUDIES } from '../features/experiments/question/studies.ts';
import StudyCards from '../features/experiments/question/StudyCards.vue';
import ResultsTable from '../features/experiments/ResultsTable.vue';
import RunExperimentForm from '../features/experiments/RunExperimentForm.vue';
import EditExperiment from '../features/experiments/setup/EditExperiment.vue';
import ErrorMessage from '../components/ErrorMessage.vue';

/** The Experiments view: a question to fill in, ready-made studies, the user's files, and results. */
const experiments = useExperimentsStore();
onUnmounted(experiments.look());
const plans = usePlanStore();
const documents = useDocumentsStore();
const form = useQuestionStore();
const results = useExperimentResultsStore();
const heading = useTemplateRef('heading');
const scroller = useTemplateRef('scroller');
const fileField = useTemplateRef('fileField');
const asTable = ref(false);

const TITLES: Readonly<Record<string, string>> = {
  studies: 'Ready-made',
  results: 'Earlier results',
  claims: 'Tested claims',
};
/** The pages that the question form links to. All others are reached from `studies`. */
const LINKED_PAGES = ['studies', 'results'];
const isOpen = computed(() => experiments.openId !== null);
const summary = computed(() => experiments.byId.get(experiments.openId ?? ''));
const study = computed(() => STUDIES.find(({ id }) => id === experiments.page));
/** The experiment whose options the page shows: that of a study, or one of the user's files. */
const experiment = computed(() =>
  experiments.page === 'own'
    ? experiments.chosen
    : experiments.experiments.find(({ name }) => name === study.value?.preset?.name),
);
const pageTitle = computed(() => study.value?.text ?? experiment.value?.title ?? TITLES[experiments.page]);
const isAnswer = computed(() => isOpen.value && experiments.page === 'answer');
const hasForm = computed(() => isAnswer.value || (!isOpen.value && pageTitle.value === undefined));
const title = computed(() => {
  if (hasForm.value) return 'Experiments';
  return isOpen.value ? (summary.value?.title ?? 'Results') : pageTitle.value;
});
/** True if the form no longer asks the question that the open results answer. */
const isOutdated = computed(() => results.outcome !== null && results.outcome.text !== form.file?.text);
/** True if the form already says how many trials ran, and that they were simulated. */
const isDescribedByForm = computed(
  () =>
    isAnswer.value &&
    !isOutdated.value &&
    summary.value?.engine === 'simulation' &&
    summary.value.state === 'complete',
);
const source = computed(() => {
  if (summary.value === undefined) return '';
  const { systems, engine } = summary.value;
  return engine === 'simulation' ? 'Simulation' : `Measured on ${systems ?? 'real processes'}`;
});
const failure = computed(() => experiments.fileError ?? experiments.error);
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

function goBack(): void {
  if (isOpen.value) experiments.show(experiments.page);
  else experiments.show(LINKED_PAGES.includes(experiments.page) ? 'questions' : 'studies');
}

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
      <button v-if="!hasForm" type="button" class="link mb-2 inline-flex items-center gap-1" @click="goBack">
        <ArrowLeft class="size-3.5" aria-hidden="true" />
        Back
      </button>
      <header class="mb-2 flex min-h-7 flex-wrap items-center gap-x-5 gap-y-1">
        <h1
          ref="heading"
          class="mr-auto min-w-0 font-bold tracking-tight wrap-anywhere !outline-none"
          :class="hasForm ? 'text-title' : 'text-[1.5rem] leading-8'"
          tabindex="-1"
        >
          {{ title }}
        </h1>
        <template v-if="experiments.openId !== null">
          <template v-if="!isDescribedByForm">
            <span class="text-t2">{{ source }}</span>
            <ExperimentProgress :id="experiments.openId" />
          </template>
          <EditExperiment v-if="!isAnswer" :id="experiments.openId" />
        </template>
        <template v-else-if="hasForm && running">
          <button type="button" class="link font-semibold" @click="experiments.openId = running.id">
            {{ running.title }}
          </button>
          <ExperimentProgress :id="running.id" />
        </template>
        <p v-else-if="hasForm && experiments.starting" class="text-t2" role="status">Starting the trials…</p>
        <button
          v-else-if="experiment"
          type="button"
          class="button"
          @click="documents.open({ kind: 'experiment', name: experiment.name, isBuiltIn: !experiment.isOwn })"
        >
          {{ experiment.isOwn ? 'Edit' : 'Show the file' }}
        </button>
        <button
          v-if="!isOpen && experiments.page === 'studies'"
          type="button"
          class="link"
          @click="experiments.show('claims')"
        >
          {{ TITLES['claims'] }}
        </button>
        <template v-if="hasForm">
          <button
            v-for="page in LINKED_PAGES"
            :key="page"
            type="button"
            class="link"
            @click="experiments.show(page)"
          >
            {{ TITLES[page] }}
          </button>
        </template>
      </header>
      <ErrorMessage v-if="failure" class="error-text mb-3" :text="failure" />
      <QuestionForm v-if="hasForm" class="mb-3" />
      <p v-if="isAnswer && isOutdated" class="text-t2">
        This answers an earlier question: <span class="font-semibold">{{ summary?.title }}</span>
        {{ results.outcome?.description }}
      </p>

      <OutcomePage
        v-if="experiments.openId !== null"
        :key="experiments.openId"
        :as-table="asTable"
        :is-answer="isAnswer"
      />
      <template v-else-if="experiments.page === 'results'">
        <button v-if="plans.latest" type="button" class="link mb-3" @click="showLatestPlan">
          Latest timeout advice
        </button>
        <ResultsTable />
      </template>
      <ClaimsPage v-else-if="experiments.page === 'claims'" />
      <component :is="study.page" v-else-if="study?.page" />
      <p v-else-if="hasForm" class="text-t2">
        Click Run to simulate the question. The answer and its chart will appear here.
      </p>
      <template v-else-if="experiments.page === 'studies'">
        <h2 id="studies" class="mt-2 mb-4 font-semibold text-t2">Studies</h2>
        <StudyCards />
        <OwnFiles class="mt-8 border-t border-line pt-4" />
      </template>
      <ErrorMessage v-else-if="experiment?.flaw" class="error-text" :text="experiment.flaw" />
      <RunExperimentForm
        v-else-if="experiment"
        :experiment="experiment"
        v-bind="study && { preset: study.preset }"
      />
      <FileInput
        ref="fileField"
        accept=".yaml,.yml"
        aria-label="Experiment file"
        @choose="experiments.addFile($event[0])"
      />
    </div>
  </div>
</template>
