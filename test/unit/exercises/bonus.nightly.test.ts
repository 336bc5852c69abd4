/**
 * Tests bonus objectives, which are for students who finish early. An exercise counts as solved without its
 * bonus, but its verification must still show that the bonus is achievable.
 */
import { describe, expect, it } from 'vitest';
import type { Exercise } from '../../../src-main/exercises/exercise-fields.ts';
import { verifyExercise } from '../../../src-main/exercises/verify-exercise.ts';
import { getAvailableButtons } from '../../../src-main/exercises/allowed-commands.ts';
import { buildExercise, playSteps } from './exercise-fixtures.ts';

const KILLED = '{ id: killed, text: Kill, moments: [{ did: kill }, { when: leader elected }] }';
const BACK =
  '{ id: back, text: Restart, bonus: true, explain: It is back, moments: [{ did: restart }, { when: 3 nodes are up }] }';
const FURTHER = 'further: [{ restart: killed }, { wait: 3 nodes are up }, { after: 1s, say: All are up }]';
const DECOY =
  'decoys: [{ name: A follower, unmet: [killed], steps: [{ kill: follower }, { after: 1s, say: . }] }]';

function withBonus(objectives = `[${KILLED}, ${BACK}]`, ...fields: string[]): Exercise {
  return buildExercise([`objectives: ${objectives}`, ...(fields.length > 0 ? fields : [FURTHER])].join('\n'));
}

const solution = [{ kill: 'leader' }, { wait: 'leader elected' }, { after: '1s', say: '.' }];

describe('a bonus', () => {
  it('is not needed to solve the exercise, and does not count towards its time', async () => {
    const exercise = withBonus();
    const solved = await playSteps(exercise, ...solution);
    expect(solved).toMatchObject({ solved: true, objectives: [{ id: 'killed', verdict: 'met' }] });
    expect(solved.bonus).toMatchObject([
      {
        id: 'back',
        verdict: 'not-yet',
        reason: expect.stringMatching(/^Next: click a node that is down/) as string,
      },
    ]);
    const early = await playSteps(exercise, ...solution, { restart: 'killed' }, { after: '1s', say: '.' });
    expect(early.bonus).toMatchObject([{ id: 'back', verdict: 'met', reason: 'It is back' }]);
    expect([early.solved, early.tookMs]).toEqual([true, solved.tookMs]);
  });

  it('cannot make a solved exercise unsolved', async () => {
    const careful = withBonus(undefined, FURTHER, 'never: [2 nodes are down]');
    const graded = await playSteps(careful, ...solution, { kill: 'follower' }, { after: '1s', say: '.' });
    expect(graded).toMatchObject({ solved: true, bonus: [{ verdict: 'not-yet' }] });
  });

  it('can have its own buttons, and a button can serve several objectives', () => {
    const put = (value: string) => `do: { put: { key: colour, value: ${value} } }`;
    const { offers } = withBonus(
      undefined,
      FURTHER,
      `offers: { red: { label: Red, during: [killed, back], ${put('red')} }, blue: { label: Blue, during: back, ${put('blue')} } }`,
    );
    const namesAt = (objective?: string) =>
      Object.keys(getAvailableButtons({ offers }, { isReady: true, objective }));
    expect([namesAt('killed'), namesAt('back'), namesAt()]).toEqual([['red'], ['red', 'blue'], []]);
  });

  it('is verified with the steps after the solution, each of which must be necessary', async () => {
    const further = FURTHER.replace('[', '[{ transfer: follower }, ');
    expect(await verifyExercise(withBonus(undefined, further, DECOY), [1])).toMatchObject({
      solution: { runs: 1, solved: 1 },
      bonus: { runs: 1, met: 1 },
      needless: ['step 1 of the bonus steps ({"transfer":"follower"})'],
    });
  });

  it('fails verification if those steps do not meet it', async () => {
    const idle = withBonus(undefined, 'further: [{ after: 1s, say: Nothing }]', DECOY);
    const { bonus, problems } = await verifyExercise(idle, [1]);
    expect(bonus).toEqual({ runs: 1, met: 0 });
    expect(problems[0]).toMatch(
      /^Step 2 is not completed by the solution in 1 of 1 runs.*Next: click a node that is down/,
    );
  });

  it.each([
    ['comes first', `[${BACK}]`, [FURTHER], /the first objective cannot be a bonus/],
    [
      'is followed by another objective',
      `[${KILLED}, ${BACK}, ${KILLED.replace('killed', 'again')}]`,
      [FURTHER],
      /bonus objectives must come after/,
    ],
    ['has no steps that meet it', undefined, ['never: []'], /a bonus objective requires "further"/],
    [
      'has no explanation',
      `[${KILLED}, ${BACK.replace('explain: It is back, ', '')}]`,
      [FURTHER],
      /"explain" is required for a bonus objective/,
    ],
    ['is missing', `[${KILLED}]`, [FURTHER], /"further" requires a bonus objective/],
  ])('is rejected if it %s', (_, objectives, fields, message) => {
    expect(() => withBonus(objectives, ...fields)).toThrow(message);
  });
});
