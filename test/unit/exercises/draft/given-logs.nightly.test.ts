/** Makes an exercise from a run with given logs, and plays its students. */
import { beforeAll, expect, it } from 'vitest';
import { formatDraft } from '../../../../src-main/exercises/draft/format-draft.ts';
import { listStepChanges } from '../../../../src-main/exercises/draft/list-step-changes.ts';
import { rehearseDraft } from '../../../../src-main/exercises/draft/rehearse-draft.ts';
import { parseExercise } from '../../../../src-main/exercises/exercise.ts';
import { checkExercise } from '../../../../src-main/exercises/verify-exercise.ts';
import { changeExerciseSteps } from '../../../../src-main/lab/authoring/change-steps.ts';
import { planExerciseFromScenario } from '../../../../src-main/lab/authoring/plan-exercise.ts';
import { parseScenario } from '../../../../src-main/scenarios/scenario.ts';
import { logsOf } from '../../scenarios/given-logs/raft-model.ts';
import { scenarioOf } from '../../scenarios/given-logs/scenario-text.ts';
import { playStudent } from './edited-drafts.ts';

let text: string;
const read = (source = text) => parseExercise('draft.yaml', source);

beforeAll(async () => {
  const steps = [{ campaign: 'n1' }, { after: '2s', campaign: 'n2' }];
  const scenario = parseScenario('logs.yaml', scenarioOf(logsOf('5 6 7 / 5 8 / 5 8'), steps));
  text = formatDraft(await rehearseDraft(await planExerciseFromScenario(scenario)));
});

it('keeps the logs, names the nodes, and leaves the history out of the steps and notes', async () => {
  const exercise = read();
  expect(exercise.setup?.cluster).toMatchObject({ logs: { n1: [5, 6, 7], n2: [5, 8], n3: [5, 8] } });
  expect(exercise.objectives.map((objective) => objective.text)).toEqual([
    'Start an election on n1. Check that it does not become the leader.',
    'Start an election on n2. Check that it becomes the leader.',
  ]);
  expect(text).not.toContain('Left out');
  expect((await checkExercise(exercise)).problems).toEqual([]);
});

it('offers further steps by node, and adds one', async () => {
  expect(listStepChanges(read()).addable.map(({ label }) => label)).toContain('Start an election on n3');
  const longer = read(await changeExerciseSteps(text, { add: 'campaign-n3' }));
  expect(longer.objectives.at(-1)?.text).toBe('Start an election on n3. Check that it becomes the leader.');
  expect((await checkExercise(longer)).problems).toEqual([]);
});

it('tells a student whose election has changed the logs to start again', async () => {
  const wait = { after: '3s', say: 'Waiting' };
  expect(
    await playStudent(read(), [{ campaign: 'n3' }, { after: '1s', campaign: 'n1' }, wait]),
  ).toMatchObject({
    setback: 'No step asked for an election on n3, which has won and changed the logs.',
    mustRestart: true,
  });
});

it('does not accuse a student who repeats an election that changes nothing', async () => {
  const steps = ['n1', 'n1', 'n2'].map((node) => ({ after: '2s', campaign: node }));
  expect(await playStudent(read(), [...steps, { after: '2s', say: 'Done' }])).toMatchObject({
    solved: true,
    setback: '',
  });
});
