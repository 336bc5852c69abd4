<script setup lang="ts">
import { computed, onUnmounted, ref, watch } from 'vue';
import { formatList } from '../../../src-main/api/index.ts';
import { useViewStore } from '../../stores/view.ts';
import { useExperimentsStore } from '../experiments/experiments-store.ts';
import RunExperimentForm from '../experiments/RunExperimentForm.vue';
import ErrorMessage from '../../components/ErrorMessage.vue';

/** The configurations of the edited experiment, and the form that runs it. */
const props = defineProps<{
  name: string;
  /** The file's text while that is both saved and valid. */
  readyText: string | null;
}>();
const experiments = useExperimentsStore();
const view = useViewStore();
onUnmounted(experiments.look());

const experiment = computed(() => experiments.experiments.find(({ name }) => name === props.name));
const parameters = computed(() =>
  Object.keys(experiment.value?.grid[0]?.labels ?? {}).map((name) => `“${name}”`),
);
/** The text that `experiment` describes. */
const listedText = ref<string>();
watch(
  [() => props.readyText, () => props.name],
  async ([text]) => {
    if (text === null) return;
    await experiments.load();
    listedText.value = text;
  },
  { immediate: true },
);
const isOutdated = computed(() => listedText.value !== props.readyText);

watch(
  () => experiments.starting,
  (isStarting) => {
    if (!isStarting && experiments.error === null) view.show('experiments');
  },
);
</script>

<template>
  <div
    v-if="experiment?.flaw === null"
    class="grid grid-cols-1 gap-3"
    :class="isOutdated && 'opacity-60'"
    :inert="isOutdated"
  >
    <h2 class="text-[1.1875rem] leading-6.5 font-bold tracking-tight">{{ experiment.title }}</h2>
    <p>
      Each trial runs the scenario once<template v-if="parameters.length > 0"
        >, with one value of {{ formatList(parameters) }}</template
      >. Measures: {{ experiment.measures.map(({ title }) => title).join('; ') }}.
    </p>
    <ErrorMessage v-if="experiments.error" class="error-text" :text="experiments.error" />
    <RunExperimentForm :experiment="experiment" />
  </div>
  <p v-else class="text-t2">The configurations appear here when the file is valid.</p>
</template>
