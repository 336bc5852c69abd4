<script setup lang="ts">
import { computed } from 'vue';
import {
  describeExperimentRules,
  formatPointValues,
  withUnit,
  formatMeasureAmount,
  formatMeasureValue,
  isCensoredMeasure,
} from '../../../src-main/api/index.ts';
import type { ChartDescription } from '../../../src-main/explain/charts/chart-description.ts';
import { needsLinearAxis } from '../../../src-main/explain/charts/curves.ts';
import { describePhasesChart } from '../../../src-main/explain/charts/describe-charts.ts';
import { listLegendEntries } from '../../components/charts/chart-style.ts';
import type { ChartTable } from '../../components/charts/chart-table.ts';
import ChartFrame from '../../components/charts/ChartFrame.vue';
import PhasesChart from '../../components/charts/PhasesChart.vue';
import TrialsChart from '../../components/charts/TrialsChart.vue';
import { useAppearanceStore } from '../../stores/appearance.ts';
import { formatSplitVotes } from '../../../src-main/explain/wording/election-times.ts';
import { formatCount } from '../../../src-main/explain/wording/format.ts';
import { useExperimentResultsStore } from './outcome-store.ts';
import { useGridPointColours } from './point-colours.ts';
import { formatGridPointName, nameColumn } from './grid-points.ts';
import { buildElectionPhasesSql, buildTrialsSql, RESULTS_FILE } from './results-sql.ts';
import SelectedTrials from './SelectedTrials.vue';

/**
 * The trials of one experiment configuration: a scatter plot with one dot per trial, and the selected trials
 * as a list and broken down into election phases.
 */
const props = defineProps<{ asTable: boolean; file: string }>();
const store = useExperimentResultsStore();
const colourOf = useGridPointColours();
const appearance = useAppearanceStore();
/** More bars than this would be too thin to see. */
const BARS_MAX = 64;

const name = computed(() => (store.focus ? formatGridPointName(store.focus) : ''));
const title = computed(() => (store.focus ? formatPointValues(store.focus) : ''));
const rules = computed(() => describeExperimentRules(store.focus ? [store.focus] : [], {}));
const colour = computed(() => colourOf(store.focus?.point ?? -1) ?? appearance.tokens.colour.follower);
const dots = computed(() =>
  store.rows.flatMap(({ trial, value, open }) => (value === null ? [] : [{ trial, value, open }])),
);
const hasMeasure = (measure: string): boolean =>
  store.outcome?.measures.some(({ id }) => id === measure) ?? false;
const hasPhases = computed(() => hasMeasure('detection') && hasMeasure('campaign'));
const split = computed(() => store.selected.slice(0, BARS_MAX).sort((one, other) => one.trial - other.trial));
const tips = computed(() =>
  split.value.map(({ trial, value, open, parts }) => {
    const votes = parts['splitVotes'] ?? 0;
    return {
      title: `trial ${trial}`,
      sum: `${open ? '≥ ' : ''}${formatMeasureAmount(value ?? 0, store.unit)}${votes > 0 ? `, ${formatSplitVotes(votes)}` : ''}`,
    };
  }),
);

const trialsChart = computed((): ChartDescription => {
  const toSeries = (name: string, isLowerBound: boolean) => {
    const points = dots.value.flatMap(({ trial: x, value: y, open }) =>
      open === isLowerBound ? { x, y } : [],
    );
    return { name, label: name, colour: colour.value, isLowerBound, points };
  };
  return {
    kind: 'dots',
    title: `${props.file}, ${title.value}`,
    xLabel: 'Trial',
    yLabel: withUnit(store.measureTitle, store.unit),
    note: rules.value.join(' '),
    series: dots.value.some(({ open }) => open)
      ? [
          toSeries('completed', false),
          toSeries(isCensoredMeasure(store.measure) ? 'timed out (lower bound)' : 'lower bound', true),
        ]
      : [toSeries('', false)],
    allowsLogScale: true,
  };
});
const phasesChart = computed(() => {
  const isPart = split.value.length < store.rows.length;
  const part = isPart
    ? [`${split.value.length} of ${formatCount(store.rows.length)} trials: the slowest of those selected.`]
    : [];
  const caveat = [...rules.value, ...part].join(' ') || undefined;
  const bars = split.value.map(({ trial, parts }) => ({
    name: String(trial),
    durations: [parts['detection'] ?? 0, parts['campaign'] ?? 0, parts['firstCommit'] ?? null],
  }));
  const caption = { title: `${props.file}, ${title.value}`, caveat };
  const firstCommit = hasMeasure('firstCommit') ? 'first commit' : null;
  return describePhasesChart(caption, 'Trial', firstCommit, bars, appearance.tokens);
});

