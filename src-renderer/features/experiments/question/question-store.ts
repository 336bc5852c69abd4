import { defineStore } from 'pinia';
import { computed, ref } from 'vue';
import { createQuestion, QuestionError, writeQuestionFile } from '../../../../src-main/api/index.ts';
import type {
  Question,
  QuestionFile,
  QuestionMeasure,
  QuestionParameter,
  QuestionSetup,
} from '../../../../src-main/api/index.ts';
import { useDocumentsStore } from '../../../stores/documents.ts';
import { makeStoreAppWide } from '../../../stores/scope.ts';
import { useExperimentsStore } from '../experiments-store.ts';

/** Holds the question in the form, and runs or opens its file. */
export const useQuestionStore = makeStoreAppWide(
  defineStore('question', () => {
    const experiments = useExperimentsStore();
    const documents = useDocumentsStore();
    const question = ref<Question>(createQuestion('writeLatency', 'load', 'pipelining'));
    const written = computed((): QuestionFile | QuestionError => {
      try {
        return writeQuestionFile(question.value);
      } catch (error) {
        if (error instanceof QuestionError) return error;
        throw error;
      }
    });
    const file = computed(() => (written.value instanceof QuestionError ? null : written.value));
    const problem = computed(() => (written.value instanceof QuestionError ? written.value.message : null));

    /** Another pair starts from its defaults, because the old values may not suit it. */
    function choosePair(measure: QuestionMeasure, parameter: QuestionParameter): void {
      question.value = createQuestion(measure, parameter);
    }
    function change(fields: Partial<Pick<Question, 'values' | 'series'>>): void {
      question.value = { ...question.value, ...fields };
    }
    function changeSetup(fields: Partial<QuestionSetup>): void {
      question.value = { ...question.value, setup: { ...question.value.setup, ...fields } };
    }

    async function run(): Promise<void> {
      if (file.value !== null && experiments.obstacle === null) await experiments.startQuestion(file.value);
    }
    async function showFile(): Promise<void> {
      const stored = file.value && (await experiments.storeFile(file.value));
      if (stored) documents.open({ kind: 'experiment', name: stored.name, isBuiltIn: false });
    }

    return { question, file, problem, choosePair, change, changeSetup, run, showFile };
  }),
);
