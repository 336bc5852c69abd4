/** Checks that playing each exercise's solution produces the answer that its explanation gives. */
import { describe, expect, it } from 'vitest';
import { loadBuiltInExercise } from '../../../src-main/exercises/course.ts';
import { listBuiltInExercises } from '../../../src-main/exercises/catalogue/built-in-exercises.precomputed.ts';
import { listAttemptScripts, runSimulatedAttempt } from '../../../src-main/exercises/scripted-attempt.ts';
import { playSteps } from './exercise-fixtures.ts';

const RIGHT: Readonly<Record<string, string>> = {
  'see-an-election': 'After a second or more without a heartbeat',
  'votes-by-hand': 'Two',
  'worth-of-a-majority': 'Three',
  'safe-write': 'n1 and one other node',
  'leader-without-followers': 'No response while the partition lasts',
  'who-may-lead': 'n2, because its last entry is from a newer term',
  'majority-and-gone': 'Yes, until an entry from term 4 is committed',
  'split-vote': 'Neither',
  'server-that-came-back': 'It steps down, and there is an election',
  'nobody-can-lead': 'n1 loses its leadership',
  'ask-the-old-leader': 'red',
  'away-for-too-long': 'From a snapshot, plus the entries after it',
  'one-more-node': 'Two',
  'one-range-of-many': 'Two',
  'right-survivor': 'n2, because it has committed more entries',
  'outlive-the-proposer': 'x = red, although its proposer is dead',
  'adopt-a-value': 'Green, because its ballot is higher',
  duel: 'They preempt each other again and again',
};

// The planted bug exercise is left out, because its answer differs from student to student.
const asked = listBuiltInExercises().filter(
  ({ engines, bugs }) => engines.includes('simulation') && bugs === undefined,
);

describe('the answer to the question of', () => {
  it.each(asked.map((exercise) => [exercise.id, exercise] as const))('%s', async (id, exercise) => {
    const { questions } = await runSimulatedAttempt(
      exercise,
      listAttemptScripts(exercise, 'simulation')[0],
      1,
    );
    const truth = questions[0]?.truth ?? 0;
    expect(truth).toBeGreaterThan(0);
    expect(exercise.questions[0]?.choices[truth - 1]?.say).toBe(RIGHT[id]);
  });
});

const release = (on: string, from: string) => ({ after: '200ms', release: { on, from, count: 1 } });

/** What students do besides the solution: wait, hurry, or make a mistake first. */
const DETOURS: Readonly<Record<string, readonly object[]>> = {
  'votes-by-hand': [
    { campaign: 'n2' },
    release('n3', 'n2'),
    release('n4', 'n2'),
    release('n2', 'n3'),
    release('n2', 'n4'),
    { after: '2s', say: 'Another node was elected first' },
  ],
  'worth-of-a-majority': [...['n2', 'n3', 'n4', 'n5'].map((kill) => ({ kill })), { after: '8s', say: '.' }],
  'one-more-node': [...['n1', 'n2', 'n3'].map((kill) => ({ kill })), { after: '8s', say: '.' }],
  'leader-without-followers': [
    { partition: { isolate: 'n1' }, as: 'cut' },
    { wait: 'leader elected' },
    { after: '3s', offer: 'doomed' },
    { after: '1500ms', heal: 'cut' },
    { after: '2s', say: 'The student healed the partition as soon as the lesson said so' },
  ],
  'split-vote': [{ campaign: 'n1' }, release('n3', 'n1'), release('n4', 'n1'), { after: '1s', say: '.' }],
  'nobody-can-lead': [{ after: '2m', say: 'The student reads the question' }],
};

describe('a detour does not make a wrong prediction right in', () => {
  it.each(Object.entries(DETOURS))('%s', async (id, steps) => {
    const exercise = loadBuiltInExercise(id);
    const truth = (await playSteps(exercise, ...steps)).questions[0]?.truth ?? 0;
    expect([undefined, RIGHT[id]]).toContain(exercise.questions[0]?.choices[truth - 1]?.say);
  });
});
