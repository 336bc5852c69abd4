<script setup lang="ts">
import { ChevronDown } from '@lucide/vue';
import {
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuTrigger,
} from 'reka-ui';
import { computed } from 'vue';
import { getCommandAvailability, runCommand } from '../../commands/registry.ts';
import CommandButton from '../../components/CommandButton.vue';

/** What the user can do with an answer. A harm without a short run is best seen in a measurement. */
const { canWatch } = defineProps<{ canWatch: boolean }>();
const LABELS = {
  'rules.watch': 'Watch',
  'rules.run': 'Run on real nodes',
  'rules.measure': 'Measure it',
  'rules.start': 'Start a cluster with the rule',
  'rules.save': 'Save the scenario',
} as const;
type Action = keyof typeof LABELS;

const isOffered = (action: Action): boolean => getCommandAvailability(action) !== false;
const buttons = computed(() =>
  (canWatch ? (['rules.watch', 'rules.run'] as const) : (['rules.measure', 'rules.start'] as const)).filter(
    isOffered,
  ),
);
const more = computed(() =>
  (Object.keys(LABELS) as Action[]).filter(
    (action) => isOffered(action) && !buttons.value.some((shown) => shown === action),
  ),
);
</script>

<template>
  <div class="flex flex-wrap items-center gap-2">
    <CommandButton
      v-for="(action, at) in buttons"
      :key="action"
      :command="action"
      :class="at === 0 && 'button-primary min-w-20'"
    >
      {{ LABELS[action] }}
    </CommandButton>
    <DropdownMenuRoot v-if="more.length > 0">
      <DropdownMenuTrigger class="button"
        >More <ChevronDown class="-mr-1 size-3.5" aria-hidden="true"
      /></DropdownMenuTrigger>
      <DropdownMenuPortal>
        <DropdownMenuContent class="menu" align="start" :side-offset="4">
          <DropdownMenuItem
            v-for="action in more"
            :key="action"
            class="menu-item"
            :disabled="getCommandAvailability(action) !== true"
            @select="runCommand(action)"
          >
            {{ action === 'rules.watch' ? 'Watch the membership change' : LABELS[action] }}
          </DropdownMenuItem>
        </DropdownMenuContent>
      </DropdownMenuPortal>
    </DropdownMenuRoot>
  </div>
</template>
