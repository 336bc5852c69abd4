<script setup lang="ts">
import { computed, useTemplateRef } from 'vue';
import CommandButton from '../components/CommandButton.vue';
import FileInput from '../components/FileInput.vue';
import LearnPage from '../components/LearnPage.vue';
import { useCourseStore } from '../features/exercises/course-store.ts';
import CourseChapters from '../features/exercises/CourseChapters.vue';
import { useExerciseEntry } from '../features/exercises/exercise-entry.ts';
import { useExercisesStore } from '../features/exercises/exercises-store.ts';
import GroupResults from '../features/exercises/GroupResults.vue';
import MyExercises from '../features/exercises/MyExercises.vue';
import PackDialog from '../features/exercises/PackDialog.vue';
import WorkshopTools from '../features/exercises/WorkshopTools.vue';
import { useRunLibraryStore } from '../features/runs/library-store.ts';
import { useTourStore } from '../features/tour/tour-store.ts';
import ErrorMessage from '../components/ErrorMessage.vue';

/** The first page of Learn: the tour, the next exercise, the course, and the tools for teachers. */
const exercises = useExercisesStore();
const course = useCourseStore();
const library = useRunLibraryStore();
const tour = useTourStore();
const { entryOf } = useExerciseEntry();
void course.load();

/** The tour of an incident belongs to the gallery's page. */
const canContinue = computed(() => tour.canContinue && tour.extras === null);
const solved = computed(() => course.exercises.filter((one) => one.solved).length);
const understood = computed(
  () => course.exercises.filter((one) => one.understanding === 'understood').length,
);
const next = computed(() => {
  const available = course.exercises.filter(({ unavailable }) => unavailable === null);
  const unfinished = available.filter((one) => !one.solved || one.understanding === 'unanswered');
  return unfinished.find((one) => entryOf(one).verb === 'Resume') ?? unfinished.find((one) => !one.solved);
});
/** The tour is the primary action until the student has started on the exercises. */
const isTourFirst = computed(
  () =>
    course.suggestsTour &&
    solved.value === 0 &&
    course.course?.isOwn !== false &&
    (!next.value || entryOf(next.value).verb === 'Begin'),
);
const nextLabel = computed(() => {
  if (!next.value || exercises.preparing === next.value.name) return 'Preparing…';
  return next.value.solved ? 'Answer the final question' : entryOf(next.value).verb;
});
const problems = computed(() =>
  [exercises.error, course.error, course.course?.problem].flatMap((one) => one ?? []),
);

const field = useTemplateRef('field');
</script>

<template>
  <LearnPage>
    <template v-if="course.hasTable">
      <ErrorMessage v-for="problem in problems" :key="problem" class="error-text mb-3" :text="problem" />
      <GroupResults @add="field?.click()" />
    </template>
    <template v-else>
      <h1 class="text-[1.75rem]/9 font-bold tracking-tight">Learn Raft and Paxos</h1>
      <div class="mt-6 grid gap-x-12 gap-y-6 @xl:grid-cols-2">
        <section class="flex flex-col items-start gap-1.5">
          <h2 class="text-title font-semibold">The five-minute tour</h2>
          <p class="mb-1.5 flex-1 text-t2">
            Watch five nodes elect a leader, commit a write and survive failures. You need no prior knowledge.
          </p>
          <div class="flex flex-wrap items-center gap-1.5">
            <button
              v-if="canContinue"
              type="button"
              class="button"
              :class="isTourFirst && 'button-primary'"
              @click="tour.goTo(tour.index)"
            >
              Continue at step {{ tour.index + 1 }} of {{ tour.tour?.steps.length }}
            </button>
            <CommandButton
              command="run.tour"
              hide-key
              :class="isTourFirst && !canContinue && 'button-primary'"
            >
              {{ library.busy === 'tour' ? 'Opening the tour…' : 'Take the tour' }}
            </CommandButton>
          </div>
        </section>
        <section v-if="next" class="flex flex-col items-start gap-1.5">
          <h2 class="text-title font-semibold">Next exercise: {{ next.title }}</h2>
          <p class="mb-1.5 flex-1 text-t2">
            {{ next.summary }} You try it on a real cluster, and then read why it happens.
          </p>
          <button
            type="button"
            class="button"
            :class="!isTourFirst && 'button-primary'"
            :disabled="exercises.starting"
            @click="entryOf(next).open()"
          >
            {{ nextLabel }}
          </button>
        </section>
      </div>
      <ErrorMessage v-for="problem in problems" :key="problem" class="error-text mt-6" :text="problem" />
      <p v-if="course.course === null && !course.error" role="status" class="mt-10 text-t2">Loading…</p>
      <WorkshopTools v-if="course.course" class="mt-11" @open="field?.click()">
        <h2 class="text-large font-semibold">
          {{ course.course.isOwn ? 'The course' : course.course.title }}
        </h2>
        <span
          class="text-t2"
          data-testid="course-progress"
          title="“Understood” means that your first answer to every final question was correct."
        >
          {{ solved }} of {{ course.exercises.length }} solved{{
            understood > 0 ? `, ${understood} understood` : ''
          }}
        </span>
      </WorkshopTools>
      <MyExercises />
      <CourseChapters :next="next" />
    </template>
    <PackDialog v-if="course.course" />
    <FileInput
      ref="field"
      multiple
      accept=".yaml,.yml,.json"
      aria-label="Exercise pack or results files"
      @choose="library.openFiles($event, true)"
    />
  </LearnPage>
</template>
