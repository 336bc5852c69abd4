import { defineStore } from 'pinia';
import { computed, type WritableComputedRef } from 'vue';
import { editDraft, QuestionError, toQuestion, writeQuestionFile } from '../../../../src-main/api/index.ts';
import type { Question, QuestionDraft, QuestionEdit, QuestionFile } from '../../../../src-main/api/index.ts';
import { useDocumentsStore } from '../../../stores/documents.ts';
import { useSessionState } from '../../../stores/place/session-state.ts';
import { makeStoreAppWide } from '../../../stores/scope.ts';
import { useExperimentsStore } from '../experiments-store.ts';

/** Holds the question in the form, and runs or opens its file. */
export const useQuestionStore = makeStoreAppWide(
  defineStore('question', () => {
    const experiments = useExperimentsStore();
    const documents = useDocumentsStore();
    const draft = useSessionState<QuestionDraft>('question', { measure: 'leaderChanges', parameter: 'size' });
    const question = computed(() => toQuestion(draft.value));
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

    function change(edit: QuestionEdit): void {
      draft.value = editDraft(draft.value, edit);
    }

    async function run(): Promise<void> {
      if (file.value !== null && experiments.obstacle === null) await experiments.startFile(file.value, true);
    }
    async function showFile(): Promise<void> {
      const stored = file.value && (await experiments.storeFile(file.value));
      if (stored) documents.open({ kind: 'experiment', name: stored.name, isBuiltIn: false });
    }

    return { question, file, problem, change, run, showFile };
  }),
);

/** Returns one field of the question as the model of a control. */
export function useQuestionField<Field extends Exclude<keyof Question, 'setup'>>(
  field: Field,
): WritableComputedRef<Question[Field]> {
  const store = useQuestionStore();
  return computed({ get: () => store.question[field], set: (next) => store.change({ [field]: next }) });
}
