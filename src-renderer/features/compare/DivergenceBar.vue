<script setup lang="ts">
import { computed } from 'vue';
import type { RunDivergence } from '../../../src-main/api/index.ts';
import { describeEventSourceDivergence } from '../../../src-main/api/index.ts';
import CommandButton from '../../components/CommandButton.vue';
import { formatCount } from '../../../src-main/explain/wording/format.ts';
import { useCompareStore } from './compare-store.ts';

/** Describes the first difference between the two runs, and lets the user choose which events are compared. */
const props = defineProps<{
  divergence: RunDivergence | null;
  searched: number | null;
  /** True once both runs have loaded. */
  ready: boolean;
  gaps: boolean;
}>();
const compare = useCompareStore();
const words = computed(() => {
  if (props.searched !== null)
    return `Searching for the first difference: ${formatCount(props.searched)} identical events so far.`;
  if (props.divergence) return describeEventSourceDivergence(props.divergence.first, { a: 'A', b: 'B' });
  return props.ready ? 'No differences found in the compared events.' : '';
});
</script>

<template>
  <div class="flex min-h-9 shrink-0 flex-wrap items-center gap-x-3 gap-y-1 border-b border-line px-3.5 py-1">
    <p class="line-clamp-2 min-w-0 flex-1 basis-96" role="status" :title="words" data-testid="divergence">
      <span v-if="divergence" class="font-semibold text-violation"
        >First difference ({{ divergence.first.source }}):
      </span>
      <span>{{ words }}</span>
      <span v-if="gaps" class="text-fault"> One run has gaps. Missing events count as differences.</span>
    </p>
    <label class="flex min-w-0 items-center gap-1.5 text-t2">
      Differences in
      <select
        v-model="compare.scope"
        class="field field-sizing-content min-w-0 text-t1"
        aria-label="Differences in"
      >
        <option value="everything">everything</option>
        <option value="elections">elections and faults</option>
      </select>
    </label>
    <label class="flex min-w-0 items-center gap-1.5 text-t2">
      from
      <select
        v-model="compare.whole"
        class="field field-sizing-content min-w-0 text-t1"
        aria-label="Differences from"
      >
        <option :value="true">the start</option>
        <option :value="false">the alignment</option>
      </select>
    </label>
    <CommandButton v-if="divergence" command="compare.difference" class="shrink-0">Show</CommandButton>
  </div>
</template>
