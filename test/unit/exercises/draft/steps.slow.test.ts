import { describe, expect, it } from 'vitest';
import { describeCompletion } from '../../../../src-main/exercises/describe-completion.ts';
import { formatDraft } from '../../../../src-main/exercises/draft/format-draft.ts';
import { listStepChanges } from '../../../../src-main/exercises/draft/list-step-changes.ts';
import { parseExercise } from '../../../../src-main/exercises/exercise.ts';
import { listBuiltInExercises } from '../../../../src-main/exercises/catalogue/built-in-exercises.precomputed.ts';
import { checkExercise } from '../../../../src-main/exercises/verify-exercise.ts';
import { changeExerciseSteps } from '../../../../src-main/lab/authoring/change-steps.ts';
import { planExerciseFromScenario } from '../../../../src-main/lab/authoring/plan-exercise.ts';
import { editYaml } from '../../../../src-main/text/edit-yaml.ts';
import { EXERCISE_TEXT } from '../exercise-fixtures.ts';
import { playStudent } from './edited-drafts.ts';
import { createScenario } from './generated-runs.ts';

const slowly = (steps: object[]) => steps.map((step) => ({ after: '9s', ...step }));
const parse = (text: string) => parseExercise('draft.yaml', text);
const play = (text: string, ...steps: object[]) => playStudent(parse(text), slowly([...steps, { say: '.' }]));
const check = (text: string) => checkExercise({ ...parse(text), minutes: 1 }, [1, 2]);
const remove = (text: string, at = -1) =>
  changeExerciseSteps(text, { remove: parse(text).objectives.at(at)!.id });

async function draft(...steps: object[]): Promise<string> {
  const scenario = createScenario(slowly(steps));
  return formatDraft(
    await planExerciseFromScenario({ ...scenario, workload: { ...scenario.workload, clients: 0 } }),
  );
}

const isolate = { partition: { isolate: 'leader' } };
const put = { put: { key: 'lamp', value: 'off', awaited: false } };
const heal = { heal: 'all' };
const lamp = await draft(isolate, put, heal);
const withoutKeeps = lamp.replace(/ +keeps: .*\n/g, '');

describe('a student who ends a fault', () => {
  it('too early is sent back to the step that causes it, and can finish with the new leader', async () => {
    expect(
      await play(lamp, isolate, heal, put, { partition: { isolate: 'follower' } }, put, heal),
    ).toMatchObject({
      met: 0,
      setback: expect.stringMatching(
        /^You reconnected n\d too early: step 2 needs that node to be cut off\. Continue from step 1\.$/,
      ),
      instruction: 'click the leader (the node with the star), then choose “Isolate”',
    });
    expect((await play(lamp, isolate, heal, put, isolate, put, heal)).solved).toBe(true);
  });

  it('while a request is in flight must send it again', async () => {
    expect(await play(lamp, isolate, put, { after: '0ms', ...heal }, isolate)).toMatchObject({
      met: 1,
      offer: 'call-2',
    });
  });

  it('on time may use any control, but must end every fault', async () => {
    const faults = [{ kill: 'follower' }, { let: { $a: 'follower' } }, { pause: '$a' }];
    const text = await draft(...faults, heal);
    const half = [...faults, { restart: 'killed' }];
    expect(await play(text, ...half)).toMatchObject({ met: 2, wasAccused: false });
    expect(await play(text, ...half, { resume: 'paused' })).toMatchObject({
      solved: true,
      wasAccused: false,
    });
    expect((await play(text, ...faults, { kill: '$a' })).instruction).toMatch(/^first .*Restart/);
  });

  it('too early is asked to end the faults of the later steps until they are gone', async () => {
    const kill = { kill: 'follower' };
    const start = [kill, { ...isolate, as: 'old' }];
    const text = await draft(...start, isolate, { after: '0ms', heal: 'old' });
    expect((await play(text, ...start, { restart: 'killed' }, kill)).instruction).toMatch(
      /^first .*Reconnect/,
    );
  });

  it('that no step asked for is not accused', async () => {
    const detour = [
      { let: { $a: 'healthy-follower' } },
      { partition: { isolate: '$a' }, as: 'extra' },
      { heal: 'extra' },
    ];
    expect(await play(lamp, isolate, ...detour, put, heal)).toMatchObject({
      solved: true,
      wasAccused: false,
    });
  });

  it.each([{ add: { node: 'n6' } }, { remove: ['n5'] }])(
    'after %j restores it on the same node',
    async (change) => {
      const start = [{ let: { $a: 'follower' } }, { kill: '$a' }, change];
      const text = await draft(...start, put);
      const early = [...start, { restart: '$a' }, put];
      expect(await play(text, ...early)).toMatchObject({
        met: 2,
        instruction: expect.stringMatching(/n\d.*Kill/),
      });
      expect((await play(text, ...early, { kill: '$a' }, put)).solved).toBe(true);
    },
  );

  it('in an earlier draft keeps the grade, and is not sent to a missing button', async () => {
    expect(await play(withoutKeeps, isolate, heal, put)).toMatchObject({
      met: 2,
      instruction: expect.stringMatching(/^repeat the fault/),
    });
  });
});

