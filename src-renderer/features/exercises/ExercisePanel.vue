<script setup lang="ts">
import { useResizeObserver } from '@vueuse/core';
import { computed, ref, useTemplateRef, watch } from 'vue';
import { useRunStore } from '../../stores/run.ts';
import { useViewStore } from '../../stores/view.ts';
import ExerciseOffers from './ExerciseOffers.vue';
import ExercisePreparing from './ExercisePreparing.vue';
import ExerciseSolved from './ExerciseSolved.vue';
import ExerciseSteps from './ExerciseSteps.vue';
import SubmitEvent from './SubmitEvent.vue';
import { useCourseStore } from './course-store.ts';
import { useExercisesStore } from './exercises-store.ts';

/**
 * The panel shown above every view during an exercise: the question, the objectives, the buttons and the
 * final explanation.
 */
const exercises = useExercisesStore();
const course = useCourseStore();
const run = useRunStore();
const view = useViewStore();
const isExpanded = ref(true);
/** True while the student works on the bonus task after solving the exercise. */
const showsBonus = ref(false);
const graded = computed(() => exercises.graded);
const objectives = computed(() => (showsBonus.value ? graded.value?.bonus : graded.value?.objectives) ?? []);
/** The first objective that is not met. */
const present = computed(() => objectives.value.find(({ verdict }) => verdict !== 'met'));
const isOpen = computed(() => run.live && graded.value?.played === null);
/** True after a wrong answer to a question that repeats until it is answered correctly. */
const isWrong = computed(() => exercises.asks && (graded.value?.questions[0]?.answers ?? 0) > 0);
/**
 * The student's answer to the opening question, shown while the exercise is unsolved. Whether it was correct
 * is revealed only afterwards.
 */
const guess = computed(() => {
  const answer = graded.value?.questions[0]?.answer ?? null;
  return answer === null || graded.value?.solved ? null : exercises.attempt?.question?.choices[answer - 1];
});
const begunTitle = computed(
  () => course.exercises.find(({ name }) => name === exercises.begun?.name)?.title ?? 'Exercise',
);
/** The tooltip that explains why "Show me" is not available yet. */
const tooEarly = computed(() => {
  const leftMs = (course.course?.showAfterMs ?? 0) - exercises.sinceMs;
  return isOpen.value && leftMs > 0
    ? `Available after ${Math.ceil((course.course?.showAfterMs ?? 0) / 60_000)} min in this course`
    : null;
});
watch(
  () => run.runId,
  () => {
    isExpanded.value = true;
    showsBonus.value = false;
  },
);

/**
 * Never let the panel shrink below its greatest height so far. Otherwise the view and the buttons below it
 * would jump after every step.
 */
const panel = useTemplateRef('panel');
const highestPx = ref(0);
useResizeObserver(panel, ([entry]) => {
  highestPx.value = Math.max(highestPx.value, entry?.borderBoxSize[0]?.blockSize ?? 0);
});
watch([isExpanded, () => run.runId], () => (highestPx.value = 0));
</script>

