<script setup lang="ts">
import { computed, useTemplateRef, watch } from 'vue';
import type { OperationLifecycle } from '../../../src-main/api/index.ts';
import {
  buildFollowedOperation,
  type FollowedStep,
} from '../../../src-main/explain/following/followed-item.ts';
import { useWritesPlaceStore } from '../../stores/place/writes-place.ts';
import { useTimestampFormatter } from '../../stores/run-clock.ts';
import { useRunStore } from '../../stores/run.ts';
import { useFollowedItemStore } from '../following/following-store.ts';
import StepList from '../following/StepList.vue';
import WriteWaterfall from '../following/WriteWaterfall.vue';
import { formatOperationEnd, formatOperationLabel } from './operation-label.ts';

/** One operation of the latency chart: its waterfall or, if the trace does not show its path, its steps. */
const props = defineProps<{ story: OperationLifecycle }>();
const run = useRunStore();
const place = useWritesPlaceStore();
const following = useFollowedItemStore();
const when = useTimestampFormatter();
const heading = useTemplateRef('heading');

const operation = computed(() => props.story.operation);
const noun = computed(() => (operation.value.call === 'get' ? 'read' : 'write'));
const item = computed(() =>
  buildFollowedOperation({ kind: 'operation', id: operation.value.id }, props.story, run.words),
);

async function showStep(step: FollowedStep): Promise<void> {
  await following.showOperation(operation.value);
  following.goTo(step);
}
// The user may have chosen the write far down the page.
watch(
  () => operation.value.id,
  (id) => id === place.write && heading.value?.scrollIntoView({ block: 'nearest' }),
  { flush: 'post' },
);
</script>

<template>
  <section :aria-label="`Selected ${noun}`">
    <div ref="heading" class="mb-2 flex scroll-mt-2 items-center justify-between gap-4">
      <div class="flex min-w-0 flex-wrap items-baseline gap-x-3" aria-live="polite">
        <h2 class="text-title font-semibold">
          {{ item.waterfall?.sentence ?? `This ${noun} ${formatOperationEnd(operation)}` }}
        </h2>
        <span class="mono truncate text-t3">{{ formatOperationLabel(operation, when) }}</span>
      </div>
      <button type="button" class="button shrink-0" @click="following.showOperation(operation)">
        Show on the Timeline
      </button>
    </div>
    <WriteWaterfall v-if="item.waterfall" :rows="item.waterfall.rows" />
    <StepList v-else class="!max-h-52 max-w-xl" :steps="item.moments" @choose="showStep" />
  </section>
</template>
