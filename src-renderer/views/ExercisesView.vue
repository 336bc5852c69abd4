<script setup lang="ts">
import GlossaryText from '../components/GlossaryText.vue';
import { useCourseStore } from '../features/exercises/course-store.ts';
import CourseChapters from '../features/exercises/CourseChapters.vue';
import { useExercisesStore } from '../features/exercises/exercises-store.ts';
import GroupResults from '../features/exercises/GroupResults.vue';
import WorkshopTools from '../features/exercises/WorkshopTools.vue';
import { useRunLibraryStore } from '../features/runs/library-store.ts';
import { useViewStore } from '../stores/view.ts';

/** The Exercises view: the course, and the tools for running a workshop. */
const exercises = useExercisesStore();
const course = useCourseStore();
const library = useRunLibraryStore();
const view = useViewStore();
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
        <GlossaryText
          class="mb-1 block"
          text="Learn how Raft and Paxos keep several nodes in agreement. In each exercise you predict what a real cluster will do, try it, and answer a final question. The chapters build on each other, but you can start anywhere."
        />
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
      <CourseChapters />
      <WorkshopTools @open="library.openFiles" />
    </div>
  </div>
</template>
