<script setup lang="ts">
import { formatPointValues } from '../../../src-main/api/index.ts';
import type { GridPointResults } from '../../../src-main/api/index.ts';

/** Lets the user choose the grid points (configurations) to run. The model lists their indexes. */
defineProps<{ grid: readonly Pick<GridPointResults, 'point' | 'labels'>[] }>();
const chosen = defineModel<number[]>({ required: true });
</script>

<template>
  <details v-if="grid.length > 1">
    <summary class="cursor-pointer text-t2">
      Choose configurations ({{ chosen.length }} of {{ grid.length }})
    </summary>
    <div class="my-1.5 flex items-center gap-2">
      <span class="min-w-0 flex-1 truncate text-t2">{{
        Object.keys(grid[0]?.labels ?? {}).join(' · ')
      }}</span>
      <button type="button" class="button" @click="chosen = grid.map(({ point }) => point)">All</button>
      <button type="button" class="button" @click="chosen = []">None</button>
    </div>
    <div class="grid max-h-64 grid-cols-2 gap-x-3 overflow-y-auto px-0.5">
      <label v-for="one in grid" :key="one.point" class="flex min-h-6 cursor-pointer items-center gap-1.5">
        <input v-model="chosen" type="checkbox" :value="one.point" /> {{ formatPointValues(one) }}
      </label>
    </div>
  </details>
</template>
