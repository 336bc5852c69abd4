<script setup lang="ts">
import { computed } from 'vue';
import { formatMeasure, formatMilliseconds } from '../../../src-main/api/index.ts';
import { formatWait } from '../../../src-main/explain/wording/client-wait.ts';
import { getLongestDowntimeMs } from '../../../src-main/explain/charts/longest-downtime.ts';
import MetricStrip from '../../components/MetricStrip.vue';
import { useRunStore } from '../../stores/run.ts';
import { useTimestampFormatter } from '../../stores/run-clock.ts';
import { formatCount } from '../../../src-main/explain/wording/format.ts';
import { describeDetectionBound } from './caveats.ts';
import type { LatencyData } from './latency-data.ts';
import { useShowLatencySample, useShowLeaderlessPeriod, useShowPeriod } from './latency-samples.ts';
import { listLeaderlessFigures } from './leaderless-figures.ts';
import { usePacedLoader } from '../../stores/paced-loader.ts';

/**
 * The key metrics of a run, as far as it has them. Each duration links to the operation, election or period
 * that it was measured from.
 */
const props = defineProps<{ data: LatencyData }>();
const run = useRunStore();
const show = useShowLatencySample(() => props.data);
const showPeriod = useShowPeriod();
const showLeaderless = useShowLeaderlessPeriod(() => props.data);
const when = useTimestampFormatter();

const { answer: highlights } = usePacedLoader(
  () => ({}),
  () => run.query('clientMeasures', {}),
  { endNs: () => props.data.endNs, intervalMs: 0 },
);
const downtime = computed(() => {
  const name = 'longest time that clients waited';
  const period = highlights.value?.longestWait ?? null;
  const ms = run.info && getLongestDowntimeMs(run.info, period);
  if (ms === 'unknown') return { name, value: ms };
  if (period === null || ms === null) return { name, value: highlights.value ? 'none' : '…' };
  return { name, value: formatWait(period), go: () => showPeriod(period) };
});
const clients = computed(() => {
  const { whole } = props.data;
  if (whole === null || whole.invoked + whole.acknowledged === 0) return [];
  const percentile = (name: string, ms: number | null) =>
    ms === null
      ? []
      : [
          {
            name,
            value: formatMeasure('latency', run.coverage, ms, formatMilliseconds),
            go: () => show('operation', ms),
          },
        ];
  const count = (name: string, operations: number) =>
    operations === 0 ? [] : [{ name, value: formatCount(operations) }];
  return [
    ...percentile('p50 latency', whole.p50Ms),
    ...percentile('p99 latency', whole.p99Ms),
    ...(whole.acknowledged + whole.failed + whole.unknown > 0 ? [downtime.value] : []),
    ...count('failed operations', whole.failed),
    ...count('outcome unknown', whole.unknown),
  ];
});
const detectionBound = computed(() => describeDetectionBound(run.coverage));
const figures = computed(() => [
  ...clients.value,
  ...listLeaderlessFigures(props.data.leaderless, {
    coverage: run.coverage,
    endNs: props.data.measuredEndNs,
    when: when.value,
  }).map(({ period, ...figure }) => ({ ...figure, go: () => showLeaderless(period) })),
]);
</script>

<template>
  <MetricStrip v-if="figures.length > 0" class="mb-3" :figures="figures" />
  <p v-if="detectionBound && data.leaderless.length > 0" class="mb-2 max-w-4xl text-t2">
    {{ detectionBound }}
  </p>
</template>
