<script setup lang="ts">
import { computed, reactive, useId, type WritableComputedRef } from 'vue';
import { PROTOCOL_IDS, PROTOCOL_INFO } from '../../../src-main/api/index.ts';
import SystemSelect from '../../components/SystemSelect.vue';
import { useRunsStore } from '../../stores/runs.ts';
import {
  NODE_LIMITS,
  resolveSettings,
  TIMEOUT_LIMITS_MS,
  type OptionField,
  type SettingsDraft,
} from './resolve-settings.ts';

/** The fields for the settings of a cluster. The slot holds a field that appears beside the size. */
const draft = defineModel<SettingsDraft>({ required: true });
defineProps<{
  fields: readonly ('nodes' | 'system' | 'protocol' | 'profile' | 'options')[];
  /** The id of the element that shows the validation error. */
  problemId: string;
}>();

const TIMERS = [
  { field: 'min', label: 'Shortest election timeout', leastMs: TIMEOUT_LIMITS_MS.min },
  { field: 'max', label: 'Longest election timeout', leastMs: TIMEOUT_LIMITS_MS.min },
  { field: 'heartbeat', label: 'Heartbeat', leastMs: 1 },
] as const;
const SWITCHES = [
  {
    field: 'preVote',
    label: 'PreVote',
    hint: 'A node checks that it could win before it starts an election',
  },
  { field: 'checkQuorum', label: 'CheckQuorum', hint: 'A leader steps down when it cannot reach a majority' },
] as const;

const runs = useRunsStore();
const id = useId();
const settings = computed(() => resolveSettings(draft.value, runs));
const system = computed(() => settings.value.system);
const timers = computed(() => TIMERS.filter(({ field }) => settings.value.settable.includes(field)));
const switches = computed(() => SWITCHES.filter(({ field }) => settings.value.settable.includes(field)));
/** False until the profile has loaded, unless the original cluster has the values. */
const hasValues = computed(() => runs.profiles.length > 0 || 'heartbeatMs' in draft.value.original.options);
const profiles = computed(() => {
  const own = draft.value.original.profile;
  const offered = runs.profiles.flatMap(({ name, title, isListed }) => {
    if (isListed) return [{ name, title }];
    return name === system.value?.profile
      ? [{ name, title: `The lab’s default for ${system.value.name}` }]
      : [];
  });
  return offered.some(({ name }) => name === own) ? offered : [{ name: own, title: own }, ...offered];
});

function bindOption(field: OptionField): WritableComputedRef<number | boolean> {
  return computed({
    get: () => settings.value.values[field],
    set: (value) => (draft.value.edits = { ...draft.value.edits, [field]: value }),
  });
}
const options = reactive(
  Object.fromEntries([...TIMERS, ...SWITCHES].map(({ field }) => [field, bindOption(field)])),
);

/** Another system brings its own profile. */
function chooseSystem(chosen: string): void {
  const { original } = draft.value;
  draft.value.system = chosen;
  draft.value.profile = (chosen === original.system ? undefined : system.value?.profile) ?? original.profile;
  draft.value.edits = {};
}
</script>

<template>
  <div v-if="fields.includes('nodes')" class="grid grid-cols-2 gap-3">
    <label class="grid grid-cols-1 gap-1">
      <span class="text-t2">Nodes</span>
      <input
        v-model.number="draft.nodes"
        class="field mono"
        type="number"
        :min="NODE_LIMITS.min"
        :max="NODE_LIMITS.max"
        :aria-invalid="settings.problem?.field === 'nodes' || undefined"
        :aria-describedby="problemId"
      />
    </label>
    <slot />
  </div>
  <SystemSelect
    v-if="fields.includes('system')"
    :model-value="draft.system"
    @update:model-value="chooseSystem"
  />
  <label v-if="fields.includes('protocol') && !system?.protocol" class="grid grid-cols-1 gap-1">
    <span class="text-t2">Protocol</span>
    <select v-model="draft.protocol" class="field" :aria-describedby="`${id}-protocol`">
      <option v-for="it in PROTOCOL_IDS" :key="it" :value="it">{{ PROTOCOL_INFO[it].name }}</option>
    </select>
    <span :id="`${id}-protocol`" class="min-h-9 text-small text-t2">{{
      PROTOCOL_INFO[draft.protocol].about
    }}</span>
  </label>
  <label v-if="fields.includes('profile') && !system?.needsProgram" class="grid grid-cols-1 gap-1">
    <span class="text-t2">Profile</span>
    <select
      v-model="draft.profile"
      class="field"
      :aria-describedby="`${id}-profile`"
      @change="draft.edits = {}"
    >
      <option v-for="{ name, title } in profiles" :key="name" :value="name">{{ title }}</option>
    </select>
    <span :id="`${id}-profile`" class="min-h-9 text-small text-t2">{{
      system?.settableOptions && draft.profile !== system.profile
        ? `${system.name} takes only these options from the profile: ${system.settableOptions.join(', ')}.`
        : settings.profile?.description
    }}</span>
  </label>
  <div v-if="fields.includes('options') && settings.settable.length > 0" :class="!hasValues && 'invisible'">
    <fieldset>
      <legend class="mb-1 text-t2">Timers, in milliseconds</legend>
      <div class="grid grid-cols-3 items-end gap-3">
        <label v-for="{ field, label, leastMs } in timers" :key="field" class="grid grid-cols-1 gap-1">
          <span class="text-small text-t2">{{ label }}</span>
          <input
            v-model.number="options[field]"
            class="field mono w-full min-w-0"
            type="number"
            :min="leastMs"
            :max="TIMEOUT_LIMITS_MS.max"
            :aria-describedby="settings.problem?.field === 'timers' ? problemId : undefined"
          />
        </label>
      </div>
    </fieldset>
    <div v-if="switches.length > 0" class="mt-2 flex gap-6">
      <label
        v-for="{ field, label, hint } in switches"
        :key="field"
        class="flex min-h-7 cursor-pointer items-center gap-2"
        :title="hint"
      >
        <input v-model="options[field]" type="checkbox" class="accent-(--accent)" />{{ label }}
      </label>
    </div>
  </div>
</template>
