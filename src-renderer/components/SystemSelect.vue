<script setup lang="ts">
import { computed, useId } from 'vue';
import { useRunsStore } from '../stores/runs.ts';
import { formatSystemChoice } from '../../src-main/explain/wording/systems.ts';
import ProgramField from './ProgramField.vue';

/** The form field for choosing a system. If the chosen one is not installed, the field says how to add it. */
const props = defineProps<{
  /** Leaves out the user's own program, which experiments cannot run. */
  withoutProgram?: boolean;
}>();
const id = defineModel<string>({ required: true });
const runs = useRunsStore();
const about = useId();
const systems = computed(() => runs.systems.filter((it) => !(props.withoutProgram && it.needsProgram)));
const chosen = computed(() => runs.systems.find((system) => system.id === id.value));
</script>

<template>
  <div class="grid grid-cols-1 gap-1">
    <label class="grid grid-cols-1 gap-1">
      <span class="text-t2">System</span>
      <select v-model="id" class="field" :aria-describedby="about">
        <option v-if="runs.systems.length === 0" :value="id">Looking for systems…</option>
        <option v-for="it in systems" :key="it.id" :value="it.id">
          {{ formatSystemChoice(it) }}
        </option>
      </select>
    </label>
    <ProgramField v-if="chosen?.needsProgram && !chosen.missing" class="mt-1" />
    <div :id="about" class="grid gap-1 text-small wrap-anywhere text-t2 empty:hidden">
      <p v-if="chosen?.version">
        Starts the {{ chosen.name }} that is installed on this machine. {{ chosen.notes.join(' ') }}
      </p>
      <p v-if="chosen?.missing" class="select-text">{{ chosen.missing }}</p>
    </div>
  </div>
</template>
