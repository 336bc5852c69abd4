<script setup lang="ts">
import { computed } from 'vue';
import { formatPercent, formatUnansweredShare, formatMeasureAmount } from '../../../src-main/api/index.ts';
import InspectorSection from '../../components/InspectorSection.vue';
import { useExperimentFigureStore } from './figure/figure-store.ts';
import { useExperimentResultsStore } from './outcome-store.ts';
import { useGridPointColours } from './point-colours.ts';
import { formatGridPointName, rateToHeading } from './grid-points.ts';

/** Lists the main statistics of each configuration. A row shows or hides its curve, and selects it. */
const store = useExperimentResultsStore();
const chart = useExperimentFigureStore();
const colourOf = useGridPointColours();
const last = computed(() => store.outcome?.quantiles.filter((percent) => percent > 50).at(-1));
const hasPublished = computed(() => store.points.some(({ ksDistance }) => ksDistance !== null));
const isLatency = computed(() => store.measured?.latency !== undefined);
/** The measured rate to show: that of the selected measure, or else the first. */
const rate = computed(() => {
  const rates = Object.keys(store.points[0]?.rates ?? {}).filter((name) => name.endsWith('Rate'));
  return rates.find((name) => name === store.measure.replace(/s$/, 'Rate')) ?? rates[0];
});

const rows = computed(() =>
  store.points.map((point) => {
    const quantiles = point.figures[store.measure]?.quantiles;
    const read = (value: number | null | undefined): string =>
      value === null || value === undefined ? '–' : formatMeasureAmount(value, store.unit);
    const share = point.rates[rate.value ?? ''];
    return {
      point: point.point,
      name: formatGridPointName(point),
      colour: colourOf(point.point),
      median:
        isLatency.value && point.overload && quantiles?.['p50'] === null
          ? 'overloaded'
          : read(quantiles?.['p50']),
      high: read(quantiles?.[`p${last.value}`]),
      share: share === undefined ? '' : formatPercent(share, share < 0.1 ? 1 : 0),
      unanswered: formatUnansweredShare(point.figures[store.measure]?.unansweredShare),
      distance: point.ksDistance === null ? '–' : point.ksDistance.toFixed(2),
      warning: point.noise?.warning ?? null,
    };
  }),
);
</script>

<template>
  <InspectorSection title="Configurations">
    <table class="table-plain [&_td]:px-1 [&_th]:px-1">
      <thead>
        <tr>
          <th scope="col"><span class="sr-only">shown</span></th>
          <th scope="col">{{ Object.keys(store.points[0]?.labels ?? {}).join(' · ') }}</th>
          <th scope="col" class="text-right">p50</th>
          <th v-if="last" scope="col" class="text-right">p{{ last }}</th>
          <th v-if="isLatency" scope="col" class="text-right">unanswered</th>
          <th v-if="rate" scope="col" class="text-right">{{ rateToHeading(rate) }}</th>
          <th
            v-if="hasPublished"
            scope="col"
            class="text-right"
            title="Largest gap between this cumulative distribution and the published one"
          >
            gap to published
          </th>
        </tr>
      </thead>
      <tbody>
        <tr
          v-for="row in rows"
          :key="row.point"
          class="hover:bg-s2"
          :class="row.point === store.focus?.point && 'bg-s3'"
        >
          <td>
            <button
              type="button"
              class="grid size-5 place-items-center rounded enabled:cursor-pointer enabled:hover:bg-s3"
              :disabled="chart.form === 'parameter'"
              :aria-pressed="row.colour !== null"
              :aria-label="`Show the curve of ${row.name}`"
              @click="store.toggle(row.point)"
            >
              <i
                class="block h-1.5 w-3.5 rounded-full border border-t3"
                :style="row.colour ? { background: row.colour, borderColor: row.colour } : {}"
              ></i>
            </button>
          </td>
          <td>
            <button
              type="button"
              class="mono cursor-pointer text-left hover:underline"
              :aria-current="row.point === store.focus?.point || undefined"
              @click="store.choose(row.point)"
            >
              {{ row.name }}
            </button>
            <span v-if="row.warning" class="ml-1 text-leader" :title="row.warning" aria-label="noisy">!</span>
          </td>
          <td class="mono text-right">{{ row.median }}</td>
          <td v-if="last" class="mono text-right">{{ row.high }}</td>
          <td v-if="isLatency" class="mono text-right">{{ row.unanswered }}</td>
          <td v-if="rate" class="mono text-right">{{ row.share }}</td>
          <td v-if="hasPublished" class="mono text-right">{{ row.distance }}</td>
        </tr>
      </tbody>
    </table>
  </InspectorSection>
</template>
