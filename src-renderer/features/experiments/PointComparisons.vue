<script setup lang="ts">
import { computed } from 'vue';
import {
  formatPercent,
  formatPointValues,
  formatPValue,
  formatMedianDifference,
} from '../../../src-main/api/index.ts';
import InspectorSection from '../../components/InspectorSection.vue';
import { pluralize } from '../../../src-main/explain/wording/format.ts';
import { useExperimentResultsStore } from './outcome-store.ts';

/**
 * Compares each experiment configuration with the reference configuration and shows whether the difference is
 * statistically significant.
 */
const store = useExperimentResultsStore();
const isTime = computed(() => store.unit === 'ms');
const reference = computed(() => store.points.find(({ point }) => point === store.reference));
const rows = computed(() =>
  store.points.flatMap((point) => {
    const comparison = point.figures[store.measure]?.comparison ?? null;
    if (comparison === null) return [];
    const { larger, largerP, distance, distanceP } = comparison;
    return [
      {
        point: point.point,
        name: formatPointValues(point),
        larger: formatPercent(larger, 0),
        effect: `median ${formatMedianDifference(comparison, store.unit) ?? 'unknown'}, ${pluralize(point.trials, 'trial')}`,
        largerP: formatPValue(largerP),
        distance: distance.toFixed(2),
        distanceP: formatPValue(distanceP),
      },
    ];
  }),
);
</script>

<template>
  <InspectorSection v-if="reference && store.points.length > 1" title="Comparison">
    <template #aside>
      <label class="flex items-center gap-1.5 text-t2">
        Compared with
        <select v-model="store.reference" class="field mono !min-h-6.5 text-t1" aria-label="Compared with">
          <option v-for="point in store.points" :key="point.point" :value="point.point">
            {{ formatPointValues(point) }}
          </option>
        </select>
      </label>
    </template>
    <p v-if="store.outcome?.state !== 'complete'" class="text-t2">
      The comparison appears when all trials have finished.
    </p>
    <table v-else class="table-plain [&_td]:px-1 [&_th]:px-1">
      <thead>
        <tr>
          <th scope="col">{{ store.parametersTitle }}</th>
          <th scope="col" class="text-right">{{ isTime ? 'longer' : 'higher' }}</th>
          <th
            scope="col"
            class="text-right"
            title="p-value of the Mann–Whitney test, or of Gehan’s test if trials timed out"
          >
            p
          </th>
          <th scope="col" class="text-right">max gap</th>
          <th scope="col" class="text-right" title="p-value of the Kolmogorov–Smirnov test">p</th>
        </tr>
      </thead>
      <tbody v-for="row in rows" :key="row.point" class="hover:bg-s2">
        <tr>
          <td class="mono">{{ row.name }}</td>
          <td class="mono text-right">{{ row.larger }}</td>
          <td class="mono text-right whitespace-nowrap">{{ row.largerP }}</td>
          <td class="mono text-right">{{ row.distance }}</td>
          <td class="mono text-right whitespace-nowrap">{{ row.distanceP }}</td>
        </tr>
        <tr>
          <td colspan="5" class="!border-0 !whitespace-normal text-small text-t2">{{ row.effect }}</td>
        </tr>
      </tbody>
    </table>
    <p v-if="rows.length > 0" class="mt-1.5 text-small text-t2">
      {{
        isTime
          ? 'longer: the probability that a trial takes longer'
          : 'higher: the probability that a trial has a higher value'
      }}
      than a trial of {{ formatPointValues(reference) }}; 50% means no difference. max gap: the largest gap
      between the two cumulative distributions. p: the probability of a difference this large by chance alone;
      below 0.05 is significant for one comparison. The conclusion above is stricter, because it allows for
      the number of comparisons. In the simulation all configurations use the same seeds, so p is an upper
      bound.
    </p>
  </InspectorSection>
</template>
