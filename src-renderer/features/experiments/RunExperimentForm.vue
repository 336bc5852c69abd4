<script setup lang="ts">
import { computed, ref, watch } from 'vue';
import { OWN_SYSTEM_ID, TRIALS_MAX } from '../../../src-main/api/index.ts';
import type { ExperimentSummary, TrialEngine } from '../../../src-main/api/index.ts';
import ChoiceRow from '../../components/ChoiceRow.vue';
import SystemSelect from '../../components/SystemSelect.vue';
import { useActionWithError } from '../../stores/attempt.ts';
import { useRunsStore } from '../../stores/runs.ts';
import { formatCount, pluralize } from '../../../src-main/explain/wording/format.ts';
import { useExperimentPreview } from './experiment-preview.ts';
import { useExperimentsStore } from './experiments-store.ts';
import GridPointChoice from './GridPointChoice.vue';
import { listPresetPoints, type ExperimentPreset } from './presets.ts';
import ErrorMessage from '../../components/ErrorMessage.vue';

/** The options of an experiment. They start with the values of `preset`, or else with those of its file. */
const props = defineProps<{ experiment: ExperimentSummary; preset?: ExperimentPreset }>();
const experiments = useExperimentsStore();
const runs = useRunsStore();
const { error: systemsError, attempt } = useActionWithError();
void attempt(runs.loadChoices);
/** Null if the experiment's grid compares systems. */
const system = ref<string | null>(null);
const isInstalledSystem = computed(() => system.value !== null && system.value !== OWN_SYSTEM_ID);
const chosenEngine = ref<TrialEngine>('simulation');
const engine = computed({
  get: () => (isInstalledSystem.value ? 'process' : chosenEngine.value),
  set: (value: TrialEngine) => (chosenEngine.value = value),
});
const trials = ref(0);
watch(
  () => props.experiment,
  (experiment) => {
    system.value = experiment.system;
    chosenEngine.value = props.preset ? 'simulation' : experiment.engine;
    trials.value = (props.preset ?? experiment).trials;
  },
  { immediate: true },
);

const engines = computed(() =>
  [
    { value: 'simulation' as const, label: 'Simulation' },
    { value: 'process' as const, label: 'Processes' },
  ].filter(({ value }) => props.experiment.engines.includes(value)),
);
const ENGINE_WORDS: Record<TrialEngine, string> = {
  simulation: 'The simulation runs in virtual time. The same seed gives the same result.',
  process:
    'Real processes, one cluster at a time: a few seconds per trial. Keep the machine idle while it runs.',
};
/** The grid points that the engine can run. Some can only be simulated. */
const grid = computed(() => props.experiment.grid.filter((one) => one.engines.includes(engine.value)));
const points = ref<number[]>([]);
watch(grid, (all) => (points.value = listPresetPoints(all, props.preset)), { immediate: true });
/** The measures that the user has agreed to leave out on this system. */
const without = ref<string[]>([]);
watch([system, () => props.experiment], () => (without.value = []));
const selection = computed(() => ({
  name: props.experiment.name,
  engine: engine.value,
  points: [...points.value],
  ...(system.value !== null && system.value !== props.experiment.system && { system: system.value }),
  ...(without.value.length > 0 && { without: [...without.value] }),
}));
const isMissing = computed(() => runs.systems.some(({ id, missing }) => id === system.value && missing));
const preview = useExperimentPreview(() =>
  system.value === OWN_SYSTEM_ID || isMissing.value || points.value.length === 0 ? null : selection.value,
);
const refusal = computed(() => preview.value?.refusal ?? null);
/** The form already shows the version and the notes of the selected system. */
const notes = computed(() => {
  const shown = runs.systems.find(({ id }) => id === system.value)?.notes;
  return preview.value?.notes.filter((note) => shown?.includes(note) !== true) ?? [];
});
const omittable = computed(() =>
  without.value.length > 0 ? without.value : (preview.value?.unobservable ?? []),
);
const problem = computed(() => {
  if (isMissing.value) return 'Choose a system that is installed.';
  if (grid.value.length > 0 && points.value.length === 0) return 'Choose at least one configuration.';
  if (trials.value > TRIALS_MAX) return `The limit is ${formatCount(TRIALS_MAX)} trials.`;
  return Number.isInteger(trials.value) && trials.value >= 2 ? null : 'Enter at least 2 trials.';
});

const canRun = computed(() => (problem.value ?? refusal.value ?? experiments.obstacle) === null);

function run(): void {
  if (canRun.value)
    void experiments.start({ ...selection.value, trials: trials.value }, props.preset?.figure);
}
</script>

<template>
  <form class="grid max-w-2xl gap-4" aria-label="Run an experiment" novalidate @submit.prevent="run">
    <p v-if="experiment.description" class="text-t2">{{ experiment.description }}</p>
    <div class="grid max-w-md gap-3">
      <SystemSelect v-if="system !== null" v-model="system" without-program />
      <ErrorMessage v-if="systemsError" class="error-text" :text="systemsError" />
      <ChoiceRow
        v-model="engine"
        label="Engine"
        :choices="engines"
        :disabled="isInstalledSystem"
        v-bind="isInstalledSystem ? { reason: 'An installed system cannot be simulated.' } : {}"
      />
      <p class="-mt-1 text-small text-t2">{{ ENGINE_WORDS[engine] }}</p>
      <label class="flex items-center justify-between gap-2">
        <span class="text-t2">Trials per configuration</span>
        <input
          v-model.number="trials"
          type="number"
          min="2"
          :max="TRIALS_MAX"
          class="field mono w-28 text-right"
          :aria-invalid="problem !== null || undefined"
          aria-describedby="trials-note"
        />
      </label>
      <GridPointChoice v-model="points" :grid="grid" />
      <label v-if="omittable.length > 0" class="flex cursor-pointer items-center gap-1.5">
        <input
          type="checkbox"
          :checked="without.length > 0"
          @change="without = without.length > 0 ? [] : [...omittable]"
        />
        Run without {{ omittable.join(', ') }}
      </label>
    </div>
    <ErrorMessage v-if="refusal" class="error-text" :text="refusal" />
    <p v-else-if="notes.length > 0" class="text-small text-t2">{{ notes.join(' ') }}</p>
    <div class="flex items-center gap-3">
      <button
        type="submit"
        class="button button-primary"
        :disabled="!canRun"
        :title="experiments.obstacle ?? undefined"
      >
        Run
      </button>
      <p id="trials-note" :class="problem ? 'text-fault' : 'text-t2'">
        {{
          problem ??
          `${pluralize(points.length, 'configuration')}, ${pluralize(points.length * trials, 'trial')} in total.`
        }}
        <template v-if="!problem && trials < 100 && experiment.quantiles.includes(99)">
          The 99th percentile needs 100 trials.
        </template>
      </p>
    </div>
  </form>
</template>
