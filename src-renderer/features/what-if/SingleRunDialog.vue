<script setup lang="ts">
import { computed, watch } from 'vue';
import { pluralize } from '../../../src-main/explain/wording/format.ts';
import ModalDialog from '../../components/ModalDialog.vue';
import { useRunStore } from '../../stores/run.ts';
import { useRunsStore } from '../../stores/runs.ts';
import { useViewStore } from '../../stores/view.ts';
import ClusterSettings from '../cluster-settings/ClusterSettings.vue';
import { useRerunStore } from '../runs/rerun-store.ts';
import { useWhatIfStore } from './what-if-store.ts';
import ErrorMessage from '../../components/ErrorMessage.vue';

/** The settings of a single rerun, which may also use another system or seed. */
const again = useRerunStore();
const run = useRunStore();
const view = useViewStore();
const runs = useRunsStore();
const whatIf = useWhatIfStore();
const draft = computed(() => again.draft);
/** A random schedule has its own options, which cannot be changed. */
const isSchedule = computed(() => draft.value?.cluster.original.profile === 'simulation');
const system = computed(() => runs.systems.find(({ id }) => id === draft.value?.cluster.system));
/** The system's own notes are already shown below its name. */
const notes = computed(() => again.plan?.notes.filter((note) => system.value?.notes.includes(note) !== true));
const status = computed(() => {
  if (!runs.requestProgram(system.value?.id ?? null)) return 'A trace cannot name the program to run.';
  if (!again.busy) return again.plan || again.problem ? '' : 'Reading the original run…';
  return again.plan?.simulated ? 'Simulating…' : 'Starting…';
});

function start(): void {
  // Trials in the background would disturb the timing of the run.
  whatIf.cancel();
  void again.start();
}
watch([() => run.runId, () => view.name], again.close);
</script>

<template>
  <ModalDialog
    :open="draft !== null"
    title="Run once"
    class="top-[4vh] max-h-[92vh] w-[min(46rem,92vw)] scroll-pb-28 overflow-y-auto"
    data-testid="again"
    @close="again.close()"
  >
    <template #description
      >Repeats the steps of this run, and opens both runs in Compare. One run gives no verdict.</template
    >
    <form v-if="draft" class="grid grid-cols-1 gap-3" novalidate @submit.prevent="start">
      <ClusterSettings
        v-model="draft.cluster"
        :fields="isSchedule ? ['protocol'] : ['system', 'protocol', 'profile', 'options']"
        problem-id="single-run-problem"
      />
      <label class="flex items-center gap-2">
        <span class="text-t2">Seed</span>
        <input v-model.number="draft.seed" class="field mono" type="number" min="0" placeholder="unchanged" />
      </label>
      <div class="sticky -bottom-4 -mx-4 -mb-4 grid grid-cols-1 gap-1 bg-s1 px-4 pt-1 pb-4">
        <div class="min-h-10" aria-live="polite">
          <ErrorMessage
            v-if="again.problem"
            id="single-run-problem"
            class="error-text"
            :text="again.problem"
          />
          <template v-else-if="again.plan">
            <p>
              {{ pluralize(again.plan.nodes, 'node') }}, seed <span class="mono">{{ again.plan.seed }}</span
              >{{ again.plan.simulated ? ', simulated to the end immediately' : '' }}.
            </p>
            <p v-for="note in notes" :key="note" class="text-t2 wrap-anywhere">{{ note }}</p>
          </template>
        </div>
        <div class="flex items-center justify-end gap-2">
          <span class="mr-auto text-t2" role="status">{{ status }}</span>
          <button type="button" class="button" @click="again.close()">Cancel</button>
          <button
            type="submit"
            class="button button-primary"
            :aria-disabled="again.busy || !again.plan || undefined"
          >
            Run and compare
          </button>
        </div>
      </div>
    </form>
  </ModalDialog>
</template>
