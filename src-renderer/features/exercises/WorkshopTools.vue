<script setup lang="ts">
import { ref, watch } from 'vue';
import ModalDialog from '../../components/ModalDialog.vue';
import { useDocumentsStore } from '../../stores/documents.ts';
import { usePanel } from '../../stores/panels.ts';
import { useViewStore } from '../../stores/view.ts';
import { useCourseStore } from './course-store.ts';
import RoomTimer from './RoomTimer.vue';

/** The heading of the course (the slot), and the tools for handing in results and for teachers, on request. */
const course = useCourseStore();
defineEmits<{ open: [] }>();
const view = useViewStore();
const hasTeacherTools = usePanel('teacher-tools');
const isHandingIn = ref(false);
const name = ref('');
const documents = useDocumentsStore();
const isSaving = ref(false);
const hasTimer = ref(false);
const asksForNext = ref(false);
watch(
  () => course.course?.name,
  (kept) => (name.value = kept ?? ''),
  { immediate: true },
);
watch(
  () => course.isHandInDue,
  (is) => (isHandingIn.value = is),
  { immediate: true },
);

const PAGES = [
  ['teaching', 'How to teach a class'],
  ['writing-exercises', 'How to write an exercise'],
] as const;

async function handIn(): Promise<void> {
  isSaving.value = true;
  await course.handIn(name.value);
  isSaving.value = false;
}
async function next(): Promise<void> {
  asksForNext.value = false;
  await course.nextGroup();
}
</script>

<template>
  <div v-if="course.course" class="grid gap-3">
    <div class="flex flex-wrap items-baseline gap-x-4 gap-y-1">
      <slot />
      <span class="ml-auto"></span>
      <button
        v-if="course.isPackOpen || course.course.problem"
        type="button"
        class="link"
        @click="course.close()"
      >
        Back to the built-in course
      </button>
      <button type="button" class="link" @click="$emit('open')">Open a pack…</button>
      <button type="button" class="link" :aria-expanded="isHandingIn" @click="isHandingIn = !isHandingIn">
        Hand in results
      </button>
      <button
        type="button"
        class="link"
        :aria-expanded="hasTeacherTools"
        @click="hasTeacherTools = !hasTeacherTools"
      >
        For teachers
      </button>
    </div>
    <form v-if="isHandingIn" class="flex flex-wrap items-center gap-2" @submit.prevent="isSaving || handIn()">
      <p v-if="course.isHandInDue" class="w-full font-semibold">
        You have finished this pack. Now hand in your results.
      </p>
      <span class="text-t2"
        >Seat <b class="mono text-t1" data-testid="seat">{{ course.course.seat }}</b></span
      >
      <input
        v-model.trim="name"
        class="field w-48"
        maxlength="80"
        placeholder="Name (optional)"
        aria-label="Name (optional)"
      />
      <button type="submit" class="button" :class="course.isHandInDue && 'button-primary'">
        {{ isSaving ? 'Saving…' : 'Save results' }}
      </button>
      <span class="text-t2">Saves one file to give to your teacher. It contains no other personal data.</span>
    </form>
    <div
      v-if="hasTeacherTools"
      class="flex flex-wrap items-center gap-2"
      role="group"
      aria-label="For teachers"
    >
      <button type="button" class="button" @click="documents.create('exercise')">New exercise</button>
      <button type="button" class="button" @click="course.openPackDialog()">Make a pack…</button>
      <button
        type="button"
        class="button"
        title="Or drop the files anywhere on this window"
        @click="$emit('open')"
      >
        Open results…
      </button>
      <button type="button" class="button" @click="hasTimer = true">Timer</button>
      <button
        type="button"
        class="button"
        title="Reset this machine for the next student"
        @click="asksForNext = true"
      >
        Next group…
      </button>
      <button
        v-for="[page, title] in PAGES"
        :key="page"
        type="button"
        class="link ml-2"
        @click="view.showHelp(page)"
      >
        {{ title }}
      </button>
    </div>
    <RoomTimer v-model="hasTimer" />
    <ModalDialog
      :open="asksForNext"
      title="Reset this machine for the next group?"
      class="top-1/4 w-[28rem] max-w-[90vw]"
      @close="asksForNext = false"
    >
      <template #description>
        The results and recorded attempts of seat {{ course.course.seat }} will be moved to the trash folder,
        and a new seat code will be assigned. Save the results first.
      </template>
      <div class="flex justify-end gap-2">
        <button type="button" class="button" @click="asksForNext = false">Cancel</button>
        <button type="button" class="button button-primary" @click="next">Start a new seat</button>
      </div>
    </ModalDialog>
  </div>
</template>
