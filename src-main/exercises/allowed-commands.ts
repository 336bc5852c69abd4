/** Decides which commands a student may use in an exercise. */
import { getActionFromCommand, findMatchingButton, isBulkRelease } from './recorded-actions.ts';
import type { Exercise } from './exercise-fields.ts';
import { ACTION_LABELS } from './instructions.ts';

/** Commands that are always allowed, because they only read or pause the cluster. */
const ALWAYS_ALLOWED: readonly string[] = ['stepping', 'step', 'stop-at-finding', 'get'];

/** Returns a message if the student has to make a prediction before acting, and undefined otherwise. */
export function getPendingQuestionMessage(
  { objectives }: Pick<Exercise, 'objectives'>,
  { isAnswered, objective }: AttemptProgress,
): string | undefined {
  if (isAnswered) return undefined;
  return objectives.some(({ id, bonus }) => bonus && id === objective)
    ? 'Answer the question of the bonus task first.'
    : 'Answer the question first. There is no penalty for guessing.';
}

/** The progress of an attempt. */
export interface AttemptProgress {
  /** True once setup has finished and the student is in control. */
  readonly isReady: boolean;
  /** False while a prediction is waiting for its answer. */
  readonly isAnswered: boolean;
  /** The id of the objective that the student is currently working on. */
  readonly objective: string | undefined;
}

/** Returns the buttons that are available at this stage of the attempt. */
export function getAvailableButtons(
  { offers }: Pick<Exercise, 'offers'>,
  { isReady, objective }: Pick<AttemptProgress, 'isReady' | 'objective'>,
): Exercise['offers'] {
  return Object.fromEntries(
    Object.entries(offers).filter(
      ([, { during }]) => isReady && (during === undefined || during.some((one) => one === objective)),
    ),
  );
}

/** Returns the reason why a command is not allowed, or undefined if it is allowed. */
export function getCommandRejectionReason(
  exercise: Exercise,
  command: object,
  progress: AttemptProgress,
): string | undefined {
  if (!progress.isReady) return 'The cluster is still being prepared.';
  const { tools } = exercise;
  const offers = getAvailableButtons(exercise, progress);
  const unanswered = getPendingQuestionMessage(exercise, progress);
  if (unanswered !== undefined) return unanswered;
  const fields = command as Readonly<Record<string, unknown>>;
  if (exercise.oneAtATime && isBulkRelease(fields)) return 'In this exercise, deliver one message at a time.';
  const act = getActionFromCommand(fields);
  const isAllowed =
    (act !== undefined && tools.includes(act)) ||
    ALWAYS_ALLOWED.includes(String((command as { kind?: unknown }).kind)) ||
    findMatchingButton({ command }, offers) !== undefined;
  if (isAllowed) return undefined;
  const means = [
    ...tools.map((tool) => ACTION_LABELS[tool]),
    ...Object.values(offers).map(({ label }) => label),
  ];
  if (means.length === 0) return 'This exercise is read-only: inspect what has already happened.';
  return `That action is not part of this exercise. You can use ${means.map((one) => `“${one}”`).join(', ')}.`;
}
