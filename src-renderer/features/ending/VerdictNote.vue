<script setup lang="ts">
import { CircleCheck, CircleX } from '@lucide/vue';
import type { ScenarioVerdict } from '../../../src-main/api/index.ts';

/** Shows whether a run met the expectations of its scenario. The tooltip has the full text. */
defineProps<{ verdict: ScenarioVerdict }>();
</script>

<template>
  <span
    class="inline-flex min-w-0 items-center gap-1"
    :class="verdict.ok ? 'text-ok' : 'text-fault'"
    :title="verdict.text"
  >
    <component
      :is="verdict.ok ? CircleCheck : CircleX"
      class="size-3.5 shrink-0"
      :stroke-width="2"
      aria-hidden="true"
    />
    <span class="truncate">{{ verdict.text }}</span>
  </span>
</template>
