<script setup lang="ts">
import { computed } from 'vue';
import { useCursorStore } from '../../stores/cursor.ts';
import { formatSpeed, describeSpeed } from '../../stores/playback.ts';
import { useRunStore } from '../../stores/run.ts';

/** Shows whether playback is paused or slowed down. Hidden while the view follows a live run. */
const run = useRunStore();
const cursor = useCursorStore();
const words = computed(() => {
  if (cursor.atEdge) return null;
  if (!cursor.playing) return 'playback paused';
  return cursor.direction < 0 ? `${describeSpeed(cursor.rate)}, backwards` : describeSpeed(cursor.rate);
});
</script>

<template>
  <div v-if="words" class="flex min-h-7 items-center gap-1 rounded border border-line bg-s1 px-2.5 text-t2">
    <span>{{ words }}</span>
    <span v-if="cursor.playing" class="max-[1000px]:hidden">· speed {{ formatSpeed(cursor.rate) }}</span>
    <span v-else class="max-[1000px]:hidden">· showing messages in flight at the cursor</span>
    <template v-if="run.live">
      ·
      <button type="button" class="cursor-pointer text-accent hover:underline" @click="cursor.toEdge()">
        Follow live
      </button>
    </template>
  </div>
</template>
