<script setup lang="ts">
import { computed } from 'vue';
import ChartFrame from '../../components/charts/ChartFrame.vue';
import ChoiceRow from '../../components/ChoiceRow.vue';
import { useAppearanceStore } from '../../stores/appearance.ts';
import { pluralize } from '../../../src-main/explain/wording/format.ts';
import {
  BAR_GROUPS_MAX,
  SERIES_MAX,
  buildChartData,
  describeResultChart,
  type ChartChoice,
} from './chart-data.ts';
import { useQueryStore } from './query-store.ts';
import { findNumericColumns, toChartTable, type ResultRows } from './result.ts';
import SeriesChart from './SeriesChart.vue';

/** A chart of a query's rows, with the controls that choose its columns. `file` names its exports. */
const props = defineProps<{ result: ResultRows & { isTruncated: boolean }; sql: string; file: string }>();
const choice = defineModel<ChartChoice>({ required: true });

const query = useQueryStore();
const appearance = useAppearanceStore();
const numeric = computed(() => findNumericColumns(props.result));
const kind = computed(() => (numeric.value[choice.value.x] ? choice.value.kind : 'bar'));
const applied = computed(() => ({ ...choice.value, kind: kind.value }));
const data = computed(() => buildChartData(props.result, applied.value));
const chart = computed(() => describeResultChart(props.result, applied.value, data.value, appearance.tokens));
const table = computed(() => ({ ...toChartTable(props.result), loadWhole: query.loadAllRows }));
const legend = computed(() =>
  choice.value.series === null ? [] : chart.value.series.map(({ label: name, colour }) => ({ name, colour })),
);
const FIELDS = [
  { field: 'x', label: 'X' },
  { field: 'y', label: 'Y' },
  { field: 'series', label: 'Series' },
] as const;

function choose(field: (typeof FIELDS)[number]['field'], event: Event): void {
  const { value } = event.target as HTMLSelectElement;
  choice.value = { ...choice.value, [field]: value === '' ? null : Number(value) };
}
</script>

<template>
  <div class="flex flex-col overflow-y-auto">
    <div class="flex flex-wrap items-center gap-x-3 gap-y-1 px-3 pt-2">
      <ChoiceRow
        :model-value="kind"
        label="Chart type"
        bare
        :disabled="!numeric[choice.x]"
        :reason="numeric[choice.x] ? 'Chart type' : 'A line chart needs numbers on the X axis.'"
        :choices="[
          { value: 'bar', label: 'Bars' },
          { value: 'line', label: 'Lines' },
        ]"
        @update:model-value="choice = { ...choice, kind: $event }"
      />
      <label v-for="{ field, label } in FIELDS" :key="field" class="flex items-center gap-1.5 text-t2">
        {{ label }}
        <select class="field max-w-32" :value="choice[field] ?? ''" @change="choose(field, $event)">
          <option v-if="field === 'series'" value="">None</option>
          <option
            v-for="(name, at) in result.columns"
            :key="at"
            :value="at"
            :disabled="field === 'y' && !numeric[at]"
          >
            {{ name }}
          </option>
        </select>
      </label>
    </div>
    <p v-if="data.omitted > 0" class="px-3 pt-1.5 text-t2">
      The chart omits {{ pluralize(data.omitted, 'row') }}. It shows at most {{ SERIES_MAX }} series and
      {{ kind === 'bar' ? `${BAR_GROUPS_MAX} groups of bars` : 'only rows with an X value' }}.
    </p>
    <ChartFrame
      class="!min-h-56 flex-1 px-4"
      :title="chart.title"
      :legend="legend"
      :table="table"
      :as-table="false"
      :sql="sql"
      sql-of="the trace"
      :file="file"
      :figures="() => [chart]"
    >
      <SeriesChart :key="kind" :chart="chart" />
    </ChartFrame>
  </div>
</template>
