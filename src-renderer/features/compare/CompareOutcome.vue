<script setup lang="ts">
import { computed } from 'vue';
import { buildMetricsTable, type RunMetricsInput } from './metrics-table.ts';
import { describeChangedSettings, selectResults } from './outcome.ts';

/** The answer of a comparison: what was changed, and the main results of both runs. The default slot replaces the former. */
const props = defineProps<{ a: Omit<RunMetricsInput, 'costs'>; b: Omit<RunMetricsInput, 'costs'> }>();
const changed = computed(() => describeChangedSettings(props.a.info, props.b.info));
const results = computed(() =>
  selectResults(buildMetricsTable({ ...props.a, costs: null }, { ...props.b, costs: null })),
);
</script>

<template>
  <section class="grid min-w-0 grid-cols-1 gap-0.5" aria-label="Main results">
    <slot>
      <p v-if="changed || $slots['link']" class="wrap-anywhere">{{ changed }} <slot name="link" /></p>
    </slot>
    <div class="flex items-end gap-3">
      <dl class="flex min-w-0 flex-1 flex-wrap gap-x-5 gap-y-1">
        <div v-for="{ label, a: inA, b: inB, isNotable } in results" :key="label">
          <dt class="text-small text-t2">{{ label }}</dt>
          <dd class="text-title whitespace-nowrap tabular-nums" :class="isNotable ? 'font-bold' : 'text-t2'">
            <span class="text-small font-normal text-t2">A</span> {{ inA }}
            <span class="ml-1.5 text-small font-normal text-t2">B</span> {{ inB }}
          </dd>
        </div>
      </dl>
      <slot name="actions" />
    </div>
  </section>
</template>
