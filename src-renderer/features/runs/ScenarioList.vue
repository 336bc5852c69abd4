<script setup lang="ts">
import { computed, ref, useTemplateRef, watch } from 'vue';
import {
  isUserProgram,
  PROTOCOL_IDS,
  PROTOCOL_INFO,
  type ProtocolId,
  type ScenarioSummary,
} from '../../../src-main/api/index.ts';
import FileInput from '../../components/FileInput.vue';
import { useBridge, useConnectionStore } from '../../stores/bridge.ts';
import { useRunsStore } from '../../stores/runs.ts';
import { formatError, pluralize, uncapitalize } from '../../../src-main/explain/wording/format.ts';
import { formatSystemChoice } from '../../../src-main/explain/wording/systems.ts';
import { useQuestionsStore } from '../why/questions-store.ts';
import { useRunLibraryStore } from './library-store.ts';
import LibraryError from './LibraryError.vue';
import ProgramField from '../../components/ProgramField.vue';
import RunningNote from './RunningNote.vue';
import { findScenarioGroups, PLANTED_BUGS, QUESTIONS, splitFirstSentence } from './scenario-search.ts';
import CommandButton from '../../components/CommandButton.vue';
import { useDocumentsStore } from '../../stores/documents.ts';
import ErrorMessage from '../../components/ErrorMessage.vue';
import { usePageParam } from '../../stores/place/page-params.ts';

/**
 * Lists the user's scenarios and the bundled ones, to run or to open. A scenario defines its steps and
 * the expected outcome.
 */
const runs = useRunsStore();
const library = useRunLibraryStore();
const connection = useConnectionStore();
const documents = useDocumentsStore();
const questions = useQuestionsStore();
const search = usePageParam('home', 'search', '');
const protocol = ref<ProtocolId | null>(null);
/** The only group to list, or null for all groups. */
const chosenGroup = usePageParam('home', 'group', null);
/** The system to run the scenarios on, or null for the one that each scenario names. */
const systemId = ref<string | null>(null);
/** Why a scenario cannot run on the chosen system, by name. */
const unsupported = ref<Record<string, string>>({});
const listError = ref<string | null>(null);
const bridge = useBridge();
watch(systemId, async (system) => {
  unsupported.value = {};
  listError.value = null;
  if (system === null) return;
  try {
    const { reasons } = await bridge.call('listUnsupportedScenarios', { system });
    if (systemId.value === system) unsupported.value = reasons;
  } catch (cause) {
    listError.value = formatError(cause);
  }
});
const showsUnsupported = ref(false);
const unsupportedCount = computed(
  () => runs.scenarios.filter(({ name }) => name in unsupported.value).length,
);
const listed = computed(() =>
  runs.scenarios
    .filter(
      ({ system, isOwn }) =>
        isOwn === true || needsProgram.value === true || !isUserProgram({ id: system ?? '' }),
    )
    .filter(({ name }) => showsUnsupported.value || unsupported.value[name] === undefined),
);
const found = computed(() => findScenarioGroups(listed.value, search.value, protocol.value));
/** A chosen group is ignored while the search matches none of its scenarios. */
const shownGroup = computed({
  get: () => found.value.find(({ name }) => name === chosenGroup.value)?.name ?? null,
  set: (name) => (chosenGroup.value = name),
});
const groups = computed(() => found.value.filter(({ name }) => name === (shownGroup.value ?? name)));
/** The large and the specialised groups, which are listed only on request, each with the noun for one of its scenarios. */
const FOLDED: ReadonlyMap<string, string> = new Map([
  [QUESTIONS, 'question'],
  ['Incidents', 'scenario'],
  ['Real systems', 'scenario'],
  [PLANTED_BUGS, 'planted bug'],
]);
const isFolded = (group: string): boolean =>
  FOLDED.has(group) && shownGroup.value === null && search.value.trim() === '';
