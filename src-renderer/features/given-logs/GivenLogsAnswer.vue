<script setup lang="ts">
import { computed } from 'vue';
import {
  describeHistoryLimits,
  describeHistoryTerm,
  describeLargerCluster,
  describeRemarks,
  describeRenaming,
  listBlamedEntries,
  spellCount,
} from '../../../src-main/api/index.ts';
import ErrorMessage from '../../components/ErrorMessage.vue';
import AnswerHeading from '../exam-questions/AnswerHeading.vue';
import { useExamQuestionsStore } from '../exam-questions/exam-questions-store.ts';
import HistoryFold from '../exam-questions/HistoryFold.vue';
import { useRunLibraryStore } from '../runs/library-store.ts';
import RunningNote from '../runs/RunningNote.vue';
import { useGivenLogsStore } from './given-logs-store.ts';
import GivenLogsGrid from './GivenLogsGrid.vue';

/** Answers an exam question on Raft logs, and starts a cluster that has them. `extend` says that it added lines to the text. */
const emit = defineEmits<{ extend: [] }>();
const exam = useExamQuestionsStore();
const store = useGivenLogsStore();
const library = useRunLibraryStore();

const QUESTION = 'Can these logs happen, who can win, and what is safe?';

const read = computed(() => (store.pasted?.nodes.length ? store.pasted : null));
const size = computed(() => read.value?.nodes.length ?? 0);
const found = computed(() => (exam.areAnswersHidden ? null : store.found));
const answer = computed(() => (exam.areAnswersHidden ? null : store.answer));
const marked = computed(() =>
  found.value?.verdict === 'impossible' || found.value?.verdict === 'lacks-votes'
    ? listBlamedEntries(found.value)
    : [],
);
const hasRemarks = computed(
  () => read.value?.commitIndex !== undefined || (read.value?.nodes.some(describeRemarks) ?? false),
);

const heading = computed<{ title: string; reasons: readonly string[] }>(() => {
  if (store.problem !== null) return { title: 'These logs cannot be read', reasons: [store.problem] };
  if (read.value === null)
    return { title: QUESTION, reasons: ['Type or paste the logs of an exam question.'] };
  if (exam.areAnswersHidden)
    return { title: QUESTION, reasons: [`The cluster has ${spellCount(size.value, 'node')}.`] };
  return answer.value ?? { title: 'Searching for a history…', reasons: [] };
});

/** The history explains only the logs, so it could contradict a remark. */
const history = computed(() =>
  found.value?.verdict === 'possible' && !hasRemarks.value ? found.value.history : [],
);
const historyRows = computed(() => {
  const texts = history.value.map((_, at) => describeHistoryTerm(history.value, at, read.value ?? undefined));
  return history.value.map(({ term }, at) => ({
    name: `Term ${term}`,
    text: texts[at] === texts[at - 1] ? 'The same happens once more.' : texts[at],
  }));
});

const isBlocked = computed(() => library.running !== null && !library.isGivenLogsRunning);

function addEmptyLogs(): void {
  exam.text = store.largerText ?? exam.text;
  emit('extend');
}

/** While the answers are hidden, the button must not give them away, so it is there for any logs. */
function start(): void {
  if (store.logs && store.found?.verdict === 'possible') void library.startGivenLogs(store.logs);
  else exam.areAnswersHidden = false;
}
</script>

<template>
  <AnswerHeading :title="heading.title" :reasons="heading.reasons" :can-hide="read !== null">
    <p v-if="found && store.largerSize">
      {{ describeLargerCluster(store.largerSize) }}
      <button v-if="store.largerText" type="button" class="link" @click="addEmptyLogs">
        Add {{ spellCount(store.largerSize - size, 'empty log') }}
      </button>
    </p>
  </AnswerHeading>
  <GivenLogsGrid v-if="read" :pasted="read" :marked="marked" :answer="answer" />
  <p v-if="read && (answer?.assumptions || read.firstIndex > 1)" class="text-t2">
    {{ answer?.assumptions }}
    <template v-if="read.firstIndex > 1">
      All nodes are assumed to have the same entries before index {{ read.firstIndex }}.
    </template>
  </p>
  <template v-if="read && store.logs && (answer?.safe || exam.areAnswersHidden)">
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
      <template v-if="hasRemarks">It has only the logs: every node runs, and none leads.</template>
      <template v-if="read.firstIndex !== 1">In the cluster, the logs start at index 1.</template>
      {{ describeRenaming(read) }}
    </p>
    <ErrorMessage v-if="library.error" class="error-text" :text="library.error.text" />
  </template>
  <HistoryFold
    v-if="read && history.length > 0"
    title="One way in which these logs can arise"
    :rows="historyRows"
  >
    {{ describeHistoryLimits(history, read) }}
  </HistoryFold>
</template>
