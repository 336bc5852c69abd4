<script setup lang="ts">
import { computed } from 'vue';
import type { RunDivergence, EventSourceDivergence, ConsensusCosts } from '../../../src-main/api/index.ts';
import { formatRunTime } from '../../../src-main/explain/drawing/ruler.ts';
import InspectorSection from '../../components/InspectorSection.vue';
import { pluralize } from '../../../src-main/explain/wording/format.ts';
import type { RunMetricsInput } from '../../../src-main/explain/comparison/metrics-table.ts';
import {
  formatDifference,
  buildMetricsTable,
  formatRatio,
  formatMetricRowLabel,
  formatRunMetricValue,
} from '../../../src-main/explain/comparison/metrics-table.ts';

/** Shows the metrics of both runs side by side, and the first difference on each node. */
const props = defineProps<{
  a: Omit<RunMetricsInput, 'costs'>;
  b: Omit<RunMetricsInput, 'costs'>;
  costs: Record<'a' | 'b', ConsensusCosts | null>;
  /** Messages that explain why cost metrics or a check are missing. */
  untold: readonly string[];
  divergence: RunDivergence | null;
}>();
const emit = defineEmits<{ show: [parting: EventSourceDivergence] }>();
const groups = computed(() =>
  buildMetricsTable({ ...props.a, costs: props.costs.a }, { ...props.b, costs: props.costs.b }),
);
const moment = (parting: EventSourceDivergence, side: 'a' | 'b'): string => {
  const step = parting[side];
  return step ? formatRunTime(props[side].info, step.atNs) : 'ends';
};
</script>

<template>
  <InspectorSection>
    <p v-for="sentence in untold" :key="sentence" class="mb-2 wrap-anywhere text-fault" role="alert">
      {{ sentence }}
    </p>
    <table class="table-plain [&_td]:!px-1 [&_th]:!px-1" data-testid="figures">
      <thead>
        <tr>
          <th scope="col"><span class="sr-only">Measure</span></th>
          <th scope="col" class="text-right">A</th>
          <th scope="col" class="text-right">B</th>
          <th scope="col" class="text-right">B − A</th>
          <th scope="col" class="text-right">B ÷ A</th>
        </tr>
      </thead>
      <tbody v-for="group in groups" :key="group.title">
        <tr>
          <th
            scope="rowgroup"
            colspan="5"
            class="border-t border-line !whitespace-normal !text-t2 !font-semibold"
          >
            {{ group.title }}
          </th>
        </tr>
        <tr v-for="row in group.rows" :key="row.name" class="[&>*]:!h-6 [&>td]:!border-0">
          <th
            scope="row"
            class="max-w-30 min-w-20 !py-0.5 !leading-tight wrap-anywhere !whitespace-normal !text-t1"
          >
            {{ formatMetricRowLabel(row) }}
          </th>
          <td class="mono text-right whitespace-nowrap">{{ formatRunMetricValue(row, 'a') }}</td>
          <td class="mono text-right whitespace-nowrap">{{ formatRunMetricValue(row, 'b') }}</td>
          <td class="mono text-right whitespace-nowrap text-t2">{{ formatDifference(row) }}</td>
          <td class="mono text-right whitespace-nowrap text-t2">{{ formatRatio(row) }}</td>
        </tr>
      </tbody>
    </table>
  </InspectorSection>
  <InspectorSection v-if="divergence" title="First difference on each node">
    <ul>
      <li v-for="parting in divergence.partings" :key="parting.source" class="mb-2">
        <button
          type="button"
          class="w-full cursor-pointer text-left hover:underline"
          @click="emit('show', parting)"
        >
          <span class="font-semibold">{{ parting.source }}</span>
          <span class="text-t2"> after {{ pluralize(parting.same, 'identical event') }}</span>
          <span class="block wrap-anywhere"
            ><span class="mono text-t3">A {{ moment(parting, 'a') }}</span> {{ parting.a?.text ?? '' }}</span
          >
          <span class="block wrap-anywhere"
            ><span class="mono text-t3">B {{ moment(parting, 'b') }}</span> {{ parting.b?.text ?? '' }}</span
          >
        </button>
      </li>
    </ul>
  </InspectorSection>
</template>