<template>
  <section
    v-if="exercises.attempt"
    ref="panel"
    :style="{ minHeight: `min(45vh, ${highestPx}px)` }"
    class="max-h-[45vh] shrink-0 overflow-y-auto border-b border-line bg-s2 px-3 py-2"
    aria-label="Exercise"
    data-testid="exercise"
  >
    <div class="flex flex-wrap items-center gap-x-3 gap-y-1.5">
      <h2 class="font-semibold">{{ exercises.attempt.title }}</h2>
      <span class="text-t2">about {{ exercises.attempt.minutes }} minutes</span>
      <span
        v-if="guess"
        class="max-w-80 truncate text-t2"
        :title="`You will see at the end whether “${guess}” was correct.`"
        >your guess: {{ guess }}</span
      >
      <span v-if="graded?.played" class="badge">demonstration</span>
      <span v-if="graded?.solved" class="badge" data-testid="exercise-solved">solved</span>
      <!-- This button is placed apart from the others, so that the second click of a double click does
           not land on a button of the next exercise. -->
      <button
        v-if="graded?.solved && exercises.next"
        type="button"
        class="button button-primary"
        :disabled="exercises.starting"
        @click="exercises.begin(exercises.next.name)"
      >
        Next: {{ exercises.next.title }}
      </button>
      <span v-if="graded?.solved && !exercises.next" class="text-t2">This was the last exercise.</span>
      <span class="ml-auto flex flex-wrap gap-1.5">
        <button
          v-if="
            isOpen && !exercises.asks && exercises.hints < exercises.attempt.hints.length && !graded?.solved
          "
          type="button"
          class="button"
          @click="exercises.note({ kind: 'hint', hint: exercises.hints + 1 })"
        >
          Hint
        </button>
        <button
          v-if="isOpen && !graded?.solved"
          type="button"
          class="button"
          :aria-pressed="exercises.isStuck"
          title="Shows a wide red border that a teacher can see from across the room"
          @click="exercises.note({ kind: 'stuck', on: !exercises.isStuck })"
        >
          {{ exercises.isStuck ? 'No longer stuck' : 'I am stuck' }}
        </button>
        <button
          type="button"
          class="button"
          title="Start over with the cluster in its initial state"
          :disabled="exercises.starting"
          @click="exercises.begin(exercises.attempt.name)"
        >
          {{ exercises.starting ? 'Preparing…' : graded?.played ? 'Do it yourself' : 'Restart exercise' }}
        </button>
        <button
          v-if="!graded?.played"
          type="button"
          class="button"
          :title="tooEarly ?? 'Watch the solution run on a new cluster'"
          :disabled="exercises.starting || tooEarly !== null"
          @click="exercises.begin(exercises.attempt.name, true)"
        >
          Show me
        </button>
        <button
          v-if="graded?.solved"
          type="button"
          class="button"
          title="Replay your attempt in slow motion on the Timeline"
          @click="exercises.seeSlowly()"
        >
          Replay in slow motion
        </button>
        <button
          v-if="graded?.solved && graded.played === null && graded.bonus.length > 0"
          type="button"
          class="button"
          :aria-pressed="showsBonus"
          title="Try an extra task on this cluster"
          @click="showsBonus = !showsBonus"
        >
          Bonus task
        </button>
        <button type="button" class="button" @click="view.show('exercises')">All exercises</button>
        <button
          type="button"
          class="button"
          :aria-expanded="isExpanded"
          title="Collapse the panel to make more room for the view"
          @click="isExpanded = !isExpanded"
        >
          {{ isExpanded ? 'Collapse' : 'Expand' }}
        </button>
      </span>
    </div>
    <p v-if="exercises.error" role="alert" class="mt-1.5 border-l-2 border-fault pl-3 text-fault">
      {{ exercises.error }}
    </p>

    <p v-if="exercises.isStuck" class="mt-1.5 text-t2">
      The red border shows your teacher that you need help. While you wait, try “Hint” or “Show me”.
    </p>
    <ExercisePreparing v-if="exercises.isPreparing" />
    <!-- A question at the end of an exercise appears below the completed objectives. -->
    <ExerciseSteps
      v-if="exercises.asks && exercises.attempt.asksForEvent && graded"
      :objectives="graded.objectives"
    />
    <div
      v-if="exercises.asks && exercises.attempt.question"
      class="mt-1.5"
      role="group"
      aria-labelledby="exercise-question"
    >
      <p id="exercise-question">{{ exercises.attempt.question.ask }}</p>
      <div class="mt-1.5 flex flex-wrap items-center gap-1.5">
        <button
          v-for="(choice, at) in exercises.attempt.question.choices"
          :key="choice"
          type="button"
          class="button"
          @click="exercises.answer(at + 1)"
        >
          {{ choice }}
        </button>
        <span class="text-t2" role="status">{{
          isWrong ? 'That is not correct. Look at the event again.' : 'There is no penalty for a wrong guess.'
        }}</span>
      </div>
    </div>
    <template v-else-if="!exercises.isPreparing">
      <p v-if="present && !isExpanded" class="mt-1">{{ present.text }}</p>
      <ExerciseSteps v-if="isExpanded && graded" :objectives="objectives" :tells-all="showsBonus" />
      <SubmitEvent v-if="isOpen && exercises.attempt.asksForEvent && present === graded?.objectives[0]" />
      <ExerciseOffers v-if="isOpen && (showsBonus || !graded?.solved)" />
      <ul v-if="isExpanded && exercises.hints > 0 && !graded?.solved" class="mt-1.5" aria-label="Hints">
        <li v-for="hint in exercises.attempt.hints.slice(0, exercises.hints)" :key="hint" class="text-t2">
          {{ hint }}
        </li>
      </ul>
      <ExerciseSolved v-if="isExpanded && graded?.solved && !showsBonus" />
    </template>
  </section>
  <section
    v-else-if="exercises.isPreparing"
    class="shrink-0 border-b border-line bg-s2 px-3 py-2"
    aria-label="Exercise"
  >
    <h2 class="font-semibold">{{ begunTitle }}</h2>
    <ExercisePreparing />
  </section>
</template>
