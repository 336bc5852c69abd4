<script setup lang="ts">
import { useTimeoutFn } from '@vueuse/core';
import { watch } from 'vue';
import { useAnnouncer } from '../stores/announcer.ts';
import { useRunStore } from '../stores/run.ts';

/**
 * The latest announcement, at the bottom edge of the view. A view with panels below its picture gives the picture the
 * class `status-anchor`, so that the message covers none of them. Screen readers read it too.
 */
const run = useRunStore();
const announcer = useAnnouncer();

/** How long an announcement stays. It is then cleared, so that it is not mistaken for the current state. */
const ANNOUNCEMENT_MS = 8_000;
const forget = useTimeoutFn(() => announcer.announce(''), ANNOUNCEMENT_MS, { immediate: false });
watch(
  () => announcer.count,
  () => {
    if (announcer.text) forget.start();
  },
);
watch(
  () => run.runId,
  (_, before) => {
    if (before !== null) announcer.announce('');
  },
  { flush: 'sync' },
);
</script>

<template>
  <p
    :class="
      announcer.text && announcer.isVisible
        ? 'status-message pointer-events-none absolute left-0 z-20 max-w-[min(100%,56rem)] rounded-tr-md border-t border-r border-line bg-s1 px-4 py-1 wrap-anywhere'
        : 'sr-only'
    "
    role="status"
    aria-live="polite"
    data-testid="announcement"
  >
    {{ announcer.text }}
  </p>
</template>

<style>
.status-anchor {
  anchor-name: --status;
}
.status-message {
  bottom: 0;
  bottom: anchor(--status bottom, 0px);
  position-anchor: --status;
  position-visibility: always;
}
</style>
