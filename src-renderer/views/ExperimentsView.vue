<script setup lang="ts">
import { ArrowLeft } from '@lucide/vue';
import { computed, onUnmounted, ref, watch } from 'vue';
import { findNumericParameter } from '../../src-main/api/index.ts';
import type { ExperimentFigureKind } from '../../src-main/api/index.ts';
import { defineCommands } from '../commands/registry.ts';
import ChoiceRow from '../components/ChoiceRow.vue';
import CommandButton from '../components/CommandButton.vue';
import InspectorSection from '../components/InspectorSection.vue';
import WorkPane from '../components/WorkPane.vue';
import ClaimDetail from '../features/experiments/ClaimDetail.vue';
import ClaimsTable from '../features/experiments/ClaimsTable.vue';
import ClaimsTally from '../features/experiments/ClaimsTally.vue';
import CompareTimeouts from '../features/experiments/CompareTimeouts.vue';
import ExperimentProgress from '../features/experiments/ExperimentProgress.vue';
import { useExperimentsStore } from '../features/experiments/experiments-store.ts';
import { useExperimentResultsStore } from '../features/experiments/outcome-store.ts';
import OutcomeInspector from '../features/experiments/OutcomeInspector.vue';
import OutcomePage from '../features/experiments/OutcomePage.vue';
import ResultsTable from '../features/experiments/ResultsTable.vue';
import RunExperimentForm from '../features/experiments/RunExperimentForm.vue';

/**
 * The Experiments view: results measured over many trials, and whether they confirm a set of well-known
 * claims about Raft and Paxos.
 */
const experiments = useExperimentsStore();
const store = useExperimentResultsStore();
onUnmounted(experiments.look());

type ChartForm = ExperimentFigureKind | 'histogram';
const parameter = computed(() => findNumericParameter(store.points));
const forms = computed((): { value: ChartForm; label: string }[] => [
  ...(parameter.value ? [{ value: 'parameter', label: `By ${parameter.value.name}` } as const] : []),
  { value: 'cdf', label: 'CDF' },
  { value: 'histogram', label: 'Histogram' },
  { value: 'boxes', label: 'Boxes' },
]);
/** The chart type that the user chose for the open results. They open on the first type that applies. */
const wantedForm = ref<ChartForm | null>(null);
const form = computed<ChartForm>({
  get: () => wantedForm.value ?? forms.value[0]?.value ?? 'cdf',
  set: (next) => (wantedForm.value = next),
});
watch(
  () => experiments.openId,
  () => (wantedForm.value = null),
);
const asTable = ref(false);
const published = ref(true);
const isOpen = computed(() => experiments.page === 'results' && experiments.openId !== null);
const measures = computed(() => store.outcome?.measures ?? []);
const hasPublished = computed(() => store.points.some((point) => point.published !== null));
const running = computed(() => experiments.byId.get(experiments.running?.id ?? ''));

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
    title: 'Experiments: show all results',
    group: 'View',
    keys: ['Backspace'],
    when: () => isOpen.value,
    run: () => (experiments.openId = null),
  },
  {
    id: 'experiments.stop',
    title: 'Experiments: stop the running experiment',
    group: 'View',
    keys: [],
    when: () => experiments.running !== null || 'no experiment is running.',
    run: () => experiments.stop(),
  },
]);
onUnmounted(dispose);
</script>

<template>
  <WorkPane inspector-label="About the experiment">
    <template #toolbar>
      <template v-if="isOpen">
        <CommandButton command="experiments.list" hide-key class="button-bare">
          <ArrowLeft class="size-4" :stroke-width="1.5" aria-hidden="true" /> All results
        </CommandButton>
        <ChoiceRow v-model="form" label="Chart type" bare :choices="forms" />
        <button
          type="button"
          class="chip !min-h-7"
          :aria-pressed="asTable"
          aria-keyshortcuts="T"
          @click="asTable = !asTable"
        >
          Tables
        </button>
        <select v-if="measures.length > 1" v-model="store.measure" class="field min-w-0" aria-label="Measure">
          <option v-for="one in measures" :key="one.id" :value="one.id">{{ one.title }}</option>
        </select>
        <label v-if="hasPublished" class="ml-auto flex cursor-pointer items-center gap-1.5 text-t2">
          <input v-model="published" type="checkbox" /> Published curves
        </label>
      </template>
      <ChoiceRow
        v-else
        v-model="experiments.page"
        label="Show"
        bare
        :choices="[
          { value: 'results', label: 'Results' },
          { value: 'claims', label: 'Claims' },
        ]"
      />
      <ClaimsTally v-if="!isOpen && experiments.page === 'claims'" />
    </template>

    <OutcomePage v-if="isOpen" :form="form" :as-table="asTable" :published="published" />
    <ClaimsTable v-else-if="experiments.page === 'claims'" />
    <div v-else class="flex h-full min-h-0 flex-col">
      <p v-if="experiments.error" class="border-b border-line px-4 py-2 text-fault" role="alert">
        {{ experiments.error }}
      </p>
      <p v-if="experiments.starting" class="px-4 py-6 text-t2" role="status">Starting the trials…</p>
      <div v-else-if="experiments.loaded && experiments.results.length === 0" class="max-w-lg px-4 py-6">
        <p class="mb-1.5 text-large font-semibold">No results yet.</p>
        <p class="text-t2">
          An experiment runs a scenario many times and shows the distribution of what it measures. Choose one
          on the right and run it. In the simulation, a hundred trials take a few seconds.
        </p>
      </div>
      <ResultsTable v-else-if="experiments.loaded" class="min-h-0 flex-1" />
      <p v-else class="px-4 py-6 text-t2">Loading results…</p>
    </div>

    <template #inspector>
      <OutcomeInspector v-if="isOpen" />
      <ClaimDetail v-else-if="experiments.page === 'claims'" />
      <template v-else>
        <InspectorSection v-if="experiments.running" title="Running">
          <button
            type="button"
            class="mb-1.5 block max-w-full cursor-pointer truncate text-title font-semibold hover:underline"
            @click="experiments.openId = experiments.running.id"
          >
            {{ running?.title ?? experiments.running.id }}
          </button>
          <ExperimentProgress :id="experiments.running.id" />
        </InspectorSection>
        <CompareTimeouts />
        <RunExperimentForm />
      </template>
    </template>
  </WorkPane>
</template>
