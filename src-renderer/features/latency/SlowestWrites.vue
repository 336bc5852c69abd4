<script setup lang="ts">
import { computed, ref } from 'vue';
import { formatDuration, WRITE_PARTS } from '../../../src-main/api/index.ts';
import { formatCount } from '../../../src-main/explain/wording/format.ts';
import { describeSlowestWrites } from '../../../src-main/explain/writes/dominant-part.ts';
import { getPartTitle } from '../../../src-main/explain/writes/part-names.ts';
import ChartDataTable from '../../components/charts/ChartDataTable.vue';
import ErrorMessage from '../../components/ErrorMessage.vue';
import { useWritesPlaceStore, type TimeRange } from '../../stores/place/writes-place.ts';
import { useTimestampFormatter } from '../../stores/run-clock.ts';
import { useRunStore } from '../../stores/run.ts';
import { WRITE_PART_COLOURS } from '../following/part-colours.ts';
import { formatOperationEnd, formatOperationLabel } from './operation-label.ts';
import { usePacedLoader } from '../../stores/paced-loader.ts';

/** Compares the parts of typical and slow writes, and lists the slowest and the unacknowledged writes. */
const props = defineProps<{
  endNs: number;
  /** A time range that the user can choose instead of the measured time. */
  range: TimeRange | null;
  asTable: boolean;
}>();
const run = useRunStore();
const place = useWritesPlaceStore();
const when = useTimestampFormatter();

const isMeasuredTime = ref(true);
const { answer, error } = usePacedLoader(
  () => ({ range: isMeasuredTime.value ? null : props.range }),
  ({ range }) =>
    run.query('latencyParts', {
      fromNs: range?.fromNs ?? 0,
      toNs: range?.toNs ?? props.endNs + 1,
      measuredOnly: !range,
    }),
  { endNs: () => props.endNs, intervalMs: 5_000 },
);

const bars = computed(() => {
  const { typical, slowest } = answer.value ?? {};
  return typical && slowest
    ? [
        { name: 'Typical', ...typical },
        { name: 'Slowest 1%', ...slowest },
      ]
    : [];
});
const scaleNs = computed(() => Math.max(1, ...bars.value.map(({ meanNs }) => meanNs)));
const parts = computed(() =>
  WRITE_PARTS.filter((one) => bars.value.some((bar) => bar.parts.some(({ part }) => part === one))),
);
const table = computed(() => ({
  columns: [
    { name: 'writes' },
    ...['mean', ...parts.value.map(getPartTitle)].map((name) => ({ name, read: formatDuration })),
  ],
  rows: bars.value.map((bar) => ({
    cells: [
      bar.name,
      bar.meanNs,
      ...parts.value.map((part) => bar.parts.find((one) => one.part === part)?.ns ?? 0),
    ],
    go: () => place.showWrite(bar.example.id),
  })),
}));
const lists = computed(() => {
  if (!answer.value) return [];
  const { slowestWrites, unacknowledged } = answer.value;
  return [
    { title: 'Slowest acknowledged writes', writes: slowestWrites, more: 0 },
    {
      title: 'Writes that failed or got no answer',
      writes: unacknowledged.writes,
      more: unacknowledged.count - unacknowledged.writes.length,
    },
  ];
});
</script>

<template>
  <section class="min-h-72 py-3" aria-label="Typical against slowest writes">
    <ErrorMessage v-if="error" class="error-text" :text="`Could not read the writes: ${error}`" />
    <template v-else-if="answer">
      <div class="mb-2 flex items-center justify-between gap-4">
        <p class="font-semibold">{{ describeSlowestWrites(answer) }}</p>
        <select v-if="range" v-model="isMeasuredTime" class="field shrink-0" aria-label="Time range">
          <option :value="true">Measured time</option>
          <option :value="false">{{ when(range.fromNs) }} to {{ when(range.toNs) }}</option>
        </select>
      </div>
      <ChartDataTable v-if="asTable" label="Parts of writes" :table="table" />
      <template v-else>
        <button
          v-for="bar in bars"
          :key="bar.name"
          type="button"
          class="grid min-h-7 w-full cursor-pointer grid-cols-[6rem_minmax(0,1fr)] items-center rounded-md pr-22 pl-2.5 text-left hover:bg-s2 aria-pressed:bg-s2"
          :aria-pressed="bar.example.id === place.write"
          @click="place.showWrite(bar.example.id)"
        >
          {{ bar.name }}
          <span class="flex items-center">
            <span
              class="flex h-4 min-w-0.75 shrink-0 overflow-hidden rounded-xs bg-down"
              :style="{ width: `${(bar.meanNs / scaleNs) * 100}%` }"
            >
              <span
                v-for="{ part, ns } in bar.parts"
                :key="part"
                :style="{ flexGrow: ns, background: WRITE_PART_COLOURS[part] }"
                :title="`${getPartTitle(part)}: ${formatDuration(ns)}`"
              ></span>
            </span>
            <span class="ml-2.5 whitespace-nowrap tabular-nums">{{ formatDuration(bar.meanNs) }}</span>
          </span>
        </button>
        <p class="mt-1 flex flex-wrap gap-x-4 pl-26.5 text-t2">
          <span v-for="part in parts" :key="part"
            ><i
              class="mr-1.5 inline-block size-2 rounded-xs"
              :style="{ background: WRITE_PART_COLOURS[part] }"
            ></i
            >{{ getPartTitle(part) }}</span
          >
        </p>
      </template>
      <div class="mt-3 grid gap-x-8 gap-y-3 @2xl:grid-cols-2">
        <div
          v-for="{ title, writes, more } in lists"
          :key="title"
          class="min-w-0"
          role="group"
          :aria-label="title"
        >
          <h2 class="mb-1 font-semibold">{{ title }}</h2>
          <button
            v-for="write in writes"
            :key="write.id"
            type="button"
            class="flex min-h-6 w-full cursor-pointer items-center gap-3 rounded-md px-2.5 hover:bg-s2 aria-pressed:bg-s2"
            :aria-pressed="write.id === place.write"
            @click="place.showWrite(write.id)"
          >
            <span class="mono min-w-40 shrink-0 truncate text-left text-accent">{{
              formatOperationLabel(write, when)
            }}</span>
            <span class="text-left tabular-nums">{{ formatOperationEnd(write) }}</span>
          </button>
          <p v-if="writes.length === 0" class="px-2.5 text-t2">None</p>
          <p v-else-if="more > 0" class="px-2.5 text-t2">and {{ formatCount(more) }} more</p>
        </div>
      </div>
    </template>
  </section>
</template>
