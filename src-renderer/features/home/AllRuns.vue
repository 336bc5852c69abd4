<script setup lang="ts">
import CommandButton from '../../components/CommandButton.vue';
import { useRunsStore } from '../../stores/runs.ts';
import { useCompareStore } from '../compare/compare-store.ts';
import DataFolder from '../runs/DataFolder.vue';
import LibraryError from '../runs/LibraryError.vue';
import OpenTrace from '../runs/OpenTrace.vue';
import RunsTable from '../runs/RunsTable.vue';
import { usePageParam } from '../../stores/place/page-params.ts';

/** The page that lists every run, to find, compare, rename or delete them. */
const runs = useRunsStore();
const compare = useCompareStore();
const wanted = usePageParam('home', 'search', '');
</script>

<template>
  <section class="grid grid-cols-1 gap-3" aria-labelledby="all-runs">
    <div class="flex flex-wrap items-center gap-2">
      <h1 id="all-runs" class="mr-auto text-large font-semibold">All runs</h1>
      <CommandButton v-if="compare.chosen.length > 0" command="run.compare" class="button-primary" hide-key>
        {{ compare.chosen.length === 2 ? 'Compare selected runs' : 'Compare: select one more' }}
      </CommandButton>
      <input
        v-if="runs.runs.length > 1"
        v-model="wanted"
        type="search"
        class="field w-48"
        placeholder="Find a run"
        aria-label="Find a run"
        title="Search by name, result, system, protocol, profile or status"
        @keydown.escape="wanted = ''"
      />
      <CommandButton command="storage.free">Free up space…</CommandButton>
      <OpenTrace />
    </div>
    <DataFolder />
    <LibraryError />
    <RunsTable v-if="runs.runs.length > 0" :wanted="runs.runs.length > 1 ? wanted : ''" />
    <p v-else-if="runs.loaded" class="flex flex-wrap items-center gap-3 py-4 text-t2">
      There are no runs yet.
      <CommandButton command="run.start" hide-key>Start a cluster</CommandButton>
    </p>
  </section>
</template>
