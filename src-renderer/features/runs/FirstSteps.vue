<script setup lang="ts">
import { Play } from '@lucide/vue';
import { onMounted, useTemplateRef } from 'vue';
import CommandButton from '../../components/CommandButton.vue';
import { useTourStore } from '../tour/tour-store.ts';
import { useRunLibraryStore } from './library-store.ts';
import OpenTrace from './OpenTrace.vue';

/** The top of Home, which offers the tour. Before the first run, it also introduces Quorum Lab. */
const props = defineProps<{ isFirstRun: boolean }>();
const library = useRunLibraryStore();
const tour = useTourStore();
const buttons = useTemplateRef('buttons');

// Focus the first button so that Enter starts the tour, unless something else already has the focus.
onMounted(() => {
  if (props.isFirstRun && document.activeElement === document.body)
    buttons.value?.querySelector('button')?.focus();
});
</script>

<template>
  <div class="border-b border-line px-4" :class="isFirstRun ? 'py-6' : 'py-3'">
    <template v-if="isFirstRun">
      <h2 class="mb-2 text-large font-semibold">See how five servers agree, even when some fail</h2>
      <p class="mb-4 max-w-2xl text-[0.9375rem]/6 text-t2">
        Quorum Lab runs real clusters on this computer, and lets you break them. New to Raft and Paxos? The
        tour explains both step by step on a recording. You need no prior knowledge.
      </p>
    </template>
    <div ref="buttons" class="flex flex-wrap items-center gap-2" role="group" aria-label="First steps">
      <button v-if="tour.tour" type="button" class="button button-primary" @click="tour.goTo(tour.index)">
        Continue at step {{ tour.index + 1 }} of {{ tour.tour.steps.length }}
      </button>
      <CommandButton
        command="run.tour"
        :class="[!tour.tour && 'button-primary', isFirstRun && 'mr-2 !min-h-10 !px-4 text-title']"
      >
        <Play class="size-4" :stroke-width="2" aria-hidden="true" />
        {{ library.busy === 'tour' ? 'Opening the tour…' : 'Take the five-minute tour' }}
      </CommandButton>
      <CommandButton command="go.exercises" hide-key>Do an exercise</CommandButton>
      <template v-if="isFirstRun">
        <CommandButton command="run.start">
          {{ library.busy === 'start' ? 'Starting the cluster…' : 'Start a cluster' }}
        </CommandButton>
        <OpenTrace />
      </template>
    </div>
  </div>
</template>