describe('Check', () => {
  it('names the step that accepts an early heal', async () => {
    expect((await check(withoutKeeps)).problems).toEqual([
      'Step 2 is completed despite the mistake “Healing too early”.',
    ]);
  });

  it('explains a needless action and a failing solution once each', async () => {
    const path = ['solution', (parse(lamp).solution as object[]).length];
    expect((await check(editYaml(lamp, [{ path, value: { kill: 'leader' } }]))).problems).toEqual([
      'Step 3 is the last step, and is completed before item 9 of “solution” (Kill). Remove that item in the file.',
    ]);
    expect((await check(lamp.replace('offer: call-2', 'resume: n1'))).problems).toEqual([
      expect.stringMatching(
        /^Step 2 is not completed by the solution in 2 of 2 runs, first with seed 1\. n1 [^{$]*$/,
      ),
    ]);
  });

  it('needs and tries no mistake that the student cannot make', async () => {
    const text = await draft(put);
    expect(await check(text)).toMatchObject({ ok: true, decoys: [] });
    const decoys = 'decoys: [{ name: A kill, unmet: [call-1], steps: [kill: random] }]';
    expect(await check(text + decoys)).toMatchObject({ ok: true, decoys: [], skippedDecoys: ['A kill'] });
  });
});

describe('the steps of an exercise', () => {
  it('say when they are done', () => {
    expect([0, 1, 2].map((at) => describeCompletion(parse(lamp), at))).toEqual([
      'the leader is isolated and a new leader is elected',
      'put lamp off succeeds while the old leader is isolated',
      'all faults are healed and every running node has caught up',
    ]);
    for (const exercise of listBuiltInExercises())
      for (const at of exercise.objectives.keys())
        expect(describeCompletion(exercise, at)).not.toMatch(/\$|” node|^$/);
  });

  it('are the same after the last one is removed and added again, also in an earlier draft', async () => {
    const text = await changeExerciseSteps(await remove(withoutKeeps), { add: 'heal' });
    expect(parse(text)).toEqual(parse(lamp));
    expect(text).not.toContain('In the run: Heal');
  });

  it('keep what the teacher wrote', async () => {
    const question = { id: 'q', ask: 'On?', choices: [{ say: 'Yes' }, { say: 'No', right: true }] };
    const decoy = { name: 'Mine', unmet: ['partition-1'], steps: [heal] };
    const text = editYaml(lamp, [
      { path: ['objectives', 0, 'text'], value: 'My words' },
      { path: ['objectives', 0, 'hints'], value: ['My hint'] },
      { path: ['questions', 0], value: { ...question, before: 'call-2' } },
      { path: ['tools', 2], value: 'kill' },
      { path: ['decoys', 2], value: { ...decoy, unmet: ['partition-1', 'heal-3'] } },
    ]);
    const { objectives, questions, tools, offers, decoys } = parse(await remove(await remove(text)));
    expect(objectives).toMatchObject([{ text: 'My words', hints: ['My hint'] }]);
    expect([questions, tools, offers]).toEqual([
      [{ ...question, final: true }],
      ['partition', 'heal', 'kill'],
      {},
    ]);
    expect(decoys).toContainEqual(decoy);
  });

  it('do not change if that is not possible, with the reason', async () => {
    expect(listStepChanges(parse(EXERCISE_TEXT))).toMatchObject({
      addable: [],
      whyNotAdd: expect.stringContaining('by hand'),
    });
    await expect(changeExerciseSteps(lamp, { add: 'heal' })).rejects.toThrow('cannot follow step 3');
    await expect(changeExerciseSteps(lamp, { add: 'call', command: 'put a' })).rejects.toThrow(
      'put KEY VALUE',
    );
    await expect(changeExerciseSteps(lamp, { add: 'call', command: 'get ""' })).rejects.toThrow('empty');
    const shorter = await remove(lamp);
    await expect(remove(`${shorter}never: [call-2 has failed]`)).rejects.toThrow('depends on step 2');
    await expect(remove(await remove(shorter))).rejects.toThrow('at least one step');
  });

  it('cannot keep a fault of an unknown node', () => {
    expect(() => parse(lamp.replace('cutOff: [ [ $leader1', 'cutOff: [ [ $leader9'))).toThrow('$leader9');
  });
});

it('replaces the only step, with its tools, its button and the place of its question', async () => {
  const choices = [{ say: 'A', right: true }, { say: 'B' }];
  let text = editYaml(await draft({ kill: 'leader' }), [
    { path: ['questions', 0], value: { id: 'q', before: 'kill-1', ask: 'Which?', choices } },
  ]);
  for (const [add, id, tools, offers] of [
    ['kill-leader', 'kill-1', ['kill', 'restart'], []],
    ['call', 'call-1', [], ['call-1']],
    ['partition-leader', 'partition-1', ['partition', 'heal'], []],
  ] as const) {
    text = await changeExerciseSteps(text, { add, command: 'get lamp', replacesLast: true });
    expect(parse(text)).toMatchObject({ objectives: [{ id }], questions: [{ before: id }], tools });
    expect(Object.keys(parse(text).offers)).toEqual(offers);
    expect((await check(text)).problems).toEqual([]);
  }
});

it('asks a student who acts too soon to undo that action first', async () => {
  const kill = { kill: 'follower' };
  const text = await draft(kill, kill);
  const hasty = [kill, { after: '0ms', let: { $a: 'follower' } }, { after: '100ms', kill: '$a' }];
  expect((await play(text, kill)).instruction).toMatch(/^click .*Kill/);
  expect((await play(text, ...hasty)).instruction).toMatch(/^first .*Restart/);
  expect(await play(text, ...hasty, { restart: '$a' }, kill)).toMatchObject({
    solved: true,
    wasAccused: false,
  });
});

it('asks for a request again after it has failed', async () => {
  const failed = [isolate, { pause: 'followers' }, put, { after: '60s', resume: 'paused' }];
  expect((await play(lamp, ...failed)).instruction).toBe('click “Write lamp = off” again');
  expect((await play(lamp, ...failed, put)).met).toBe(2);
});

it('fails the check if a step needs a tool that the student lacks', async () => {
  const { problems } = await check(editYaml(lamp, [{ path: ['tools'], value: ['partition'] }]));
  expect(problems).toEqual([expect.stringMatching(/^Step 3 needs .*“heal”/)]);
});

it('keeps a decoy that the teacher has edited', async () => {
  expect(await remove(lamp.replace('Step 1 is not done', 'My words'))).toContain('My words');
});

it('does not check that the leader keeps its role while an old leader also has that role', async () => {
  const kills = ['$a', '$b'].flatMap((name) => [{ let: { [name]: 'healthy-follower' } }, { kill: name }]);
  expect(await draft({ kill: 'follower' }, ...kills)).toContain('keeps its role');
  expect(await draft(isolate, ...kills)).not.toContain('keeps its role');
});
