<script setup lang="ts">
import { useEventListener } from '@vueuse/core';
import { computed, ref } from 'vue';
import { formatShortcut, toShortcutName } from '../../commands/keys.ts';
import type { CommandListItem } from '../../commands/registry.ts';
import { COMMAND_GROUPS, registeredCommands } from '../../commands/registry.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useSettingsStore } from '../../stores/settings.ts';

/**
 * Lists all commands with their keyboard shortcuts. After the user clicks "Change", the next key press
 * becomes the command's shortcut and is removed from any other command.
 */
const settings = useSettingsStore();
const announcer = useAnnouncer();
const waiting = ref<string | null>(null);

const groups = computed(() =>
  COMMAND_GROUPS.map((name) => ({
    name,
    commands: registeredCommands.value.filter((command) => command.group === name),
  })).filter((group) => group.commands.length > 0),
);

function isChanged(command: CommandListItem): boolean {
  return command.id in settings.keys;
}

function reset(command: CommandListItem): void {
  settings.keys = Object.fromEntries(Object.entries(settings.keys).filter(([id]) => id !== command.id));
}

function bind(command: CommandListItem, key: string): void {
  const next = { ...settings.keys, [command.id]: [key] };
  for (const other of registeredCommands.value) {
    if (other.id !== command.id && other.keys.includes(key)) {
      next[other.id] = other.keys.filter((candidate) => candidate !== key);
      announcer.announce(`${formatShortcut(key)} is no longer assigned to “${other.title}”.`);
    }
  }
  settings.keys = next;
}

useEventListener(
  window,
  'keydown',
  (event) => {
    const command = registeredCommands.value.find((candidate) => candidate.id === waiting.value);
    if (!command) return;
    const key = toShortcutName(event);
    if (!key) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    waiting.value = null;
    if (key !== 'Escape' && key !== 'Tab') bind(command, key);
  },
  { capture: true },
);
</script>

<template>
  <div class="max-w-3xl">
    <h1 class="mb-3 text-[1.625rem] leading-8 font-bold tracking-[-0.015em]">Keyboard shortcuts</h1>
    <p class="mb-4 text-t2">
      Shortcuts work everywhere except in text fields.
      <kbd class="key">{{ formatShortcut('Ctrl+K') }}</kbd> opens the command palette, which searches
      commands, runs, nodes and Help.
    </p>
    <section v-for="group in groups" :key="group.name" class="mb-5" :aria-label="group.name">
      <h2 class="heading mb-1">{{ group.name }}</h2>
      <table class="table-plain">
        <thead class="sr-only">
          <tr>
            <th scope="col">Command</th>
            <th scope="col">Shortcut</th>
            <th scope="col">Change</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="command in group.commands" :key="command.id" :data-item="`command:${command.id}`">
            <td class="!pl-0">{{ command.title }}</td>
            <td class="w-44 whitespace-nowrap">
              <span v-if="waiting === command.id" class="text-accent" role="status"
                >Press a key, or Esc to cancel</span
              >
              <template v-else>
                <kbd v-for="key in command.keys" :key="key" class="key mr-1">{{ formatShortcut(key) }}</kbd>
              </template>
            </td>
            <td class="w-40 text-right">
              <button
                v-if="isChanged(command)"
                type="button"
                class="button button-bare !min-h-6 text-t2"
                :aria-label="`Reset the shortcut for ${command.title}`"
                @click="reset(command)"
              >
                Reset
              </button>
              <button
                type="button"
                class="button button-bare !min-h-6 text-t2"
                :aria-label="`Change the shortcut for ${command.title}`"
                @click="waiting = command.id"
              >
                Change
              </button>
            </td>
          </tr>
        </tbody>
      </table>
    </section>
  </div>
</template>
