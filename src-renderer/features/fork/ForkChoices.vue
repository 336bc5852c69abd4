<script setup lang="ts">
import { useRunStore } from '../../stores/run.ts';
import TimerFields from '../timers/TimerFields.vue';
import { useForkStore, type ForkDraft } from './fork-store.ts';

/** The options of a fork: its timers, workload, faults and seed. */
const draft = defineModel<ForkDraft>({ required: true });
const fork = useForkStore();
const run = useRunStore();
</script>

<template>
  <TimerFields
    v-model="draft.timers"
    legend="Timers from here on, in milliseconds"
    :is-led="run.words.isLed"
  />
  <label v-if="!draft.simulated" class="flex items-center gap-2">
    <span class="text-t2">Number of clients</span>
    <input v-model.number="draft.clients" class="field mono w-20" type="number" min="0" max="256" />
  </label>
  <label v-if="draft.simulated" class="flex min-h-7 cursor-pointer items-center gap-2">
    <input v-model="draft.keepFaults" type="checkbox" class="accent-(--accent)" />
    Also perform the remaining faults and actions
  </label>
  <label class="flex min-h-7 cursor-pointer items-center gap-2">
    <input v-model="draft.newSeed" type="checkbox" class="accent-(--accent)" />
    Use a new random seed from here on
  </label>
  <p v-if="fork.problem" class="text-fault" role="alert">{{ fork.problem }}</p>
</template>
