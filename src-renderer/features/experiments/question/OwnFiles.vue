<script setup lang="ts">
import CommandButton from '../../../components/CommandButton.vue';
import { useExperimentsStore } from '../experiments-store.ts';

/** Lists the user's experiment files, including those that the question form wrote. */
const experiments = useExperimentsStore();
</script>

<template>
  <section aria-labelledby="own-experiments">
    <div class="flex flex-wrap items-center gap-3">
      <h2 id="own-experiments" class="mr-auto font-semibold text-t2">Your experiment files</h2>
      <CommandButton command="editor.new-experiment">New experiment</CommandButton>
      <CommandButton command="experiments.file">Open a file…</CommandButton>
    </div>
    <ul v-if="experiments.own.length > 0" class="mt-1 grid gap-1">
      <li v-for="{ name, title } in experiments.own" :key="name" class="wrap-anywhere">
        <button type="button" class="link text-left" @click="experiments.showOwn(name)">{{ title }}</button>
        <span class="mono ml-2 text-t3">{{ name }}</span>
      </li>
    </ul>
    <p v-else class="text-t2">Each question that you run is saved here, as a file that you can edit.</p>
  </section>
</template>
