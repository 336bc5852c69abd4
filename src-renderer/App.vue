<script setup lang="ts">
import { ConfigProvider } from 'reka-ui';
import { computed, nextTick, onUnmounted, useTemplateRef, watch } from 'vue';
import { HAS_LAB } from './bridge/replay.ts';
import { ignoreDoubleClicks } from './commands/double-clicks.ts';
import { keepFocus } from './commands/keep-focus.ts';
import { defineCommands, listenForShortcuts } from './commands/registry.ts';
import CommandButton from './components/CommandButton.vue';
import { createNoteCommands } from './features/notes/note-commands.ts';
import NoteDialog from './features/notes/NoteDialog.vue';
import { createClusterCommands } from './features/cluster/cluster-commands.ts';
import { createMembershipCommands } from './features/cluster/member-commands.ts';
import { createStartComparisonCommands } from './features/compare/compare-commands.ts';
import CompareDialog from './features/runs/CompareDialog.vue';
import SingleRunDialog from './features/what-if/SingleRunDialog.vue';
import ExercisePanel from './features/exercises/ExercisePanel.vue';
import TeacherSign from './features/exercises/TeacherSign.vue';
import ImportBars from './features/exchange/ImportBars.vue';
import RaftGroups from './features/exchange/RaftGroups.vue';
import { createShareCommands } from './features/exchange/share-commands.ts';
import ShareDialog from './features/exchange/ShareDialog.vue';
import { createPlanCommands } from './features/experiments/plan/plan-commands.ts';
import { createFaultCommands } from './features/faults/fault-commands.ts';
import InjectDialog from './features/faults/InjectDialog.vue';
import PartitionDialog from './features/faults/PartitionDialog.vue';
import { createLatencyCommands } from './features/latency/latency-commands.ts';
import { createFollowCommands } from './features/following/following-commands.ts';
import FollowPrompt from './features/following/FollowPrompt.vue';
import { createForkCommands } from './features/fork/fork-commands.ts';
import StopAndBeginDialog from './features/exercises/StopAndBeginDialog.vue';
import ForkDialog from './features/fork/ForkDialog.vue';
import { createGalleryCommands } from './features/gallery/gallery-commands.ts';
import EndTables from './features/gallery/EndTables.vue';
import WhyConclusion from './features/gallery/WhyConclusion.vue';
import { createWhyCommands } from './features/gallery/why-commands.ts';
import { useWhyPlayerStore } from './features/gallery/why-player-store.ts';
import { createRuleCommands } from './features/changed-rules/rule-commands.ts';
import { createHomeCommands } from './features/home/home-commands.ts';
import { noteOpenedRuns } from './features/home/note-opened-runs.ts';
import { syncUrl } from './features/places/sync-url.ts';
import ImageDialog from './features/images/ImageDialog.vue';
import { createDeepLinkCommands } from './features/places/link-commands.ts';
import LinkPrompt from './features/places/LinkPrompt.vue';
import { createPlaybackCommands } from './features/playback/playback-commands.ts';
import { createLogsCommands } from './features/runs/logs-commands.ts';
import LogsDialog from './features/runs/LogsDialog.vue';
import MemberNamesDialog from './features/runs/MemberNamesDialog.vue';
import CommandHistoryDialog from './features/runs/CommandHistoryDialog.vue';
import RunNotices from './features/runs/RunNotices.vue';
import FreeSpaceDialog from './features/storage/FreeSpaceDialog.vue';
import { createStorageCommands } from './features/storage/storage-commands.ts';
import TimeBar from './features/time-bar/TimeBar.vue';
import { createTourCommands } from './features/tour/tour-commands.ts';
import { useTourStore } from './features/tour/tour-store.ts';
import TourPanel from './features/tour/TourPanel.vue';
import { createWhatIfCommands } from './features/what-if/what-if-commands.ts';
import AlignmentBar from './shell/AlignmentBar.vue';
import ChangedRulesBar from './components/ChangedRulesBar.vue';
import CommandPalette from './shell/CommandPalette.vue';
import DropArea from './shell/DropArea.vue';
import NavigationRail from './shell/NavigationRail.vue';
import NoticeBars from './shell/NoticeBars.vue';
import OpeningNote from './shell/OpeningNote.vue';
import ReplayPageButtons from './shell/ReplayPageButtons.vue';
import RunHeader from './shell/RunHeader.vue';
import StatusMessage from './shell/StatusMessage.vue';
import ViolationBar from './shell/ViolationBar.vue';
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
const why = useWhyPlayerStore();

