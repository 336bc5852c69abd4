<script setup lang="ts">
import { computed } from 'vue';
import { useRunStore } from '../../stores/run.ts';
import { getClusterMarks } from './legend-marks.ts';

/** One row with the most common marks of the Cluster view. Marks that do not fit are cut off. */
const run = useRunStore();
const marks = computed(() =>
  getClusterMarks(run.words, run.coverage).flatMap(([, group]) => group.filter((mark) => mark.isEssential)),
);
</script>

<template>
  <ul
    class="flex h-6 shrink-0 flex-wrap justify-center gap-x-3 overflow-hidden px-3 text-small text-t2"
    aria-label="Common symbols"
    data-tour="legend"
  >
    <li v-for="mark in marks" :key="mark.word" class="flex h-6 items-center gap-1" :title="mark.means">
      <svg viewBox="0 0 16 16" class="size-3.5" aria-hidden="true">
        <path :class="mark.look" :d="mark.path" />
      </svg>
      {{ mark.word }}
    </li>
  </ul>
</template>
