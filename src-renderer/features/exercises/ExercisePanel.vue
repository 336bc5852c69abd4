<script setup lang="ts">
import { ChevronDown, ChevronUp } from '@lucide/vue';
import { computed, ref, watch } from 'vue';
import { useRunStore } from '../../stores/run.ts';
import { useViewStore } from '../../stores/view.ts';
import { useCourseStore } from './course-store.ts';
import CurrentStep from './CurrentStep.vue';
import ExercisePreparing from './ExercisePreparing.vue';
import ExerciseQuiz from './ExerciseQuiz.vue';
import ExerciseReview from './ExerciseReview.vue';
import ExerciseSteps from './ExerciseSteps.vue';
import { useExercisesStore } from './exercises-store.ts';
import QuestionChoices from './QuestionChoices.vue';
import VerdictLabel from './VerdictLabel.vue';

/**
 * The lesson panel above every view. It shows one stage at a time: the prediction, the current step, the
 * explanation or the final question. Its height is fixed, so that the view below never moves.
 */
const exercises = useExercisesStore();
const course = useCourseStore();
const run = useRunStore();
const view = useViewStore();
const isExpanded = ref(true);
/** What the panel shows once the exercise is solved. */
const page = ref<'review' | 'quiz' | 'bonus'>('review');
const attempt = computed(() => exercises.attempt);
const graded = computed(() => exercises.graded);
const isSolved = computed(() => graded.value?.solved === true);
const objectives = computed(
  () => (page.value === 'bonus' ? graded.value?.bonus : graded.value?.objectives) ?? [],
);
const present = computed(() => objectives.value.find(({ verdict }) => verdict !== 'met'));
const isQuizOpen = computed(() => Boolean(attempt.value?.quiz) && graded.value?.quiz?.isCorrect === false);
const pages = computed(() => [
  { name: 'review' as const, title: 'Explanation' },
  ...(attempt.value?.quiz ? [{ name: 'quiz' as const, title: 'Final question' }] : []),
  ...(graded.value?.played === null && graded.value.bonus.length > 0
    ? [{ name: 'bonus' as const, title: 'Bonus task' }]
    : []),
]);
const title = computed(
  () =>
    attempt.value?.title ??
    course.exercises.find(({ name }) => name === exercises.begun?.name)?.title ??
    'Exercise',
);
/** The tooltip that explains why "Show me" is not available yet. */
const tooEarly = computed(() => {
  const showAfterMs = course.course?.showAfterMs ?? 0;
  return exercises.isOpen && showAfterMs > exercises.sinceMs
    ? `Available after ${Math.ceil(showAfterMs / 60_000)} min in this course`
    : null;
});
watch(
  () => run.runId,
  () => {
    isExpanded.value = true;
    page.value = 'review';
  },
);
</script>

