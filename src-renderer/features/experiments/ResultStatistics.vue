<script setup lang="ts">
import { computed } from 'vue';
import {
  formatPointValues,
  formatPercent,
  PREDICTED_SPLIT_VOTE_RATE_INFO,
  labelLowerBounds,
} from '../../../src-main/api/index.ts';
import { formatCount } from '../../../src-main/explain/wording/format.ts';
import MetricStrip from '../../components/MetricStrip.vue';
import ConfidenceNote from './ConfidenceNote.vue';
import ConfigurationsTable from './ConfigurationsTable.vue';
import { formatStatistic, rateToHeading } from './grid-points.ts';
import NoiseNote from './NoiseNote.vue';
import { useExperimentResultsStore } from './outcome-store.ts';
import PointComparisons from './PointComparisons.vue';

/** The statistics of every configuration, and the details of the selected one. */
const emit = defineEmits<{ choose: [point: number, value: number] }>();
const store = useExperimentResultsStore();

const predicted = computed(() => store.focus?.rates[PREDICTED_SPLIT_VOTE_RATE_INFO.rate]);
const figures = computed(() => {
  const point = store.focus;
  if (!point || !store.outcome) return [];
  const found = point.figures[store.measure];
  const figure = (name: string, value: number | null | undefined, key = name) => ({
    name,
    value: formatStatistic(value, found?.atLeast?.[key], store.unit),
    go: typeof value === 'number' && name !== 'mean' ? () => emit('choose', point.point, value) : undefined,
  });
  const { [PREDICTED_SPLIT_VOTE_RATE_INFO.rate]: _, ...rates } = point.rates;
  const loose = store.isFirstMeasure ? point.medianNotWithin : null;
  return [
    {
      ...figure(
        store.points.length > 1 ? `median, ${formatPointValues(point)}` : 'median',
        found?.median,
        'p50',
      ),
      ...(loose === null
        ? {}
        : {
            name: `median (less precise than ±${loose * 100}%)`,
            warning: 'The trial limit was reached before the median had the requested precision.',
          }),
    },
    ...store.outcome.quantiles
      .filter((one) => one > 50)
      .map((one) => figure(`p${one}`, found?.quantiles[`p${one}`])),
    figure(store.unit === 'ms' ? 'longest' : 'highest', found?.max, 'max'),
    figure('mean', found?.mean),
    ...(found?.latencyParts
      ? [
          figure('waiting for a free client', found.latencyParts.queuedMs),
          figure("cluster's answer", found.latencyParts.answerMs),
        ]
      : []),
    ...Object.entries(rates).map(([rate, share]) => ({
      name: rateToHeading(rate),
      value: formatPercent(share),
    })),
    ...(found?.censored
      ? [
          {
            name: labelLowerBounds(store.measure),
            value: formatCount(found.censored),
            note: `of ${formatCount(found.trials)}`,
          },
        ]
      : []),
  ];
});
</script>

<template>
  <div
    class="grid gap-x-10 @min-[68rem]:grid-cols-2 [&>section]:min-w-0 [&>section]:border-0 [&>section]:px-0"
  >
    <ConfigurationsTable class="col-span-full" />
    <MetricStrip class="col-span-full py-2" :figures="figures" />
    <PointComparisons />
    <ConfidenceNote />
    <NoiseNote />
    <details v-if="predicted !== undefined" class="col-span-full max-w-3xl pb-2 text-t2">
      <summary class="cursor-pointer">Predicted rate of split votes</summary>
      For the selected configuration, {{ formatPercent(predicted) }} is
      {{ PREDICTED_SPLIT_VOTE_RATE_INFO.assumes }}.
    </details>
  </div>
</template>
