<script setup lang="ts">
import { computed, ref } from 'vue';
import { OWN_SYSTEM_ID, type NewRunRequest } from '../../../src-main/api/index.ts';
import { useConnectionStore } from '../../stores/bridge.ts';
import { useRunsStore } from '../../stores/runs.ts';
import ClusterSettings from '../cluster-settings/ClusterSettings.vue';
import { createSettingsDraft, resolveSettings } from '../cluster-settings/resolve-settings.ts';
import { useRunLibraryStore } from './library-store.ts';
import RunningNote from './RunningNote.vue';
import ErrorMessage from '../../components/ErrorMessage.vue';

const DEFAULT_PROFILE = 'workshop';

const emit = defineEmits<{ cancel: [] }>();
const runs = useRunsStore();
const library = useRunLibraryStore();
const connection = useConnectionStore();

const draft = ref(createSettingsDraft({ nodes: 5, protocol: 'raft', profile: DEFAULT_PROFILE, options: {} }));
const settings = computed(() => resolveSettings(draft.value, runs));
const program = computed(() => runs.requestProgram(draft.value.system));
const clients = ref(0);
const title = ref('');

const clientsMax = computed(() => connection.capabilities?.limits.clientsMax ?? 64);
const problem = computed(() =>
  Number.isInteger(clients.value) && clients.value >= 0 && clients.value <= clientsMax.value
    ? settings.value.problem
    : { field: 'clients', text: `The number of clients must be between 0 and ${clientsMax.value}.` },
);

function start(): void {
  if (problem.value || !program.value) return;
  const { nodes, system, profile } = draft.value;
  const { protocol, changed } = settings.value;
  const form: NewRunRequest = { nodes, protocol, profile, ...program.value, ...changed };
  if (system !== OWN_SYSTEM_ID) form.system = system;
  if (title.value.trim()) form.title = title.value.trim();
  if (clients.value > 0) form.clients = clients.value;
  void library.start(form);
}
</script>

<template>
  <form
    class="grid grid-cols-1 gap-3 [&_label]:grid-cols-1"
    aria-label="New cluster"
    novalidate
    @submit.prevent="start"
  >
    <RunningNote />
    <ClusterSettings
      v-model="draft"
      :fields="['nodes', 'system', 'protocol', 'profile', 'options']"
      problem-id="new-cluster-problem"
    >
      <label class="grid gap-1">
        <span class="text-t2">Number of clients</span>
        <input
          v-model.number="clients"
          class="field mono"
          type="number"
          min="0"
          :max="clientsMax"
          :aria-invalid="problem?.field === 'clients' || undefined"
          aria-describedby="new-cluster-problem"
        />
      </label>
    </ClusterSettings>
    <label class="grid gap-1">
      <span class="text-t2">Name (optional)</span>
      <input v-model="title" class="field" type="text" maxlength="120" placeholder="Untitled run" />
    </label>
    <div class="sticky -bottom-4 -mx-4 -mb-4 grid gap-2 bg-s1 px-4 pt-1 pb-4">
      <ErrorMessage v-if="problem" id="new-cluster-problem" :text="problem.text" />
      <ErrorMessage v-if="library.error" class="error-text" :text="library.error.text" />
      <div class="flex justify-end gap-2">
        <button type="button" class="button" @click="emit('cancel')">Cancel</button
        ><button
          type="submit"
          class="button button-primary"
          :disabled="problem !== null || !program || library.obstacle !== null || library.running !== null"
        >
          {{ library.busy === 'start' ? 'Starting…' : 'Start cluster' }}
        </button>
      </div>
    </div>
  </form>
</template>
