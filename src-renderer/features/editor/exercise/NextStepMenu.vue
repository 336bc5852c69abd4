<script setup lang="ts">
import {
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuTrigger,
} from 'reka-ui';
import { ref, shallowRef } from 'vue';
import type { StepChanges } from '../../../../src-main/api/index.ts';
import ModalDialog from '../../../components/ModalDialog.vue';

type Choice = StepChanges['addable'][number];

/** A menu of steps, which the button in the slot opens. A client operation also asks for its command. */
defineProps<{ choices: readonly Choice[]; obstacle: string | null }>();
const emit = defineEmits<{ add: [change: { add: string; command?: string }] }>();
const isOpen = defineModel<boolean>('open', { default: false });
const asked = shallowRef<Choice>();
const command = ref('');

function choose(choice: Choice): void {
  if (choice.placeholder === undefined) emit('add', { add: choice.id });
  else asked.value = choice;
}

function submit({ id }: Choice): void {
  asked.value = undefined;
  emit('add', { add: id, command: command.value });
}
</script>

<template>
  <DropdownMenuRoot v-model:open="isOpen">
    <DropdownMenuTrigger as-child><slot /></DropdownMenuTrigger>
    <DropdownMenuPortal>
      <DropdownMenuContent
        class="menu max-h-(--reka-dropdown-menu-content-available-height) overflow-y-auto"
        align="start"
        :side-offset="4"
        :collision-padding="8"
      >
        <DropdownMenuItem v-if="obstacle" class="menu-item max-w-80 !py-1">{{ obstacle }}</DropdownMenuItem>
        <DropdownMenuItem
          v-for="choice in obstacle ? [] : choices"
          :key="choice.id"
          class="menu-item"
          @select="choose(choice)"
        >
          {{ choice.label }}
        </DropdownMenuItem>
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
  <ModalDialog
    v-if="asked"
    open
    :title="asked.label"
    class="top-[20vh] w-[min(26rem,92vw)]"
    @close="asked = undefined"
  >
    <template #description>The student gets a button that sends this command.</template>
    <form class="grid gap-3" @submit.prevent="submit(asked)">
      <input
        v-model.trim="command"
        class="field mono"
        aria-label="Command"
        :placeholder="asked.placeholder"
        maxlength="200"
      />
      <div class="flex justify-end gap-2">
        <button type="button" class="button" @click="asked = undefined">Cancel</button>
        <button type="submit" class="button button-primary" :disabled="command === ''">OK</button>
      </div>
    </form>
  </ModalDialog>
</template>
