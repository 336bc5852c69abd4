import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { loadBuiltInExercise, parseCourse } from '../../../src-main/exercises/course.ts';
import type { Exercise } from '../../../src-main/exercises/exercise-fields.ts';
import { parseExercise } from '../../../src-main/exercises/exercise.ts';
import { Grader } from '../../../src-main/exercises/grader.ts';
import { buildExercise, objectiveYaml, recordEvents } from './exercise-fixtures.ts';

async function grade(exercise: Exercise, steps: object[], recorded = exercise): Promise<Grader> {
  const grader = new Grader(exercise);
  for (const event of await recordEvents(recorded, steps)) grader.take(event);
  return grader;
}

it.each([
  [1, '3s', /^Writes succeed\./],
  [2, '3s', /^Writes have stopped\./],
  [2, '500ms', /^Currently/],
])('reports what clients see with %i of 3 nodes down for %s', async (down, after, status) => {
  const kills = ['n1', 'n2'].slice(0, down).map((kill) => ({ after: '1s', kill }));
  const { guidance } = await grade(buildExercise(objectiveYaml('did: restart')), [
    ...kills,
    { after, say: '.' },
  ]);
  expect(guidance.status).toMatch(status);
});

describe('A leader without a majority', () => {
  const exercise = loadBuiltInExercise('leader-without-followers');
  const cut = [
    { partition: { isolate: 'n1' }, as: 'cut' },
    { wait: 'leader elected' },
    { after: '3s', say: '.' },
  ];
  const heal = [
    { after: '2s', heal: 'cut' },
    { after: '3s', say: '.' },
  ];

  it('asks only for a restart after an early heal', async () => {
    expect((await grade(exercise, cut)).guidance).toMatchObject({ mustRestart: false, offer: 'doomed' });
    expect((await grade(exercise, [...cut, ...heal])).guidance).toMatchObject({
      mustRestart: true,
      instruction: '',
    });
  });

  it('accepts copies and attempts from the release that had background writes', async () => {
    const text = readFileSync(new URL(`${exercise.id}-earlier.yaml`, import.meta.url), 'utf8');
    expect(parseCourse(`${exercise.id}.yaml`, text).exercises).toMatchObject([exercise]);
    const earlier = parseExercise(exercise.id, text);
    expect((await grade(exercise, [...cut, { offer: 'doomed' }, ...heal], earlier)).graded.solved).toBe(true);
    expect((await grade(exercise, [...cut, ...heal], earlier)).graded.solved).toBe(false);
  });
});
