<script setup lang="ts">
import { useTimeout } from '@vueuse/core';
import { HAS_LAB } from '../bridge/replay.ts';

/**
 * Covers the view while its run is being opened, if that takes a noticeable time. In a replay page it appears at once,
 * because it replaces the loader's note.
 */
const isSlow = useTimeout(300);
</script>

<template>
  <p
    v-if="isSlow || !HAS_LAB"
    class="absolute inset-0 z-10 grid place-items-center bg-page text-t2"
    role="status"
  >
    Opening the run…
  </p>
</template>
