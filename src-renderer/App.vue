<script setup lang="ts">
import { useTitle } from '@vueuse/core';
import { ConfigProvider } from 'reka-ui';
import { computed, nextTick, onUnmounted, useTemplateRef, watch } from 'vue';
import { HAS_LAB } from './bridge/replay.ts';
import { defineCommands, listenForShortcuts } from './commands/registry.ts';
import { createBookmarkCommands } from './features/bookmarks/bookmark-commands.ts';
import BookmarkDialog from './features/bookmarks/BookmarkDialog.vue';
import { createClusterCommands } from './features/cluster/cluster-commands.ts';
import { createMembershipCommands } from './features/cluster/member-commands.ts';
import { createStartComparisonCommands } from './features/compare/compare-commands.ts';
import CompareDialog from './features/compare/CompareDialog.vue';
import RunSummaryBar from './features/ending/RunSummaryBar.vue';
import ExercisePanel from './features/exercises/ExercisePanel.vue';
import { useExercisesStore } from './features/exercises/exercises-store.ts';
import ExportDialog from './features/exchange/ExportDialog.vue';
import GroupDialog from './features/exchange/GroupDialog.vue';
import ImportBars from './features/exchange/ImportBars.vue';
import { createFaultCommands } from './features/faults/fault-commands.ts';
import InjectDialog from './features/faults/InjectDialog.vue';
import PartitionDialog from './features/faults/PartitionDialog.vue';
import { createFollowCommands } from './features/following/following-commands.ts';
import FollowPrompt from './features/following/FollowPrompt.vue';
import { createForkCommands } from './features/fork/fork-commands.ts';
import ForkDialog from './features/fork/ForkDialog.vue';
import { syncUrl } from './features/places/sync-url.ts';
import ImageDialog from './features/images/ImageDialog.vue';
import { createDeepLinkCommands } from './features/places/link-commands.ts';
import LinkPrompt from './features/places/LinkPrompt.vue';
import { createPlaybackCommands } from './features/playback/playback-commands.ts';
import { createReportCommands } from './features/report/report-commands.ts';
import ReportDialog from './features/report/ReportDialog.vue';
import { createRerunCommands } from './features/runs/rerun-commands.ts';
import RerunDialog from './features/runs/RerunDialog.vue';
import CommandHistoryDialog from './features/runs/CommandHistoryDialog.vue';
import RunNotices from './features/runs/RunNotices.vue';
import { createTourCommands } from './features/tour/tour-commands.ts';
import { useTourStore } from './features/tour/tour-store.ts';
import TourPanel from './features/tour/TourPanel.vue';
import AlignmentBar from './shell/AlignmentBar.vue';
import CommandPalette from './shell/CommandPalette.vue';
import DropArea from './shell/DropArea.vue';
import NavigationRail from './shell/NavigationRail.vue';
import NoticeBars from './shell/NoticeBars.vue';
import RunBar from './shell/RunBar.vue';
import StatusBar from './shell/StatusBar.vue';
import { createAppCommands } from './shell/window-commands.ts';
import { useAppearanceStore } from './stores/appearance.ts';
import { useConnectionStore } from './stores/bridge.ts';
import { useClusterState } from './stores/cluster-state.ts';
import { useCursorStore } from './stores/cursor.ts';
import { announceElections } from './stores/elections.ts';
import { useRunStore } from './stores/run.ts';
import { useRunsStore } from './stores/runs.ts';
import { useSelectionStore } from './stores/selection.ts';
import { useViewStore } from './stores/view.ts';
import { availableViews } from './views/available.ts';

useAppearanceStore();
useRunsStore();
useCursorStore();
useClusterState();
useSelectionStore();
const run = useRunStore();
const view = useViewStore();
const connection = useConnectionStore();
const tour = useTourStore();
const exercises = useExercisesStore();
// A replay page keeps the title of its run.
if (HAS_LAB) useTitle(() => (exercises.isStuck ? 'STUCK · Quorum Lab' : 'Quorum Lab'));

const nonce = document.querySelector<HTMLMetaElement>('meta[property=csp-nonce]')?.nonce;
/**
 * Falls back to Home if the view needs a run and none is open, because the URL may refer to a deleted run.
 */
const current = computed(() => availableViews.get(view.needsRun && !run.runId ? 'home' : view.name));

const disposers = [
  defineCommands(createPlaybackCommands()),
  defineCommands(createFollowCommands()),
  defineCommands(createBookmarkCommands()),
  defineCommands(createDeepLinkCommands()),
  defineCommands(createClusterCommands()),
  defineCommands(createMembershipCommands()),
  defineCommands(createFaultCommands()),
  defineCommands(createAppCommands()),
  defineCommands(createReportCommands()),
  defineCommands(createStartComparisonCommands()),
  defineCommands(createForkCommands()),
  defineCommands(createRerunCommands()),
  defineCommands(createTourCommands()),
  listenForShortcuts(window),
  syncUrl(),
  announceElections(),
];
// When the view changes, move the focus into the new view so that Tab navigation continues there.
const main = useTemplateRef('main');
watch(current, async () => {
  await nextTick();
  if (document.activeElement === document.body) main.value?.focus({ preventScroll: true });
});
connection.load().catch(() => undefined);
onUnmounted(() => {
  for (const dispose of disposers) dispose();
});
</script>

<template>
  <ConfigProvider :nonce="nonce">
    <!-- The coloured border lets an instructor see from across the room that a student is stuck. -->
    <div class="flex h-full" :class="exercises.isStuck && 'border-[0.75rem] border-fault'">
      <NavigationRail />
      <div class="flex min-w-0 flex-1 flex-col">
        <RunBar />
        <NoticeBars />
        <ImportBars />
        <RunNotices />
        <AlignmentBar v-if="view.needsRun" />
        <ExercisePanel v-if="view.needsRun && view.name !== 'compare'" />
        <!-- The run summary is hidden during a tour, in the Compare view, which shows two runs,
             and in the Summary view, which says the same at length. -->
        <RunSummaryBar v-if="view.needsRun && !['compare', 'summary'].includes(view.name) && !tour.isShown" />
        <div class="flex min-h-0 flex-1">
          <main ref="main" class="min-w-0 flex-1 outline-none" tabindex="-1">
            <component :is="current" />
          </main>
          <TourPanel v-if="HAS_LAB && tour.isShown" />
        </div>
        <StatusBar />
      </div>
    </div>
    <CommandPalette />
    <InjectDialog />
    <PartitionDialog />
    <CommandHistoryDialog />
    <ReportDialog />
    <ImageDialog />
    <CompareDialog />
    <ForkDialog />
    <RerunDialog />
    <FollowPrompt />
    <BookmarkDialog />
    <LinkPrompt />
    <DropArea v-if="HAS_LAB" />
    <ExportDialog />
    <GroupDialog />
  </ConfigProvider>
</template>
