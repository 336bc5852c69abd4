<script setup lang="ts">
import { computed } from 'vue';
import { replaceUnprintable } from '../../../src-main/api/index.ts';
import type { WhatIfChange, WhatIfResult, WhatIfVerdict } from '../../../src-main/api/index.ts';
import { isDiscouraged } from '../../../src-main/explain/summary-layout/what-if-table.ts';
import { useWhatIfPlaceStore } from '../../stores/place/what-if-place.ts';
import ChangeDetails from './ChangeDetails.vue';
import DotsAxis from './DotsAxis.vue';
import RunDots from './RunDots.vue';
import { useWhatIfStore } from './what-if-store.ts';

/** The cluster as it was, and one row per change. The selected row shows its details. */
const props = defineProps<{ result: WhatIfResult }>();

const COLOURS: Readonly<Record<WhatIfVerdict, string>> = {
  helps: 'text-ok',
  same: 'text-t2',
  hurts: 'text-fault',
  unsafe: 'text-violation',
};
/** In a narrow window, the name and the dots of a row each get the whole width, and its results follow. */
const STACKED =
  '@max-2xl:block @max-2xl:*:block @max-2xl:[&_tr]:flex @max-2xl:[&_tr]:flex-wrap @max-2xl:[&_tr]:py-1 @max-2xl:[&_tr>*]:!py-0.5 @max-2xl:[&_tr>:nth-child(-n+2)]:basis-full @max-2xl:[&_thead_th:not(:nth-child(2))]:sr-only';
const store = useWhatIfStore();
const place = useWhatIfPlaceStore();
const scale = computed(() => {
  const { measure, baseline, changes } = props.result;
  const max = Math.max(0, ...[baseline, ...changes].flatMap(({ values }) => values));
  return { unit: measure.unit, max, baseline: baseline.value };
});
const hasPrices = computed(() => props.result.changes.some(({ price }) => price !== null));
const getColour = (change: WhatIfChange): string =>
  COLOURS[isDiscouraged(change, props.result) ? 'same' : change.verdict];
</script>

<template>
  <table
    class="w-full table-fixed text-left text-[0.875rem]/5 [&_:is(td,th)]:px-2.5 [&_:is(td,th)]:py-2 [&_th]:font-normal"
    :class="STACKED"
    aria-label="Changes"
  >
    <thead class="border-b border-line align-bottom text-body text-t2">
      <tr>
        <th scope="col" class="w-[24%]">Change</th>
        <th scope="col" class="text-balance">
          {{ result.measure.title }}{{ scale.unit === 'runs' ? ' (filled)' : ', one dot per run' }}
        </th>
        <th scope="col" class="w-22">{{ scale.unit === 'runs' ? 'Runs' : 'Median' }}</th>
        <th scope="col" class="w-42"><span class="sr-only">Verdict</span></th>
        <th v-if="hasPrices" scope="col" class="w-[24%]">Its price</th>
      </tr>
    </thead>
    <tbody class="border-b border-line">
      <tr>
        <th scope="row">
          <b class="font-semibold">{{ result.baseline.title }}</b>
          <p class="text-body text-t2">{{ replaceUnprintable(result.baseline.detail) }}</p>
        </th>
        <td><RunDots :row="result.baseline" v-bind="scale" class="text-t2" /></td>
        <td class="font-semibold" :colspan="hasPrices ? 3 : 2">{{ result.baseline.valueText }}</td>
      </tr>
    </tbody>
    <tbody
      v-for="change in result.changes"
      :key="change.name"
      class="border-b border-line"
      :class="change === store.selected ? 'bg-s2' : 'cursor-pointer hover:bg-s2/50'"
    >
      <tr @click="place.change = change.name">
        <th scope="row">
          <button
            type="button"
            class="w-full cursor-[inherit] text-left select-text"
            :aria-expanded="change === store.selected"
          >
            <b class="block font-semibold">{{ change.title }}</b>
            <span class="block text-body text-t2">{{ replaceUnprintable(change.detail) }}</span>
          </button>
        </th>
        <td><RunDots :row="change" v-bind="scale" :class="getColour(change)" /></td>
        <td class="font-semibold">{{ change.valueText }}</td>
        <td>
          <b class="font-semibold" :class="getColour(change)">{{ change.verdictText }}</b>
          <p v-if="isDiscouraged(change, result)" class="text-body text-fault">Not recommended</p>
          <p v-for="effect in change.effects" :key="effect" class="text-body text-t2">{{ effect }}</p>
        </td>
        <td v-if="hasPrices" class="text-body text-t2">{{ change.price }}</td>
      </tr>
      <ChangeDetails v-if="change === store.selected" :change="change" :columns="hasPrices ? 5 : 4" />
    </tbody>
    <tfoot v-if="scale.unit !== 'runs'" aria-hidden="true">
      <tr>
        <td></td>
        <td class="!pt-0"><DotsAxis :max="scale.max" /></td>
      </tr>
    </tfoot>
  </table>
</template>
