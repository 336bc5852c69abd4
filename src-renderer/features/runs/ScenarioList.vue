<script setup lang="ts">
import { computed, ref, useTemplateRef } from 'vue';
import { useConnectionStore } from '../../stores/bridge.ts';
import { useRunsStore } from '../../stores/runs.ts';
import { pluralize } from '../../wording/format.ts';
import { useRunLibraryStore } from './library-store.ts';

const ORDER = [
  'Elections',
  'Ballots',
  'Partitions',
  'Logs',
  'Clients',
  'Disks',
  'Membership',
  'Random',
  'Planted bugs',
];

/**
 * Lists the bundled scenarios and lets the user run their own scenario file. A scenario defines its steps and
 * the expected outcome.
 */
const runs = useRunsStore();
const library = useRunLibraryStore();
const connection = useConnectionStore();
const groups = computed(() => {
  const found = new Map<string, typeof runs.scenarios>();
  for (const scenario of runs.scenarios)
    found.set(scenario.group, [...(found.get(scenario.group) ?? []), scenario]);
  return [...found].sort(([one], [other]) => ORDER.indexOf(one) - ORDER.indexOf(other));
});
const stopsAtFinding = ref(false);
const error = computed(() => (library.error?.task === 'scenario' ? library.error.text : null));
const field = useTemplateRef('field');
const lists = useTemplateRef('lists');

function goTo(group: string): void {
  const list = lists.value?.find(({ ariaLabel }) => ariaLabel === group);
  list?.scrollIntoView();
  list?.querySelector('summary')?.focus();
}

function onChosen(): void {
  const file = field.value?.files?.[0];
  if (file) void library.openFile(file, stopsAtFinding.value);
  if (field.value) field.value.value = '';
}
</script>

<template>
  <section v-if="runs.scenarios.length > 0" class="px-4 py-3" aria-labelledby="scenarios">
    <div class="mb-2 flex items-center justify-between gap-3">
      <h2 id="scenarios" class="text-title font-semibold">Scenarios</h2>
      <button
        type="button"
        class="button"
        title="Run your own scenario file. You can also drop it anywhere on this window."
        :disabled="library.busy !== null || connection.state === 'lost'"
        @click="field?.click()"
      >
        Run a file…
      </button>
      <input
        ref="field"
        type="file"
        accept=".yaml,.yml"
        class="hidden"
        aria-label="Scenario file"
        tabindex="-1"
        @change="onChosen"
      />
    </div>
    <label class="flex cursor-pointer items-center gap-1.5 text-t2">
      <input v-model="stopsAtFinding" type="checkbox" class="accent-(--accent)" />
      Freeze the cluster at the first finding
    </label>
    <p v-if="error" role="alert" class="mb-2 border-l-2 border-fault pl-3 text-fault">{{ error }}</p>
    <div class="mt-2 flex flex-wrap gap-1" role="group" aria-label="Go to a group of scenarios">
      <button v-for="[group] in groups" :key="group" type="button" class="chip" @click="goTo(group)">
        {{ group }}
      </button>
    </div>
    <ul v-for="[group, scenarios] in groups" :key="group" ref="lists" :aria-label="group">
      <li class="mt-3 mb-1 font-semibold" aria-hidden="true">{{ group }}</li>
      <li
        v-for="scenario in scenarios"
        :key="scenario.name"
        class="flex items-start justify-between gap-3 border-t border-line py-1"
      >
        <details class="min-w-0 flex-1">
          <summary class="cursor-pointer py-1">{{ scenario.title }}</summary>
          <p class="mt-1 text-t2">{{ scenario.description }}</p>
          <p class="mono mt-1 text-t3">{{ pluralize(scenario.nodes, 'node') }} · {{ scenario.profile }}</p>
        </details>
        <button
          type="button"
          class="button shrink-0"
          :disabled="library.busy !== null || connection.state === 'lost'"
          :aria-label="`Run ${scenario.title}`"
          @click="library.startScenario(scenario.name, stopsAtFinding)"
        >
          Run
        </button>
      </li>
    </ul>
  </section>
</template>
