<script setup lang="ts">
import { computed, watchEffect } from 'vue';
import { formatShortcut } from '../commands/keys.ts';
import { getCommandShortcut, runCommand } from '../commands/registry.ts';
import { useChecksStore } from '../features/checks/checks-store.ts';
import { useRunStore } from '../stores/run.ts';
import { useViewStore, VIEW_TITLES, type ViewName } from '../stores/view.ts';
import { availableViews } from '../views/available.ts';

/**
 * The views that the open run supports. Any other view gets a tab at the end when it is first shown, and Checks
 * also at the first violation. Such a tab stays until another run is opened.
 */
const run = useRunStore();
const view = useViewStore();
const checks = useChecksStore();

const TABS: readonly ViewName[] = ['summary', 'ranges', 'cluster', 'timeline', 'latency', 'what-if'];

function isSupported(name: ViewName): boolean {
  if (name === 'ranges') return run.info?.groups !== undefined;
  if (name === 'what-if') return !run.live;
  return name !== 'cluster' || run.info === null || run.live || run.nodes.length > 0;
}

watchEffect(() => {
  if (view.isGuided || view.lessonTabs !== null || !view.needsRun) return;
  const { runId, names } = view.addedTabs;
  const kept = runId === run.runId ? names : [];
  const wanted: ViewName[] = checks.violations > 0 ? ['checks', view.name] : [view.name];
  const all = [...new Set([...kept, ...wanted.filter((name) => !TABS.includes(name))])];
  if (runId !== run.runId || all.length > kept.length) view.addedTabs = { runId: run.runId, names: all };
});

const tabs = computed(() => {
  const usual = [...TABS.filter(isSupported), ...view.addedTabs.names];
  const offered = (view.isGuided ? [] : (view.lessonTabs ?? usual)).filter((name) =>
    availableViews.has(name),
  );
  return (offered.includes(view.name) ? offered : [...offered, view.name]).map((name) => {
    const key = getCommandShortcut(`go.${name}`);
    return { name, hint: key && `${VIEW_TITLES[name]} (${formatShortcut(key)})` };
  });
});
</script>

<template>
  <nav aria-label="Views of the run" class="ml-2 flex h-11 shrink-0 max-sm:overflow-x-auto">
    <button
      v-for="{ name, hint } in tabs"
      :key="name"
      type="button"
      class="cursor-pointer border-y-2 border-transparent px-3 font-medium whitespace-nowrap max-sm:px-2 text-t2 hover:text-t1 focus-visible:-outline-offset-4 aria-[current]:border-b-accent aria-[current]:text-t1"
      :aria-current="view.name === name ? 'page' : undefined"
      :title="hint"
      @click="runCommand(`go.${name}`)"
    >
      {{ VIEW_TITLES[name] }}
    </button>
  </nav>
</template>
