<script setup lang="ts">
import { computed } from 'vue';
import type { GroupOverview } from '../../../src-main/api/index.ts';
import type { RangeOutline } from '../../../src-main/explain/ranges/draw-ranges.ts';
import type { ReplicaMark } from '../../../src-main/explain/ranges/range-states.ts';
import RangeMark from './RangeMark.vue';

/** Explains the marks that occur anywhere in this run, so that the legend does not change during playback. */
const props = defineProps<{ overview: GroupOverview }>();
const entries = computed(() => {
  const { changes, nodeChanges, groups, selected } = props.overview;
  const all: [name: string, isUsed: boolean, ...marks: (ReplicaMark | RangeOutline)[]][] = [
    ['leader', true, 'leader'],
    ['follower', true, 'follower'],
    ['asleep', changes.some(({ isAsleep }) => isAsleep), 'sleeping-leader', 'sleeping-follower'],
    ['range in an outage', true, 'unavailable'],
    ['node down or paused', nodeChanges.some(({ status }) => status !== 'up'), 'offline'],
    ['violation', groups.some(({ violations }) => (violations ?? 0) > 0), 'violated'],
    [`range ${selected}, in the other views`, true, 'selected'],
  ];
  return all.filter(([, isUsed]) => isUsed).map(([name, , ...marks]) => ({ name, marks }));
});
</script>

<template>
  <ul class="flex flex-wrap gap-x-3.5 text-small text-t2" aria-label="Legend">
    <li v-for="{ name, marks } in entries" :key="name" class="flex items-center">
      <RangeMark v-for="mark in marks" :key="mark" :mark="mark" /><span class="ml-1">{{ name }}</span>
    </li>
  </ul>
</template>
