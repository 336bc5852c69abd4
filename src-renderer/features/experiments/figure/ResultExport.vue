<script setup lang="ts">
import { computed } from 'vue';
import {
  CONFIDENCE_BANDS_MAX,
  isCensoredMeasure,
  type ExperimentResults,
  type Figure,
} from '../../../../src-main/api/index.ts';
import ChartExport from '../../../components/charts/ChartExport.vue';
import { useBridge } from '../../../stores/bridge.ts';
import { formatGridPointName } from '../grid-points.ts';
import { useExperimentResultsStore } from '../outcome-store.ts';
import { buildBoxPlotSql, buildDistributionsSql, RESULTS_FILE } from '../results-sql.ts';
import { buildStatisticsTable } from '../statistics-table.ts';
import { buildTrialsTable } from '../trials-table.ts';
import { useExperimentFigureStore } from './figure-store.ts';
import { useHistogram } from './histogram.ts';

/** Exports the main chart of an experiment. `isMain` is true if that is the main action of the page. */
const props = defineProps<{ results: ExperimentResults; isMain: boolean }>();
const bridge = useBridge();
const store = useExperimentResultsStore();
const chart = useExperimentFigureStore();
const histogram = useHistogram();

/** If only a few configurations are visible, the file name includes their names. */
const file = computed(() => {
  const { title } = props.results;
  const names = chart.shownPoints.map(formatGridPointName).filter((name) => !title.includes(name));
  return names.length <= CONFIDENCE_BANDS_MAX ? [title, ...names].join(' ') : title;
});
const sql = computed(() => {
  const isCensored = isCensoredMeasure(store.measure);
  if (chart.hasCurves) return buildDistributionsSql(store.measure, isCensored);
  return buildBoxPlotSql(store.measure, isCensored, chart.form === 'parameter' ? chart.statistic : 'median');
});

/** Returns the figures that the export dialog offers. It opens on the first, which is the chart on screen. */
function listFigures(): Figure[] {
  const kinds = new Set([chart.form, ...chart.forms]);
  return [...kinds].flatMap((kind) => (kind === 'histogram' ? histogram.value : (chart.build(kind) ?? [])));
}
</script>

<template>
  <ChartExport
    :title="store.measureTitle"
    :table="buildStatisticsTable(results, store.measure, store.choose)"
    :sql="sql"
    :sql-of="RESULTS_FILE"
    :file="file"
    :figures="listFigures"
    :raw="() => buildTrialsTable(bridge, results)"
    :button-class="isMain ? 'button-primary' : ''"
  />
</template>
