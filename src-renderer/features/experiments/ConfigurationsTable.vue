<script setup lang="ts">
import { computed } from 'vue';
import { formatPointValues, formatUnansweredShare, TRIAL_EVENTS } from '../../../src-main/api/index.ts';
import type { GridPointResults, MeasureTitleAndUnit } from '../../../src-main/api/index.ts';
import InspectorSection from '../../components/InspectorSection.vue';
import { useExperimentFigureStore } from './figure/figure-store.ts';
import { formatStatistic } from './grid-points.ts';
import { useExperimentResultsStore } from './outcome-store.ts';
import { useGridPointColours } from './point-colours.ts';

/** Lists the main statistics of every measure in each configuration. A row shows or hides its curve, and selects it. */
const store = useExperimentResultsStore();
const chart = useExperimentFigureStore();
const colourOf = useGridPointColours();
const last = computed(() => store.outcome?.quantiles.filter((percent) => percent > 50).at(-1));
const hasPublished = computed(() => store.points.some(({ ksDistance }) => ksDistance !== null));

interface Column {
  readonly heading: string;
  readonly read: (point: GridPointResults) => string;
}

/** Every measure has its median, and the selected one also has its highest quantile. */
function listColumns({ id, unit, latency }: MeasureTitleAndUnit): Column[] {
  const format = (value: number | null | undefined, atLeast: number | undefined): string =>
    formatStatistic(value, atLeast, unit === 'count' ? '' : unit);
  const readMedian = ({ figures, overload }: GridPointResults): string =>
    latency && overload && figures[id]?.median === null
      ? 'not sustained'
      : format(figures[id]?.median, figures[id]?.atLeast?.['p50']);
  const readAffected = ({ figures: { [id]: found } }: GridPointResults): string =>
    found?.trials ? `${found.affected} of ${found.trials}` : '–';
  const columns: Column[] = [{ heading: 'p50', read: readMedian }];
  const high = `p${last.value}`;
  if (id === store.measure && last.value)
    columns.push({
      heading: high,
      read: ({ figures }) => format(figures[id]?.quantiles[high], figures[id]?.atLeast?.[high]),
    });
  if (id === store.measure && latency)
    columns.push({
      heading: 'unanswered',
      read: ({ figures }) => formatUnansweredShare(figures[id]?.unansweredShare),
    });
  if (TRIAL_EVENTS.has(id)) columns.push({ heading: 'trials above 0', read: readAffected });
  return columns;
}

const groups = computed(() =>
  (store.outcome?.measures ?? []).map((measure) => ({ ...measure, columns: listColumns(measure) })),
);
const columns = computed(() => groups.value.flatMap((group) => group.columns));
const rows = computed(() =>
  store.points.map((point) => ({
    point: point.point,
    name: formatPointValues(point),
    colour: colourOf(point.point),
    cells: columns.value.map(({ read }) => read(point)),
    distance: point.ksDistance === null ? '–' : point.ksDistance.toFixed(2),
    warning: point.noise?.warning ?? null,
  })),
);
</script>

<template>
  <InspectorSection title="Configurations">
    <div class="relative overflow-x-auto">
      <table class="table-plain [&_td]:whitespace-nowrap">
        <thead>
          <tr>
            <td colspan="2" class="!border-0"></td>
            <th
              v-for="group in groups"
              :key="group.id"
              scope="colgroup"
              :colspan="group.columns.length"
              class="border-x-8 border-b border-x-transparent border-b-line text-center align-bottom !whitespace-normal !text-t2"
            >
              {{ group.title }}
            </th>
          </tr>
          <tr>
            <th scope="col" class="w-6"><span class="sr-only">shown</span></th>
            <th scope="col">{{ store.parametersTitle || 'Configuration' }}</th>
            <th v-for="(column, at) in columns" :key="at" scope="col" class="text-right">
              {{ column.heading }}
            </th>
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
              <span v-if="row.warning" class="ml-1 text-leader" :title="row.warning" aria-label="noisy"
                >!</span
              >
            </td>
            <td v-for="(cell, at) in row.cells" :key="at" class="mono text-right">{{ cell }}</td>
            <td v-if="hasPublished" class="mono text-right">{{ row.distance }}</td>
          </tr>
        </tbody>
      </table>
    </div>
  </InspectorSection>
</template>
