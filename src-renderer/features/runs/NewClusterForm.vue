<script setup lang="ts">
import { computed, ref, watch } from 'vue';
import {
  isLeaderlessProtocol,
  OWN_SYSTEM_ID,
  PROTOCOL_IDS,
  PROTOCOL_INFO,
} from '../../../src-main/api/index.ts';
import type { NewRunRequest, ProtocolId } from '../../../src-main/api/index.ts';
import { useConnectionStore } from '../../stores/bridge.ts';
import { useRunsStore } from '../../stores/runs.ts';
import TimerFields from '../timers/TimerFields.vue';
import {
  getChangedTimerOptions,
  readTimerValues,
  validateTimers,
  type TimerValues,
} from '../timers/timers.ts';
import { useRunLibraryStore } from './library-store.ts';
import RunningNote from './RunningNote.vue';
import SystemSelect from '../../components/SystemSelect.vue';

const DEFAULT_PROFILE = 'workshop';

const emit = defineEmits<{ cancel: [] }>();
const runs = useRunsStore();
const library = useRunLibraryStore();
const connection = useConnectionStore();

const nodes = ref(5);
const systemId = ref<string>(OWN_SYSTEM_ID);
const system = computed(() => runs.systems.find(({ id }) => id === systemId.value));
const program = computed(() => runs.requestProgram(systemId.value));
const chosenProtocol = ref<ProtocolId>('raft');
const protocol = computed(() => system.value?.protocol ?? chosenProtocol.value);
const profile = ref(DEFAULT_PROFILE);
const clients = ref(0);
const title = ref('');

const limits = computed(
  () => connection.capabilities?.limits ?? { nodesMin: 1, nodesMax: 9, clientsMax: 64 },
);
const chosen = computed(() => runs.profiles.find((candidate) => candidate.name === profile.value));
const offeredProfiles = computed(() =>
  runs.profiles.filter(({ name, isListed }) => isListed || name === system.value?.profile),
);
/** The timers in the form. They start with the values of the selected profile. */
const timers = ref<TimerValues>(readTimerValues({}));
/** The timers that the system does not let the lab set. It always derives the maximum timeout itself. */
const fixedTimers = computed<(keyof TimerValues)[]>(() => {
  const settable = system.value?.settableOptions;
  if (settable === undefined) return [];
  return [
    'max',
    ...(settable.includes('electionTimeoutMs') ? [] : ['min' as const]),
    ...(settable.includes('heartbeatMs') ? [] : ['heartbeat' as const]),
  ];
});
const requestedTimers = computed(() => {
  if (!fixedTimers.value.includes('max')) return timers.value;
  const { min, max } = readTimerValues(chosen.value ?? {});
  return { ...timers.value, max: (timers.value.min * max) / min };
});
const problem = computed(() => {
  const { nodesMin, nodesMax, clientsMax } = limits.value;
  const count = nodes.value;
  if (!Number.isInteger(count) || count < nodesMin || count > nodesMax) {
    return { field: 'nodes', text: `The number of nodes must be between ${nodesMin} and ${nodesMax}.` };
  }
  if (!Number.isInteger(clients.value) || clients.value < 0 || clients.value > clientsMax) {
    return { field: 'clients', text: `The number of clients must be between 0 and ${clientsMax}.` };
  }
  const text = validateTimers(requestedTimers.value, !isLeaderlessProtocol(protocol.value));
  return text === null ? null : { field: 'timers', text };
});

watch(
  () => runs.profiles,
  (profiles) => {
    const first = profiles[0];
    if (first && !profiles.some((candidate) => candidate.name === profile.value)) profile.value = first.name;
  },
);

watch(systemId, () => (profile.value = system.value?.profile ?? DEFAULT_PROFILE));

watch(
  () => [chosen.value?.name, systemId.value].join(),
  () => {
    timers.value = readTimerValues(chosen.value ?? {});
  },
  { immediate: true },
);

function start(): void {
  if (problem.value || !program.value) return;
  const form: NewRunRequest = {
    nodes: nodes.value,
    protocol: protocol.value,
    profile: profile.value,
    ...program.value,
    ...getChangedTimerOptions(readTimerValues(chosen.value ?? {}), requestedTimers.value),
  };
  if (systemId.value !== OWN_SYSTEM_ID) form.system = systemId.value;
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
    <div class="grid grid-cols-2 gap-3">
      <label class="grid gap-1">
        <span class="text-t2">Nodes</span>
        <input
          v-model.number="nodes"
          class="field mono"
          type="number"
          :min="limits.nodesMin"
          :max="limits.nodesMax"
          :aria-invalid="problem?.field === 'nodes' || undefined"
          aria-describedby="new-cluster-problem"
        />
      </label>
      <label class="grid gap-1">
        <span class="text-t2">Number of clients</span>
        <input
          v-model.number="clients"
          class="field mono"
          type="number"
          min="0"
          :max="limits.clientsMax"
          :aria-invalid="problem?.field === 'clients' || undefined"
          aria-describedby="new-cluster-problem"
        />
      </label>
    </div>
    <SystemSelect v-model="systemId" />
    <label v-if="!system?.protocol" class="grid gap-1">
      <span class="text-t2">Protocol</span>
      <select v-model="chosenProtocol" class="field" aria-describedby="new-cluster-protocol">
        <option v-for="id in PROTOCOL_IDS" :key="id" :value="id">{{ PROTOCOL_INFO[id].name }}</option>
      </select>
      <span id="new-cluster-protocol" class="min-h-9 text-small text-t2">{{
        PROTOCOL_INFO[protocol].about
      }}</span>
    </label>
    <label v-if="!system?.needsProgram" class="grid gap-1">
      <span class="text-t2">Profile</span>
      <select v-model="profile" class="field" aria-describedby="new-cluster-profile">
        <option v-if="runs.profiles.length === 0" :value="profile">Loading profiles…</option>
        <option v-for="it in offeredProfiles" :key="it.name" :value="it.name">
          {{ it.isListed ? it.title : `The lab’s default for ${system?.name}` }}
        </option>
      </select>
      <span id="new-cluster-profile" class="min-h-9 text-small text-t2">{{
        system?.settableOptions && profile !== system.profile
          ? `${system.name} takes only these options from the profile: ${system.settableOptions.join(', ')}.`
          : chosen?.description
      }}</span>
    </label>
    <TimerFields
      v-if="!system?.needsProgram"
      v-model="timers"
      legend="Timers, in milliseconds"
      :class="chosen ? '' : 'invisible'"
      :is-led="!isLeaderlessProtocol(protocol)"
      :fixed="fixedTimers"
      :problem="problem?.field === 'timers' ? 'new-cluster-problem' : undefined"
    />
    <label class="grid gap-1">
      <span class="text-t2">Name (optional)</span>
      <input v-model="title" class="field" type="text" maxlength="120" placeholder="Untitled run" />
    </label>
    <div class="sticky -bottom-4 -mx-4 -mb-4 grid gap-2 bg-s1 px-4 pt-1 pb-4">
      <p v-if="problem" id="new-cluster-problem" role="alert" class="text-fault">{{ problem.text }}</p>
      <p v-if="library.error" role="alert" class="error-text max-h-[30vh] overflow-y-auto" tabindex="0">
        {{ library.error.text }}
      </p>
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
