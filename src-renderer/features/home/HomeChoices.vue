<script setup lang="ts">
import { FlaskConical, Folder, GraduationCap, Waypoints } from '@lucide/vue';
import { onMounted, useTemplateRef } from 'vue';
import { runCommand } from '../../commands/registry.ts';
import CommandButton from '../../components/CommandButton.vue';
import { useViewStore } from '../../stores/view.ts';
import { useCourseStore } from '../exercises/course-store.ts';
import { useRunLibraryStore } from '../runs/library-store.ts';
import OpenTrace from '../runs/OpenTrace.vue';
import { useTourStore } from '../tour/tour-store.ts';
import HomeChoice from './HomeChoice.vue';

/** One choice for each of the four uses of the lab. */
const props = defineProps<{ isFirstRun: boolean }>();
const library = useRunLibraryStore();
const course = useCourseStore();
const view = useViewStore();
const tour = useTourStore();
const choices = useTemplateRef('choices');

// Focus the first button so that Enter starts the tour, unless something else already has the focus.
onMounted(() => {
  if (props.isFirstRun && document.activeElement === document.body)
    choices.value?.querySelector('button')?.focus({ preventScroll: true });
});
</script>

<template>
  <div
    ref="choices"
    class="grid grid-cols-2 gap-x-8 gap-y-6 @3xl:grid-cols-4"
    role="group"
    aria-label="First steps"
  >
    <HomeChoice
      :icon="GraduationCap"
      title="Learn Raft and Paxos"
      about="A five-minute tour, then exercises on a real cluster."
    >
      <button
        v-if="tour.canContinue"
        type="button"
        class="button button-primary"
        @click="tour.goTo(tour.index)"
      >
        Continue at step {{ tour.index + 1 }} of {{ tour.tour?.steps.length }}
      </button>
      <button
        v-else-if="!course.suggestsTour"
        type="button"
        class="button button-primary"
        @click="view.show('exercises')"
      >
        Continue the course
      </button>
      <CommandButton v-else command="run.tour" class="button-primary" hide-key>
        {{ library.busy === 'tour' ? 'Opening…' : 'Take the tour' }}
      </CommandButton>
    </HomeChoice>
    <HomeChoice
      v-if="library.running"
      :icon="Waypoints"
      title="A cluster is running"
      :about="`Stop “${library.running.title}” before you start another cluster.`"
    >
      <button
        type="button"
        class="button"
        aria-label="Return to the running cluster"
        @click="library.open(library.running.runId)"
      >
        Return
      </button>
      <button type="button" class="link" aria-label="Stop the running cluster" @click="library.stop()">
        {{ library.busy === 'stop' ? 'Stopping…' : 'Stop' }}
      </button>
    </HomeChoice>
    <HomeChoice
      v-else
      :icon="Waypoints"
      title="Start a cluster"
      about="Five real processes that you can kill, pause and partition."
    >
      <CommandButton command="run.start" label="Start a cluster" hide-key>
        {{ library.busy === 'start' ? 'Starting…' : 'Start' }}
      </CommandButton>
      <button type="button" class="link" @click="runCommand('run.new')">Options</button>
    </HomeChoice>
    <HomeChoice
      :icon="Folder"
      title="Investigate an incident"
      about="Paste or drop server logs, or a trace, to see what happened."
    >
      <OpenTrace />
      <button type="button" class="link" @click="runCommand('run.incident')">
        {{ library.busy === 'sample' ? 'Opening…' : 'Sample' }}
      </button>
    </HomeChoice>
    <HomeChoice
      :icon="FlaskConical"
      title="Run an experiment"
      about="Measure failovers, and compare timeouts or protocols."
    >
      <CommandButton command="go.experiments" label="Choose an experiment" hide-key>Choose</CommandButton>
    </HomeChoice>
  </div>
</template>
