<script setup lang="ts">
import { computed } from 'vue';
import type { RunVerdict } from '../../../src-main/api/index.ts';
import { compareClients } from '../../../src-main/explain/comparison/compare-clients.ts';
import {
  describeComparison,
  listComparisonNotes,
} from '../../../src-main/explain/comparison/describe-comparison.ts';
import type { ComparedRunResults } from '../../../src-main/explain/comparison/load-compared-run.ts';
import { describeDifferences } from '../../../src-main/explain/comparison/describe-differences.ts';
import { selectResults } from '../../../src-main/explain/comparison/main-results.ts';
import { buildMetricsTable } from '../../../src-main/explain/comparison/metrics-table.ts';
import type { ComparisonSide } from './linked-sides.ts';

/** The answer of a comparison: what differed for clients, what was changed, and the main results of both runs. */
const props = defineProps<{
  runs: Record<ComparisonSide, ComparedRunResults>;
  verdicts: Record<ComparisonSide, RunVerdict | null>;
}>();
const sentence = computed(() => {
  const { runs, verdicts } = props;
  return describeComparison(
    compareClients({ ...runs.a, verdict: verdicts.a }, { ...runs.b, verdict: verdicts.b }),
  );
});
const notes = computed(() => listComparisonNotes(props.runs.a, props.runs.b).join(' '));
const setup = computed(() => describeDifferences(props.runs.a, props.runs.b));
const results = computed(() =>
  selectResults(buildMetricsTable({ ...props.runs.a, costs: null }, { ...props.runs.b, costs: null })),
);
</script>

<template>
  <section class="grid min-w-0 grid-cols-1" aria-label="Main results">
    <p
      v-if="setup.notRepeated.length > 0"
      class="text-title font-semibold wrap-anywhere text-fault select-text"
      data-testid="not-repeated"
    >
      {{ setup.notRepeated.join(' ') }}
    </p>
    <p class="wrap-anywhere select-text">
      <b class="mr-1 text-title font-semibold" data-testid="comparison">{{ sentence }}</b>
      <span class="text-t2 [@media(height>=45rem)]:block"
        ><span class="text-t1" data-testid="differences">{{ ` ${setup.differences.join(' ')}` }}</span
        >{{ ` ${notes} ` }}<slot name="link"
      /></span>
    </p>
    <slot />
    <div class="flex items-center gap-3">
      <dl class="flex min-w-0 flex-1 flex-wrap gap-x-5">
        <div v-for="{ label, a, b, isNotable } in results" :key="label" class="flex items-baseline gap-2">
          <dt class="text-t2">{{ label }}</dt>
          <dd class="whitespace-nowrap tabular-nums" :class="isNotable && 'font-bold'">
            <span class="text-small font-normal text-t2">A</span> {{ a }}
            <span class="ml-1 text-small font-normal text-t2">B</span> {{ b }}
          </dd>
        </div>
      </dl>
      <slot name="actions" />
    </div>
  </section>
</template>
