<script setup lang="ts">
import { computed } from 'vue';
import { listCallRows } from '../../../src-main/explain/end-state/find-differences.ts';
import EndCallsTable from './EndCallsTable.vue';
import EndNodesTable from './EndNodesTable.vue';
import { useWhyPlayerStore } from './why-player-store.ts';

/** The last step of a question: the end of the run without the rule, beside the end of the run with it. */
const player = useWhyPlayerStore();
const labels = computed(() => player.tables?.labels ?? []);
const ends = computed(() => player.tables?.ends ?? []);
const calls = computed(() => listCallRows(ends.value));
const committed = computed(() => [...new Set(ends.value.map((end) => end.committed))].join(' or '));
</script>

<template>
  <div
    class="end-tables grid h-full grid-cols-[minmax(0,1fr)] overflow-y-auto bg-page px-6 py-4 select-text"
    tabindex="0"
    role="group"
    aria-label="The end of each run"
  >
    <div class="m-auto grid max-w-full grid-cols-[minmax(0,auto)] gap-4">
      <div class="flex flex-wrap gap-x-8 gap-y-4">
        <EndNodesTable
          v-for="(end, at) in ends"
          :key="at"
          :label="labels[at] ?? ''"
          :end="end"
          :other="ends[1 - at]"
          class="min-w-64 flex-auto"
        />
      </div>
      <EndCallsTable v-if="calls.length > 0" :labels="labels" :rows="calls" />
      <p class="w-0 min-w-full text-t2">
        <template v-if="ends.length > 1">Both runs have the same steps, and the marked rows differ.</template>
        <template v-if="ends.some(({ positions }) => positions.length > 0)">
          Solid: the node knows that the value is {{ committed }}. Dashed: the node only stores it.
        </template>
      </p>
    </div>
  </div>
</template>
