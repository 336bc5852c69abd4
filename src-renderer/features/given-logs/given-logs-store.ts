import { defineStore } from 'pinia';
import { computed, shallowRef, watch } from 'vue';
import {
  answerLogs,
  appendEmptyLogs,
  judgeQuestion,
  listWholeLogs,
  parsePastedLogs,
  searchLargerCluster,
} from '../../../src-main/api/index.ts';
import type { PastedLogs, QuestionVerdict } from '../../../src-main/api/index.ts';
import { trackPromise } from '../../bridge/activity.ts';
import { useExamQuestionsStore } from '../exam-questions/exam-questions-store.ts';

/** A search gives the window a turn after this long, so that typing never waits for it. */
const SLICE_MS = 8;

/** The logs that were read on the page "Exam questions", and the answers on them. */
export const useGivenLogsStore = defineStore('given-logs', () => {
  const exam = useExamQuestionsStore();
  const parsed = computed(() => parsePastedLogs(exam.getQuestion('raft')));
  const problem = computed(() => ('problem' in parsed.value ? parsed.value.problem : null));
  const pasted = computed(() => ('nodes' in parsed.value ? parsed.value : null));
  /** Undefined unless the question gives every log whole. */
  const logs = computed(() => (pasted.value ? listWholeLogs(pasted.value) : undefined));
  /** Null while the search for the current text is running. */
  const found = shallowRef<QuestionVerdict | null>(null);
  /** If the logs have no history with this number of nodes, the result of `searchLargerCluster` once it is known. */
  const largerSize = shallowRef<number | null>();
  const answer = computed(() => pasted.value && found.value && answerLogs(pasted.value, found.value));

  /** Returns undefined if the text has changed. */
  async function runInSlices<Result>(
    steps: Generator<void, Result, void>,
    wanted: PastedLogs,
  ): Promise<Result | undefined> {
    for (let sliceEndMs = performance.now() + SLICE_MS; wanted === pasted.value;) {
      const step = steps.next();
      if (step.done) return step.value;
      if (performance.now() < sliceEndMs) continue;
      await new Promise((resolve) => setTimeout(resolve));
      sliceEndMs = performance.now() + SLICE_MS;
    }
    return undefined;
  }

  async function search(wanted: PastedLogs): Promise<void> {
    const verdict = await runInSlices(judgeQuestion(wanted), wanted);
    if (verdict === undefined || wanted !== pasted.value) return;
    found.value = verdict;
    if (!logs.value || (verdict.verdict !== 'lacks-votes' && verdict.verdict !== 'not-found')) return;
    const size = await runInSlices(searchLargerCluster(logs.value), wanted);
    if (wanted === pasted.value) largerSize.value = size;
  }

  watch(
    pasted,
    (wanted) => {
      found.value = null;
      largerSize.value = undefined;
      if (wanted && wanted.nodes.length > 0) void trackPromise('history search', search(wanted));
    },
    { immediate: true, flush: 'sync' },
  );

  /** The text with empty logs up to `largerSize`. Null if it could not be read, as when it states the size of the cluster. */
  const largerText = computed(() => {
    const text =
      pasted.value && largerSize.value && appendEmptyLogs(exam.text, pasted.value, largerSize.value);
    return text && 'nodes' in parsePastedLogs(text) ? text : null;
  });

  return { problem, pasted, logs, found, largerSize, largerText, answer };
});
