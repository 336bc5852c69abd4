<script setup lang="ts">
import { RotateCcw, X } from '@lucide/vue';
import { computed, onMounted, onUnmounted, useTemplateRef, watch, watchEffect } from 'vue';
import { defineCommands } from '../../commands/registry.ts';
import CommandButton from '../../components/CommandButton.vue';
import GlossaryText from '../../components/GlossaryText.vue';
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
  return tour.tour?.offersExercise ? 'First exercise' : 'Finish';
});
/** The playback speed, rounded to two significant digits. */
const speed = computed(() => {
  const rate = tour.step?.play?.rate;
  if (rate === undefined) return null;
  return describeSpeed(rate > 0.67 && rate < 1.5 ? 1 : 1 / Number((1 / rate).toPrecision(2)));
});

async function forward(): Promise<void> {
  if (!tour.isLast) return tour.goTo(tour.index + 1);
  const offersExercise = tour.tour?.offersExercise;
  tour.leave();
  if (!offersExercise) return;
  // The Exercises view shows the progress of starting the exercise, or the reason why it cannot start.
  view.show('exercises');
  await course.load();
  const [first] = course.exercises;
  if (first) await exercises.begin(first.name);
}

onUnmounted(defineCommands(createTourStepCommands()));

const spotlight = new CSSStyleSheet();
watchEffect(() => spotlight.replaceSync(tour.step ? buildSpotlightCss(tour.step) : ''));

const lesson = useTemplateRef('lesson');
const forwardButton = useTemplateRef('forwardButton');
watch(
  () => tour.step,
  () => lesson.value?.scrollTo(0, 0),
);
onMounted(() => {
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, spotlight];
  forwardButton.value?.focus();
});
onUnmounted(() => {
  document.adoptedStyleSheets = document.adoptedStyleSheets.filter((sheet) => sheet !== spotlight);
});
</script>

<template>
  <section
    v-if="tour.step"
    class="@container flex w-[min(40%,26rem)] shrink-0 flex-col border-l border-line bg-s1"
    aria-label="Tour"
    data-keeps-focus
  >
    <div class="flex h-9 shrink-0 items-center gap-2 pr-2 pl-4 text-t2">
      <span class="min-w-0 flex-1 truncate">{{ tour.step.chapter || tour.tour?.title }}</span>
      <span class="shrink-0 tabular-nums">{{ tour.index + 1 }} of {{ count }}</span>
      <CommandButton command="tour.leave" label="Close the tour" class="button-bare">
        <X class="size-4" :stroke-width="1.5" aria-hidden="true" />
      </CommandButton>
    </div>
    <div class="mx-4 flex shrink-0 gap-px" aria-hidden="true">
      <span
        v-for="n in count"
        :key="n"
        class="h-1 flex-1"
        :class="n <= tour.index + 1 ? 'bg-accent' : 'bg-s3'"
      />
    </div>
    <div
      ref="lesson"
      class="min-h-0 flex-1 overflow-y-auto px-4 py-3 wrap-anywhere focus-visible:-outline-offset-2"
      tabindex="0"
      role="group"
      aria-labelledby="tour-step"
      aria-live="polite"
    >
      <h2 id="tour-step" class="text-title font-semibold @xs:mt-2 @xs:text-large">{{ tour.step.title }}</h2>
      <p
        v-for="(paragraph, at) in paragraphs"
        :key="at"
        class="mt-2 text-[0.875rem]/5 @xs:mt-3.5 @xs:text-[1.0625rem]/6.5"
      >
        <GlossaryText :text="paragraph" />
      </p>
    </div>
    <div class="flex shrink-0 items-center gap-1.5 border-t border-line px-4 py-2 @xs:*:min-h-9">
      <button
        type="button"
        class="button"
        title="Previous step (←)"
        :aria-disabled="tour.index === 0 || undefined"
        @click="tour.goTo(tour.index - 1)"
      >
        Back
      </button>
      <button
        type="button"
        class="button button-bare text-t2"
        :class="speed === null && 'invisible'"
        title="Replay this step (R)"
        :aria-label="`Replay this step, ${speed}`"
        @click="tour.goTo(tour.index, true)"
      >
        <RotateCcw class="size-4" :stroke-width="1.5" aria-hidden="true" />
        <span class="hidden @sm:inline">{{ speed }}</span>
      </button>
      <button
        ref="forwardButton"
        type="button"
        class="button button-primary ml-auto w-28"
        :title="tour.isLast ? undefined : 'Next step (→)'"
        @click="forward"
      >
        {{ forwardLabel }}
      </button>
    </div>
  </section>
</template>
