<script setup lang="ts">
import { computed, onUnmounted, useTemplateRef } from 'vue';
import { defineCommand } from '../../commands/registry.ts';
import CommandButton from '../../components/CommandButton.vue';
import { useExperimentsStore } from './experiments-store.ts';

/** Selects the experiment to run, either a built-in one or a user's file. */
const experiments = useExperimentsStore();
const field = useTemplateRef('field');
const shipped = computed(() => experiments.experiments.filter(({ isOwn }) => !isOwn));
const own = computed(() => experiments.experiments.filter(({ isOwn }) => isOwn));
/** The error in the last opened file or in the selected experiment. */
const flaw = computed(() => experiments.fileError ?? experiments.chosen?.flaw ?? null);

function onFile(): void {
  const file = field.value?.files?.[0];
  if (file) void experiments.addFile(file);
  // Reset the input so that the same file can be selected again after it has been fixed.
  if (field.value) field.value.value = '';
}

onUnmounted(
  defineCommand({
    id: 'experiments.file',
    title: 'Experiments: open a file',
    group: 'View',
    keys: [],
    run: () => field.value?.click(),
  }),
);
</script>

<template>
  <label class="grid gap-1">
    <span class="text-t2">Experiment</span>
    <select
      v-model="experiments.chosenName"
      class="field"
      aria-label="Experiment"
      @change="experiments.fileError = null"
    >
      <optgroup v-if="own.length > 0" label="Your own">
        <option v-for="one in own" :key="one.name" :value="one.name">{{ one.title }}</option>
      </optgroup>
      <optgroup label="Built-in">
        <option v-for="one in shipped" :key="one.name" :value="one.name">{{ one.title }}</option>
      </optgroup>
    </select>
  </label>
  <div class="flex flex-wrap gap-2">
    <CommandButton command="experiments.file" title="Or drop it anywhere on this window">
      Open a file…
    </CommandButton>
    <button
      v-if="experiments.chosen?.isOwn"
      type="button"
      class="button button-bare"
      title="Removes it from this list. Your file and its results are kept."
      @click="experiments.remove(experiments.chosen.name)"
    >
      Remove
    </button>
    <input
      ref="field"
      type="file"
      accept=".yaml,.yml"
      class="hidden"
      aria-label="Experiment file"
      tabindex="-1"
      @change="onFile"
    />
  </div>
  <p v-if="flaw" role="alert" class="border-l-2 border-fault pl-3 wrap-anywhere text-fault">{{ flaw }}</p>
  <p v-if="experiments.chosen?.description" class="text-t2">{{ experiments.chosen.description }}</p>
</template>
