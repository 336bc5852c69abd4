<script setup lang="ts">
import { computed, useTemplateRef } from 'vue';
import {
  describeAssumptions,
  describeLargerCluster,
  describeSafeEntries,
  describeVerdict,
  spellCount,
} from '../../src-main/api/index.ts';
import ErrorMessage from '../components/ErrorMessage.vue';
import LearnPage from '../components/LearnPage.vue';
import { GIVEN_LOGS_EXAMPLES } from '../features/given-logs/examples.ts';
import { useGivenLogsStore } from '../features/given-logs/given-logs-store.ts';
import GivenLogsGrid from '../features/given-logs/GivenLogsGrid.vue';
import HistoryTable from '../features/given-logs/HistoryTable.vue';
import { useRunLibraryStore } from '../features/runs/library-store.ts';
import RunningNote from '../features/runs/RunningNote.vue';

/** The page of Learn that answers an exam question about logs, and starts a cluster that has them. */
const store = useGivenLogsStore();
const library = useRunLibraryStore();
const box = useTemplateRef('box');

const QUESTION = 'Can these logs happen, who can win, and what is safe?';

const read = computed(() => (store.pasted?.logs.length ? store.pasted : null));
const size = computed(() => read.value?.logs.length ?? 0);
const found = computed(() => (store.areAnswersHidden ? null : store.found));
const outlook = computed(() => (store.areAnswersHidden ? null : store.outlook));
const lacksHistory = computed(
  () => found.value?.verdict === 'not-found' || found.value?.verdict === 'undecided',
);

const answer = computed<{ title: string; reasons: readonly string[] }>(() => {
  if (store.problem !== null) return { title: 'These logs cannot be read', reasons: [store.problem] };
  if (read.value === null)
    return { title: QUESTION, reasons: ['Type or paste the logs of an exam question.'] };
  if (store.areAnswersHidden)
    return { title: QUESTION, reasons: [`The cluster has ${spellCount(size.value, 'node')}.`] };
  if (found.value === null) return { title: 'Searching for a history…', reasons: [] };
  const verdict = describeVerdict(found.value, size.value, read.value);
  return outlook.value ? { ...verdict, reasons: [describeSafeEntries(outlook.value, read.value)] } : verdict;
});

const isBlocked = computed(() => library.running !== null && !library.isGivenLogsRunning);

function addEmptyLogs(): void {
  store.addEmptyLogs();
  // The button disappears, and the user may want to fill in the new logs.
  box.value?.focus();
}

/** While the answers are hidden, the button must not give them away, so it is there for any logs. */
function start(): void {
  if (read.value && store.found?.verdict === 'possible') void library.startGivenLogs(read.value.logs);
  else store.areAnswersHidden = false;
}
</script>

<template>
  <LearnPage>
    <div
      class="grid items-start gap-x-6 gap-y-6 @3xl:grid-cols-[13.5rem_minmax(0,1fr)] @4xl:grid-cols-[17rem_minmax(0,1fr)]"
    >
      <div>
        <label for="given-logs" class="mb-1.5 block text-t2">One log per line: the term of each entry.</label>
        <textarea
          id="given-logs"
          ref="box"
          v-model="store.text"
          class="field mono block w-full !px-3 !py-2.5 leading-6"
          rows="9"
          wrap="off"
          spellcheck="false"
          :placeholder="'5 6 7\n5 8\n5 8'"
          :aria-invalid="store.problem !== null"
          aria-describedby="given-logs-account"
        />
        <p class="mt-2 flex gap-3 text-t2">
          Examples:
          <button
            v-for="(lines, name) in GIVEN_LOGS_EXAMPLES"
            :key="name"
            type="button"
            class="link"
            @click="store.text = lines.join('\n')"
          >
            {{ name }}
          </button>
        </p>
        <p id="given-logs-account" class="mt-2 wrap-anywhere text-t2">{{ store.pasted?.account }}</p>
      </div>
      <div class="flex min-w-0 flex-col gap-3">
        <div class="flex items-baseline justify-between gap-4">
          <h1 class="text-[1.5rem]/8 font-bold tracking-tight" aria-live="polite">{{ answer.title }}</h1>
          <button
            v-if="read"
            type="button"
            class="link shrink-0"
            @click="store.areAnswersHidden = !store.areAnswersHidden"
          >
            {{ store.areAnswersHidden ? 'Show the answers' : 'Hide the answers' }}
          </button>
        </div>
        <div class="-mt-2 flex flex-col gap-1 text-title wrap-anywhere" aria-live="polite">
          <p v-if="lacksHistory">
            {{
              store.largerSize === undefined
                ? 'Searching in larger clusters…'
                : describeLargerCluster(store.largerSize, size)
            }}
            <button v-if="store.largerSize" type="button" class="link" @click="addEmptyLogs">
              Add {{ spellCount(store.largerSize - size, 'empty log') }}
            </button>
          </p>
          <p v-for="reason in answer.reasons" :key="reason" :class="lacksHistory && 'text-body text-t2'">
            {{ reason }}
          </p>
        </div>
        <GivenLogsGrid
          v-if="read"
          :pasted="read"
          :broken="found?.verdict === 'impossible' ? found.rules : []"
          :outlook="outlook"
        />
        <p v-if="read && (outlook || read.firstIndex > 1)" class="text-t2">
          {{ outlook && describeAssumptions(outlook) }}
          <template v-if="read.firstIndex > 1">
            All nodes are assumed to have the same entries before index {{ read.firstIndex }}.
          </template>
        </p>
        <template v-if="read && (outlook || store.areAnswersHidden)">
          <RunningNote v-if="isBlocked" />
          <p class="flex items-center gap-3 text-t2">
            <button
              type="button"
              class="button button-primary shrink-0"
              :disabled="isBlocked || library.obstacle !== null || store.found === null"
              @click="start"
            >
              Start this cluster
            </button>
            Its timers are stopped, so you choose who starts the next election.
            <template v-if="read.firstIndex !== 1">In the cluster, the logs start at index 1.</template>
          </p>
          <ErrorMessage v-if="library.error" class="error-text" :text="library.error.text" />
        </template>
        <HistoryTable
          v-if="read && found?.verdict === 'possible' && found.history.length > 0"
          :history="found.history"
          :labels="read"
        />
      </div>
    </div>
  </LearnPage>
</template>
