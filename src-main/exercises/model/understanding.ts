/** Decides from all of a student's attempts at one exercise whether the student has understood it. */
import type { AttemptGrade, FinalAnswers, GradedRun } from './graded.ts';

/** The question id under which answers to the `quiz` are recorded. */
export const QUIZ_ID = 'quiz';

type FinalFields = Pick<AttemptGrade, 'finals' | 'quiz'>;
export type Understanding = 'unanswered' | 'understood' | 'missed';

/** Returns the answers to each final question, in the order in which the questions are asked. */
export function listFinalAnswers({ finals = [], quiz }: FinalFields): FinalAnswers[] {
  return [...finals, ...(quiz === null ? [] : [{ id: QUIZ_ID, ...quiz }])];
}

/** The inverse of {@link listFinalAnswers}. */
export function toFinalFields(all: readonly FinalAnswers[]): FinalFields {
  const finals = all.filter(({ id }) => id !== QUIZ_ID);
  const quiz = all.find(({ id }) => id === QUIZ_ID);
  return {
    ...(finals.length > 0 && { finals }),
    quiz: quiz === undefined ? null : { answers: quiz.answers, isCorrect: quiz.isCorrect },
  };
}

export function countFinalAnswers(graded: FinalFields): number {
  return listFinalAnswers(graded).reduce((sum, { answers }) => sum + answers.length, 0);
}

export function isRightAtFirst({ answers, isCorrect }: FinalAnswers): boolean {
  return isCorrect && answers.length === 1;
}

/**
 * Finds the student's own attempt in which a final question was first answered. Only this answer can earn
 * `understood`, because the student has seen the feedback afterwards.
 */
export function findFirstAnswered(
  attempts: readonly GradedRun[],
  question: string,
): (FinalAnswers & { readonly attempt: GradedRun }) | undefined {
  return attempts
    .flatMap((attempt) => listFinalAnswers(attempt).map((given) => ({ ...given, attempt })))
    .filter(({ id, answers, attempt }) => id === question && answers.length > 0 && attempt.played === null)
    // Run ids start with a timestamp, so this sorts by time.
    .sort((a, b) => (a.attempt.runId < b.attempt.runId ? -1 : 1))[0];
}

export function listFinalQuestionIds(attempts: readonly GradedRun[]): string[] {
  return [...new Set(attempts.flatMap(listFinalAnswers).map(({ id }) => id))];
}

/** The first answers may be spread over several attempts. The result is `unanswered` until all are given. */
export function judgeUnderstanding(attempts: readonly GradedRun[]): Understanding {
  const ids = listFinalQuestionIds(attempts);
  const firsts = ids.flatMap((id) => findFirstAnswered(attempts, id) ?? []);
  if (firsts.length === 0 || firsts.length < ids.length) return 'unanswered';
  // A run can record a wrong answer from an earlier run that is not among `attempts`.
  const wasMissedBefore = firsts.some(
    ({ attempt }) => !attempt.understood && listFinalAnswers(attempt).every(isRightAtFirst),
  );
  return firsts.every(isRightAtFirst) && !wasMissedBefore ? 'understood' : 'missed';
}
