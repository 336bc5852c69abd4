<script setup lang="ts">
import { onMounted, ref, useTemplateRef } from 'vue';
import type { WhatIfResult } from '../../../src-main/api/index.ts';
import { HAS_LAB } from '../../bridge/replay.ts';
import { useWhatIfStore } from './what-if-store.ts';

/** Asks for the cluster's timers if the logs do not state them. */
const props = defineProps<{ timers: NonNullable<WhatIfResult['timers']> }>();

const FORMS = {
  durations: { label: 'Your heartbeat interval and election timeout', example: 'such as 250ms/5s' },
  multiplier: { label: 'Your Raft multiplier', example: '1 to 10' },
} as const;
const store = useWhatIfStore();
const text = ref(store.rejectedTimers ?? props.timers.given ?? '');
const field = useTemplateRef('field');
onMounted(() => store.rejectedTimers !== null && field.value?.focus());
</script>

<template>
  <form
    class="flex flex-wrap items-center gap-2 text-[0.875rem]/5 empty:hidden"
    @submit.prevent="store.compute(undefined, text.trim())"
  >
    <span v-if="timers.given === null">The logs do not state the timers.</span>
    <template v-if="HAS_LAB">
      <label class="flex items-center gap-2">
        {{ FORMS[timers.form].label }}:
        <input
          ref="field"
          v-model="text"
          class="field w-40"
          maxlength="100"
          :placeholder="FORMS[timers.form].example"
          :required="timers.given === null"
          spellcheck="false"
        />
      </label>
      <button type="submit" class="button">Apply</button>
    </template>
  </form>
</template>
