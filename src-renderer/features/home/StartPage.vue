<script setup lang="ts">
import { useIntervalFn } from '@vueuse/core';
import { computed, onMounted, onUnmounted, shallowRef } from 'vue';
import { useRunStore } from '../../stores/run.ts';
import { useRunsStore } from '../../stores/runs.ts';
import { useViewStore } from '../../stores/view.ts';
import ClusterPreview from '../cluster/picture/ClusterPreview.vue';
import LibraryError from '../runs/LibraryError.vue';
import { useRunLibraryStore } from '../runs/library-store.ts';
import { describeResult, formatLastUse, selectRecentRuns } from '../runs/recent-runs.ts';
import LargeFolderNote from '../storage/LargeFolderNote.vue';
import { useSummaryStore } from '../summary/summary-store.ts';
import { useHomeStore } from './home-store.ts';
import HomeChoices from './HomeChoices.vue';
import HomeList, { type HomeListRow } from './HomeList.vue';

/** The first page of Home: what the lab is, its four uses, and a few runs and scenarios. */
const runs = useRunsStore();
const library = useRunLibraryStore();
const home = useHomeStore();

/** The scenarios to try first, by name, each with a description that fits on one line. */
const FEATURED: Readonly<Record<string, string>> = {
  'leader-crash': 'The leader is killed under load.',
  'partition-and-heal': 'The leader and one follower are cut off.',
  bridge: 'Broken links cause endless elections, although every node is running.',
};

// A run that ended in another view has no result yet, so load its summary. In an exercise, that could be a hint.
const run = useRunStore();
const view = useViewStore();
const summary = useSummaryStore();
onMounted(() => {
  summary.isShown = !run.live && run.summary?.headline === undefined && view.lessonTabs === null;
});
onUnmounted(() => {
  if (view.name !== 'summary') summary.isShown = false;
});

const now = shallowRef(new Date());
useIntervalFn(() => (now.value = new Date()), 30_000);
const recent = computed(() =>
  selectRecentRuns(runs.runs).map((one): HomeListRow => ({
    id: one.runId,
    title: one.title,
    about: describeResult(one),
    aside: formatLastUse(one, now.value),
  })),
);
const scenarios = computed(() =>
  Object.entries(FEATURED).flatMap(([id, about]): HomeListRow[] =>
    runs.scenarios.filter(({ name }) => name === id).map(({ title }) => ({ id, title, about, aside: 'Run' })),
  ),
);
</script>

<template>
  <div class="grid gap-7">
    <div class="grid items-center gap-x-10 gap-y-5 @2xl:grid-cols-[1fr_45%]">
      <div>
        <h1 class="text-[1.75rem]/[1.2] font-bold tracking-tight @4xl:text-[2.25rem]">
          Run a real cluster.<br />
          Break it. See why.
        </h1>
        <p class="mt-3 max-w-[26rem] text-[0.9375rem]/[1.375rem] text-t2">
          Quorum Lab records every message between Raft and Paxos nodes, so you can replay any failure step by
          step.
        </p>
      </div>
      <div class="hidden aspect-[500/290] overflow-hidden rounded-xl bg-s2 @2xl:block">
        <ClusterPreview />
      </div>
    </div>
    <template v-if="runs.loaded">
      <HomeChoices :is-first-run="runs.runs.length === 0" />
      <LibraryError v-if="home.page === 'start'" />
      <div class="grid gap-x-14 gap-y-6 @2xl:grid-cols-2">
        <HomeList
          title="Recent"
          all="All runs"
          command="go.runs"
          verb="Open"
          :rows="recent"
          @choose="library.open"
        >
          <p class="py-3 text-t2">
            Every run that you start or open is saved automatically and appears here.
          </p>
        </HomeList>
        <HomeList
          title="Scenarios"
          all="All scenarios"
          command="go.scenarios"
          verb="Run"
          :rows="scenarios"
          @choose="library.startScenario($event, {})"
        />
      </div>
      <LargeFolderNote />
    </template>
  </div>
</template>
