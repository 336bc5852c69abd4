import { expect, it } from 'vitest';
import { formatDraft } from '../../../../src-main/exercises/draft/format-draft.ts';
import { listStepChanges } from '../../../../src-main/exercises/draft/list-step-changes.ts';
import { parseExercise } from '../../../../src-main/exercises/exercise.ts';
import { checkExercise } from '../../../../src-main/exercises/verify-exercise.ts';
import { changeExerciseSteps } from '../../../../src-main/lab/authoring/change-steps.ts';
import { planExerciseFromScenario } from '../../../../src-main/lab/authoring/plan-exercise.ts';
import { editYaml } from '../../../../src-main/text/edit-yaml.ts';
import { createScenario, generateScenario } from './generated-runs.ts';

const parse = (text: string) => parseExercise('draft.yaml', text);
const remove = (text: string, id: string) => changeExerciseSteps(text, { remove: id });
const check = async (text: string) => (await checkExercise({ ...parse(text), minutes: 1 }, [1])).problems;

async function draft(...steps: object[]): Promise<string> {
  const scenario = createScenario(steps.map((step) => ({ after: '9s', ...step })));
  return formatDraft(await planExerciseFromScenario(scenario));
}

const put = { put: { key: 'lamp', value: 'off', awaited: false } };
const withStrayPause = await draft({ pause: 'follower' }, { kill: 'leader' }, put, { restart: 'killed' });

it('removes a stray first step, and keeps what the teacher wrote for the later ones', async () => {
  const question = {
    id: 'q',
    before: 'call-3',
    ask: 'On?',
    choices: [{ say: 'Yes' }, { say: 'No', right: true }],
  };
  const edited = editYaml(withStrayPause, [
    { path: ['objectives', 1, 'text'], value: 'My words' },
    { path: ['objectives', 1, 'hints'], value: ['My hint'] },
    { path: ['questions', 0], value: question },
  ]);
  const text = await remove(edited, 'pause-1');
  const { objectives, questions, tools } = parse(text);
  expect(objectives).toMatchObject([
    { id: 'kill-2', text: 'My words', hints: ['My hint'] },
    { id: 'call-3' },
    { id: 'restart-4', text: expect.stringContaining('the old leader that you killed in step 1') },
  ]);
  expect(objectives.map(({ keeps }) => keeps)).toEqual([
    { down: ['$leader2'] },
    { down: ['$leader2'] },
    undefined,
  ]);
  expect([questions, tools]).toEqual([[question], ['kill', 'restart']]);
  expect(text).not.toContain('In the run: Pause');
  expect(await check(text)).toEqual([]);

  const longer = await changeExerciseSteps(text, { add: 'kill-leader' });
  expect(parse(longer).objectives.at(-1)).toMatchObject({ id: 'kill-5', keeps: { down: ['$leader5'] } });
  expect(await check(longer)).toEqual([]);
});

it('names a later step that ends the removed fault', async () => {
  const text = await remove(withStrayPause, 'kill-2');
  expect(parse(text).objectives[2]?.text).toMatch(/^Restart the leader\./);
  expect((await check(text))[0]).toBe('Step 3 restarts a node that is not down. Remove step 3.');
  expect(await check(await remove(text, 'restart-4'))).toEqual([]);
});

it('names a later step whose effect needed the removed fault', async () => {
  const text = await draft({ kill: 'follower' }, { kill: 'follower' }, { kill: 'follower' });
  expect(await check(await remove(text, 'kill-1'))).toEqual([
    expect.stringMatching(/^Step 2 is not completed by the solution/),
  ]);
});

it('removes the promotion of a node together with the step that adds it', async () => {
  const text = await draft({ add: { node: 'n6', as: 'learner' } }, { promote: 'n6' }, { kill: 'leader' });
  const shorter = await remove(text, 'add-1');
  expect(parse(shorter).objectives).toMatchObject([{ id: 'kill-3' }]);
  expect(await check(shorter)).toEqual([]);
});

it('does not remove a step that is unknown, or that the teacher’s file refers to', async () => {
  await expect(remove(withStrayPause, 'kill-9')).rejects.toThrow('no step with the id kill-9');
  await expect(remove(`${withStrayPause}never: [$leader2 is candidate]`, 'kill-2')).rejects.toThrow(
    'depends on step 2',
  );
});

it.each([1, 2])('leaves an editable draft, whichever steps of generated run %i are removed', async (seed) => {
  const whole = formatDraft(await planExerciseFromScenario(generateScenario(seed, 5), seed));
  const ids = parse(whole).objectives.map(({ id }) => id);
  for (const first of ids.keys()) {
    let text = whole;
    let left = ids;
    for (const id of [...ids.slice(first), ...ids.slice(0, first)].slice(0, 2)) {
      text = await remove(text, id);
      left = left.filter((one) => one !== id);
      const exercise = parse(text);
      expect(exercise.objectives.map((one) => one.id)).toEqual(left);
      expect(listStepChanges(exercise).whyNotRemove).toBeNull();
      for (const [at, { text: words }] of exercise.objectives.entries())
        for (const [, step] of words.matchAll(/step (\d+)/g))
          expect(Number(step), words).toBeLessThanOrEqual(at);
    }
  }
});
