<script setup lang="ts">
import { storeToRefs } from 'pinia';
import { computed } from 'vue';
import { QUESTION_PROFILES, QUESTION_SETUP_LIMITS, varies } from '../../../../src-main/api/index.ts';
import { useQuestionStore } from './question-store.ts';

/** The settings of a question that it does not vary. */
const store = useQuestionStore();
const { question } = storeToRefs(store);
const fields = computed(() =>
  (
    [
      { id: 'nodes', label: 'Nodes', isVaried: varies(question.value, 'nodes') },
      { id: 'roundTripMs', label: 'Round trip (ms)', isVaried: varies(question.value, 'delay') },
      { id: 'trials', label: 'Trials for each point', isVaried: false },
    ] as const
  ).filter(({ isVaried }) => !isVaried),
);
const profile = computed({
  get: () => question.value.setup.profile,
  set: (next) => store.change({ setup: { profile: next } }),
});
</script>

<template>
  <div class="flex flex-wrap items-center gap-x-5 gap-y-1.5 text-t2">
    <label v-for="{ id, label } in fields" :key="id" class="flex items-center gap-2">
      {{ label }}
      <input
        type="number"
        class="field mono w-20 text-right"
        :min="QUESTION_SETUP_LIMITS[id].min"
        :max="QUESTION_SETUP_LIMITS[id].max"
        :value="Number.isNaN(question.setup[id]) ? '' : question.setup[id]"
        @input="store.change({ setup: { [id]: ($event.target as HTMLInputElement).valueAsNumber } })"
      />
    </label>
    <select v-model="profile" class="field" aria-label="Timers">
      <option v-for="({ text }, id) in QUESTION_PROFILES" :key="id" :value="id">With {{ text }}</option>
    </select>
  </div>
</template>
