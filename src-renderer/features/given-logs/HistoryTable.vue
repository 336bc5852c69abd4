<script setup lang="ts">
import { computed } from 'vue';
import { describeHistoryLimits, describeHistoryTerm } from '../../../src-main/api/index.ts';
import type { HistoryTerm, LogLabels } from '../../../src-main/api/index.ts';

/** One history that produces the given logs, term by term. */
const props = defineProps<{ history: readonly HistoryTerm[]; labels: LogLabels }>();

const rows = computed(() => {
  const texts = props.history.map((_, at) => describeHistoryTerm(props.history, at, props.labels));
  return props.history.map(({ term }, at) => ({
    term,
    text: texts[at] === texts[at - 1] ? 'The same happens once more.' : texts[at],
  }));
});
</script>

<template>
  <details>
    <summary class="cursor-pointer text-t2">One way in which these logs can arise</summary>
    <table class="mt-1.5 w-full">
      <tbody>
        <tr v-for="row in rows" :key="row.term" class="border-b border-line align-top">
          <th scope="row" class="w-20 px-2.5 py-1.5 text-left font-normal whitespace-nowrap text-t2">
            Term {{ row.term }}
          </th>
          <td class="py-1.5">{{ row.text }}</td>
        </tr>
      </tbody>
    </table>
    <p class="mt-2 text-t2">{{ describeHistoryLimits(history, labels) }}</p>
  </details>
</template>
