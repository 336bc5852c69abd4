import { describe, expect, it } from 'vitest';
import { Grader } from '../../../src-main/exercises/grader.ts';
import type { AttemptGrade } from '../../../src-main/exercises/model/graded.ts';
import { buildExercise, objectiveYaml, recordEvents } from './exercise-fixtures.ts';

/**
 * Grades an attempt in which a follower is killed and the run ends a second later, with no event in between. Returns
 * the grade without polling, and with a poll every 10 ms until long after the end.
 */
async function gradeQuietAttempt(...moments: string[]): Promise<[saved: AttemptGrade, live: AttemptGrade]> {
  const exercise = buildExercise(objectiveYaml('did: kill', ...moments));
  const recorded = await recordEvents(exercise, [{ kill: 'follower' }]);
  const events = recorded.filter(({ kind }) => kind === 'operator');
  const end = { ...events.pop()!, atNs: events.at(-1)!.atNs + 1e9 };
  const [saved, live] = [new Grader(exercise), new Grader(exercise)];
  let polledNs = 0;
  const pollUntil = (untilNs: number): void => {
    for (; polledNs < untilNs; polledNs += 1e7) live.passTo(polledNs);
  };
  for (const event of [...events, end]) {
    pollUntil(event.atNs);
    for (const grader of [saved, live]) grader.take(event);
  }
  pollUntil(end.atNs + 5e9);
  return [saved.graded, live.graded];
}

describe('a grade does not depend on when the window polls', () => {
  const calm = (timing: string): string => `none: leader elected, ${timing}`;

  it.each([
    ['a wait would end only after the run', [calm('for: 2s')], false],
    ['two waits end between two events', [calm('for: 300ms'), calm('for: 300ms')], true],
    ['a deadline passes before a wait ends', [calm('for: 600ms, within: 300ms')], false],
  ])('if %s', async (_what, moments, solved) => {
    const [saved, live] = await gradeQuietAttempt(...moments);
    expect(live).toEqual(saved);
    expect(saved.solved).toBe(solved);
  });
});
