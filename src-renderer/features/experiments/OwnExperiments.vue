<script setup lang="ts">
import { computed } from 'vue';
import CommandButton from '../../components/CommandButton.vue';
import { useExperimentsStore } from './experiments-store.ts';
import RunExperimentForm from './RunExperimentForm.vue';
import { useDocumentsStore } from '../../stores/documents.ts';
import ErrorMessage from '../../components/ErrorMessage.vue';

/** Chooses, adds and runs the user's experiment files. */
const experiments = useExperimentsStore();
const documents = useDocumentsStore();
const builtIn = computed(() => experiments.experiments.filter(({ isOwn }) => !isOwn));
/** The error in the last opened file or in the selected experiment. */
const flaw = computed(() => experiments.fileError ?? experiments.chosen?.flaw ?? null);
</script>

<template>
  <div class="grid max-w-2xl gap-4">
    <p class="text-t2">
      An experiment is a YAML file with a scenario, the parameters to vary and the metrics to measure. Write
      one, open one, or drop one on this window.
    </p>
    <div class="flex flex-wrap gap-2">
      <select
        v-if="experiments.chosen"
        class="field min-w-0 flex-1"
        aria-label="Experiment"
        :value="experiments.chosen.name"
        @change="experiments.choose(($event.target as HTMLSelectElement).value)"
      >
        <option v-for="one in experiments.own" :key="one.name" :value="one.name">
          {{ one.title
          }}{{
            experiments.own.some((other) => other !== one && other.title === one.title)
              ? ` (${one.name})`
              : ''
          }}
        </option>
      </select>
      <button
        v-if="experiments.chosen"
        type="button"
        class="button"
        @click="documents.open({ kind: 'experiment', name: experiments.chosen.name, isBuiltIn: false })"
      >
        Edit
      </button>
      <CommandButton command="editor.new-experiment" :class="!experiments.chosen && 'button-primary'"
        >New experiment</CommandButton
      >
      <CommandButton command="experiments.file">Open a file…</CommandButton>
    </div>
    <ErrorMessage v-if="flaw" class="error-text" :text="flaw" />
    <RunExperimentForm v-if="experiments.chosen?.flaw === null" :experiment="experiments.chosen" />
    <details>
      <summary class="cursor-pointer text-t2">Start from a built-in experiment</summary>
      <ul class="mt-1 grid gap-1 pl-4">
        <li v-for="{ name, title } in builtIn" :key="name">
          <button
            type="button"
            class="link"
            @click="documents.open({ kind: 'experiment', name, isBuiltIn: true })"
          >
            {{ title }}
          </button>
        </li>
      </ul>
    </details>
  </div>
</template>
