<script setup lang="ts">
import { computed } from 'vue';
import {
  ELECTION_TIMEOUT_LIMITS_MS,
  getSharedHeartbeatMs,
  TIMEOUT_COMPARISON_TRIALS,
} from '../../../src-main/api/index.ts';
import type { ElectionTimeoutRange } from '../../../src-main/api/index.ts';
import { formatCount } from '../../../src-main/explain/wording/format.ts';
import { useExperimentsStore } from './experiments-store.ts';
import ErrorMessage from '../../components/ErrorMessage.vue';
import { useSessionState } from '../../stores/place/session-state.ts';

/**
 * A form for running an experiment that compares how long the cluster is without a leader under two election
 * timeout ranges.
 */
const experiments = useExperimentsStore();
const ranges = useSessionState<{ minMs: number | ''; maxMs: number | '' }[]>('timeout-ranges', [
  { minMs: 150, maxMs: 300 },
  { minMs: 150, maxMs: 155 },
]);
const NAMES = ['First range', 'Second range'];

const problem = computed(() => {
  const { min, max } = ELECTION_TIMEOUT_LIMITS_MS;
  for (const { minMs, maxMs } of ranges.value) {
    if (minMs === '' || maxMs === '') return 'Enter a minimum and a maximum for both ranges.';
    if (minMs < min || maxMs > max) return `Timeouts must be between ${min} and ${formatCount(max)} ms.`;
    if (minMs > maxMs) return `The minimum (${minMs}) must not exceed the maximum (${maxMs}).`;
  }
  const [one, other] = ranges.value;
  return one?.minMs === other?.minMs && one?.maxMs === other?.maxMs ? 'Enter two different ranges.' : null;
});
const heartbeatMs = computed(() =>
  getSharedHeartbeatMs(ranges.value.map(({ minMs }) => ({ minMs: Number(minMs) }))),
);

function compare(): void {
  if (problem.value === null && experiments.obstacle === null)
    void experiments.compareTimeouts(ranges.value.map((range) => ({ ...range }) as ElectionTimeoutRange));
}
</script>

<template>
  <form
    class="grid max-w-2xl gap-3"
    aria-label="Compare election timeouts"
    novalidate
    @submit.prevent="compare"
  >
    <p class="mb-1 text-t2">
      A follower that hears nothing from its leader waits for a random time within its election timeout range,
      then starts an election. The lab simulates {{ TIMEOUT_COMPARISON_TRIALS }} leader crashes on five nodes
      with each range.
    </p>
    <div
      v-for="(range, at) in ranges"
      :key="at"
      class="flex items-center gap-1.5"
      role="group"
      :aria-label="NAMES[at]"
    >
      <span class="w-28 text-t2">{{ NAMES[at] }}</span>
      <input
        v-model.number="range.minMs"
        type="number"
        :min="ELECTION_TIMEOUT_LIMITS_MS.min"
        class="field mono w-20 text-right"
        :aria-label="`${NAMES[at]}: minimum in milliseconds`"
      />
      <span class="text-t2">to</span>
      <input
        v-model.number="range.maxMs"
        type="number"
        :max="ELECTION_TIMEOUT_LIMITS_MS.max"
        class="field mono w-20 text-right"
        :aria-label="`${NAMES[at]}: maximum in milliseconds`"
      />
      <span class="text-t2">ms</span>
    </div>
    <ErrorMessage v-if="problem" class="text-small" :text="problem" />
    <p v-else class="text-small text-t2">
      Both ranges use a heartbeat interval of {{ heartbeatMs }} ms, half the shortest timeout.
    </p>
    <button
      type="submit"
      class="button button-primary mt-1 justify-self-start"
      :disabled="problem !== null || experiments.obstacle !== null"
      :title="experiments.obstacle ?? undefined"
    >
      Compare
    </button>
  </form>
</template>
