<script setup lang="ts">
import { Pause, Play, SkipForward } from '@lucide/vue';
import {
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuSeparator,
  DropdownMenuTrigger,
} from 'reka-ui';
import { computed, useTemplateRef } from 'vue';
import { formatShortcut } from '../../commands/keys.ts';
import { getCommandShortcut, runCommand } from '../../commands/registry.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { PLAYBACK_SPEEDS, formatSpeed, describeSpeed } from '../../stores/playback.ts';
import { useRunStore } from '../../stores/run.ts';
import { useIncidentsStore } from '../incidents/incidents-store.ts';
import { usePlayButtonFocus } from './play-focus.ts';

/** The buttons of the time bar: play in both directions, skip ahead, and the speed. */
const run = useRunStore();
const cursor = useCursorStore();
const incidents = useIncidentsStore();

const isRunning = computed(() => cursor.playing || cursor.atEdge);
const isReversing = computed(() => cursor.playing && cursor.direction < 0);
const skip = computed(() =>
  incidents.next
    ? { label: 'Next incident', command: 'playback.next-incident' }
    : { label: 'Go to end', command: 'playback.end' },
);
const play = useTemplateRef<HTMLElement>('play');
usePlayButtonFocus(play);
defineExpose({ focus: (): void => play.value?.focus({ preventScroll: true, focusVisible: false }) });

function formatKey(command: string): string | undefined {
  const key = getCommandShortcut(command);
  return key && formatShortcut(key);
}
function formatTitle(label: string, command: string): string {
  const key = formatKey(command);
  return key ? `${label} (${key})` : label;
}

const STEPS = [
  { label: 'Previous event', command: 'playback.previous-event' },
  { label: 'Next event', command: 'playback.next-event' },
  { label: 'Go to start', command: 'playback.start' },
];
const BUTTON = 'button button-bare size-8 !px-0';
const ICON = { class: 'size-4', fill: 'currentColor', 'stroke-width': 1.5, 'aria-hidden': true };
</script>

<template>
  <div class="flex shrink-0 items-center">
    <button
      type="button"
      :class="[BUTTON, isReversing ? '!text-accent' : '!text-t1']"
      aria-label="Play backwards"
      :aria-pressed="isReversing"
      :title="formatTitle('Play backwards', 'playback.backwards')"
      @click="runCommand(isReversing ? 'playback.toggle' : 'playback.backwards')"
    >
      <Play v-bind="ICON" class="-scale-x-100" />
    </button>
    <button
      ref="play"
      type="button"
      :class="BUTTON"
      class="!text-t1"
      aria-keyshortcuts="Space"
      :aria-label="isRunning ? 'Pause the view' : 'Play'"
      :title="`${formatTitle(isRunning ? 'Pause the view' : 'Play', 'playback.toggle')}${isRunning && run.live ? '. The cluster keeps running.' : ''}`"
      data-repeats
      @click="runCommand('playback.toggle')"
    >
      <component :is="isRunning ? Pause : Play" v-bind="ICON" />
    </button>
    <button
      type="button"
      :class="[BUTTON, cursor.atEdge ? '!text-t3' : '!text-t1']"
      :aria-label="skip.label"
      :aria-disabled="cursor.atEdge || undefined"
      :title="formatTitle(skip.label, skip.command)"
      data-repeats
      @click="runCommand(skip.command)"
    >
      <SkipForward v-bind="ICON" :stroke-width="2.5" />
    </button>
    <DropdownMenuRoot>
      <DropdownMenuTrigger
        class="button button-bare mono h-8 w-16 !px-0"
        :class="cursor.rate === 1 ? '!text-t2' : 'font-semibold !text-accent'"
        :aria-label="`Speed ${formatSpeed(cursor.rate)}: ${describeSpeed(cursor.rate)}`"
        title="Playback speed (press , for slower or . for faster)"
      >
        {{ formatSpeed(cursor.rate) }}
      </DropdownMenuTrigger>
      <DropdownMenuPortal>
        <DropdownMenuContent class="menu" side="top" align="start" :side-offset="4">
          <DropdownMenuItem
            v-for="rate in PLAYBACK_SPEEDS"
            :key="rate"
            class="menu-item aria-[current]:font-semibold aria-[current]:text-accent"
            :aria-current="rate === cursor.rate || undefined"
            @select="cursor.setRate(rate)"
          >
            <span class="mono">{{ formatSpeed(rate) }}</span>
            <span class="text-t2">{{ describeSpeed(rate) }}</span>
          </DropdownMenuItem>
          <DropdownMenuSeparator class="my-1 h-px bg-line" />
          <DropdownMenuItem
            v-for="{ label, command } in STEPS"
            :key="command"
            class="menu-item"
            @select="runCommand(command)"
          >
            {{ label }}
            <kbd v-if="formatKey(command)" class="key" aria-hidden="true">{{ formatKey(command) }}</kbd>
          </DropdownMenuItem>
        </DropdownMenuContent>
      </DropdownMenuPortal>
    </DropdownMenuRoot>
  </div>
</template>
