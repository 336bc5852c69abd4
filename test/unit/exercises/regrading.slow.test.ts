import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { loadBuiltInExercise } from '../../../src-main/exercises/course.ts';
import { ExerciseService } from '../../../src-main/lab/teaching/exercises.ts';
import { openTrace } from '../../../src-main/trace/reader/open.ts';
import { callCli } from '../../support/call-cli.ts';
import { ExchangeFolder } from '../exchange/exchange-helpers.ts';

const folder = new ExchangeFolder();
const file = folder.file('attempt.qlab');
beforeAll(() =>
  callCli('exercise', 'run', 'planted-bug', '--engine=simulation', '--seed=1', '--trace', file),
);
afterAll(() => folder.remove());

it.each([
  { problem: undefined, stored: [true] },
  { problem: 'culprit cannot be a sentence', stored: [] },
])('replaces a stored grade only if its exercise has no problem ($problem)', async ({ problem, stored }) => {
  const trace = openTrace(file);
  onTestFinished(() => trace.close());
  const take = vi.fn();
  const service = new ExerciseService(
    { live: new Map(), queryFunctionFor: () => async (name, params) => trace.query(name, params) },
    { find: () => ({ ...loadBuiltInExercise('planted-bug'), problem }) },
    { has: () => true, exerciseOf: () => undefined, isSolvedIn: () => true, finalAnswersIn: () => [], take },
  );
  await service.settle('run');
  expect(take.mock.calls.map(([, grade]) => grade.solved)).toEqual(stored);
});
