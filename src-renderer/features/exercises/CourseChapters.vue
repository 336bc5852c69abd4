<script setup lang="ts">
import { computed } from 'vue';
import { getProtocolName, type ListedExercise } from '../../../src-main/api/index.ts';
import { useDocumentsStore } from '../../stores/documents.ts';
import { usePanel } from '../../stores/panels.ts';
import { useCourseStore } from './course-store.ts';
import ExerciseRow from './ExerciseRow.vue';

/** The course: numbered chapters, in which each exercise is one row that opens it. A pack is one list. */
const course = useCourseStore();
const documents = useDocumentsStore();
const hasTeacherTools = usePanel('teacher-tools');

const chapters = computed(() => {
  if (course.isPackOpen) return [{ title: '', members: course.exercises }];
  const found: { title: string; members: ListedExercise[] }[] = [];
  for (const exercise of course.exercises) {
    const last = found.at(-1);
    if (last?.title === exercise.group) last.members.push(exercise);
    else found.push({ title: exercise.group, members: [exercise] });
  }
  return found;
});

/** Names the protocols of a chapter, unless it uses only Raft or its title already names them. */
function protocolsOf({ title, members }: (typeof chapters.value)[number]): string {
  const names = [...new Set(members.map(({ protocol }) => getProtocolName(protocol)))].join(', ');
  return names === getProtocolName('raft') || names === title ? '' : names;
}
</script>

<template>
  <section v-for="(chapter, number) in chapters" :key="number" class="mt-7">
    <h3 v-if="!course.isPackOpen" class="mb-1.5 text-[0.9375rem]/5 font-semibold">
      {{ number + 1 }}. {{ chapter.title }}
      <span class="ml-1.5 text-body font-normal text-t2">{{ protocolsOf(chapter) }}</span>
    </h3>
    <ol>
      <ExerciseRow
        v-for="(exercise, at) in chapter.members"
        :key="exercise.name"
        :exercise="exercise"
        :number="course.isPackOpen ? `${at + 1}` : `${number + 1}.${at + 1}`"
      >
        <!-- The file contains the solution and the answers. -->
        <button
          v-if="hasTeacherTools && !course.isPackOpen"
          type="button"
          class="link relative shrink-0"
          :aria-label="`View ${exercise.title}`"
          @click="documents.open({ kind: 'exercise', name: exercise.name, isBuiltIn: true })"
        >
          View
        </button>
      </ExerciseRow>
    </ol>
  </section>
</template>
