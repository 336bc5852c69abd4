<script setup lang="ts">
import { computed } from 'vue';
import { listClientFigures } from '../../../src-main/explain/charts/client-figures.ts';
import { describeMeasuredTime } from '../../../src-main/explain/wording/describe-measures.ts';
import MetricStrip from '../../components/MetricStrip.vue';
import { useRunStore } from '../../stores/run.ts';
import { useTimestampFormatter } from '../../stores/run-clock.ts';
import { describeDetectionBound } from './caveats.ts';
import type { LatencyData } from './latency-data.ts';
import { useShowLatencySample, useShowLeaderlessPeriod, useShowPeriod } from './latency-samples.ts';
import { listLeaderlessFigures } from './leaderless-figures.ts';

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

const clients = computed(() => {
  const measures = props.data.clients?.measures;
  if (measures === undefined) return [];
  const wait = measures.longestWait;
  return listClientFigures(measures, run.coverage).map(({ subject, name, value, ns, isLowerBound }) => {
    if (subject === 'wait') return { name, value, go: wait ? () => showPeriod(wait) : undefined };
    const go = () => show(subject === 'read' ? 'read' : 'operation', ns / 1e6);
    return { name, value, go: isLowerBound ? undefined : go };
  });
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
  <p v-if="data.clients" class="mb-2 text-t2">{{ describeMeasuredTime(data.clients.measures) }}</p>
  <MetricStrip v-if="figures.length > 0" class="mb-3" :figures="figures" />
  <p v-if="detectionBound && data.leaderless.length > 0" class="mb-2 max-w-4xl text-t2">
    {{ detectionBound }}
  </p>
</template>
