<script setup lang="ts">
import { computed, ref, watch } from 'vue';
import type { EventDetail } from '../../../src-main/api/index.ts';
import { useRunStore } from '../../stores/run.ts';
import { useTraceQuery } from '../../stores/trace-query.ts';
import { pluralize } from '../../../src-main/explain/wording/format.ts';
import { useShowFindingOnTimeline } from '../checks/finding-on-timeline.ts';

/** The bars below the run bar for a user's program: its first mistake, and the lab's first notice about it. */
const EVENTS_MAX = 1_000;
const run = useRunStore();
const showOnTimeline = useShowFindingOnTimeline();
const { answer } = useTraceQuery(
  'events',
  () => ({
    fromNs: 0,
    toNs: Number.MAX_SAFE_INTEGER,
    limit: EVENTS_MAX,
    filter: { kinds: ['mistake', 'notice'] },
  }),
  () => (run.live ? Math.floor(run.endNs / 1e9) : -1),
);
const dismissed = ref<string[]>([]);
watch(
  () => run.runId,
  () => (dismissed.value = []),
);
const bars = computed(() => {
  const events = answer.value?.events ?? [];
  const mistakes = events.filter(({ event }) => event.kind === 'mistake');
  const notice = events.find(
    ({ event }) => event.kind === 'notice' && !dismissed.value.includes(event.about),
  );
  const [mistake] = dismissed.value.includes('mistake') ? [] : mistakes;
  return [
    ...(mistake ? [{ detail: mistake, label: `${pluralize(mistakes.length, 'program error')}:` }] : []),
    ...(notice ? [{ detail: notice, label: '' }] : []),
  ];
});

function dismiss({ event }: EventDetail): void {
  dismissed.value.push(event.kind === 'notice' ? event.about : event.kind);
}
</script>

<template>
  <div
    v-for="{ detail, label } in bars"
    :key="detail.id"
    class="flex min-h-7 shrink-0 items-center gap-3 border-b border-line bg-s2 px-3 py-0.5"
    data-testid="program-notice"
  >
    <strong v-if="label" class="shrink-0 font-semibold text-fault">{{ label }}</strong>
    <span class="line-clamp-2 min-w-0 flex-1 wrap-anywhere">{{ detail.text }}</span>
    <button
      type="button"
      class="button !min-h-6"
      @click="showOnTimeline({ atNs: detail.event.atNs, event: detail.id })"
    >
      Show
    </button>
    <button type="button" class="button !min-h-6" @click="dismiss(detail)">Dismiss</button>
  </div>
</template>