<template>
  <section
    v-if="attempt || exercises.isPreparing"
    class="flex shrink-0 flex-col gap-1.5 border-b border-line bg-s2 px-3 py-2"
    :class="isExpanded && 'h-[min(13.5rem,42vh)]'"
    aria-label="Exercise"
    data-testid="exercise"
  >
    <div class="flex min-h-7 shrink-0 items-center gap-x-2">
      <h2 class="min-w-0 truncate text-title font-semibold" :title="title">{{ title }}</h2>
      <template v-if="attempt && graded">
        <ExerciseSteps :objectives="objectives" />
        <span v-if="graded.played" class="badge">demonstration</span>
        <span v-if="isSolved" class="badge" data-testid="exercise-solved">solved</span>
        <span v-if="graded.understood" class="badge" data-testid="exercise-understood">understood</span>
        <span class="ml-auto flex gap-1.5">
          <template v-if="exercises.isOpen && !isSolved">
            <button
              v-if="!exercises.asks && exercises.hints < attempt.hints.length"
              type="button"
              class="button"
              @click="exercises.note({ kind: 'hint', hint: exercises.hints + 1 })"
            >
              Hint
            </button>
            <button
              type="button"
              class="button"
              :aria-pressed="exercises.isStuck"
              title="Shows a wide red border that a teacher can see from across the room"
              @click="exercises.note({ kind: 'stuck', on: !exercises.isStuck })"
            >
              {{ exercises.isStuck ? 'No longer stuck' : 'I am stuck' }}
            </button>
          </template>
          <button
            v-if="!graded.played && !isSolved"
            type="button"
            class="button"
            :title="tooEarly ?? 'Watch the solution run on a new cluster'"
            :disabled="exercises.starting || tooEarly !== null"
            @click="exercises.begin(attempt.name, true)"
          >
            Show me
          </button>
          <button
            type="button"
            class="button"
            title="Start over with the cluster in its initial state"
            :disabled="exercises.starting"
            @click="exercises.begin(attempt.name)"
          >
            {{ exercises.starting ? 'Preparing…' : graded.played ? 'Do it yourself' : 'Restart exercise' }}
          </button>
          <button type="button" class="button max-[1100px]:hidden" @click="view.show('exercises')">
            All exercises
          </button>
          <button
            type="button"
            class="button button-bare"
            :aria-expanded="isExpanded"
            :aria-label="isExpanded ? 'Collapse' : 'Expand'"
            title="Collapse or expand the lesson"
            @click="isExpanded = !isExpanded"
          >
            <component :is="isExpanded ? ChevronUp : ChevronDown" class="size-4" aria-hidden="true" />
          </button>
        </span>
      </template>
    </div>
    <p v-if="exercises.error" role="alert" class="border-l-2 border-fault pl-3 text-fault">
      {{ exercises.error }}
    </p>
    <p v-if="!isExpanded" class="truncate">{{ exercises.asks ? attempt?.question?.ask : present?.text }}</p>
    <div
      v-else
      :key="`${page} ${isSolved} ${present?.id}`"
      class="lesson min-h-0 flex-1 overflow-y-auto"
      tabindex="0"
      role="group"
      aria-label="Lesson"
    >
      <ExercisePreparing v-if="exercises.isPreparing" />
      <QuestionChoices
        v-else-if="exercises.asks && attempt?.question"
        :question="attempt.question"
        @choose="exercises.answer(attempt.question, $event)"
      >
        <VerdictLabel v-if="graded?.questions[0]?.answers" :is-right="false"
          >That is not correct. Look at the event again.</VerdictLabel
        >
        <p v-else-if="attempt.asksForEvent" class="text-t2">You have found the event.</p>
        <p v-else class="text-t2">Predict first. There is no penalty for a wrong guess.</p>
      </QuestionChoices>
      <CurrentStep v-else-if="!isSolved || page === 'bonus'" :objectives="objectives" :is-bonus="isSolved" />
      <ExerciseQuiz v-else-if="page === 'quiz' && attempt?.quiz" :quiz="attempt.quiz" />
      <ExerciseReview v-else />
    </div>
    <div v-if="isSolved" class="flex shrink-0 items-center gap-1.5">
      <button
        v-for="{ name, title: label } in pages"
        :key="name"
        type="button"
        :class="name === 'quiz' && isQuizOpen && page !== 'quiz' ? 'button button-primary' : 'chip min-h-7'"
        :aria-pressed="page === name"
        @click="((page = name), (isExpanded = true))"
      >
        {{ label }}
      </button>
      <button
        type="button"
        class="button"
        title="Replay your attempt in slow motion on the Timeline"
        @click="exercises.seeSlowly()"
      >
        Replay in slow motion
      </button>
      <button
        v-if="exercises.next"
        type="button"
        class="button ml-auto min-w-0"
        :class="!isQuizOpen && 'button-primary'"
        :disabled="exercises.starting"
        @click="exercises.begin(exercises.next.name)"
      >
        <span class="truncate">Next: {{ exercises.next.title }}</span>
      </button>
      <span v-else class="ml-auto text-t2">This was the last exercise.</span>
    </div>
  </section>
</template>

<style scoped>
.lesson {
  container-type: inline-size;
  font-size: 0.9375rem;
  line-height: 1.3125rem;
}
.lesson :deep(.lesson-columns) {
  display: grid;
  max-width: 84rem;
  gap: 0.375rem 1.5rem;
  grid-template-columns: minmax(0, 4fr) minmax(0, 3fr);
}
@container (max-width: 28rem) {
  .lesson :deep(.lesson-columns) {
    grid-template-columns: minmax(0, 1fr);
  }
}
</style>
