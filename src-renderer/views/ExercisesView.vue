<script setup lang="ts">
import { Check } from '@lucide/vue';
import { useCourseStore } from '../features/exercises/course-store.ts';
import { useExercisesStore } from '../features/exercises/exercises-store.ts';
import GroupResults from '../features/exercises/GroupResults.vue';
import WorkshopTools from '../features/exercises/WorkshopTools.vue';
import { useRunLibraryStore } from '../features/runs/library-store.ts';
import { useRunStore } from '../stores/run.ts';
import { useViewStore } from '../stores/view.ts';

/** The Exercises view: lists the exercises with their topic, duration and solved state. */
const exercises = useExercisesStore();
const course = useCourseStore();
const library = useRunLibraryStore();
const view = useViewStore();
const run = useRunStore();
void course.load();

const PAGES = [
  ['exercises', 'How exercises work'],
  ['teaching', 'Teach with exercises'],
  ['writing-exercises', 'Write an exercise'],
] as const;
</script>

<template>
  <div class="h-full overflow-y-auto px-4 py-4" tabindex="-1">
    <div class="max-w-4xl">
      <GroupResults />
      <h1 class="text-large font-semibold">
        {{ course.course?.isOwn === false ? course.course.title : 'Exercises' }}
      </h1>
      <p class="mt-1 mb-3 text-t2">
        Each exercise prepares a real cluster for you to break and repair. The lab checks your work and shows
        what is still missing. You can do the exercises in any order.
        <button
          v-for="[page, title] in PAGES"
          :key="page"
          type="button"
          class="mr-2 cursor-pointer underline"
          @click="view.showHelp(page)"
        >
          {{ title }}
        </button>
      </p>
      <p
        v-for="problem in [exercises.error, course.error, course.course?.problem].filter(Boolean)"
        :key="problem ?? ''"
        role="alert"
        class="mb-3 border-l-2 border-fault pl-3 text-fault"
      >
        {{ problem }}
      </p>
      <p v-if="course.course === null && !course.error" role="status" class="text-t2">Loading…</p>
      <ul aria-label="Exercises">
        <li
          v-for="exercise in course.exercises"
          :key="exercise.name"
          class="flex items-start gap-3 border-t border-line py-2"
        >
          <span class="mt-0.5 size-4 shrink-0">
            <Check v-if="exercise.solved" class="size-4 text-ok" :stroke-width="1.5" aria-label="solved" />
          </span>
          <span class="min-w-0 flex-1">
            <span class="font-semibold">{{ exercise.title }}</span>
            <span class="text-t2"> · {{ exercise.minutes }} minutes</span>
            <!-- Show the exercise's learning goal only once it is solved, because the goal would give
                 away the answer to the first question. -->
            <span class="block text-t2">{{ exercise.solved ? exercise.goal : exercise.group }}</span>
          </span>
          <button
            v-if="run.live && exercises.attempt?.name === exercise.name"
            type="button"
            class="button shrink-0"
            :aria-label="`${exercise.solved ? 'Return to' : 'Resume'} ${exercise.title}`"
            @click="view.show('cluster')"
          >
            {{ exercise.solved ? 'Return' : 'Resume' }}
          </button>
          <button
            v-else
            type="button"
            class="button shrink-0"
            :disabled="exercises.starting"
            :aria-label="exercises.preparing === exercise.name ? undefined : `Begin ${exercise.title}`"
            @click="exercises.begin(exercise.name)"
          >
            {{ exercises.preparing === exercise.name ? 'Preparing the cluster…' : 'Begin' }}
          </button>
        </li>
      </ul>
      <WorkshopTools @open="library.openFiles" />
    </div>
  </div>
</template>
