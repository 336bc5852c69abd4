<script setup lang="ts">
import { Check, X } from '@lucide/vue';
import type { GradedObjective } from '../../../src-main/api/index.ts';
import { formatTimestamp } from '../../../src-main/api/index.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useSelectionStore } from '../../stores/selection.ts';

/** Shows one mark per objective. The mark of a completed objective goes to the event that completed it. */
defineProps<{ objectives: readonly GradedObjective[] }>();
const cursor = useCursorStore();
const selection = useSelectionStore();

function show({ event, atNs }: GradedObjective): void {
  if (event === null || atNs === null) return;
  cursor.seek(atNs);
  selection.select('event', event);
}
</script>

<template>
  <ol class="flex gap-1" aria-label="Objectives">
    <li v-for="(objective, at) in objectives" :key="objective.id" :data-verdict="objective.verdict">
      <button
        v-if="objective.atNs !== null"
        type="button"
        class="grid size-6 cursor-pointer place-items-center rounded-full border border-current"
        :class="objective.verdict === 'met' ? 'text-ok' : 'text-fault'"
        :aria-label="`Step ${at + 1} ${objective.verdict === 'met' ? 'done' : 'failed'} at ${formatTimestamp(objective.atNs)}`"
        :title="`${objective.text} Click to go to ${formatTimestamp(objective.atNs)}.`"
        @click="show(objective)"
      >
        <component :is="objective.verdict === 'met' ? Check : X" class="size-4" aria-hidden="true" />
      </button>
      <span v-else class="grid size-6 place-items-center rounded-full border border-t3 text-t2">{{
        at + 1
      }}</span>
    </li>
  </ol>
</template>
