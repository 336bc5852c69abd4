<script setup lang="ts">
import type { LegendEntry } from './chart-style.ts';
import LegendSwatch from './LegendSwatch.vue';

/** The legend above a chart. `title` names the parameters whose values it lists. */
defineProps<{ entries: readonly LegendEntry[]; title?: string | undefined }>();
</script>

<template>
  <div class="flex flex-wrap gap-x-4 py-1">
    <span v-if="title" class="text-t2">{{ title }}:</span>
    <span v-for="one in entries" :key="one.name" class="whitespace-nowrap text-t2"
      ><LegendSwatch :entry="one" class="mr-1.5" />{{ one.name }}</span
    >
  </div>
</template>
