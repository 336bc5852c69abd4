<script setup lang="ts">
import ClusterSettings from '../cluster-settings/ClusterSettings.vue';
import { useForkStore, type ForkDraft } from './fork-store.ts';
import ErrorMessage from '../../components/ErrorMessage.vue';

/** The options of a fork: its settings, workload, faults and seed. */
const draft = defineModel<ForkDraft>({ required: true });
const fork = useForkStore();
</script>

<template>
  <ClusterSettings v-model="draft.settings" :fields="['options']" problem-id="fork-problem" />
  <label v-if="!draft.simulated" class="flex items-center gap-2">
    <span class="text-t2">Number of clients</span>
    <input v-model.number="draft.clients" class="field mono w-20" type="number" min="0" max="256" />
  </label>
  <label class="flex min-h-7 cursor-pointer items-center gap-2">
    <input v-model="draft.repeats" type="checkbox" class="accent-(--accent)" />
    Repeat the later faults and client actions
  </label>
  <label class="flex min-h-7 cursor-pointer items-center gap-2">
    <input v-model="draft.newSeed" type="checkbox" class="accent-(--accent)" />
    Use a new random seed from here on
  </label>
  <ErrorMessage v-if="fork.problem" id="fork-problem" :text="fork.problem" />
</template>
