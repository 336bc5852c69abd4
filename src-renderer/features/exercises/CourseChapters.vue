<script setup lang="ts">
import { computed, watch } from 'vue';
import { getProtocolName, type ListedExercise } from '../../../src-main/api/index.ts';
import DisclosureHeading from '../../components/DisclosureHeading.vue';
import { useDocumentsStore } from '../../stores/documents.ts';
import { usePanel } from '../../stores/panels.ts';
import { usePageParam } from '../../stores/place/page-params.ts';
import { useSessionState } from '../../stores/place/session-state.ts';
import { useCourseStore } from './course-store.ts';
import ExerciseRow from './ExerciseRow.vue';

/**
 * The course: numbered chapters, in which each exercise is one row that opens it. At first, only the chapter of the next
 * exercise is open. A pack is one list.
 */
const props = defineProps<{ next: ListedExercise | undefined }>();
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

/** Whether each chapter is open, by title, if the user or a search has decided that. */
const chosen = useSessionState<Record<string, boolean>>('open-chapters', {});
const isOpen = (title: string): boolean =>
  course.isPackOpen || (chosen.value[title] ?? title === props.next?.group);

const marked = usePageParam('exercises', 'exercise', null);
watch(
  () => course.exercises.find(({ name }) => name === marked.value),
  (exercise) => {
    if (exercise) chosen.value[exercise.group] = true;
  },
  { immediate: true },
);

function describeProgress(members: readonly ListedExercise[]): string {
  const solved = members.filter((one) => one.solved).length;
  return solved === 0 ? '' : `${solved} of ${members.length} solved`;
}

/** Names the protocols of a chapter, unless it uses only Raft or its title already names them. */
function protocolsOf({ title, members }: (typeof chapters.value)[number]): string {
  const names = [...new Set(members.map(({ protocol }) => getProtocolName(protocol)))].join(', ');
  return names === getProtocolName('raft') || names === title ? '' : names;
}
</script>

<template>
  <section v-for="(chapter, number) in chapters" :key="number" :class="number === 0 ? 'mt-5' : 'mt-2'">
    <div v-if="!course.isPackOpen" class="flex items-center gap-2">
      <DisclosureHeading
        :model-value="isOpen(chapter.title)"
        :level="3"
        class="text-[0.9375rem]/5"
        @update:model-value="chosen[chapter.title] = $event"
      >
        {{ number + 1 }}. {{ chapter.title }}
      </DisclosureHeading>
      <span class="text-t2">{{ protocolsOf(chapter) }}</span>
      <span v-if="!isOpen(chapter.title)" class="ml-auto pr-1 text-t2">{{
        describeProgress(chapter.members)
      }}</span>
    </div>
    <ol v-if="isOpen(chapter.title)" class="mt-1 mb-4">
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
