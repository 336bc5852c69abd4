<script setup lang="ts">
import { refDebounced } from '@vueuse/core';
import { computed, onUnmounted, watch } from 'vue';
import { formatDuration, replaceUnprintable } from '../../../src-main/api/index.ts';
import { formatCount } from '../../../src-main/explain/wording/format.ts';
import { defineCommands } from '../../commands/registry.ts';
import CommandButton from '../../components/CommandButton.vue';
import { VIEW_TITLES } from '../../stores/view.ts';
import { useRunLibraryStore } from '../runs/library-store.ts';
import RunningNote from '../runs/RunningNote.vue';
import LanePicture from '../summary/LanePicture.vue';
import type { LiveStatus } from './live-status.ts';
import { findStepAtCaret } from './step-at-caret.ts';

/** The simulated preview of a scenario: Summary's headline and picture, and the expectations. */
const props = defineProps<{ status: LiveStatus; text: string; caret: number }>();

const DIM_DELAY_MS = 300;
/** An expectation in a repeated step has one result per round. */
const EXPECTATIONS_MAX = 30;
const MARKS = {
  true: { symbol: '✓', label: 'Met', colour: 'text-ok' },
  false: { symbol: '✗', label: 'Not met', colour: 'text-fault' },
  null: { symbol: '?', label: 'Not evaluated', colour: 'text-t2' },
};

const library = useRunLibraryStore();
watch(
  () => library.running === null,
  () => props.status.refresh(),
);

const shown = computed(() => props.status.previewed.value);
const preview = computed(() => shown.value?.preview);
const hasError = computed(() => Boolean(props.status.latest.value?.problem));
const isOutdated = computed(() => {
  const { lastValid, seed } = props.status;
  return (
    shown.value?.text !== (hasError.value ? lastValid.value?.text : props.text) ||
    shown.value?.seed !== seed.value
  );
});
const wasOutdated = refDebounced(isOutdated, DIM_DELAY_MS);
const wasNeverValid = computed(() => hasError.value && props.status.lastValid.value === null);
const isSimulating = computed(
  () => isOutdated.value && !wasNeverValid.value && props.status.error.value === null,
);
const caption = computed(() => {
  if (wasNeverValid.value) return 'The preview appears when the error is fixed.';
  if (props.status.error.value !== null) return 'No preview of this version';
  if (isSimulating.value) return 'Simulating…';
  if (!preview.value) return 'No preview';
  return `Simulated preview${hasError.value ? ' of the last valid version' : ''}, with seed ${shown.value?.seed}`;
});

const step = computed(() =>
  findStepAtCaret(preview.value?.steps ?? [], shown.value?.text ?? '', props.text, props.caret),
);
const stepNote = computed(() => {
  if (!step.value) return 'Click a step to mark it in the picture.';
  const [first, second] = step.value.spans;
  if (!first) return 'This step did not run.';
  const [from, to] = [formatDuration(first.fromNs), formatDuration(first.toNs)];
  if (second) return `This step ran ${formatCount(step.value.spans.length)} times, first at ${from}.`;
  return from === to ? `This step ran at ${from}.` : `This step ran from ${from} to ${to}.`;
});
/** The expectations that were not met come first. */
const expectations = computed(() =>
  (preview.value?.expectations ?? []).toSorted((a, b) => Number(a.isMet === true) - Number(b.isMet === true)),
);

const dispose = defineCommands(
  (['timeline', 'latency'] as const).map((view) => ({
    id: `editor.${view}`,
    title: `Save the preview as a run, and open its ${VIEW_TITLES[view]}`,
    group: 'Window',
    keys: [],
    when: () => preview.value !== undefined && (library.obstacle ?? true),
    run: () => shown.value && library.openPreview(shown.value.text, shown.value.seed, view),
  })),
);
onUnmounted(dispose);
</script>

<template>
  <div class="grid grid-cols-1 gap-1" data-testid="preview" :aria-busy="isSimulating">
    <p class="text-t2">{{ caption }}</p>
    <div class="grid grid-cols-1 gap-3 transition-opacity" :class="isOutdated && wasOutdated && 'opacity-60'">
      <template v-if="preview">
        <h2 class="text-[1.1875rem] leading-6.5 font-bold tracking-tight">
          {{ replaceUnprintable(preview.headline) }}
        </h2>
        <p v-if="preview.failure" class="text-fault">
          The scenario stopped early, so these results cover only its first steps. {{ preview.failure }}
        </p>
        <p v-if="preview.optionHint">{{ preview.optionHint }}</p>
        <p v-if="preview.info.groups" class="text-t2">
          The picture shows range {{ preview.info.groups.selected }}.
        </p>
        <LanePicture :picture="preview.picture" :info="preview.info" :highlights="step?.spans ?? []" />
        <p class="text-t2">{{ stepNote }}</p>
        <ul v-if="expectations.length > 0" class="grid gap-1" aria-label="Expectations">
          <li v-for="(one, at) in expectations.slice(0, EXPECTATIONS_MAX)" :key="at" class="flex gap-2">
            <span
              role="img"
              class="w-3 shrink-0"
              :class="MARKS[`${one.isMet}`].colour"
              :aria-label="MARKS[`${one.isMet}`].label"
              >{{ MARKS[`${one.isMet}`].symbol }}</span
            >
            <span :title="`Measured: ${one.measured}`"
              >{{ one.isMet ? one.text : `expected: ${one.text}` }}
              <span v-if="!one.isMet" class="text-t2">({{ one.measured }})</span></span
            >
          </li>
          <li v-if="expectations.length > EXPECTATIONS_MAX" class="pl-5 text-t2">
            {{ formatCount(expectations.length - EXPECTATIONS_MAX) }} more are not listed.
          </li>
        </ul>
        <div class="-ml-2 flex flex-wrap gap-1">
          <CommandButton command="editor.seed" data-repeats class="button-bare !text-accent"
            >Another seed</CommandButton
          >
          <CommandButton command="editor.timeline" class="button-bare !text-accent"
            >Open Timeline</CommandButton
          >
          <CommandButton command="editor.latency" class="button-bare !text-accent"
            >Open Latency</CommandButton
          >
        </div>
      </template>
      <p v-else-if="shown" class="text-title">{{ shown.noPreview }}</p>
    </div>
    <RunningNote class="mt-2" />
  </div>
</template>
