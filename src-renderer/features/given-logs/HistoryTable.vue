<script setup lang="ts">
import { computed } from 'vue';
import { describeHistoryLimits, describeHistoryTerm } from '../../../src-main/api/index.ts';
import type { HistoryTerm } from '../../../src-main/api/index.ts';

/** One history that produces the given logs, term by term. */
const props = defineProps<{ history: readonly HistoryTerm[] }>();

const rows = computed(() => {
  const texts = props.history.map((_, at) => describeHistoryTerm(props.history, at));
  return props.history.map(({ term }, at) => ({
    term,
    text: texts[at] === texts[at - 1] ? 'The same happens once more.' : texts[at],
  }));
});
</script>

<template>
  <section>
    <h2 class="text-title font-semibold">One way in which they can arise</h2>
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
    <p class="mt-2 text-t2">{{ describeHistoryLimits(history) }}</p>
  </section>
</template>
