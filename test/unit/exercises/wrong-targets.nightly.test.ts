import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { formatDraft } from '../../../src-main/exercises/draft/format-draft.ts';
import type { Exercise } from '../../../src-main/exercises/exercise-fields.ts';
import { getSolutionWithBonusSteps, parseExercise } from '../../../src-main/exercises/exercise.ts';
import { loadBuiltInExercise } from '../../../src-main/exercises/course.ts';
import { listBuiltInExercises } from '../../../src-main/exercises/catalogue/built-in-exercises.precomputed.ts';
import { planExerciseFromScenario } from '../../../src-main/lab/authoring/plan-exercise.ts';
import { createScenario } from './draft/generated-runs.ts';
import { judgeOtherTargets, listFaultSteps, playAndRead } from './generated-mistakes.ts';

function readReleasedDraft(release: string): Exercise {
  const file = new URL(`../../golden/releases/${release}/draft/draft.yaml`, import.meta.url);
  return parseExercise(`draft-${release}.yaml`, readFileSync(file, 'utf8'));
}

// The grader reads the same events on both engines, so an exercise for real processes is simulated too.
const exercises = [...listBuiltInExercises(), readReleasedDraft('aa1083f2'), readReleasedDraft('517e0098')]
  .filter((exercise) => listFaultSteps(exercise).length > 0)
  .map((exercise): Exercise => ({ ...exercise, engines: ['simulation'] }));

describe.each(exercises)('in $id', (exercise) => {
  it.each([1, 2, 3])('the solution is never blamed, with seed %i', async (seed) => {
    expect(await playAndRead(exercise, getSolutionWithBonusSteps(exercise) as object[], seed)).toMatchObject({
      met: exercise.objectives.length,
      blame: undefined,
    });
  });

  it.each(listFaultSteps(exercise))(
    'another target in item %i of the solution works, or gets a sentence and a way back',
    async (at) => expect(await judgeOtherTargets(exercise, at, 1)).toEqual([]),
    0,
  );
});

const slowly = (...steps: object[]) => [...steps, { say: 'Done' }].map((step) => ({ after: '9s', ...step }));

it('says that the leader still has a majority, and accepts a corrected partition', async () => {
  const exercise = loadBuiltInExercise('leader-without-followers');
  const wrong = { partition: { groups: [['n1', 'n2', 'n3'], ['rest']] }, as: 'wrong' };
  expect(await playAndRead(exercise, slowly(wrong))).toMatchObject({
    setback: 'n1 still has three of five nodes, so no other node can win an election.',
    wayBack: 'restart',
    mustRestart: false,
  });
  const corrected = { parallel: [[{ partition: { groups: [['n1', 'n2'], ['rest']] } }, { heal: 'wrong' }]] };
  expect(await playAndRead(exercise, slowly(wrong, corrected))).toMatchObject({ met: 1, setback: '' });
});

it('asks for the partition again after an early heal', async () => {
  const steps = slowly(
    { let: { $a: 'follower' } },
    { partition: { isolate: '$a' } },
    { after: '100ms', heal: 'all' },
  );
  expect(await playAndRead(loadBuiltInExercise('server-that-came-back'), steps)).toMatchObject({
    instruction: expect.stringMatching(/^click n\d, then choose “Isolate”$/),
    blame: undefined,
  });
});

describe('a student of a draft', () => {
  const exercise = readReleasedDraft('517e0098');
  const kill = { kill: 'follower' };

  it('who cuts off the leader and a follower reads about both', async () => {
    const both = [
      { let: { $a: 'healthy-follower' } },
      { partition: { groups: [['leader', '$a'], ['rest']] } },
    ];
    const { setback, wayBack } = await playAndRead(exercise, slowly(kill, ...both));
    expect(setback).toMatch(
      /^You cut off n\d .* and n\d .*, but this step asks you to isolate only the leader\.$/,
    );
    expect(wayBack).toEqual([{ kind: 'end-fault', fault: expect.any(String) }]);
  });

  it('who takes the majority away undoes only the extra fault', async () => {
    const extra = [{ let: { $a: 'healthy-follower' } }, { pause: '$a' }];
    const { setback, wayBack } = await playAndRead(
      exercise,
      slowly(kill, ...extra, { partition: { isolate: 'leader' } }),
    );
    expect(setback).toBe(
      'The largest connected group has two of five nodes, but this step needs a majority.',
    );
    expect(wayBack).toEqual([{ kind: 'resume', node: expect.any(String) }]);
  });

  it('is not sent to the star while two nodes have one', async () => {
    const isolate = { partition: { isolate: 'leader' } };
    const twice = parseExercise(
      'twice.yaml',
      formatDraft(await planExerciseFromScenario(createScenario(slowly(isolate, isolate)))),
    );
    expect((await playAndRead(twice, slowly(isolate))).instruction).toMatch(
      /^click the newest leader \(n\d\),/,
    );
  });
});
