/** Deadlines for progress follow the timeouts that a rule gave, so that a slow rule is not accused. */
import { listElectionTimeouts } from '../../explain/changed-rules/describe-timeouts.ts';
import { findHarm, type PlayedRun } from './counterexample.ts';

/** Progress is due within this number of timeouts. Chance alone is very unlikely to cause a longer stall. */
export const DEADLINE_TIMEOUTS = 100;

/**
 * Repeats a run until it makes progress, or its deadline is {@link DEADLINE_TIMEOUTS} times its longest timeout.
 *
 * @param play Runs with the deadline for this longest timeout.
 */
export async function playWithScaledDeadline<Run extends PlayedRun>(
  usualMs: number,
  play: (longestMs: number) => Promise<Run> | Run,
): Promise<Run> {
  for (let longestMs = usualMs; ;) {
    const run = await play(longestMs);
    const givenMs = Math.ceil(listElectionTimeouts(run.events).at(-1) ?? 0);
    if (findHarm(run) !== 'no-progress' || givenMs <= longestMs) return run;
    longestMs = givenMs;
  }
}