const stopsAtFinding = ref(false);
const noFreezing = computed(() => connection.capabilities?.systemAbilities?.[systemId.value ?? '']?.stepping);
const needsProgram = computed(() => runs.systems.find(({ id }) => id === systemId.value)?.needsProgram);
const program = computed(() => runs.requestProgram(systemId.value));
const isBlocked = computed(() => library.obstacle !== null || library.running !== null || !program.value);
const how = computed(() => ({
  stopAtFinding: stopsAtFinding.value && noFreezing.value === undefined,
  ...(systemId.value === null ? {} : { system: systemId.value }),
  ...program.value,
}));
const field = useTemplateRef('field');

function systemOf(scenario: ScenarioSummary): (typeof runs.systems)[number] | undefined {
  return runs.systems.find(({ id }) => id === (systemId.value ?? scenario.system));
}

/** Returns why a scenario cannot be started, or undefined if it can. */
function obstacleOf(scenario: ScenarioSummary): string | undefined {
  return unsupported.value[scenario.name] ?? systemOf(scenario)?.missing;
}

function implementationOf(scenario: ScenarioSummary): string {
  const system = systemOf(scenario);
  return system?.protocol && !unsupported.value[scenario.name]
    ? system.name
    : PROTOCOL_INFO[scenario.protocol].name;
}

function openInEditor(name: string, isOwn = false): void {
  documents.open({ kind: 'scenario', name, isBuiltIn: !isOwn });
}

function clearSearch(): void {
  search.value = '';
  protocol.value = null;
}
</script>

