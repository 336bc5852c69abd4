<script setup lang="ts">
import { RotateCcw, X } from '@lucide/vue';
import { computed, onMounted, onUnmounted, useTemplateRef, watchEffect } from 'vue';
import { defineCommands, runCommand } from '../../commands/registry.ts';
import CommandButton from '../../components/CommandButton.vue';
import GlossaryText from '../../components/GlossaryText.vue';
import LessonPanel from '../../components/LessonPanel.vue';
import { describeSpeed } from '../../stores/playback.ts';
import { useViewStore } from '../../stores/view.ts';
import { useCourseStore } from '../exercises/course-store.ts';
import { useExercisesStore } from '../exercises/exercises-store.ts';
import { buildSpotlightCss } from './spotlight.ts';
import { createTourStepCommands } from './tour-commands.ts';
import { useTourStore } from './tour-store.ts';

/** The current step of a tour. The panel has the same size for every step, so its buttons never move. */
const tour = useTourStore();
const view = useViewStore();
const course = useCourseStore();
const exercises = useExercisesStore();
const count = computed(() => tour.tour?.steps.length ?? 0);
const paragraphs = computed(() => tour.step?.text.split(/\n\s*\n/) ?? []);
const forwardLabel = computed(() => {
  if (!tour.isLast) return 'Next';
  return tour.extras?.ending.label ?? (tour.tour?.offersExercise ? 'First exercise' : 'Finish');
});
/** The playback speed, rounded to two significant digits. */
const speed = computed(() => {
  const rate = tour.step?.play?.rate;
  if (rate === undefined) return null;
  return describeSpeed(rate > 0.67 && rate < 1.5 ? 1 : 1 / Number((1 / rate).toPrecision(2)));
});

async function forward(): Promise<void> {
  if (!tour.isLast) return tour.goTo(tour.index + 1);
  if (tour.extras) {
    runCommand(tour.extras.ending.command);
    return;
  }
  const offersExercise = tour.tour?.offersExercise;
  tour.leave();
  if (!offersExercise) return;
  // The Learn view shows the progress of starting the exercise, or the reason why it cannot start.
  view.show('exercises');
  await course.load();
  const [first] = course.exercises;
  if (first) await exercises.begin(first.name);
}

watchEffect(() => {
  if (tour.isLast && tour.tour?.offersExercise) course.suggestsTour = false;
});

onUnmounted(defineCommands(createTourStepCommands()));

const spotlight = new CSSStyleSheet();
watchEffect(() => spotlight.replaceSync(tour.step ? buildSpotlightCss(tour.step) : ''));

const forwardButton = useTemplateRef('forwardButton');
onMounted(() => {
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, spotlight];
  forwardButton.value?.focus();
});
onUnmounted(() => {
  document.adoptedStyleSheets = document.adoptedStyleSheets.filter((sheet) => sheet !== spotlight);
});
</script>

<template>
  <LessonPanel v-if="tour.step" label="Tour" :page="String(tour.index)" is-announced data-keeps-focus>
    <template #header>
      <div class="flex h-10 items-center gap-2 text-t2">
        <span class="min-w-0 flex-1 truncate">{{ tour.step.chapter || tour.tour?.title }}</span>
        <span class="shrink-0 tabular-nums">{{ tour.index + 1 }} of {{ count }}</span>
        <CommandButton command="tour.leave" label="Close the tour" class="button-bare -mr-2">
          <X class="size-4" :stroke-width="1.5" aria-hidden="true" />
        </CommandButton>
      </div>
      <div class="flex gap-px" aria-hidden="true">
        <span
          v-for="n in count"
          :key="n"
          class="h-1 flex-1"
          :class="n <= tour.index + 1 ? 'bg-accent' : 'bg-s3'"
        />
      </div>
    </template>
    <h2>{{ tour.step.title }}</h2>
    <p v-for="(paragraph, at) in paragraphs" :key="at" class="mt-3"><GlossaryText :text="paragraph" /></p>
    <slot />
    <template #footer>
      <button
        type="button"
        class="button"
        title="Previous step (←)"
        :aria-disabled="tour.index === 0 || undefined"
        data-repeats
        @click="tour.goTo(tour.index - 1)"
      >
        Back
      </button>
      <button
        v-if="speed !== null"
        type="button"
        class="button button-bare max-w-max min-w-8 flex-1 text-t2"
        title="Replay this step (R)"
        :aria-label="`Replay this step, ${speed}`"
        @click="tour.goTo(tour.index, true)"
      >
        <RotateCcw class="size-4 shrink-0" :stroke-width="1.5" aria-hidden="true" />
        <span class="hidden truncate @sm:inline">{{ speed }}</span>
      </button>
      <button
        ref="forwardButton"
        type="button"
        class="button button-primary ml-auto min-w-28"
        :title="tour.isLast ? undefined : 'Next step (→)'"
        :data-repeats="!tour.isLast || undefined"
        @click="forward"
      >
        {{ forwardLabel }}
      </button>
    </template>
  </LessonPanel>
</template>
