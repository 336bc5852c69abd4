<script setup lang="ts">
import { onMounted, useTemplateRef } from 'vue';
import CommandButton from '../../components/CommandButton.vue';
import CrashPicture from './CrashPicture.vue';
import { useRunLibraryStore } from './library-store.ts';
import OpenTrace from './OpenTrace.vue';

/**
 * The welcome screen that replaces the empty run list. It introduces Quorum Lab and offers the first steps.
 */
const library = useRunLibraryStore();
const buttons = useTemplateRef('buttons');

// Focus the first button so that Enter opens the sample, unless something else already has the focus.
onMounted(() => {
  if (document.activeElement === document.body) buttons.value?.querySelector('button')?.focus();
});
</script>

<template>
  <div class="px-4 py-6">
    <div class="max-w-xl">
      <h2 id="home-traces" class="mb-2 text-large font-semibold">
        Watch a cluster lose its leader and recover
      </h2>
      <p id="first-run" class="mb-5 text-t2">
        Quorum Lab runs real Raft and Paxos clusters on this machine and records everything they do. In the
        sample recording, the leader of five nodes is killed and the others elect a new one. Watch it, then
        start your own cluster and break it.
      </p>
      <div ref="buttons" class="mb-6 flex flex-wrap gap-2" role="group" aria-label="First steps">
        <CommandButton command="run.sample" class="button-primary" aria-describedby="first-run">
          {{ library.busy === 'sample' ? 'Opening…' : 'Watch a leader crash' }}
        </CommandButton>
        <CommandButton command="run.start">
          {{ library.busy === 'start' ? 'Starting the cluster…' : 'Start a cluster' }}
        </CommandButton>
        <CommandButton command="go.exercises" hide-key>Do an exercise</CommandButton>
        <OpenTrace />
      </div>
      <CrashPicture />
    </div>
  </div>
</template>
