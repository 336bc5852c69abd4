<script setup lang="ts">
import { useIntervalFn } from '@vueuse/core';
import { DialogContent, DialogDescription, DialogPortal, DialogRoot, DialogTitle } from 'reka-ui';
import { computed, ref } from 'vue';

/** A countdown timer that fills the screen, for showing to a class on a projector. */
const open = defineModel<boolean>({ required: true });
const LENGTHS = [3, 5, 8, 10, 15];
const endsAt = ref<number | null>(null);
/** The remaining time while the timer is paused. */
const heldMs = ref<number | null>(null);
const now = ref(Date.now());
useIntervalFn(() => (now.value = Date.now()), 250);

const leftMs = computed(
  () => heldMs.value ?? (endsAt.value === null ? null : Math.max(0, endsAt.value - now.value)),
);
const words = computed(() => {
  if (leftMs.value === null) return 'How long?';
  if (leftMs.value === 0) return 'Time is up';
  const seconds = Math.ceil(leftMs.value / 1000);
  return seconds > 60 ? `${Math.ceil(seconds / 60)} min` : `${seconds} s`;
});

function begin(minutes: number): void {
  now.value = Date.now();
  heldMs.value = null;
  endsAt.value = now.value + minutes * 60_000;
}
function addMinute(): void {
  if (heldMs.value !== null) heldMs.value += 60_000;
  else endsAt.value = Math.max(endsAt.value ?? 0, Date.now()) + 60_000;
}
function toggle(): void {
  if (heldMs.value === null) heldMs.value = leftMs.value;
  else {
    endsAt.value = Date.now() + heldMs.value;
    heldMs.value = null;
  }
}
</script>

<template>
  <DialogRoot v-model:open="open">
    <DialogPortal>
      <DialogContent
        class="fixed inset-0 z-50 flex flex-col items-center justify-center gap-8 bg-s0 outline-none"
      >
        <DialogTitle class="sr-only">Timer</DialogTitle>
        <DialogDescription class="sr-only">The time remaining for the exercise</DialogDescription>
        <p class="text-[22vmin] leading-none font-semibold" role="timer" data-testid="room-timer">
          {{ words }}
        </p>
        <div class="flex flex-wrap justify-center gap-2">
          <button
            v-for="minutes in LENGTHS"
            :key="minutes"
            type="button"
            class="button"
            @click="begin(minutes)"
          >
            {{ minutes }} minutes
          </button>
          <template v-if="leftMs !== null">
            <button type="button" class="button" data-repeats @click="addMinute">One more minute</button>
            <button type="button" class="button" @click="toggle">
              {{ heldMs === null ? 'Pause' : 'Resume' }}
            </button>
          </template>
          <button type="button" class="button" @click="open = false">Close</button>
        </div>
      </DialogContent>
    </DialogPortal>
  </DialogRoot>
</template>
