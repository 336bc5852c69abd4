/**
 * Checks that every shipped exercise can be solved, and only by doing what it asks.
 * `quorum-lab exercise check all` does the same with more seeds.
 */
import { describe, expect, it } from 'vitest';
import { loadBuiltInExercise } from '../../../src-main/exercises/course.ts';
import { listBuiltInExercises } from '../../../src-main/exercises/catalogue/built-in-exercises.precomputed.ts';
import { verifyExercise } from '../../../src-main/exercises/verify-exercise.ts';
import { sized } from '../../support/full-size.ts';
import { playSteps } from './exercise-fixtures.ts';

describe('shipped exercises', () => {
  const simulated = listBuiltInExercises().filter(({ engines }) => engines.includes('simulation'));
  it.each(simulated.map((exercise) => [exercise.id, exercise] as const))(
    '%s passes verification',
    async (_, exercise) => {
      // Each seed selects a different bug.
      const seeds = exercise.bugs?.map((_, at) => at) ?? sized([3], [3, 4]);
      // Verification includes a run in which the student does nothing. That run lasts twice `minutes` and
      // dominates the test time, so only the exhaustive campaign uses the real duration.
      const minutes = sized(2, exercise.minutes);
      const { problems, solution, bonus, decoys } = await verifyExercise({ ...exercise, minutes }, seeds);
      expect(problems).toEqual([]);
      expect(solution).toMatchObject({ runs: seeds.length, solved: seeds.length });
      const hasBonus = exercise.objectives.some((one) => one.bonus);
      expect(bonus).toEqual(hasBonus ? { runs: seeds.length, met: seeds.length } : null);
      expect(decoys.length).toBeGreaterThan(0);
    },
  );
});

describe('The duel', () => {
  it('reports that it is over if a proposer wins before the ballots have risen', async () => {
    const put = (value: string, node: string) => ({
      put: { key: 'colour', value, node, only: true, awaited: false },
    });
    const { objectives } = await playSteps(
      loadBuiltInExercise('duel'),
      { options: { backOffMs: 400 } },
      put('red', 'n1'),
      put('green', 'n2'),
      { after: '20s', say: 'Both are through' },
    );
    expect(objectives[0]?.reason).toContain('One write succeeded, so this duel is over.');
  });
});
