<script setup lang="ts">
import { computed } from 'vue';
import ChoiceRow from '../../components/ChoiceRow.vue';
import ModalDialog from '../../components/ModalDialog.vue';
import { useRunStore } from '../../stores/run.ts';
import { useImageExportStore } from './image-store.ts';
import { ANIMATION_SECONDS, FRAME_MS } from './plan-frames.ts';
import ErrorMessage from '../../components/ErrorMessage.vue';

const images = useImageExportStore();
const run = useRunStore();
const isBusy = computed(() => images.progress !== null);
const FORMATS = [
  { value: 'svg', label: 'SVG' },
  { value: 'png', label: 'PNG' },
  { value: 'gif', label: 'Animated GIF' },
] as const;
const THEMES = [
  { value: 'light', label: 'Light' },
  { value: 'dark', label: 'Dark' },
] as const;
const LENGTHS = ANIMATION_SECONDS.map((value): { value: number; label: string } => ({
  value,
  label: `${value} s`,
}));
const FIELD = 'mono h-7 w-24 rounded border border-line bg-s0 px-2 text-t1';
</script>

<template>
  <ModalDialog
    :open="images.isOpen"
    title="Export image"
    class="top-[12vh] max-h-[84vh] w-[min(28rem,92vw)] overflow-y-auto"
    @close="images.cancel()"
  >
    <template #description>
      <template v-if="images.subject === 'timeline'"
        >Save a time range of the Timeline, in time order and unfiltered.</template
      >
      <template v-else-if="images.hasRange">Save a time range of the Cluster view as an animation.</template>
      <template v-else>Save the Cluster view at the cursor.</template>
    </template>
    <form class="flex flex-col gap-3" @submit.prevent="images.save()">
      <ChoiceRow v-model="images.format" label="Format" :choices="FORMATS" :disabled="isBusy" />
      <ChoiceRow v-model="images.theme" label="Colours" :choices="THEMES" :disabled="isBusy" />
      <div v-if="images.hasRange" class="flex flex-wrap items-center gap-2 text-t2">
        <span class="mr-auto">Seconds into the run</span>
        <input
          v-model="images.from"
          :class="FIELD"
          inputmode="decimal"
          aria-label="Start in seconds"
          :disabled="isBusy"
        />
        to
        <input
          v-model="images.to"
          :class="FIELD"
          inputmode="decimal"
          aria-label="End in seconds"
          :disabled="isBusy"
        />
      </div>
      <template v-if="images.format === 'gif'">
        <ChoiceRow v-model="images.seconds" label="Length" :choices="LENGTHS" :disabled="isBusy" />
        <label v-if="run.words.isLed" class="flex min-h-7 cursor-pointer items-center gap-2">
          <input
            v-model="images.slowsElections"
            type="checkbox"
            class="accent-(--accent)"
            :disabled="isBusy"
          />
          Show elections in slow motion
        </label>
        <p class="text-t2">
          The time range is slowed down or sped up to fill the length. A GIF has {{ 1_000 / FRAME_MS }} frames
          per second and lasts at most {{ ANIMATION_SECONDS.at(-1) }} s.
        </p>
      </template>
      <ErrorMessage v-if="images.error" :text="images.error" />
      <div class="flex items-center justify-end gap-2">
        <progress
          v-if="isBusy && images.format === 'gif'"
          class="min-w-0 flex-1 accent-(--accent)"
          :value="images.progress ?? 0"
          aria-label="Frames encoded"
        ></progress>
        <button type="button" class="button" @click="images.cancel()">Cancel</button>
        <button type="submit" class="button button-primary" :aria-disabled="isBusy || undefined">
          Export
        </button>
      </div>
    </form>
  </ModalDialog>
</template>
