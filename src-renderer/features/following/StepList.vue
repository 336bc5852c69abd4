<script setup lang="ts">
import { computed, nextTick, useTemplateRef, watch } from 'vue';
import { formatDuration } from '../../../src-main/api/index.ts';
import type { StepDisplayStyle } from '../../../src-main/explain/following/entry-outcome.ts';
import { listStepDelaysNs, type FollowedStep } from '../../../src-main/explain/following/followed-item.ts';
import { dropTimeUnit, getDecimalsForRows } from '../../../src-main/explain/wording/time.ts';
import { useTimestampFormatter } from '../../stores/run-clock.ts';

/** The steps of a message, log entry or operation, each with the time since the previous step on its node. */
const props = defineProps<{
  steps: readonly FollowedStep[];
  /** The index of the current step. */
  position?: number;
}>();
const emit = defineEmits<{ choose: [step: FollowedStep] }>();
const when = useTimestampFormatter();
const list = useTemplateRef('list');

const TONES: Record<StepDisplayStyle, string> = {
  begun: 'bg-accent',
  plain: 'bg-t2',
  ok: 'bg-ok',
  fault: 'bg-fault',
};

const rows = computed(() => {
  const delaysNs = listStepDelaysNs(props.steps);
  return props.steps.map((moment, at) => ({
    moment,
    where: moment.node === 'load' ? 'client' : moment.node,
    since: formatDelay(delaysNs[at] ?? null),
  }));
});
const decimals = computed(() => getDecimalsForRows(props.steps.map(({ atNs }) => atNs)));
function formatDelay(ns: number | null): string {
  if (ns === null) return '';
  return ns === 0 ? 'same time' : `+ ${formatDuration(ns)}`;
}

watch(
  () => props.position,
  async () => {
    await nextTick();
    const current = list.value?.querySelector<HTMLElement>('[aria-current]');
    if (!list.value || !current) return;
    // Scroll only the list, so that the summary above it stays visible.
    const top = current.offsetTop - list.value.offsetTop;
    const { scrollTop, clientHeight } = list.value;
    if (top < scrollTop) list.value.scrollTop = top;
    else if (top + current.offsetHeight > scrollTop + clientHeight)
      list.value.scrollTop = top + current.offsetHeight - clientHeight;
  },
);
</script>

<template>
  <ol
    ref="list"
    class="-mx-3.5 grid max-h-[45vh] grid-cols-[auto_auto_auto_1fr] overflow-y-auto"
    aria-label="Steps"
  >
    <li
      v-for="(row, at) in rows"
      :key="`${row.moment.event} ${row.moment.label}`"
      class="col-span-full grid grid-cols-subgrid gap-x-2"
    >
      <button
        type="button"
        class="col-span-full grid min-h-7 cursor-pointer grid-cols-subgrid items-start gap-x-2 px-3.5 py-1 text-left hover:bg-s2 focus-visible:-outline-offset-2"
        :class="at === position ? 'bg-s3' : ''"
        :aria-current="at === position || undefined"
        :title="row.moment.text"
        @click="emit('choose', row.moment)"
      >
        <span class="mono text-t2">{{ dropTimeUnit(when(row.moment.atNs, decimals)) }}</span>
        <!-- Use a stronger text colour on the current row, because the faintest one is unreadable on
                 its highlighted background. -->
        <span
          class="mono text-right whitespace-nowrap"
          :class="at === position ? 'text-t2' : 'text-t3'"
          :title="`Time since the previous step of ${row.where}`"
          >{{ row.since }}</span
        >
        <span class="mt-1.5 size-1.5 rounded-full" :class="TONES[row.moment.tone]" aria-hidden="true"></span>
        <span class="min-w-0 wrap-anywhere">
          <span class="mono font-semibold">{{ row.where }}</span> {{ row.moment.label }}
        </span>
      </button>
    </li>
  </ol>
</template>
