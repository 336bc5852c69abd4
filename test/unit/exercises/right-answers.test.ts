/** Checks that playing each exercise's solution produces the answer that its explanation gives. */
import { describe, expect, it } from 'vitest';
import { listBuiltInExercises } from '../../../src-main/exercises/exercise.ts';
import { listAttemptScripts, runSimulatedAttempt } from '../../../src-main/exercises/scripted-attempt.ts';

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
