<script setup lang="ts">
import { Table2 } from '@lucide/vue';
import { useDocumentVisibility, useElementSize } from '@vueuse/core';
import { computed, onMounted, ref, useTemplateRef, watch } from 'vue';
import { formatMilliseconds } from '../../../src-main/api/index.ts';
import { buildOperationSeries } from '../../../src-main/explain/charts/operation-series.ts';
import { getDefaultTimeScale } from '../../../src-main/explain/drawing/ruler.ts';
import { chooseTicks } from '../../../src-main/explain/drawing/ticks.ts';
import { useAppearanceStore } from '../../stores/appearance.ts';
import { useElectionsAndFaultsStore } from '../../stores/history.ts';
import { useRunStore } from '../../stores/run.ts';
import { useTimestampFormatter } from '../../stores/run-clock.ts';
import { formatFaultTitle } from '../../../src-main/explain/wording/faults.ts';
import { formatCount } from '../../../src-main/explain/wording/format.ts';
import { useRecentOperations } from './recent-operations.ts';
import { drawThroughputChart } from './topology/throughput-chart.ts';
import type { FaultTimeRange } from './topology/throughput-chart.ts';

/**
 * A small chart of throughput and p99 latency for the 30 s before the cursor, with faults in the background.
 * It is redrawn only when something changes.
 */
const appearance = useAppearanceStore();
const when = useTimestampFormatter();
const history = useElectionsAndFaultsStore();
const run = useRunStore();
const visibility = useDocumentVisibility();
const room = useTemplateRef('room');
const canvas = useTemplateRef('canvas');
const { width, height } = useElementSize(room);
const asTable = ref(false);
const shown = useRecentOperations();

/** The last time bucket of client operations that ends before the playback cursor. */
const last = computed(
  () => shown.value.buckets.findLast((bucket) => bucket.toNs <= shown.value.atNs) ?? null,
);
const series = computed(() =>
  buildOperationSeries(shown.value.buckets, Math.min(shown.value.toNs, run.endNs)),
);
const rate = computed(() => formatCount(Math.round(shown.value.load?.perSecond ?? 0)));
const p99 = computed(() =>
  last.value && last.value.p99Ms !== null ? formatMilliseconds(last.value.p99Ms) : '—',
);
const bands = computed<FaultTimeRange[]>(() =>
  history.faults.map((fault) => ({
    label: formatFaultTitle(fault),
    fromNs: fault.fromNs,
    toNs: fault.toNs,
  })),
);
const rows = computed(() =>
  asTable.value
    ? shown.value.buckets.filter((bucket) => bucket.invoked > 0 || bucket.acknowledged > 0).reverse()
    : [],
);

function draw(): void {
  const element = canvas.value;
  const context = element?.getContext('2d');
  if (!element || !context || width.value === 0 || visibility.value !== 'visible') return;
  const scale = window.devicePixelRatio;
  const pixels = { width: Math.round(width.value * scale), height: Math.round(height.value * scale) };
  if (element.width !== pixels.width) element.width = pixels.width;
  if (element.height !== pixels.height) element.height = pixels.height;
  context.setTransform(scale, 0, 0, scale, 0, 0);
  const { fromNs, toNs } = shown.value;
  drawThroughputChart(
    context,
    {
      size: { width: width.value, height: height.value },
      fromNs,
      toNs,
      atNs: shown.value.atNs,
      series: series.value,
      bands: bands.value,
      ticks: chooseTicks({ fromNs, toNs }, width.value / 2, getDefaultTimeScale(run.info)),
    },
    appearance.tokens,
  );
}
watch([shown, bands, width, height, visibility, asTable, () => appearance.tokens], draw, { flush: 'post' });
onMounted(draw);
</script>

<template>
  <section class="flex shrink-0 border-t border-line bg-s1" aria-label="Client operations">
    <div class="flex w-24 shrink-0 flex-col px-3 py-2">
      <div class="flex-1">
        <p class="text-small text-t2">ops/s</p>
        <p class="mono font-semibold">{{ rate }}</p>
      </div>
      <div class="flex-1">
        <p class="text-small text-t2">p99</p>
        <p class="mono font-semibold">{{ p99 }}</p>
      </div>
    </div>
    <div
      v-if="asTable"
      class="h-26 min-w-0 flex-1 overflow-auto"
      tabindex="0"
      role="region"
      aria-label="Client operations in 250 ms intervals"
    >
      <table class="table-plain">
        <thead>
          <tr>
            <th scope="col">From</th>
            <th scope="col" class="text-right">Acknowledged</th>
            <th scope="col" class="text-right">Failed</th>
            <th scope="col" class="text-right">Unknown</th>
            <th scope="col" class="text-right">p50</th>
            <th scope="col" class="text-right">p99</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="bucket in rows" :key="bucket.fromNs" class="mono">
            <td>{{ when(bucket.fromNs) }}</td>
            <td class="text-right">{{ formatCount(bucket.acknowledged) }}</td>
            <td class="text-right">{{ formatCount(bucket.failed) }}</td>
            <td class="text-right">{{ formatCount(bucket.unknown) }}</td>
            <td class="text-right">{{ bucket.p50Ms === null ? '—' : formatMilliseconds(bucket.p50Ms) }}</td>
            <td class="text-right">{{ bucket.p99Ms === null ? '—' : formatMilliseconds(bucket.p99Ms) }}</td>
          </tr>
          <tr v-if="rows.length === 0">
            <td colspan="6" class="text-t2">No client operations in these 30 s.</td>
          </tr>
        </tbody>
      </table>
    </div>
    <div v-else ref="room" class="relative h-26 min-w-0 flex-1">
      <canvas ref="canvas" class="absolute inset-0 h-full w-full" aria-hidden="true"></canvas>
    </div>
    <button
      type="button"
      class="button button-bare m-1 h-7 text-t2"
      :aria-pressed="asTable"
      title="Show as table"
      aria-label="Client operations as a table"
      @click="asTable = !asTable"
    >
      <Table2 class="size-4" :stroke-width="1.5" aria-hidden="true" />
    </button>
  </section>
</template>
