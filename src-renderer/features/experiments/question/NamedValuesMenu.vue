<script setup lang="ts">
import { Check, ChevronDown } from '@lucide/vue';
import {
  DropdownMenuCheckboxItem,
  DropdownMenuContent,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuTrigger,
} from 'reka-ui';
import { computed } from 'vue';
import { splitIds, type NamedValue } from '../../../../src-main/api/index.ts';

/** Chooses which values of a parameter are compared. The model lists their ids, separated by commas. */
const props = defineProps<{ offered: readonly NamedValue[] }>();
const model = defineModel<string>({ required: true });
const chosen = computed(() => props.offered.filter(({ id }) => splitIds(model.value).includes(id)));
const text = computed(() => chosen.value.map((value) => value.text).join(', ') || 'choose');

function toggle(toggled: NamedValue): void {
  const next = props.offered.filter((value) => chosen.value.includes(value) !== (value === toggled));
  model.value = next.map(({ id }) => id).join(', ');
}
</script>

<template>
  <DropdownMenuRoot>
    <DropdownMenuTrigger
      class="field inline-flex !h-auto cursor-pointer items-center gap-1.5 text-left"
      :aria-label="`Compared values: ${text}`"
    >
      {{ text }} <ChevronDown class="size-3.5 shrink-0" aria-hidden="true" />
    </DropdownMenuTrigger>
    <DropdownMenuPortal>
      <DropdownMenuContent class="menu" align="start" :side-offset="4">
        <DropdownMenuCheckboxItem
          v-for="value in offered"
          :key="value.id"
          :model-value="chosen.includes(value)"
          class="menu-item"
          @select.prevent="toggle(value)"
        >
          <span class="flex items-center gap-2">
            <Check class="size-3.5" :class="chosen.includes(value) ? '' : 'invisible'" aria-hidden="true" />
            {{ value.text }}
          </span>
        </DropdownMenuCheckboxItem>
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>