<template>
  <section aria-labelledby="scenarios">
    <div class="mb-2 flex flex-wrap items-center gap-2">
      <h1 id="scenarios" class="mr-auto text-large font-semibold">All scenarios</h1>
      <input
        v-model="search"
        type="search"
        class="field w-40"
        placeholder="Find a scenario"
        aria-label="Find a scenario"
        @keydown.escape="search = ''"
      />
      <select v-model="shownGroup" class="field" aria-label="Group of scenarios">
        <option :value="null">All groups</option>
        <option v-for="{ name } in found" :key="name" :value="name">{{ name }}</option>
      </select>
      <select v-model="protocol" class="field" aria-label="Filter scenarios">
        <option :value="null">All protocols</option>
        <option v-for="id in PROTOCOL_IDS" :key="id" :value="id">{{ PROTOCOL_INFO[id].name }}</option>
      </select>
      <button
        type="button"
        class="button"
        title="Run your own scenario file. You can also drop it anywhere on this window."
        :disabled="isBlocked"
        @click="field?.click()"
      >
        Run a file…
      </button>
      <CommandButton command="editor.new-scenario">New scenario</CommandButton>
      <FileInput
        ref="field"
        accept=".yaml,.yml"
        aria-label="Scenario file"
        @choose="library.openFile($event[0], how)"
      />
    </div>
    <div class="flex flex-wrap items-center gap-x-4 gap-y-1 text-t2">
      <p class="mr-auto">A scenario starts a cluster and injects faults while you watch.</p>
      <label class="flex items-center gap-1.5">
        Run on
        <select v-model="systemId" class="field text-t1">
          <option :value="null">The scenario’s default</option>
          <option
            v-for="it in runs.systems"
            :key="it.id"
            :value="it.id"
            :disabled="it.missing !== undefined"
            :title="it.missing"
          >
            {{ formatSystemChoice(it) }}
          </option>
        </select>
      </label>
      <label
        class="flex cursor-pointer items-center gap-1.5"
        :title="noFreezing && `This system cannot be frozen, because ${noFreezing}.`"
      >
        <input
          v-model="stopsAtFinding"
          type="checkbox"
          class="accent-(--accent)"
          :disabled="noFreezing !== undefined"
        />
        Freeze the cluster at the first violation
      </label>
    </div>
    <ProgramField v-if="needsProgram" class="mt-1" />
    <label v-if="unsupportedCount > 0" class="mt-1 flex cursor-pointer items-center gap-1.5 text-t2">
      <input v-model="showsUnsupported" type="checkbox" class="accent-(--accent)" />
      Show the {{ pluralize(unsupportedCount, 'scenario') }} that this system cannot run
    </label>
    <ErrorMessage v-if="listError" class="error-text mt-2" :text="listError" />
    <LibraryError class="mt-2" />
    <RunningNote class="mt-2" />
    <p v-if="found.length === 0 && runs.scenarios.length > 0" class="flex items-center gap-3 py-4 text-t2">
      No scenario matches your search.
      <button type="button" class="button" @click="clearSearch">Show all scenarios</button>
    </p>
    <p
      v-for="{ name, problem } in runs.invalidScenarios"
      :key="name"
      class="mt-3 flex items-center justify-between gap-3 border-l-2 border-fault pl-3"
      :title="problem"
    >
      Your scenario “{{ name }}” has an error, so it cannot run.
      <button type="button" class="button" :aria-label="`Edit ${name}`" @click="openInEditor(name, true)">
        Edit
      </button>
    </p>
    <template v-for="{ name, about, scenarios } in groups" :key="name">
      <div class="mt-5 mb-1.5 flex flex-wrap gap-x-2">
        <h2 class="font-semibold">{{ name }}</h2>
        <p class="text-t2">{{ about }}</p>
      </div>
      <button v-if="isFolded(name)" type="button" class="link" @click="shownGroup = name">
        Show {{ pluralize(scenarios.length, FOLDED.get(name) ?? 'scenario') }}
      </button>
      <ul v-else class="grid gap-x-8 @3xl:grid-cols-2" :aria-label="name">
        <li
          v-for="scenario in scenarios"
          :key="scenario.name"
          class="flex items-start justify-between gap-3 border-t border-line py-2"
        >
          <details class="min-w-0 flex-1">
            <summary class="cursor-pointer">
              <span class="font-medium">{{ scenario.title }}</span>
              <span class="ml-2 text-small whitespace-nowrap text-t3">{{
                scenario.isOwn ? scenario.name : implementationOf(scenario)
              }}</span>
              <span class="mt-0.5 block text-t2">{{ splitFirstSentence(scenario.description).first }}</span>
              <span v-if="obstacleOf(scenario)" class="mt-0.5 block text-small wrap-anywhere text-t3">{{
                obstacleOf(scenario)
              }}</span>
            </summary>
            <p class="text-t2">{{ splitFirstSentence(scenario.description).rest }}</p>
            <div class="mt-1 flex flex-wrap gap-2">
              <button
                type="button"
                class="button"
                :aria-label="`${scenario.isOwn ? 'Edit' : 'View'} ${scenario.title}`"
                @click="openInEditor(scenario.name, scenario.isOwn)"
              >
                {{ scenario.isOwn ? 'Edit' : 'View' }}
              </button>
              <button
                v-if="scenario.fix"
                type="button"
                class="button"
                :disabled="isBlocked || obstacleOf({ ...scenario, name: scenario.fix.name }) !== undefined"
                :title="unsupported[scenario.fix.name] ?? scenario.fix.title"
                @click="library.startScenario(scenario.fix.name, how)"
              >
                {{ name === QUESTIONS ? `Run ${uncapitalize(scenario.fix.title)}` : 'Run with the fix' }}
              </button>
            </div>
            <p class="mono mt-1 text-t3">
              {{ pluralize(scenario.nodes, 'node')
              }}<template v-if="!needsProgram">
                · {{ systemOf(scenario)?.profile ?? scenario.profile }}</template
              >
            </p>
          </details>
          <button
            v-if="name === QUESTIONS"
            type="button"
            class="button button-primary shrink-0"
            :aria-label="`Watch ${scenario.title}`"
            title="Open the question, with its answer and an annotated run."
            @click="questions.open(scenario.name)"
          >
            Watch…
          </button>
          <button
            type="button"
            class="button shrink-0"
            :disabled="isBlocked || obstacleOf(scenario) !== undefined"
            :aria-label="`Run ${scenario.title}`"
            @click="library.startScenario(scenario.name, how)"
          >
            Run
          </button>
        </li>
      </ul></template
    >
  </section>
</template>
