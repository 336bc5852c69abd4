<script setup lang="ts">
import { computed } from 'vue';
import { formatDuration } from '../../../src-main/api/index.ts';
import { formatShortcut } from '../../commands/keys.ts';
import { getCommandShortcut, runCommand } from '../../commands/registry.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useThrottledClusterStateStore } from '../../stores/displayed.ts';
import { useRunStore } from '../../stores/run.ts';

/**
 * A button that shows how far playback is behind a live run, and returns to the present when clicked. It is
 * placed inside the top bar, so that the layout does not shift when it appears.
 */
const run = useRunStore();
const cursor = useCursorStore();
const displayed = useThrottledClusterStateStore();
const key = computed(() => getCommandShortcut('playback.end'));
const behind = computed(() => formatDuration(Math.max(0, (displayed.snapshot?.atNs ?? 0) - displayed.atNs)));
</script>

<template>
  <button
    v-if="run.live && !cursor.atEdge"
    type="button"
    class="button button-primary !min-h-6 shrink-0"
    title="The cluster is still running. Click to follow live and use its commands again."
    data-testid="past-banner"
    @click="runCommand('playback.end')"
  >
    <span
      ><span class="group-data-compact/bar:hidden">viewing </span
      ><span class="tabular-nums">{{ behind }}</span> ago</span
    >
    <kbd v-if="key" class="key !border-transparent" aria-label="back to the present">{{
      formatShortcut(key)
    }}</kbd>
  </button>
</template>
