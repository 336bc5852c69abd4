<script setup lang="ts">
import { Check, Circle, X } from '@lucide/vue';
import type { GradedObjective } from '../../../src-main/api/index.ts';
import { formatTimestamp } from '../../../src-main/api/index.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useSelectionStore } from '../../stores/selection.ts';

/**
 * Lists an exercise's objectives in order. A completed objective links to its event, and the current one
 * shows its status.
 */
const props = defineProps<{
  objectives: readonly GradedObjective[];
  /** Also shows the explanation of each completed objective. */
  tellsAll?: boolean;
}>();
const cursor = useCursorStore();
const selection = useSelectionStore();

function isNext(objective: GradedObjective): boolean {
  return props.objectives.find(({ verdict }) => verdict !== 'met') === objective;
}
function show({ event, atNs }: GradedObjective): void {
  if (event === null || atNs === null) return;
  cursor.seek(atNs);
  selection.select('event', event);
}
</script>

<template>
  <ol class="mt-1.5" aria-label="Objectives">
    <li
      v-for="objective in objectives"
      :key="objective.id"
      class="flex items-start gap-2 py-0.5"
      :class="objective.verdict === 'met' || !isNext(objective) ? 'text-t2' : ''"
      :data-verdict="objective.verdict"
    >
      <component
        :is="objective.verdict === 'met' ? Check : objective.verdict === 'failed' ? X : Circle"
        class="mt-0.5 size-4 shrink-0"
        :class="objective.verdict === 'met' ? 'text-ok' : objective.verdict === 'failed' ? 'text-fault' : ''"
        :stroke-width="1.5"
        :aria-label="
          objective.verdict === 'met' ? 'done' : objective.verdict === 'failed' ? 'failed' : 'to do'
        "
      />
      <span class="min-w-0">
        {{ objective.text }}
        <button
          v-if="objective.atNs !== null"
          type="button"
          class="cursor-pointer underline"
          title="Go to this event"
          @click="show(objective)"
        >
          {{ formatTimestamp(objective.atNs) }}
        </button>
        <span
          v-if="isNext(objective) || (tellsAll && objective.verdict === 'met')"
          class="block text-t2"
          aria-live="polite"
          >{{ objective.reason }}</span
        >
      </span>
    </li>
  </ol>
</template>
