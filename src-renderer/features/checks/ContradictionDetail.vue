<script setup lang="ts">
import type { ExplainedOperation, ViolationExplanation } from '../../../src-main/api/index.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { useViewStore } from '../../stores/view.ts';
import { useFollowedItemStore } from '../following/following-store.ts';
import ContradictionDiagram from './ContradictionDiagram.vue';
import ContradictionTable from './ContradictionTable.vue';

/**
 * Shows a linearizability violation as a diagram or a table. Clicking an operation shows its path through the
 * cluster in the Timeline.
 */
defineProps<{ explanation: ViolationExplanation; asTable: boolean }>();

const cursor = useCursorStore();
const following = useFollowedItemStore();
const selection = useSelectionStore();
const view = useViewStore();

function follow({ id, invoked }: ExplainedOperation): void {
  cursor.pauseAt(invoked);
  selection.select('operation', id);
  view.show('timeline');
  void following.follow({ kind: 'operation', id });
}
</script>

<template>
  <ContradictionTable v-if="asTable" :explanation="explanation" class="mt-2" @follow="follow" />
  <ContradictionDiagram v-else :explanation="explanation" class="mt-3" @follow="follow" />
  <p class="mt-1 text-t2">
    Click an operation to follow its messages, its log entry and the terms it spanned in the Timeline.
    <template v-if="!asTable">Times are spaced evenly, not to scale.</template>
  </p>
</template>
