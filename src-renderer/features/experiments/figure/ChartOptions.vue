<script setup lang="ts">
import { computed } from 'vue';
import {
  listFigureStatistics,
  LOG_SCALE_REFUSAL,
  nameParameter,
  SHARE_STATISTIC,
} from '../../../../src-main/api/index.ts';
import type { AxisScale } from '../../../../src-main/api/index.ts';
import CommandButton from '../../../components/CommandButton.vue';
import { useExperimentResultsStore } from '../outcome-store.ts';
import { useExperimentFigureStore } from './figure-store.ts';

/** Chooses the measure and the type of an experiment's chart, what its axes show, and their scales. */
defineProps<{ asTable: boolean }>();
const store = useExperimentResultsStore();
const chart = useExperimentFigureStore();
const FORM_NAMES = {
  parameter: 'By parameter',
  cdf: 'CDF',
  histogram: 'Histogram',
  boxes: 'Box plots',
} as const;

const measures = computed(() => store.outcome?.measures ?? []);
const isByParameter = computed(() => chart.form === 'parameter');
const hasPublished = computed(
  () =>
    !isByParameter.value && store.isFirstMeasure && store.points.some((point) => point.published !== null),
);
const x = computed({
  get: () => chart.xAxis,
  set: (name) => chart.change({ x: name }),
});
const statistic = computed({
  get: () => chart.statistic,
  set: (name) => chart.change({ statistic: name }),
});
const toScale = (isLog: boolean): AxisScale => (isLog ? 'log' : 'linear');
const isXLog = computed({
  get: () =>
    (chart.choice[isByParameter.value ? 'parameterScale' : 'measureScale'] ?? chart.figure?.scales?.x) ===
    'log',
  set: (isLog) =>
    chart.change(
      isByParameter.value ? { x: x.value, parameterScale: toScale(isLog) } : { measureScale: toScale(isLog) },
    ),
});
const isYLog = computed({
  get: () => chart.figure?.scales?.y === 'log',
  set: (isLog) => chart.change({ measureScale: toScale(isLog) }),
});
</script>

<template>
  <div class="flex min-h-7 flex-wrap items-center gap-x-4 gap-y-2 text-t2">
    <select
      v-if="measures.length > 1"
      v-model="chart.measure"
      class="field max-w-56 truncate"
      aria-label="Measure"
    >
      <option v-for="one in measures" :key="one.id" :value="one.id">{{ one.title }}</option>
    </select>
    <template v-if="!asTable">
      <select v-model="chart.form" class="field" aria-label="Chart type">
        <option v-for="one in chart.forms" :key="one" :value="one">{{ FORM_NAMES[one] }}</option>
      </select>
      <div
        v-if="chart.figure && (!isByParameter || chart.xAxes.length > 0)"
        class="flex items-center gap-2"
        role="group"
        aria-label="X axis"
      >
        X axis
        <select v-if="isByParameter" v-model="x" class="field" aria-label="Parameter">
          <option v-for="name in chart.xAxes" :key="name" :value="name">
            {{ nameParameter(name, store.outcome?.names ?? {}) }}
          </option>
        </select>
        <template v-if="chart.figure.categories === undefined">
          <label class="flex cursor-pointer items-center gap-1.5"
            ><input v-model="isXLog" type="checkbox" /> Log scale</label
          >
          <span v-if="isXLog && chart.figure.scales?.x !== 'log'" role="status">{{ LOG_SCALE_REFUSAL }}</span>
        </template>
      </div>
      <div
        v-if="isByParameter && chart.xAxes.length > 0"
        class="flex items-center gap-2"
        role="group"
        aria-label="Y axis"
      >
        Y axis
        <select v-model="statistic" class="field" aria-label="Statistic">
          <option
            v-for="name in listFigureStatistics(store.outcome?.quantiles ?? [], store.measure)"
            :key="name"
            :value="name"
          >
            {{ name === SHARE_STATISTIC ? 'share of trials' : name }}
          </option>
        </select>
        <label v-if="statistic !== SHARE_STATISTIC" class="flex cursor-pointer items-center gap-1.5"
          ><input v-model="isYLog" type="checkbox" /> Log scale</label
        >
      </div>
      <label v-if="hasPublished" class="flex cursor-pointer items-center gap-1.5">
        <input v-model="chart.showsPublished" type="checkbox" /> Published curves
      </label>
    </template>
    <CommandButton command="experiments.table" hide-key class="shrink-0">
      {{ asTable ? 'Show as charts' : 'Show as tables' }}
    </CommandButton>
    <p v-if="chart.error" class="wrap-anywhere">{{ chart.error }}</p>
  </div>
</template>
