<script setup lang="ts">
import { computed } from 'vue';
import { usePanel } from '../../stores/panels.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { useTimelineFilterStore } from '../../stores/timeline-filter.ts';
import { useNotesStore } from '../notes/notes-store.ts';
import NotesPanel from '../notes/NotesPanel.vue';
import SelectedFinding from '../checks/SelectedFinding.vue';
import FollowedStory from '../following/FollowedStory.vue';
import { useFollowedItemStore } from '../following/following-store.ts';
import BallotInspector from './BallotInspector.vue';
import ElectionInspector from './ElectionInspector.vue';
import EventInspector from './EventInspector.vue';
import FaultInspector from './FaultInspector.vue';
import MessageInspector from './MessageInspector.vue';
import NodeAtCursor from './NodeAtCursor.vue';
import NodesAtCursor from './NodesAtCursor.vue';
import OperationInspector from './OperationInspector.vue';
import StandardError from './StandardError.vue';

/** Shows the inspector for the current selection, and below it a fold with the state of every node at the cursor. */
const selection = useSelectionStore();
const run = useRunStore();
const timelineFilter = useTimelineFilterStore();
/** The selected node, or the node of the selected event or message, whose id starts with the node's name. */
const node = computed(() => {
  const source = selection.item?.id.split('/')[0] ?? '';
  return run.displayNames.get(source) ?? run.nodes.find((id) => id === source);
});
const following = useFollowedItemStore();
const showsTable = usePanel('inspector-nodes');
const notes = useNotesStore();
/** Without a selection, the nodes are shown only if the panel would otherwise be empty. */
const showsNodes = computed(() => selection.item !== null || (following.target === null && !notes.isListed));
</script>

<template>
  <FollowedStory />
  <NotesPanel />
  <SelectedFinding />
  <MessageInspector v-if="selection.item?.kind === 'message'" :id="selection.item.id" />
  <ElectionInspector
    v-else-if="selection.item?.kind === 'election'"
    :id="selection.item.id"
    :key="selection.item.id"
  />
  <BallotInspector v-else-if="selection.item?.kind === 'ballot'" :id="selection.item.id" />
  <FaultInspector v-else-if="selection.item?.kind === 'fault'" :id="selection.item.id" />
  <EventInspector v-else-if="selection.item?.kind === 'event'" :id="selection.item.id" />
  <OperationInspector v-else-if="selection.item?.kind === 'operation'" :id="selection.item.id" />
  <NodeAtCursor v-else-if="selection.item?.kind === 'node'" :id="selection.item.id" />
  <template v-if="showsNodes">
    <NodesAtCursor v-if="selection.item === null" />
    <details v-else class="border-b border-line last:border-b-0" :open="showsTable">
      <summary class="cursor-pointer px-3.5 py-2.5 text-t2" @click.prevent="showsTable = !showsTable">
        State of all nodes
      </summary>
      <NodesAtCursor v-if="showsTable" class="!pt-0" />
    </details>
    <StandardError v-if="run.isProgram" :node="node" :search="timelineFilter.filter.text" />
  </template>
</template>
