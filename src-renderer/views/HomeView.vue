<script setup lang="ts">
import { computed, ref } from 'vue';
import CommandButton from '../components/CommandButton.vue';
import { useCompareStore } from '../features/compare/compare-store.ts';
import DataFolder from '../features/runs/DataFolder.vue';
import FirstRun from '../features/runs/FirstRun.vue';
import { useRunLibraryStore } from '../features/runs/library-store.ts';
import NewClusterForm from '../features/runs/NewClusterForm.vue';
import OpenTrace from '../features/runs/OpenTrace.vue';
import RunsTable from '../features/runs/RunsTable.vue';
import ScenarioList from '../features/runs/ScenarioList.vue';
import { useRunsStore } from '../stores/runs.ts';
import { getErrorMessage } from '../wording/format.ts';

/** The Home view: the recorded runs, and the forms for starting a cluster or a scenario. */
const runs = useRunsStore();
const library = useRunLibraryStore();
const compare = useCompareStore();
const wanted = ref('');
const choicesError = ref<string | null>(null);

runs.loadChoices().catch((cause: unknown) => {
  choicesError.value = getErrorMessage(cause);
});

const firstRun = computed(() => runs.loaded && runs.runs.length === 0);
const tableError = computed(() => {
  const failed = library.error;
  return failed && failed.task !== 'start' && failed.task !== 'scenario' ? failed.text : null;
});
</script>

<template>
  <div class="flex h-full min-h-0 max-[760px]:flex-col max-[760px]:overflow-y-auto">
    <section
      class="flex min-h-0 min-w-0 flex-1 flex-col max-[760px]:min-h-72 max-[760px]:flex-none"
      aria-labelledby="home-traces"
    >
      <div
        v-if="!firstRun"
        class="flex min-h-11 shrink-0 flex-wrap items-center justify-between gap-3 px-4 py-2"
      >
        <h2 id="home-traces" class="text-title font-semibold">Recent traces</h2>
        <div class="flex flex-wrap items-center gap-2">
          <input
            v-if="runs.runs.length > 1"
            v-model="wanted"
            type="search"
            class="field w-40"
            placeholder="Find a run"
            aria-label="Find a run"
            title="Search by name, protocol, profile or status"
            @keydown.escape="wanted = ''"
          />
          <CommandButton v-if="compare.chosen.length > 0" command="run.compare">
            {{ compare.chosen.length === 2 ? 'Compare selected runs' : 'Compare: select one more' }}
          </CommandButton>
          <CommandButton command="run.sample">Watch the sample</CommandButton>
          <OpenTrace />
        </div>
      </div>
      <p
        v-if="tableError"
        role="alert"
        class="mx-4 mb-2 flex items-center justify-between gap-3 border-l-2 border-fault pl-3 text-fault"
        :class="firstRun && 'mt-4'"
      >
        {{ tableError }}
        <button type="button" class="button !min-h-6" @click="library.dismiss()">Dismiss</button>
      </p>
      <FirstRun v-if="firstRun" class="flex-1 overflow-y-auto" />
      <RunsTable
        v-else-if="runs.loaded"
        :wanted="runs.runs.length > 1 ? wanted : ''"
        class="min-h-0 flex-1"
      />
      <p v-else class="flex-1 px-4 py-6 text-t2">Loading runs…</p>
      <DataFolder />
    </section>
    <div
      class="w-72 shrink-0 overflow-y-auto border-l border-line bg-s1 max-[760px]:w-full min-[1100px]:w-88"
      tabindex="-1"
    >
      <p v-if="choicesError" role="alert" class="px-4 pt-3 text-fault">{{ choicesError }}</p>
      <NewClusterForm />
      <ScenarioList />
    </div>
  </div>
</template>
