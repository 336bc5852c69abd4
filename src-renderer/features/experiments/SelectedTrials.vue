<script setup lang="ts">
import { computed } from 'vue';
import InspectorSection from '../../components/InspectorSection.vue';
import { formatSplitVotes } from '../../../src-main/explain/wording/election-times.ts';
import { formatCount, pluralize } from '../../../src-main/explain/wording/format.ts';
import { useExperimentResultsStore } from './outcome-store.ts';
import { formatMeasureAmount } from '../../../src-main/api/index.ts';
import { formatGridPointName } from './grid-points.ts';

/** Lists the trials selected on the chart, slowest first, each with a button that opens its trace. */
const store = useExperimentResultsStore();
const LISTED_MAX = 6;

const isSimulated = computed(() => store.outcome?.engine === 'simulation');
const listed = computed(() => store.selected.slice(0, LISTED_MAX));
const words = computed(() => {
  const { selected, rows, total, brush } = store;
  const isWhole = rows.length >= total;
  if (brush === null) {
    const all = isWhole
      ? `All ${pluralize(total, 'trial')}`
      : `The first ${formatCount(rows.length)} of ${formatCount(total)} trials`;
    return `${all}. Drag across the chart to select trials.`;
  }
  const split = selected.filter(({ parts }) => (parts['splitVotes'] ?? 0) > 0).length;
  const votes =
    split === 0
      ? ''
      : ` ${split === selected.length ? 'All' : formatCount(split)} had a term with two or more candidates and no winner.`;
  return `${formatCount(selected.length)} of ${isWhole ? '' : 'the first '}${pluralize(rows.length, 'trial')}.${votes}`;
});
/**
 * The threshold in the input field that selects all trials above a given value. The field is the keyboard
 * alternative to dragging on the chart.
 */
const over = computed({
  get: () => {
    if (store.brush === null) return null;
    const [least] = store.brush.values;
    // Show a threshold that the user typed unchanged. Round one that was set by dragging to one decimal
    // place.
    return store.brush.trials[1] === Infinity ? least : Math.round(least * 10) / 10;
  },
  set: (least: number | null | '') => {
    const isSet = typeof least === 'number' && least > 0;
    store.brush = isSet ? { trials: [0, Infinity], values: [least, Infinity] } : null;
  },
});
function sumOf(parts: Readonly<Record<string, number | null>>): string {
  const split = parts['splitVotes'] ?? 0;
  return split > 0 ? formatSplitVotes(split) : '';
}
</script>

<template>
  <InspectorSection v-if="store.focus" title="Selected trials">
    <template #aside>
      <span class="mono text-t2">{{ formatGridPointName(store.focus) }}</span>
    </template>
    <p class="mb-2">{{ words }}</p>
    <div class="mb-2 flex items-center gap-2">
      <label class="flex items-center gap-2 text-t2">
        {{ store.unit === 'ms' ? 'Longer' : 'More' }} than
        <input
          v-model.number="over"
          type="number"
          min="0"
          step="any"
          class="field mono w-20 text-right text-t1"
        />
        {{ store.unit }}
      </label>
      <button v-if="store.brush" type="button" class="button !min-h-6" @click="store.brush = null">
        All
      </button>
    </div>
    <ul class="grid gap-0.5">
      <li v-for="row in listed" :key="row.trial" class="flex min-h-7 items-center gap-2">
        <span class="mono w-18 text-t2">trial {{ row.trial }}</span>
        <span class="mono min-w-20 text-right"
          >{{ row.open ? '≥ ' : ''
          }}{{ row.value === null ? '–' : formatMeasureAmount(row.value, store.unit) }}</span
        >
        <span class="min-w-0 flex-1 truncate pl-4 text-t2" :title="sumOf(row.parts)">{{
          sumOf(row.parts)
        }}</span>
        <button
          v-if="row.recorded || isSimulated"
          type="button"
          class="chip"
          :disabled="store.opening !== null"
          :aria-label="`${store.opening === row.trial ? 'Opening' : 'Open'} trial ${row.trial}`"
          @click="store.openTrial(store.focus.point, row.trial)"
        >
          {{ store.opening === row.trial ? 'Opening…' : 'Open' }}
        </button>
        <span v-else class="text-small text-t3" title="Only the outliers were saved">not saved</span>
      </li>
    </ul>
  </InspectorSection>
</template>
