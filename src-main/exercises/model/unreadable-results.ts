/** Tracks the results files that could not be read, until a readable copy of each is in the table. */
import type { StudentSubmission } from './results.ts';

export interface UnreadableResults {
  readonly file: string;
  readonly problem: string;
  /** What the readable part of the text shows about its student. */
  readonly seat: string | undefined;
  readonly runIds: readonly string[];
}

export function describeUnreadable(file: string, text: string, problem: string): UnreadableResults {
  return {
    file,
    problem: problem.includes(file) ? problem : `${file}: ${problem}`,
    seat: /"seat":\s*"(\w+)"/.exec(text)?.[1],
    runIds: Array.from(text.matchAll(/"runId":\s*"([\w-]{36})"/g), ([, runId = '']) => runId),
  };
}

/**
 * True if the results contain everything that the damaged file shows. The name of a file decides only if its text shows
 * nothing, because a learning platform may give all students' files one name.
 *
 * @param file The name of the readable file, if it was added after the damaged one.
 */
export function isRepairedBy(
  damaged: UnreadableResults,
  { seat, attempts }: StudentSubmission,
  file?: string,
): boolean {
  if (damaged.seat === undefined) return damaged.file === file;
  // Without a run, the damaged file may be newer than the results that were already in the table.
  if (damaged.seat !== seat || (damaged.runIds.length === 0 && file === undefined)) return false;
  return damaged.runIds.every((runId) => attempts.some((attempt) => attempt.runId === runId));
}
