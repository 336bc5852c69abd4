<script setup lang="ts">
import { Check, ChevronDown } from '@lucide/vue';
import {
  DropdownMenuCheckboxItem,
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuTrigger,
} from 'reka-ui';
import { nextTick, onUnmounted, ref, useTemplateRef, watch } from 'vue';
import { useMenuAction } from '../../commands/menu-action.ts';
import { defineCommands, runCommand } from '../../commands/registry.ts';
import ModalDialog from '../../components/ModalDialog.vue';
import { useDocumentsStore } from '../../stores/documents.ts';
import { usePanel } from '../../stores/panels.ts';
import { useViewStore } from '../../stores/view.ts';
import { useCourseStore } from './course-store.ts';
import RoomTimer from './RoomTimer.vue';

/** The heading of the course (the slot), and a menu with the tools for packs, results and teachers. */
const course = useCourseStore();
const emit = defineEmits<{ open: [] }>();
const view = useViewStore();
const hasTeacherTools = usePanel('teacher-tools');
const isHandingIn = ref(false);
const name = ref('');
const nameField = useTemplateRef('nameField');
const menu = useMenuAction();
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

const commands = [
  {
    id: 'course.open-pack',
    label: 'Open a pack…',
    title: 'Open a pack of exercises…',
    run: () => emit('open'),
  },
  {
    id: 'course.hand-in',
    label: 'Hand in results',
    title: 'Hand in your results',
    isOn: () => isHandingIn.value,
    run: async () => {
      isHandingIn.value = !isHandingIn.value;
      await nextTick();
      nameField.value?.focus();
    },
  },
  {
    id: 'course.teacher-tools',
    label: 'For teachers',
    title: 'Show or hide the tools for teachers',
    isOn: () => hasTeacherTools.value,
    run: () => (hasTeacherTools.value = !hasTeacherTools.value),
  },
];
onUnmounted(defineCommands(commands.map((command) => ({ ...command, group: 'View', keys: [] }))));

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
      <DropdownMenuRoot>
        <DropdownMenuTrigger class="link inline-flex items-center gap-0.5">
          Classroom
          <ChevronDown class="size-3.5" aria-hidden="true" />
        </DropdownMenuTrigger>
        <DropdownMenuPortal>
          <DropdownMenuContent class="menu" align="end" :side-offset="4" @close-auto-focus="menu.onClosed">
            <component
              :is="isOn ? DropdownMenuCheckboxItem : DropdownMenuItem"
              v-for="{ id, label, isOn } in commands"
              :key="id"
              class="menu-item !justify-start !gap-1.5 !pl-1"
              :model-value="isOn?.()"
              @select="menu.choose(() => runCommand(id))"
            >
              <Check class="size-3.5" :class="!isOn?.() && 'invisible'" aria-hidden="true" />
              {{ label }}
            </component>
          </DropdownMenuContent>
        </DropdownMenuPortal>
      </DropdownMenuRoot>
    </div>
    <form v-if="isHandingIn" class="flex flex-wrap items-center gap-2" @submit.prevent="isSaving || handIn()">
      <p v-if="course.isHandInDue" class="w-full font-semibold">
        You have finished this pack. Now hand in your results.
      </p>
      <span class="text-t2"
        >Seat <b class="mono text-t1" data-testid="seat">{{ course.course.seat }}</b></span
      >
      <input
        ref="nameField"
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
        @click="emit('open')"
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
