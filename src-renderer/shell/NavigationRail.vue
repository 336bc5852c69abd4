<script setup lang="ts">
import { CircleQuestionMark, FlaskConical, GraduationCap, House, Network } from '@lucide/vue';
import type { Component } from 'vue';
import { computed } from 'vue';
import { formatShortcut } from '../commands/keys.ts';
import { getCommandShortcut, getCommandAvailability, runCommand } from '../commands/registry.ts';
import { useExperimentsStore } from '../features/experiments/experiments-store.ts';
import { useRunStore } from '../stores/run.ts';
import { useViewStore } from '../stores/view.ts';
import SettingsPopover from './SettingsPopover.vue';
import { useDocumentsStore } from '../stores/documents.ts';

/** The places of the app. The views of the open run are tabs in `RunHeader`. */
const view = useViewStore();
const run = useRunStore();
const experiments = useExperimentsStore();
const documents = useDocumentsStore();

const PLACES: { name: string; title: string; icon: Component }[] = [
  { name: 'home', title: 'Home', icon: House },
  { name: 'exercises', title: 'Learn', icon: GraduationCap },
  { name: 'experiments', title: 'Experiments', icon: FlaskConical },
  { name: 'run', title: 'Run', icon: Network },
  { name: 'help', title: 'Help', icon: CircleQuestionMark },
];
const DOCUMENT_PLACES = { scenario: 'home', exercise: 'exercises', experiment: 'experiments' };
const current = computed(() => {
  if (view.name === 'editor') return DOCUMENT_PLACES[documents.current?.kind ?? 'scenario'];
  if (view.isLearn) return 'exercises';
  if (!view.needsRun) return view.name;
  return run.runId ? 'run' : 'home';
});
const places = computed(() =>
  PLACES.filter(({ name }) => getCommandAvailability(`go.${name}`) === true).map((place) => {
    const key = getCommandShortcut(`go.${place.name}`);
    const name = (place.name === 'run' ? run.summary?.title : undefined) ?? place.title;
    return { ...place, hint: key ? `${name} (${formatShortcut(key)})` : name };
  }),
);
/** Learn opens on the page that the user left, so that it is one click from a trace back to the stages. */
function go(name: string): void {
  // A second click leads from a result back to the questions.
  if (name === 'experiments' && view.name === name) experiments.show('questions');
  void runCommand(`go.${name === 'exercises' ? view.lastOfLearn : name}`);
}
/** In a window that is too low for a label below each icon, only the labels remain. */
const BUTTON =
  'relative flex w-full shrink-0 cursor-pointer flex-col items-center gap-1 rounded-md py-2 text-small tracking-tight text-t2 hover:bg-s2 hover:text-t1 focus-visible:-outline-offset-2 aria-[current]:bg-s3 aria-[current]:text-t1 [@container(height<23rem)]:[&_svg]:hidden';
</script>

<template>
  <nav
    aria-label="Main"
    class="flex w-20.5 shrink-0 flex-col gap-0.5 overflow-x-hidden overflow-y-auto border-r border-line bg-s1 px-1 py-2 [container-type:size]"
  >
    <button
      v-for="place in places"
      :key="place.name"
      type="button"
      :class="[BUTTON, place.name === 'help' && 'mt-auto']"
      :aria-current="current === place.name ? 'page' : undefined"
      :title="place.hint"
      :aria-label="place.title"
      @click="go(place.name)"
    >
      <component :is="place.icon" class="size-5 shrink-0" :stroke-width="1.5" aria-hidden="true" />
      <span>{{ place.title }}</span>
      <span
        v-if="place.name === 'run' && run.live && current !== 'run'"
        class="absolute top-1.5 right-4 size-2 rounded-full bg-ok"
        title="The cluster is running"
      ></span>
    </button>
    <SettingsPopover :button-class="BUTTON" side="right" />
  </nav>
</template>
