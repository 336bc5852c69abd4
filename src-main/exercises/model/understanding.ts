/** Decides from all of a student's attempts at one exercise whether the student has understood it. */
import type { GradedRun } from './graded.ts';

/**
 * Returns the student's own attempt in which the final question was first answered. Only this attempt can earn
 * `understood`, because the student has seen the feedback afterwards.
 */
export function findFirstAnsweredAttempt(attempts: readonly GradedRun[]): GradedRun | undefined {
  return (
    attempts
      .filter(({ played, quiz }) => played === null && quiz !== null && quiz.answers.length > 0)
      // Run ids start with a timestamp, so this sorts by time.
      .sort((a, b) => (a.runId < b.runId ? -1 : 1))[0]
  );
}