/** The ids of the selected metric and of the metrics that break it down, such as the election phases. */
const parts = computed(() => Object.keys(store.rows[0]?.parts ?? {}));
const drawnSql = computed(() =>
  buildElectionPhasesSql(
    parts.value,
    store.focus?.point ?? 0,
    split.value.map(({ trial }) => trial),
  ),
);

function open(trial: number): void {
  if (store.focus) void store.openTrial(store.focus.point, trial);
}
const table = computed<ChartTable>(() => {
  const others = parts.value.filter((part) => part !== store.measure);
  return {
    columns: [
      { name: 'trial', read: formatCount },
      ...[store.measure, ...others].map((part) => ({ ...nameColumn(part), read: formatMeasureValue })),
      { name: 'timed out' },
    ],
    rows: store.selected.map((row) => ({
      cells: [
        row.trial,
        ...[store.measure, ...others].map((part) => {
          const value = row.parts[part] ?? null;
          return value !== null && row.openParts.includes(part) ? { atLeast: value } : value;
        }),
        row.open ? 'yes' : 'no',
      ],
      go: () => open(row.trial),
    })),
  };
});
const isLinear = computed(() =>
  needsLinearAxis(trialsChart.value.series.flatMap(({ points }) => points.map(({ y }) => y))),
);
</script>

<template>
  <div class="grid gap-x-10 @min-[52rem]:grid-cols-2">
    <ChartFrame
      class="h-80"
      title="All trials"
      :about="asTable || isLinear ? '' : 'log scale'"
      :table="table"
      :as-table="asTable"
      :sql="buildTrialsSql(store.measure, store.focus?.point ?? 0)"
      :sql-of="RESULTS_FILE"
      :file="`${file} ${name}`"
      :figures="() => [trialsChart]"
    >
      <template v-if="store.points.length > 1" #options>
        <select
          class="field max-w-56"
          aria-label="Configuration"
          :value="store.focus?.point"
          @change="store.choose(Number(($event.target as HTMLSelectElement).value))"
        >
          <option v-for="one in store.points" :key="one.point" :value="one.point">
            {{ formatPointValues(one) }}
          </option>
        </select>
      </template>
      <TrialsChart
        :label="`${dots.length} trials at ${name}. The table view lists them all; use “Longer than” to select by value.`"
        :chart="trialsChart"
        :unit="store.unit"
        :brush="store.brush"
        @brush="store.brush = $event"
        @choose="open"
      />
    </ChartFrame>
    <SelectedTrials class="!border-0 !px-0" />
    <ChartFrame
      v-if="hasPhases && !asTable"
      class="col-span-full h-64"
      title="Breakdown by phase"
      :about="`${split.length === store.selected.length ? '' : 'the slowest '}${split.length} of ${formatCount(store.selected.length)}`"
      :legend="listLegendEntries(phasesChart)"
      :table="table"
      :as-table="false"
      :sql="drawnSql"
      :sql-of="RESULTS_FILE"
      :file="`${file} ${name}`"
      :figures="() => [phasesChart]"
    >
      <PhasesChart :chart="phasesChart" :tips="tips" @choose="open(split[$event]?.trial ?? 1)" />
    </ChartFrame>
  </div>
</template>
