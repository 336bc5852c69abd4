<script setup lang="ts">
import { computed } from 'vue';
import { listFigureStatistics, LOG_SCALE_REFUSAL } from '../../../../src-main/api/index.ts';
import type { AxisScale } from '../../../../src-main/api/index.ts';
import { useExperimentResultsStore } from '../outcome-store.ts';
import { useExperimentFigureStore } from './figure-store.ts';

/** Chooses what the axes of an experiment's chart show, and their scales. */
const store = useExperimentResultsStore();
const chart = useExperimentFigureStore();
const parameter = computed(() => (chart.form === 'parameter' ? chart.parameter : undefined));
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
    (chart.choice[parameter.value ? 'parameterScale' : 'measureScale'] ?? chart.figure?.scales?.x) === 'log',
  set: (isLog) =>
    chart.change(
      parameter.value ? { x: x.value, parameterScale: toScale(isLog) } : { measureScale: toScale(isLog) },
    ),
});
const isYLog = computed({
  get: () => chart.figure?.scales?.y === 'log',
  set: (isLog) => chart.change({ measureScale: toScale(isLog) }),
});
</script>

<template>
  <div class="flex min-h-7 flex-wrap items-center gap-x-8 gap-y-1 text-t2">
    <div v-if="chart.figure" class="flex items-center gap-2" role="group" aria-label="X axis">
      X axis
      <select v-if="parameter" v-model="x" class="field" aria-label="Parameter">
        <option v-for="name in chart.xAxes" :key="name" :value="name">
          {{ name }}
        </option>
      </select>
      <template v-if="chart.figure.categories === undefined">
        <label class="flex cursor-pointer items-center gap-1.5"
          ><input v-model="isXLog" type="checkbox" /> Log scale</label
        >
        <span v-if="isXLog && chart.figure.scales?.x !== 'log'" role="status">{{ LOG_SCALE_REFUSAL }}</span>
      </template>
    </div>
    <div v-if="parameter" class="flex items-center gap-2" role="group" aria-label="Y axis">
      Y axis
      <select v-model="statistic" class="field" aria-label="Statistic">
        <option
          v-for="name in listFigureStatistics(store.outcome?.quantiles ?? [])"
          :key="name"
          :value="name"
        >
          {{ name }}
        </option>
      </select>
      <label class="flex cursor-pointer items-center gap-1.5"
        ><input v-model="isYLog" type="checkbox" /> Log scale</label
      >
    </div>
    <p v-if="chart.error" class="wrap-anywhere">{{ chart.error }}</p>
  </div>
</template>
