<script setup lang="ts">
import { useDocumentsStore } from '../../stores/documents.ts';
import { usePanel } from '../../stores/panels.ts';
import { useCourseStore } from './course-store.ts';
import ExerciseRow from './ExerciseRow.vue';

/** The user's own exercises. Their files contain solutions, so an open pack hides them from students. */
const course = useCourseStore();
const hasTeacherTools = usePanel('teacher-tools');
const documents = useDocumentsStore();

function edit(name: string): void {
  documents.open({ kind: 'exercise', name, isBuiltIn: false });
}
</script>

<template>
  <section v-if="course.mine.length > 0 && !course.isPackOpen" class="mt-7" aria-labelledby="my-exercises">
    <h3 id="my-exercises" class="mb-1.5 text-[0.9375rem]/5 font-semibold">My exercises</h3>
    <ul>
      <template v-for="{ name, exercise, problem } in course.mine" :key="name">
        <ExerciseRow v-if="exercise" :exercise="exercise">
          <button
            type="button"
            class="link relative"
            :aria-label="`Edit ${exercise.title}`"
            @click="edit(name)"
          >
            Edit
          </button>
        </ExerciseRow>
        <li v-else class="flex items-baseline gap-3 border-t border-line py-2">
          <span class="grid min-w-0 flex-1 gap-x-3 wrap-anywhere @2xl:grid-cols-[17rem_1fr]">
            <span class="font-semibold">{{ name }}</span>
            <span class="line-clamp-2 text-fault">{{ problem }}</span>
          </span>
          <button type="button" class="link" :aria-label="`Edit ${name}`" @click="edit(name)">Edit</button>
        </li>
      </template>
    </ul>
  </section>
  <p v-else-if="course.mine.length > 0 && hasTeacherTools" class="mt-3 text-t2">
    “My exercises” is hidden while a pack is open. Click “Back to the built-in course” to edit your exercises.
  </p>
</template>
