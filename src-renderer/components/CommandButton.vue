<script setup lang="ts">
import { computed } from 'vue';
import { formatShortcut, toAriaShortcut } from '../commands/keys.ts';
import {
  getCommandShortcut,
  getCommandAvailability,
  isCommandHidden,
  runCommand,
} from '../commands/registry.ts';

/** A button that runs a registered command. It shows the shortcut and, while disabled, the reason. */
const props = defineProps<{ command: string; label?: string; hideKey?: boolean }>();

const state = computed(() => getCommandAvailability(props.command));
const key = computed(() => getCommandShortcut(props.command));
/** The tooltip: why the command is disabled, or else the label and shortcut of an icon-only button. */
const title = computed(() => {
  if (typeof state.value === 'string') return `Unavailable: ${state.value}`;
  if (props.label === undefined) return undefined;
  return key.value === undefined ? props.label : `${props.label} (${formatShortcut(key.value)})`;
});
</script>

<template>
  <button
    v-if="!isCommandHidden(command)"
    type="button"
    class="button"
    :aria-disabled="state !== true || undefined"
    :title="title"
    :aria-label="label"
    :aria-keyshortcuts="toAriaShortcut(key)"
    @click="runCommand(command)"
  >
    <slot />
    <kbd v-if="key && !hideKey" class="key" aria-hidden="true">{{ formatShortcut(key) }}</kbd>
  </button>
</template>
