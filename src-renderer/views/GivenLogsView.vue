<script setup lang="ts">
import { computed } from 'vue';
import { describeVerdict } from '../../src-main/api/index.ts';
import ErrorMessage from '../components/ErrorMessage.vue';
import LearnPage from '../components/LearnPage.vue';
import { GIVEN_LOGS_EXAMPLES } from '../features/given-logs/examples.ts';
import { useGivenLogsStore } from '../features/given-logs/given-logs-store.ts';
import GivenLogsGrid from '../features/given-logs/GivenLogsGrid.vue';
import HistoryTable from '../features/given-logs/HistoryTable.vue';
import { useRunLibraryStore } from '../features/runs/library-store.ts';
import RunningNote from '../features/runs/RunningNote.vue';

/** The page of Learn that says whether typed logs can arise, and starts a cluster that has them. */
const store = useGivenLogsStore();
const library = useRunLibraryStore();

const problem = computed(() => ('problem' in store.answer ? store.answer.problem : null));
const read = computed(() => ('logs' in store.answer && store.answer.logs.length > 0 ? store.answer : null));
const found = computed(() => read.value?.found ?? null);
const verdict = computed(() => {
  if (problem.value !== null) return { title: 'These logs cannot be read', reason: problem.value };
  if (read.value === null)
    return {
      title: 'Can these logs happen, and who can be elected?',
      reason:
        'Type or paste the logs of an exam question. The lab looks for a history that produces them, and runs it on real nodes.',
    };
  return found.value ? describeVerdict(found.value) : { title: 'Searching for a history…', reason: '' };
});
const isBlocked = computed(() => library.running !== null && !library.isGivenLogsRunning);
</script>

<template>
  <LearnPage>
    <div class="grid items-start gap-x-10 gap-y-6 @2xl:grid-cols-[18rem_minmax(0,1fr)]">
      <div>
        <label for="given-logs" class="mb-1.5 block text-t2">One log per line: the term of each entry.</label>
        <textarea
          id="given-logs"
          v-model="store.text"
          class="field mono block w-full !px-3 !py-2.5 leading-6"
          rows="9"
          wrap="off"
          spellcheck="false"
          :placeholder="'5 6 7\n5 8\n5 8'"
          :aria-invalid="problem !== null"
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
      </div>
      <div class="flex flex-col gap-4">
        <div>
          <div aria-live="polite">
            <h1 class="text-[1.5rem]/8 font-bold tracking-tight">{{ verdict.title }}</h1>
            <p v-if="verdict.reason" class="mt-1 text-title wrap-anywhere">{{ verdict.reason }}</p>
          </div>
          <GivenLogsGrid
            v-if="read"
            class="mt-1.5"
            :pasted="read"
            :marked="found?.verdict === 'impossible' ? found.entries : []"
          />
          <p v-if="read?.note" class="mt-1 text-t2">{{ read.note }}</p>
          <p v-else-if="read?.doubt && found && found.verdict !== 'possible'" class="mt-1 text-t2">
            {{ read.doubt }}
          </p>
        </div>
        <template v-if="read && found?.verdict === 'possible'">
          <RunningNote v-if="isBlocked" />
          <p class="flex items-center gap-3 text-t2">
            <button
              type="button"
              class="button button-primary shrink-0"
              :disabled="isBlocked || library.obstacle !== null"
              @click="library.startGivenLogs(read.logs)"
            >
              Start this cluster
            </button>
            Its timers are stopped, so you choose who starts the next election.
          </p>
          <ErrorMessage v-if="library.error" class="error-text" :text="library.error.text" />
          <HistoryTable v-if="found.history.length > 0" :history="found.history" />
        </template>
      </div>
    </div>
  </LearnPage>
</template>
