<script setup lang="ts">
import { computed, useId } from 'vue';
import type { PlanRequest } from '../../../../src-main/api/index.ts';
import { usePlanStore } from './plan-store.ts';
import ErrorMessage from '../../../components/ErrorMessage.vue';

/** One labelled row of the plan's form. It shows the problem with any of its `fields` in place of its hint. */
const props = defineProps<{ label: string; fields: readonly (keyof PlanRequest)[]; hint?: string }>();
const store = usePlanStore();
const id = useId();
const problem = computed(() =>
  props.fields.some((field) => field === store.problem?.field) ? store.problem : null,
);
</script>

<template>
  <div class="grid gap-x-4 @min-[40rem]:grid-cols-[8.5rem_minmax(0,1fr)]" role="group" :aria-labelledby="id">
    <span :id="id" class="leading-7.5 text-t2">{{ label }}</span>
    <div class="grid grid-cols-1 gap-1">
      <div class="flex min-h-7.5 flex-wrap items-center gap-x-5 gap-y-1.5"><slot /></div>
      <ErrorMessage v-if="problem" class="error-text" :text="problem.text" />
      <p v-else-if="hint" class="text-small text-t3">{{ hint }}</p>
    </div>
  </div>
</template>
