import { defineStore } from 'pinia';
import { computed, shallowRef, type WritableComputedRef } from 'vue';
import {
  createQuestion,
  getSharedSize,
  listNamedValues,
  QuestionError,
  splitIds,
  writeQuestionFile,
} from '../../../../src-main/api/index.ts';
import type {
  Question,
  QuestionChoices,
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
    const pair = shallowRef<[QuestionMeasure, QuestionParameter]>(['leaderChanges', 'size']);
    /** Only what the user has set. Everything else follows the defaults of the current question. */
    const choices = shallowRef<QuestionChoices>({});
    const question = computed(() => createQuestion(...pair.value, choices.value));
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

    /** Another pair keeps only a clause that the user chose, because the old values may not suit it. */
    function choosePair(measure: QuestionMeasure, parameter: QuestionParameter): void {
      const { who, event, size } = choices.value;
      const next = createQuestion(measure, parameter, { who, event });
      pair.value = [measure, next.parameter];
      const keepsEvent = next.event === event && parameter !== 'event';
      choices.value = { ...(next.who === who && { who }), ...(keepsEvent && { event, size }) };
    }
    function change(fields: QuestionChoices): void {
      const before = question.value;
      // Another event keeps the subject that the form shows.
      const next = { ...choices.value, ...(fields.event && { who: before.who }), ...fields };
      choices.value = { ...next, ...dropUnfit(before, createQuestion(...pair.value, next)) };
    }
    function changeSetup(fields: Partial<QuestionSetup>): void {
      change({ setup: { ...choices.value.setup, ...fields } });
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

/** Returns one field of the question as the model of a control. */
export function useQuestionField<Field extends 'values' | 'series' | 'who' | 'event' | 'size'>(
  field: Field,
): WritableComputedRef<Question[Field]> {
  const store = useQuestionStore();
  return computed({ get: () => store.question[field], set: (next) => store.change({ [field]: next }) });
}

/** Returns the choices that go back to their defaults, because they belonged to another clause. */
function dropUnfit(before: Question, after: Question): QuestionChoices {
  const isOtherSize = getSharedSize(before)?.quantity !== getSharedSize(after)?.quantity;
  const offered = listNamedValues(after)?.map(({ id }) => id);
  const areUnfit = offered
    ? splitIds(after.values).some((id) => !offered.includes(id))
    : isOtherSize && after.parameter === 'size';
  return { ...(isOtherSize && { size: undefined }), ...(areUnfit && { values: undefined }) };
}
