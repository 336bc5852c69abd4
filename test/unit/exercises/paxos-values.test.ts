/** Tests the exercises in which a Paxos proposer adopts a value, with other attempts than their files contain. */
import { describe, expect, it } from 'vitest';
import { parseExercise } from '../../../src-main/exercises/exercise.ts';
import { loadBuiltInExercise } from '../../../src-main/exercises/course.ts';
import { Grader } from '../../../src-main/exercises/grader.ts';
import { readStoredExercises } from '../../released/exercise-copies.ts';
import { playSteps, recordEvents } from './exercise-fixtures.ts';

const slowly = (...steps: object[]) => [...steps, { say: 'Done' }].map((step) => ({ after: '1s', ...step }));
const idle = { wait: '5s' };

describe('The proposer dies halfway', () => {
  const exercise = loadBuiltInExercise('outlive-the-proposer');
  const [red, blue, ask, kill] = [{ offer: 'red' }, { offer: 'blue' }, { offer: 'ask' }, { kill: 'n1' }];
  const deliver = (on: string, how = 'deliver') => ({ release: { on, count: 1, how } });

  const others = ['n2', 'n3', 'n4'];

  it.each([
    ['n3 accepts', [deliver('n3'), kill, blue, ask]],
    ['the next proposer accepts', [deliver('n4'), kill, blue, ask]],
    ['the Accept arrives after the crash', [kill, deliver('n2'), blue, ask]],
    ['a second Accept arrives after the next write', [deliver('n2'), kill, blue, deliver('n3'), ask]],
    ['an Accept is dropped', [deliver('n2', 'drop'), deliver('n3'), kill, blue, ask]],
    ['the Accept is duplicated', [deliver('n2', 'twice'), deliver('n2'), kill, blue, ask]],
    [
      'the cluster is frozen meanwhile',
      [{ stepping: 'on' }, deliver('n2'), { stepping: 'off' }, kill, blue, ask],
    ],
    ['x is first read too early', [deliver('n2'), kill, ask, blue, ask]],
    ['the student takes a long time', [{ wait: '6m' }, deliver('n2'), kill, { wait: '6m' }, blue, ask]],
  ])('is solved if %s', async (_, steps) => {
    const { solved, questions } = await playSteps(exercise, ...slowly(red, ...steps));
    expect([solved, questions[0]?.truth]).toEqual([true, 2]);
  });

  it.each([
    ['n1 dies before the write', [kill], 'This step needs all four nodes.'],
    ['no Accept arrives', [red, kill], 'Only n1 has accepted x = red.'],
    ['two Accepts arrive in time', [red, deliver('n2'), deliver('n3'), kill], 'allows only one receiver'],
    [
      'a second Accept arrives after the crash',
      [red, deliver('n2'), kill, deliver('n3'), blue, ask],
      'to n2 and n3',
    ],
    [
      'all Accepts arrive after the crash',
      [red, kill, ...others.map((on) => deliver(on)), blue, ask],
      'only one',
    ],
    [
      'all Accepts are dropped',
      [red, kill, ...others.map((on) => deliver(on, 'drop')), idle],
      'no longer be finished',
    ],
    ['two nodes die', [red, deliver('n2'), kill, { kill: 'n3' }, blue, ask], 'only n1 may be down'],
  ])('says what went wrong if %s', async (_, steps, sentence) => {
    const { objectives } = await playSteps(exercise, ...slowly(...steps));
    expect(objectives.find(({ verdict }) => verdict !== 'met')?.reason).toContain(sentence);
  });

  it('keeps the verdict of an attempt from the release that allowed any number of Accepts', async () => {
    const file = `${exercise.id}.yaml`;
    const earlier = parseExercise(file, readStoredExercises('86adb2c8')[file]!);
    const steps = slowly(red, kill, ...others.map((on) => deliver(on)), blue, ask);
    const grader = new Grader(exercise);
    for (const event of await recordEvents(earlier, steps)) grader.take(event);
    expect(grader.graded.solved).toBe(true);
    const { objectives } = await playSteps(exercise, ...steps);
    expect(objectives.map(({ verdict }) => verdict)).toEqual(['met', 'failed', 'failed']);
  });
});

describe('Which value must be proposed?', () => {
  const exercise = loadBuiltInExercise('adopt-a-value');
  const deliver = (from: string) => ({ release: { on: 'n3', from, count: 1 } });

  it.each([
    ['n2', 'n4'],
    ['n4', 'n2'],
  ])('adopts the value and the ballot that it names, if %s promises before %s', async (...order) => {
    const steps = slowly({ offer: 'blue' }, ...order.map(deliver), ...order.map(deliver));
    const { solved, questions } = await playSteps(exercise, ...steps);
    expect([solved, ...questions.map(({ truth }) => truth)]).toEqual([true, 3, 1]);
    const proposals = (await recordEvents(exercise, steps)).flatMap((event) =>
      event.kind === 'ballot' && event.stage === 'proposed' && event.source === 'n3' ? event.reason : [],
    );
    expect(proposals).toEqual([
      'the value that n4 accepted in ballot 1.n5',
      expect.stringContaining('its own value'),
    ]);
  });

  it('says that it cannot be finished after a dropped promise, but not while one is held', async () => {
    const drop = { release: { ...deliver('n2').release, how: 'drop' } };
    const explain = async (...steps: object[]) =>
      (await playSteps(exercise, ...slowly({ offer: 'blue' }, ...steps, idle))).objectives[1]?.reason;
    expect(await explain(deliver('n4'))).toMatch(/^Next: click a held message/);
    expect(await explain(drop, deliver('n4'))).toMatch(/^This step can no longer be finished.*“Start again”/);
  });

  it('is not solved by one promise that arrives twice', async () => {
    const twice = { release: { ...deliver('n4').release, how: 'twice' } };
    const { objectives } = await playSteps(exercise, ...slowly({ offer: 'blue' }, twice, deliver('n4')));
    expect(objectives.map(({ verdict }) => verdict)).toEqual(['met', 'not-yet', 'not-yet']);
  });
});
