<script setup lang="ts">
import { ref, useTemplateRef, watch } from 'vue';
import ModalDialog from '../../components/ModalDialog.vue';
import { useCourseStore } from './course-store.ts';
import RoomTimer from './RoomTimer.vue';

/** Controls for students to save their results and for teachers to run a workshop. */
const course = useCourseStore();
const emit = defineEmits<{ open: [files: readonly File[]] }>();
const name = ref('');
const hasTimer = ref(false);
const asksForNext = ref(false);
const field = useTemplateRef('field');
watch(
  () => course.course?.name,
  (kept) => (name.value = kept ?? ''),
  { immediate: true },
);

function onChosen(): void {
  const files = [...(field.value?.files ?? [])];
  if (field.value) field.value.value = '';
  emit('open', files);
}
async function next(): Promise<void> {
  asksForNext.value = false;
  await course.nextGroup();
}
</script>

<template>
  <div v-if="course.course" class="mt-4 grid gap-3 border-t border-line pt-3">
    <form class="flex flex-wrap items-center gap-2" @submit.prevent="course.handIn(name)">
      <h2 class="font-semibold">Your results</h2>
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
      <button type="submit" class="button">Save results</button>
      <span class="text-t2">Saves one file to give to your teacher. It contains no other personal data.</span>
    </form>
    <div class="flex flex-wrap items-center gap-2">
      <h2 class="font-semibold">For teachers</h2>
      <button
        type="button"
        class="button"
        title="Or drop the files anywhere on this window"
        @click="field?.click()"
      >
        Open a pack or results…
      </button>
      <input
        ref="field"
        type="file"
        multiple
        accept=".yaml,.yml,.json"
        class="hidden"
        aria-label="Exercise pack or results files"
        tabindex="-1"
        @change="onChosen"
      />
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
        v-if="!course.course.isOwn || course.course.problem"
        type="button"
        class="button"
        @click="course.close()"
      >
        Back to the built-in course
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
