/** Tests the progress text that students see in the duel exercise. */
import { expect, it } from 'vitest';
import { loadBuiltInExercise } from '../../../src-main/exercises/course.ts';
import { playSteps } from './exercise-fixtures.ts';

it('waits for round 8, and never shows the encoded ballot 801', async () => {
  const { objectives } = await playSteps(
    loadBuiltInExercise('duel'),
    { offer: 'both' },
    { after: '1ms', say: '.' },
  );
  expect(objectives[0]).toMatchObject({ id: 'duel', verdict: 'not-yet' });
  expect(objectives[0]?.reason).toMatch(/^Waiting for round 8\./);
  expect(objectives[0]?.reason).not.toContain('801');
});
