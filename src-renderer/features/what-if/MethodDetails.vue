<script setup lang="ts">
import { replaceUnprintable, type WhatIfResult } from '../../../src-main/api/index.ts';

/** How a result was obtained, folded: the assumptions, and the changes that were not tried. */
defineProps<{ result: WhatIfResult }>();
</script>

<template>
  <details class="text-[0.875rem]/5 text-t2">
    <summary class="w-fit cursor-pointer py-0.75">
      {{ result.method }}. What the model assumes, and how accurate it is
    </summary>
    <ul class="mt-1 grid list-disc gap-1 pl-8">
      <li v-for="(sentence, at) in result.assumptions" :key="at">{{ replaceUnprintable(sentence) }}</li>
      <li v-for="{ name, title, reason } in result.skipped" :key="name">
        <b class="font-semibold text-t1">Skipped: {{ title }}.</b> {{ replaceUnprintable(reason) }}
      </li>
    </ul>
  </details>
</template>
