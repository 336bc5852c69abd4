<script setup lang="ts">
import { computed, onUnmounted } from 'vue';
import { defineCommands, isCommandHidden } from '../commands/registry.ts';
import WorkPane from '../components/WorkPane.vue';
import ClusterSentence from '../features/cluster/actions/ClusterSentence.vue';
import ClusterToolbar from '../features/cluster/actions/ClusterToolbar.vue';
import LinkMenu from '../features/cluster/actions/LinkMenu.vue';
import NodeMenu from '../features/cluster/actions/NodeMenu.vue';
import { createPanelCommands } from '../features/cluster/actions/panel-commands.ts';
import { useClusterPanelsStore } from '../features/cluster/actions/panels-store.ts';
import { useConsoleStore } from '../features/cluster/console/console-store.ts';
import KeyValueConsole from '../features/cluster/console/KeyValueConsole.vue';
import LoadReadout from '../features/cluster/LoadReadout.vue';
import NodesTable from '../features/cluster/NodesTable.vue';
import NotableEvents from '../features/cluster/NotableEvents.vue';
import OperationsStrip from '../features/cluster/OperationsStrip.vue';
import TopologyPane from '../features/cluster/TopologyPane.vue';
import { useExercisesStore } from '../features/exercises/exercises-store.ts';
import HeldPanel from '../features/faults/HeldPanel.vue';
import PartitionTray from '../features/faults/PartitionTray.vue';
import TrialElectionPanel from '../features/given-logs/TrialElectionPanel.vue';
import { createImageCommands } from '../features/images/image-commands.ts';
import SelectionInspector from '../features/inspector/SelectionInspector.vue';
import LogsMatrix from '../features/timeline/LogsMatrix.vue';
import { useClusterState } from '../stores/cluster-state.ts';
import { useThrottledClusterStateStore } from '../stores/displayed.ts';
import { useRunStore } from '../stores/run.ts';
import { useSelectionStore } from '../stores/selection.ts';
import { useViewStore } from '../stores/view.ts';
import ErrorMessage from '../components/ErrorMessage.vue';

/**
 * The Cluster view: a sentence about the time at the cursor, the picture of the cluster, and below it the panels
 * that the user has opened.
 */
const cluster = useClusterState();
const run = useRunStore();
const view = useViewStore();
const panels = useClusterPanelsStore();
const exercises = useExercisesStore();
/** In an exercise, the lesson says what happens, and the sentence could give away an answer. */
const hasSentence = computed(() => !exercises.isOpen);
const TOOLBAR_COMMANDS = ['cluster.add', 'fault.divide', 'workload.0', 'cluster.heal'];
const hasTopRow = computed(
  () =>
    !view.isGuided &&
    !exercises.isPreparing &&
    (hasSentence.value || !TOOLBAR_COMMANDS.every((id) => isCommandHidden(id))),
);
const displayed = useThrottledClusterStateStore();
const givenLogs = computed(() => displayed.state?.givenLogs);
const selection = useSelectionStore();
const selected = computed(() => (selection.nodeId === null ? null : cluster.node(selection.nodeId)));
const hasLatencies = computed(() => run.hasClients && run.coverage.times !== 'none');
const consoleStore = useConsoleStore();
const hasConsole = computed(() => panels.console && (run.live || consoleStore.hasSavedLines));
onUnmounted(defineCommands([...createPanelCommands(), ...createImageCommands('cluster')]));
</script>

<template>
  <WorkPane inspector-label="Inspector">
    <div class="relative flex h-full flex-col overflow-x-hidden overflow-y-auto bg-s0">
      <ErrorMessage
        v-if="cluster.error"
        class="border-b border-line px-4 py-1.5"
        :text="`Cannot read the cluster state at the cursor: ${cluster.error}`"
      />
      <div
        v-if="hasTopRow"
        class="flex min-h-13 shrink-0 flex-wrap items-center justify-end gap-x-4 gap-y-1 px-4 py-1.5"
      >
        <ClusterSentence v-if="hasSentence" class="min-w-0 flex-[1_1_18rem]" />
        <ClusterToolbar />
      </div>
      <div class="status-anchor relative min-h-48 flex-[1_1_20rem]">
        <div class="absolute inset-0">
          <div v-if="panels.table" class="flex h-full items-start">
            <NodesTable class="min-w-0 flex-1" />
            <NodeMenu v-if="selected" :node="selected" class="m-2 max-h-full shrink-0" />
            <LinkMenu v-else-if="selection.links.length > 0" class="m-2 max-h-full shrink-0" />
          </div>
          <TopologyPane v-else>
            <template v-if="!view.isGuided" #menu="{ node }">
              <NodeMenu v-if="node" :node="node" />
              <LinkMenu v-else />
            </template>
          </TopologyPane>
          <LoadReadout
            v-if="hasLatencies && !panels.table"
            class="pointer-events-none absolute top-1 left-4"
          />
        </div>
      </div>
      <LoadReadout v-if="hasLatencies && panels.table" class="flex items-baseline gap-3 px-4 py-1" />
      <div
        v-if="panels.logs && !run.isOpaque"
        class="flex shrink-0 divide-x divide-line border-t border-line"
        :class="givenLogs ? (displayed.nodes.length > 5 ? 'h-60' : 'h-50') : 'h-44'"
      >
        <div class="min-w-0 flex-1"><LogsMatrix /></div>
        <TrialElectionPanel
          v-if="givenLogs && hasSentence"
          class="w-[clamp(21rem,100%_-_44rem,30rem)] shrink-0"
          :given="givenLogs"
          :nodes="displayed.nodes"
        />
      </div>
      <OperationsStrip v-if="panels.operations && run.hasClients" />
      <HeldPanel v-if="!view.isGuided" class="border-t border-line" />
      <div
        v-if="hasConsole || panels.events"
        class="flex h-36 min-h-28 divide-x divide-line border-t border-line"
      >
        <KeyValueConsole v-if="hasConsole" class="flex-1" />
        <NotableEvents v-if="panels.events" class="flex-1" @close="panels.events = false" />
      </div>
      <PartitionTray />
    </div>

    <template #inspector><SelectionInspector /></template>
  </WorkPane>
</template>
