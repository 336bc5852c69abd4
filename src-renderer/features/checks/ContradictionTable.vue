<script setup lang="ts">
import { computed } from 'vue';
import type { ExplainedOperation, ViolationExplanation } from '../../../src-main/api/index.ts';
import { useTimestampFormatter } from '../../stores/run-clock.ts';

/**
 * Shows a linearizability violation as a table: each operation, its position in the longest valid ordering,
 * and the resulting value.
 */
const props = defineProps<{ explanation: ViolationExplanation }>();
defineEmits<{ follow: [operation: ExplainedOperation] }>();

const rows = computed(() => {
  const { contradiction, lastOrder, stuckAt } = props.explanation;
  return contradiction.map((operation) => {
    const at = lastOrder.findIndex(({ id }) => id === operation.id);
    return {
      operation,
      place: operation.id === stuckAt ? 'none' : at === -1 ? '–' : String(at + 1),
      leaves: lastOrder[at]?.leaves ?? '–',
      isFailing: operation.id === stuckAt,
    };
  });
});
const moment = (at: number | null): string =>
  at === null ? 'never' : at < 0 ? 'before the start' : when.value(at, 6);

const when = useTimestampFormatter();
</script>

<template>
  <div class="overflow-x-auto" tabindex="0" role="region" aria-label="Operations that contradict each other">
    <table class="table-plain">
      <thead>
        <tr>
          <th scope="col">client</th>
          <th scope="col">operation</th>
          <th scope="col" class="text-right">called</th>
          <th scope="col" class="text-right">returned</th>
          <th scope="col" class="text-right">position in last valid order</th>
          <th scope="col">{{ explanation.key ?? 'value' }} afterwards</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="row in rows" :key="row.operation.id" class="hover:bg-s2">
          <td>{{ row.operation.process }}</td>
          <td>
            <button
              v-if="row.operation.invoked >= 0"
              type="button"
              class="cursor-pointer text-left wrap-anywhere text-accent hover:underline"
              :aria-label="`${row.operation.text}: follow it in the Timeline`"
              @click="$emit('follow', row.operation)"
            >
              {{ row.operation.text }}
            </button>
            <template v-else>{{ row.operation.text }}</template>
          </td>
          <td class="mono text-right">{{ moment(row.operation.invoked) }}</td>
          <td class="mono text-right">{{ moment(row.operation.completed) }}</td>
          <td class="text-right" :class="row.isFailing ? 'font-semibold text-violation' : 'mono'">
            {{ row.place }}
          </td>
          <td class="mono wrap-anywhere">{{ row.leaves }}</td>
        </tr>
      </tbody>
    </table>
  </div>
</template>
