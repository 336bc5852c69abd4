<script setup lang="ts">
import { computed } from 'vue';
import { pluralize } from '../../src-main/explain/wording/format.ts';
import { useCursorStore } from '../stores/cursor.ts';
import { useRunStore } from '../stores/run.ts';
import { MISSING_EVENTS_NOTE } from '../../src-main/api/index.ts';

/** The status of the open run, and the number of gaps in its trace. */
const run = useRunStore();
const cursor = useCursorStore();

const badge = computed(() => {
  if (run.live) {
    return cursor.atEdge
      ? { text: 'LIVE', title: 'The cluster is running, and the run is saved as it goes', tone: 'text-ok' }
      : { text: 'PAST', title: 'You are viewing the past. The cluster is still running.', tone: 'text-t2' };
  }
  if (run.info?.isMissingEvents)
    return { text: 'Events missing', title: MISSING_EVENTS_NOTE, tone: 'text-fault' };
  const status = run.info?.status ?? run.summary?.status;
  if (status === 'truncated') {
    const title = run.info?.statusReason ?? 'The trace ends before the run shut down gracefully';
    return { text: 'Truncated', title, tone: 'text-fault' };
  }
  if (status === 'recording')
    return { text: 'Recording', title: 'Another process is still writing this trace', tone: 'text-t2' };
  return run.info && { text: 'Saved', title: 'Every run is saved automatically', tone: 'text-t3' };
});
</script>

<template>
  <span
    v-if="badge"
    class="flex w-max min-w-11 shrink-0 items-center gap-1 text-small font-semibold"
    :class="badge.tone"
    :title="badge.title"
  >
    <span v-if="run.live" class="size-2 rounded-full bg-current" aria-hidden="true"></span>
    <span>{{ badge.text }}</span>
  </span>
  <span
    v-if="run.info?.gaps"
    class="shrink-0 text-small text-fault"
    title="Some events are missing from the run"
    >{{ pluralize(run.info.gaps, 'gap') }}</span
  >
</template>
