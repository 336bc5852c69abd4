<script setup lang="ts">
import { computed } from 'vue';
import { stripWorkloadValuePadding } from '../../../src-main/api/index.ts';
import InspectorSection from '../../components/InspectorSection.vue';
import { useTimestampFormatter } from '../../stores/run-clock.ts';
import { useTraceQuery } from '../../stores/trace-query.ts';
import { useRunStore } from '../../stores/run.ts';
import { formatCount } from '../../../src-main/explain/wording/format.ts';
import {
  buildFollowedOperation,
  formatOperation,
} from '../../../src-main/explain/following/followed-item.ts';
import { formatOperationLatency } from '../../../src-main/explain/writes/operation-latency.ts';
import { useFollowedItemStore } from '../following/following-store.ts';
import InspectorDetails from './InspectorDetails.vue';

/** Shows one client operation, with buttons to follow it through the cluster. */
const props = defineProps<{ id: string }>();

const run = useRunStore();
const when = useTimestampFormatter();
const following = useFollowedItemStore();
const { answer: story, error, isLoading } = useTraceQuery('operationStory', () => ({ id: props.id }));
const operation = computed(() => story.value?.operation ?? null);
const facts = computed(() => {
  const of = operation.value;
  if (!of) return [];
  const { invokedNs, index, node, attempts, result, error: why } = of;
  const latency = formatOperationLatency(of);
  return [
    { name: 'client', value: of.client },
    { name: 'called', value: when.value(invokedNs, 6) },
    ...(latency === undefined ? [] : [{ name: 'took', value: latency }]),
    ...(node === null ? [] : [{ name: 'answered by', value: node }]),
    ...(index === null ? [] : [{ name: run.words.entry, value: formatCount(index) }]),
    ...(attempts === null ? [] : [{ name: 'attempts', value: formatCount(attempts) }]),
    ...(result === null ? [] : [{ name: 'result', value: stripWorkloadValuePadding(result) }]),
    ...(why === null ? [] : [{ name: 'error', value: why }]),
  ];
});
const tone = computed(() => {
  const outcome = operation.value?.outcome;
  return outcome === 'ok' ? 'text-ok' : outcome === 'open' ? 'text-t2' : 'text-fault';
});
const sentence = computed(
  () =>
    story.value &&
    buildFollowedOperation({ kind: 'operation', id: props.id }, story.value, run.words).outcome,
);
const isFollowed = computed(() => following.isFollowed({ kind: 'operation', id: props.id }));
</script>

<template>
  <InspectorSection title="Operation">
    <p v-if="error" class="text-fault">{{ error }}</p>
    <template v-else-if="operation">
      <div class="mb-1.5 flex flex-wrap items-center gap-2">
        <h3 class="text-title font-semibold wrap-anywhere">{{ formatOperation(operation) }}</h3>
        <span class="mono">{{ id }}</span>
        <span class="badge" :class="tone">{{ operation.outcome }}</span>
      </div>
      <p v-if="sentence">{{ sentence }}</p>
      <div class="mt-2 flex flex-wrap gap-2">
        <button
          v-if="!isFollowed"
          type="button"
          class="button button-primary"
          @click="following.follow({ kind: 'operation', id })"
        >
          Follow from call to reply
        </button>
        <button
          v-for="entry in story?.entries ?? []"
          :key="`${entry.index}@${entry.term}`"
          type="button"
          class="button"
          @click="following.follow({ kind: 'entry', index: entry.index, term: entry.term })"
        >
          Follow {{ run.words.entry }} {{ formatCount(entry.index) }}@{{ run.words.number(entry.term) }}
        </button>
      </div>
      <InspectorDetails :facts="facts" />
    </template>
    <p v-else-if="!isLoading" class="text-t3">This operation is not in the run.</p>
  </InspectorSection>
</template>