const nonce = document.querySelector<HTMLMetaElement>('meta[property=csp-nonce]')?.nonce;
/**
 * Falls back to Home if the view needs a run and none is open, because the URL may refer to a deleted run.
 */
const current = computed(() => availableViews.get(view.needsRun && !run.runId ? 'home' : view.name));
const showsRun = computed(() => view.needsRun && run.runId !== null);
/** True for the views that are drawings, which have a tinted background. */
const isCanvas = computed(() => showsRun.value && view.name !== 'summary' && view.name !== 'what-if');

const commands = [
  ...createPlaybackCommands(),
  ...createFollowCommands(),
  ...createLatencyCommands(),
  ...createNoteCommands(),
  ...createDeepLinkCommands(),
  ...createClusterCommands(),
  ...createMembershipCommands(),
  ...createFaultCommands(),
  ...createAppCommands(),
  ...createShareCommands(),
  ...createStartComparisonCommands(),
  ...createForkCommands(),
  ...createWhatIfCommands(),
  ...createLogsCommands(),
  ...createHomeCommands(),
  ...createStorageCommands(),
  ...createTourCommands(),
  ...createGalleryCommands(),
  ...createWhyCommands(),
  ...createRuleCommands(),
  ...createPlanCommands(),
];
const disposers = [
  defineCommands(commands, 'app'),
  listenForShortcuts(window),
  keepFocus(),
  ignoreDoubleClicks(),
  syncUrl(),
  noteOpenedRuns(),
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
    <div class="flex h-full">
      <NavigationRail v-if="HAS_LAB" />
      <div class="flex min-w-0 flex-1 flex-col">
        <TeacherSign v-if="HAS_LAB" />
        <RunHeader v-if="showsRun" />
        <header
          v-else-if="!HAS_LAB"
          class="flex h-11 shrink-0 items-center gap-2 border-b border-line bg-s1 px-2"
        >
          <CommandButton command="go.run" hide-key class="button-bare mr-auto">Back to the run</CommandButton>
          <ReplayPageButtons />
        </header>
        <NoticeBars />
        <ImportBars />
        <RaftGroups v-if="HAS_LAB && view.name === 'summary'" />
        <RunNotices />
        <template v-if="showsRun">
          <AlignmentBar />
          <ChangedRulesBar v-if="view.name !== 'compare'" />
          <ViolationBar v-if="!why.isPlaying" />
        </template>
        <div class="relative flex min-h-0 flex-1">
          <main
            ref="main"
            class="min-w-0 flex-1 outline-none"
            :class="isCanvas ? 'bg-s0' : 'bg-page'"
            tabindex="-1"
          >
            <component :is="why.showsTables ? EndTables : current" />
          </main>
          <ExercisePanel v-if="showsRun && view.name !== 'compare' && !tour.isShown" />
          <TourPanel v-if="HAS_LAB && tour.isShown">
            <WhyConclusion v-if="why.question && tour.isLast" :question="why.question" />
          </TourPanel>
          <OpeningNote v-if="(showsRun || !HAS_LAB) && !run.info && !run.error" />
          <StatusMessage />
        </div>
        <TimeBar v-if="showsRun && view.name !== 'what-if' && !why.showsTables" />
      </div>
    </div>
    <CommandPalette />
    <InjectDialog />
    <PartitionDialog />
    <CommandHistoryDialog />
    <ImageDialog />
    <CompareDialog />
    <SingleRunDialog v-if="HAS_LAB" />
    <ForkDialog />
    <StopAndBeginDialog v-if="HAS_LAB" />
    <LogsDialog />
    <MemberNamesDialog />
    <FreeSpaceDialog v-if="HAS_LAB" />
    <FollowPrompt />
    <NoteDialog />
    <LinkPrompt />
    <DropArea v-if="HAS_LAB" />
    <ShareDialog />
  </ConfigProvider>
</template>
