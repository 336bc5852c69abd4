<script setup lang="ts">
import { computed, ref, useId } from 'vue';
import { REGIONS } from '../../../src-main/api/index.ts';
import type { DelayDistribution } from '../../../src-main/api/index.ts';

/** A form field for a delay distribution: its kind and its parameters. */
defineProps<{ label: string }>();
const model = defineModel<DelayDistribution>({ required: true });
const id = useId();

const KINDS: Record<DelayDistribution['kind'], string> = {
  fixed: 'fixed',
  uniform: 'uniform',
  normal: 'normal',
  exponential: 'exponential',
  pareto: 'long-tailed (Pareto)',
  histogram: 'histogram',
  wan: 'WAN between regions',
};
const INITIAL: { [K in DelayDistribution['kind']]: Extract<DelayDistribution, { kind: K }> } = {
  fixed: { kind: 'fixed', ms: 200 },
  uniform: { kind: 'uniform', minMs: 100, maxMs: 300 },
  normal: { kind: 'normal', meanMs: 200, deviationMs: 40 },
  exponential: { kind: 'exponential', meanMs: 200 },
  pareto: { kind: 'pareto', minMs: 50, shape: 1.5 },
  histogram: {
    kind: 'histogram',
    buckets: [
      { upToMs: 8, count: 99 },
      { upToMs: 500, count: 1 },
    ],
  },
  wan: { kind: 'wan', from: 'virginia', to: 'frankfurt' },
};

/** The parameters of each distribution: the key, and the text before and after its input. */
const FIGURES: Partial<Record<DelayDistribution['kind'], readonly [string, string, string][]>> = {
  fixed: [['ms', '', 'ms']],
  uniform: [
    ['minMs', '', 'to'],
    ['maxMs', '', 'ms'],
  ],
  normal: [
    ['meanMs', '', '±'],
    ['deviationMs', '', 'ms'],
  ],
  exponential: [['meanMs', '', 'ms on average']],
  pareto: [
    ['minMs', 'at least', 'ms,'],
    ['shape', 'shape', ''],
  ],
};
const figures = computed(() =>
  (FIGURES[model.value.kind] ?? []).map(([name, before, after]) => ({
    name,
    before,
    after,
    value: (model.value as Record<string, unknown>)[name],
  })),
);

/** The histogram as the user typed it, which may be incomplete. */
const typedBuckets = ref<string>();

function setKind(kind: string): void {
  typedBuckets.value = undefined;
  if (kind in INITIAL) model.value = { ...INITIAL[kind as DelayDistribution['kind']] };
}
function set(name: string, value: string | number): void {
  model.value = { ...model.value, [name]: value } as DelayDistribution;
}
/** Reads pairs such as `8: 99, 500: 1`. The fault's schema reports a malformed pair, whose numbers are NaN. */
function setBuckets(text: string): void {
  const buckets = text.split(',').map((pair) => {
    const [, edge, count] = /^\s*([\d.]+)\s*(?:ms)?\s*:\s*([\d.]+)\s*$/.exec(pair) ?? [];
    return { upToMs: Number(edge), count: Number(count) };
  });
  typedBuckets.value = text;
  model.value = { kind: 'histogram', buckets };
}
const WORDS: Record<string, string> = {
  ms: 'milliseconds',
  minMs: 'minimum, milliseconds',
  maxMs: 'maximum, milliseconds',
  meanMs: 'mean, milliseconds',
  deviationMs: 'standard deviation, milliseconds',
  shape: 'shape of the tail',
};
</script>

<template>
  <div class="contents">
    <span class="text-t2">{{ label }}</span>
    <div class="flex min-w-0 flex-wrap items-center gap-1.5">
      <template v-for="figure in figures" :key="figure.name">
        <span v-if="figure.before" class="text-t2">{{ figure.before }}</span>
        <input
          type="number"
          class="field mono w-16"
          step="any"
          :value="figure.value"
          :aria-label="`${label}: ${WORDS[figure.name]}`"
          @input="set(figure.name, ($event.target as HTMLInputElement).valueAsNumber)"
        />
        <span v-if="figure.after" class="text-t2">{{ figure.after }}</span>
      </template>
      <template v-if="model.kind === 'histogram'">
        <input
          class="field mono w-40"
          :value="typedBuckets ?? model.buckets.map(({ upToMs, count }) => `${upToMs}: ${count}`).join(', ')"
          :aria-label="`${label}: the upper edge of each bucket in milliseconds, and its count`"
          @input="setBuckets(($event.target as HTMLInputElement).value)"
        />
        <span class="text-t2">up to ms: count</span>
      </template>
      <template v-if="model.kind === 'wan'">
        <select
          v-for="(end, at) in ['from', 'to'] as const"
          :key="end"
          class="field min-w-0"
          :value="model[end]"
          :aria-label="`${label}: region ${at + 1}`"
          @change="set(end, ($event.target as HTMLSelectElement).value)"
        >
          <option v-for="region in REGIONS" :key="region" :value="region">{{ region }}</option>
        </select>
      </template>
    </div>
    <label :for="id" class="text-t2">distribution</label>
    <select
      :id="id"
      class="field min-w-0 justify-self-start"
      :value="model.kind"
      :aria-label="`${label}: distribution`"
      @change="setKind(($event.target as HTMLSelectElement).value)"
    >
      <option v-for="(words, kind) in KINDS" :key="kind" :value="kind">{{ words }}</option>
    </select>
  </div>
</template>
