<script setup lang="ts">
import { computed } from 'vue';
import { formatMilliseconds } from '../../../src-main/api/index.ts';
import { formatCount } from '../../../src-main/explain/wording/format.ts';
import { useThrottledClusterStateStore } from '../../stores/displayed.ts';
import { useRunStore } from '../../stores/run.ts';
import { useTraceQuery } from '../../stores/trace-query.ts';
import { useRecentOperations } from './recent-operations.ts';

/** The latency and the rate of client operations in the second before the cursor. It appears under load. */
const displayed = useThrottledClusterStateStore();
const run = useRunStore();
const recent = useRecentOperations();
/** Without a workload, this rate distinguishes external clients from writes that the user types. */
const EXTERNAL_PER_SECOND_MIN = 5;

const load = computed(() => recent.value.load);
const isUnderLoad = computed(
  () => (displayed.state?.clients ?? 0) > 0 || (load.value?.perSecond ?? 0) >= EXTERNAL_PER_SECOND_MIN,
);
// The cluster state of an imported or older trace does not count reads.
const { answer: kinds } = useTraceQuery('operationKinds', () => (run.live ? null : {}));
const hasReads = computed(() => kinds.value?.hasReads ?? (displayed.state?.acknowledgedReads ?? 0) > 0);
</script>

<template>
  <div
    v-if="load && isUnderLoad"
    class="text-t2 tabular-nums"
    title="In the second before the displayed time"
    data-testid="current-load"
  >
    <p>
      <b class="text-large font-semibold text-t1">{{
        load.latency ? formatMilliseconds(load.latency.typicalMs) : '—'
      }}</b>
      typical {{ hasReads ? 'operation' : 'write' }}
    </p>
    <p v-if="load.latency">
      <!-- Fast reads can hide slow writes from the median. -->
      <template v-if="hasReads">slowest {{ formatMilliseconds(load.latency.slowestMs) }} · </template>
      {{ formatCount(Math.round(load.perSecond)) }} per second
    </p>
    <p v-else>none acknowledged</p>
  </div>
</template>
