/** The state and the commands that the editor has for an exercise, on its page and in its file. */
import { computed, onScopeDispose, ref, watch, watchEffect, type Ref } from 'vue';
import type { ExerciseOutline } from '../../../../src-main/api/index.ts';
import { defineCommands } from '../../../commands/registry.ts';
import { useActionWithError } from '../../../stores/attempt.ts';
import { useBridge } from '../../../stores/bridge.ts';
import { useRunStore } from '../../../stores/run.ts';
import { useCourseStore } from '../../exercises/course-store.ts';
import { useExercisesStore } from '../../exercises/exercises-store.ts';
import { passedTexts } from '../../exercises/pack-check.ts';
import { useRunLibraryStore } from '../../runs/library-store.ts';
import type { AutosavedDocument } from '../autosave.ts';
import type { EditorMemory } from '../editor-memory.ts';
import type { LiveStatus } from '../live-status.ts';
import { createExerciseChecker, type CheckResult } from './exercise-check.ts';
import { readExerciseWords, type ExerciseWords } from './read-exercise-words.ts';

export interface ExerciseEditor {
  readonly isFileShown: Readonly<Ref<boolean>>;
  readonly words: Readonly<Ref<ExerciseWords | undefined>>;
  /** What the lab knows about the last valid text. */
  readonly outline: Readonly<Ref<ExerciseOutline | undefined>>;
  /** Why the exercise cannot be used yet, as a sentence. */
  readonly problem: Readonly<Ref<string | null>>;
  /** Why the last action failed. */
  readonly error: Ref<string | null>;
  readonly isChecking: Readonly<Ref<boolean>>;
  /** Undefined unless the result holds for the current text. */
  readonly checkResult: Readonly<Ref<CheckResult | undefined>>;
  readonly isStarting: Readonly<Ref<boolean>>;
  /** True if students may have results for the exercise as it was before the edits. */
  readonly areResultsOutdated: Readonly<Ref<boolean>>;
}

