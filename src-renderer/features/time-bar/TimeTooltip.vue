<script setup lang="ts">
import { computed } from 'vue';
import { formatCount } from '../../../src-main/explain/wording/format.ts';
import { useTimestampFormatter } from '../../stores/run-clock.ts';
import { useRunStore } from '../../stores/run.ts';
import { describeBandState, findBandPeriod } from './band.ts';
import type { TimeMark } from './marks.ts';
import type { ThroughputPoint } from './throughput.ts';
import { useTimeBarStore } from './time-bar-store.ts';

/** Describes the marks under the pointer or, if there are none, the leader and the throughput at that time. */
const props = defineProps<{
  /** The position on the bar, from 0 to 1. */
  share: number;
  endNs: number;
  marks: readonly TimeMark[] | undefined;
  throughput: readonly ThroughputPoint[];
}>();

const MARKS_MAX = 5;
const run = useRunStore();
const bar = useTimeBarStore();
const when = useTimestampFormatter();

const rows = computed<readonly Pick<TimeMark, 'atNs' | 'time' | 'text'>[]>(() => {
  if (props.marks) return props.marks.slice(0, MARKS_MAX);
  const atNs = props.share * props.endNs;
  const period = findBandPeriod(bar.band, atNs);
  const [nearest] = props.throughput.toSorted((a, b) => Math.abs(a.atNs - atNs) - Math.abs(b.atNs - atNs));
  const rate = props.throughput.some(({ perSecond }) => perSecond) ? (nearest?.perSecond ?? null) : null;
  const parts = [
    period && describeBandState(period, run.words),
    rate !== null && `${formatCount(Math.round(rate))} ops/s`,
  ];
  return [{ atNs, text: parts.filter(Boolean).join(' · ') }];
});
</script>

<template>
  <div
    class="menu pointer-events-none absolute bottom-full mb-1 grid w-max max-w-[min(40rem,100%)] !min-w-0 grid-cols-[auto_minmax(0,1fr)] items-baseline gap-x-2 gap-y-1 !px-2.5 !py-1.5"
    :style="{ left: `${share * 100}%`, transform: `translateX(${-share * 100}%)` }"
    data-testid="time-tooltip"
  >
    <template v-for="({ atNs, time, text }, at) in rows" :key="at">
      <span class="mono text-t2">{{ time ?? when(atNs) }}</span>
      <span class="line-clamp-6 wrap-anywhere whitespace-pre-line">{{ text }}</span>
    </template>
    <span v-if="marks && marks.length > MARKS_MAX" class="col-span-2 text-t2">
      and {{ formatCount(marks.length - MARKS_MAX) }} more. Click again for the next one.
    </span>
  </div>
</template>
