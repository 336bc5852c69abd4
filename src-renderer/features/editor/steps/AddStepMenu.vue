<script setup lang="ts">
import { ChevronDown, ChevronRight } from '@lucide/vue';
import {
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuSub,
  DropdownMenuSubContent,
  DropdownMenuSubTrigger,
  DropdownMenuTrigger,
} from 'reka-ui';
import { computed, onUnmounted, ref, shallowRef } from 'vue';
import type { DocumentKind } from '../../../../src-main/api/index.ts';
import type { TextEdit } from '../text-edit.ts';
import { insertSteps } from './insert-steps.ts';
import { STEP_GROUPS, type StepChoice } from './step-choices.ts';
import { defineCommands } from '../../../commands/registry.ts';

/** The menu that inserts a step after the one at the caret. */
const props = defineProps<{ kind: DocumentKind; text: string; caret: number }>();
const emit = defineEmits<{ edit: [edit: TextEdit] }>();
const isOpen = ref(false);

const MENU = 'menu max-h-(--reka-dropdown-menu-content-available-height) overflow-y-auto';
const chosen = shallowRef<StepChoice | null>(null);
const obstacle = computed(() => {
  const edit = isOpen.value ? insertSteps(props.kind, props.text, props.caret, []) : null;
  return typeof edit === 'string' ? edit : null;
});

onUnmounted(
  defineCommands([
    {
      id: 'editor.add-step',
      title: 'Add a step…',
      group: 'Window',
      keys: [],
      run: () => (isOpen.value = true),
    },
  ]),
);

/** Runs when the menu has closed, because an open menu keeps the focus from moving to the editor. */
function insertChosen(event: Event): void {
  if (chosen.value === null) return;
  const edit = insertSteps(props.kind, props.text, props.caret, chosen.value.steps);
  chosen.value = null;
  if (typeof edit === 'string') return;
  event.preventDefault();
  emit('edit', edit);
}
</script>

<template>
  <DropdownMenuRoot v-model:open="isOpen">
    <DropdownMenuTrigger class="button">
      Add a step <ChevronDown class="size-3.5" aria-hidden="true" />
    </DropdownMenuTrigger>
    <DropdownMenuPortal>
      <DropdownMenuContent
        :class="MENU"
        align="start"
        :side-offset="4"
        :collision-padding="8"
        @close-auto-focus="insertChosen"
      >
        <DropdownMenuItem v-if="obstacle" class="menu-item max-w-80 !py-1">{{ obstacle }}</DropdownMenuItem>
        <DropdownMenuSub v-for="group in obstacle ? [] : STEP_GROUPS" :key="group.title">
          <DropdownMenuSubTrigger class="menu-item data-[state=open]:bg-s3">
            {{ group.title }} <ChevronRight class="size-3.5 text-t2" aria-hidden="true" />
          </DropdownMenuSubTrigger>
          <DropdownMenuPortal>
            <DropdownMenuSubContent
              :class="MENU"
              class="max-w-(--reka-dropdown-menu-content-available-width)"
              :side-offset="4"
              :collision-padding="8"
            >
              <DropdownMenuItem
                v-for="choice in group.choices"
                :key="choice.title"
                class="menu-item !block !py-1"
                @select="chosen = choice"
              >
                {{ choice.title }}
                <span class="block text-small text-t2">{{ choice.does }}</span>
              </DropdownMenuItem>
            </DropdownMenuSubContent>
          </DropdownMenuPortal>
        </DropdownMenuSub>
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>