export function useExerciseEditor(
  file: AutosavedDocument,
  { latest, lastValid }: LiveStatus,
  memory: EditorMemory,
): ExerciseEditor {
  const bridge = useBridge();
  const run = useRunStore();
  const library = useRunLibraryStore();
  const exercises = useExercisesStore();
  const course = useCourseStore();
  const { error, attempt } = useActionWithError();
  const checker = (memory.checker ??= createExerciseChecker());
  const { isBuiltIn } = file.id.value;
  const { isFileShown } = memory;
  const isStarting = ref(false);

  const words = computed(() => readExerciseWords(file.text.value ?? ''));
  // A text without a page opens as a file, and stays one while it is repaired.
  watch(
    () => file.text.value !== null && words.value === undefined,
    (isUnreadable) => (isFileShown.value ||= isUnreadable),
    { immediate: true },
  );
  const outline = computed(() => lastValid.value?.outline);
  const fileProblem = computed(() => {
    const { problem: found, text = '' } = latest.value ?? {};
    // The lab's answer lags behind the typing, so its complaint about a field may no longer hold.
    if (!found || describeFieldProblem(readExerciseWords(text)) !== undefined) return null;
    return `The file has an error: ${found.message}`;
  });
  const problem = computed(() => describeFieldProblem(words.value) ?? fileProblem.value);
  const check = computed(() =>
    checker.latest.value?.key === words.value?.checkKey ? checker.latest.value : undefined,
  );
  watch([lastValid, check], ([valid, found]) => {
    if (valid?.text === file.text.value && found?.result && 'passed' in found.result)
      passedTexts.add(valid.text);
  });
  const isChecking = computed(() => check.value !== undefined && check.value.result === undefined);

  const revision = ref<string>();
  /** The revision that students may have. */
  const sharedRevision = ref<string>();
  let cancelRequest: (() => void) | undefined;
  onScopeDispose(() => cancelRequest?.());
  const validKey = ref<string>();
  watchEffect(() => {
    // The last valid text can be from an earlier visit, and older than the file.
    if (outline.value === undefined || lastValid.value?.text !== file.text.value) return;
    validKey.value = words.value?.checkKey;
    revision.value = outline.value.revision;
    if (memory.isUnshared || sharedRevision.value === undefined) sharedRevision.value = revision.value;
  });
  // An edit cancels the preview of the opened text, so that text needs a request of its own.
  let openedText: string | null = null;
  watch(
    file.text,
    (text) => {
      if (openedText === null) openedText = text;
      else if (sharedRevision.value === undefined && !memory.isUnshared)
        cancelRequest ??= requestRevision(openedText);
    },
    { immediate: true },
  );

  function requestRevision(text: string): () => void {
    return bridge.subscribe(
      'previewDocument',
      { kind: 'exercise', text, seed: 1 },
      (status) => (sharedRevision.value = status.outline?.revision ?? sharedRevision.value),
      (reason) => (error.value = reason),
    );
  }

  function startCheck(): void {
    if (words.value) checker.start(file.text.value ?? '', words.value.checkKey);
  }

  watch(
    validKey,
    (key) => {
      if (key === undefined || check.value !== undefined) return;
      checker.cancel();
      // Only the user may decide to start real nodes, or to load the machine under a running cluster.
      if (!isBuiltIn && outline.value?.isSimulated && !library.running) startCheck();
    },
    { immediate: true },
  );

  async function tryAsStudent(): Promise<void> {
    checker.cancel();
    isStarting.value = true;
    await attempt(async () => {
      if (!(await file.save())) return;
      // `begin` stops an open attempt, but no other run.
      const isAttemptOpen = run.live && exercises.attempt !== null;
      if (library.running && !isAttemptOpen) await bridge.call('stopRun', { runId: library.running.runId });
      await exercises.begin(file.id.value.name, false, !isBuiltIn);
      error.value = exercises.error;
    });
    isStarting.value = false;
  }

  const isValid = (): true | string => problem.value ?? true;
  const commands = [
    {
      id: 'editor.show-file',
      title: 'Switch between this exercise and its file',
      when: () => words.value !== undefined || 'the file has an error.',
      run: () => (isFileShown.value = !isFileShown.value),
    },
    { id: 'editor.check', title: 'Check this exercise', when: isValid, run: startCheck },
    {
      id: 'editor.cancel-check',
      title: 'Cancel the check',
      when: () => isChecking.value,
      run: checker.cancel,
    },
    {
      id: 'editor.try',
      title: 'Try this exercise as a student',
      when: () => (isStarting.value ? 'the cluster is being prepared.' : isValid()),
      run: tryAsStudent,
    },
    {
      id: 'editor.pack',
      title: 'Make a pack with this exercise…',
      when: () => !isBuiltIn && isValid(),
      run: async () => {
        if (await file.save()) await course.openPackDialog(file.id.value.name);
      },
    },
  ];
  onScopeDispose(defineCommands(commands.map((command) => ({ ...command, group: 'Window', keys: [] }))));

  return {
    isFileShown,
    words,
    outline,
    problem,
    error,
    isChecking,
    checkResult: computed(() => (problem.value === null ? check.value?.result : undefined)),
    isStarting,
    areResultsOutdated: computed(
      () => revision.value !== undefined && sharedRevision.value !== revision.value,
    ),
  };
}

function describeFieldProblem(words: ExerciseWords | undefined): string | undefined {
  for (const { label, text, isOptional, maxLength } of words?.fields ?? []) {
    if (text === '' && !isOptional) return `${label} is still empty.`;
    if (text.length > maxLength) return `${label} has ${text.length} characters. Shorten it to ${maxLength}.`;
  }
  const repeated = words?.questions.find(
    ({ choices }) => new Set(choices.map(({ say }) => say.text)).size < choices.length,
  );
  return repeated && `${repeated.ask.label} has the same choice twice.`;
}
