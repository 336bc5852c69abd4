import { beforeEach, describe, expect, it, vi } from 'vitest';
import { runStages } from '../../../src-main/lab/programs/run-stages.ts';
import { listStages } from '../../../src-main/scenarios/scenario.ts';

const { runOnce, readMistakes } = vi.hoisted(() => ({ runOnce: vi.fn(), readMistakes: vi.fn() }));
vi.mock('../../../src-main/lab/programs/run-test.ts', async (original) => ({
  ...(await original()),
  runOnce,
}));
vi.mock('../../../src-main/lab/programs/program-evidence.ts', () => ({ readMistakes }));

const [echo, ...raftStages] = listStages();
const THREE = raftStages.slice(0, 3);

const PASSED = {
  ok: true,
  failure: null,
  interrupted: false,
  findings: [],
  expectations: [],
  notices: [],
  elections: [{}],
  messages: { sent: 9 },
  operations: { acknowledged: 5 },
  trace: { file: 'run.qlab', complete: true, gaps: 0 },
};
const SETUP = { ...PASSED, ok: false, failure: 'Step 2 failed.', blame: 'setup' };
const TIMEOUT = { ...SETUP, failure: 'n1 did not ask again.', blame: 'program' };
const FINDING = { ...SETUP, firstFinding: { text: 'n1 voted twice' } };
const NO_START = { ok: false, failure: 'n0 exited.', trace: null, findings: [] };
const NO_ECHO = { ...TIMEOUT, operations: { acknowledged: 0 } };

beforeEach(() => void vi.resetAllMocks());

function run(stages, runs, options = {}) {
  for (const one of runs)
    runOnce.mockImplementationOnce(async (_stage, _program, seed) => ({ ...one, seed }));
  return runStages(stages, { workload: 'lin-kv' }, { seed: 1, ...options });
}

describe('a stage', () => {
  it.each([
    ['a later attempt passes', [SETUP, SETUP, PASSED], { verdict: 'passed', reason: null }],
    ['a later attempt finds a mistake', [SETUP, FINDING], { verdict: 'failed', reason: 'n1 voted twice' }],
    ['its situation never arises', [SETUP, SETUP, SETUP], { verdict: 'inconclusive', ok: false }],
    ['the program is to blame', [TIMEOUT], { verdict: 'failed', reason: 'n1 did not ask again.' }],
    [
      'the messages show a cause',
      [{ ...TIMEOUT, causes: ['n1 forwards to itself.'] }],
      { verdict: 'failed', reason: 'n1 did not ask again. n1 forwards to itself.' },
    ],
    ['a finding precedes a failed setup', [FINDING], { verdict: 'failed', reason: 'n1 voted twice' }],
    ['the user stops it', [{ ...SETUP, interrupted: true }], { verdict: 'interrupted' }],
    [
      'the nodes send nothing',
      [{ ...SETUP, messages: { sent: 0 } }],
      { verdict: 'failed', blame: 'program', reason: expect.stringContaining('sent no messages') },
    ],
    [
      'a trace has a gap',
      [{ ...PASSED, ok: false, trace: { ...PASSED.trace, gaps: 1 } }, PASSED],
      { verdict: 'passed' },
    ],
    [
      'the complete trace lacks the finding that ended it',
      [{ ...PASSED, ok: false, failure: 'Ended early.', endedAtFinding: true }, PASSED],
      { verdict: 'passed' },
    ],
  ])('takes the right number of attempts if %s', async (_name, runs, expected) => {
    const [result] = await run([raftStages[0]], runs);
    expect(result).toMatchObject({ ...expected, attempts: runs.length, runs: 1 });
    expect(result.repeatedAttempts).toHaveLength(runs.length - 1);
    expect(new Set(runOnce.mock.calls.map(([, , seed]) => seed)).size).toBe(runs.length);
  });

  it('gives each of several runs its own attempts, and reports them', async () => {
    const onProgress = vi.fn();
    const runs = [SETUP, SETUP, PASSED, SETUP, PASSED];
    const [result] = await run([raftStages[0]], runs, { count: 2, onProgress });
    expect(result).toMatchObject({
      verdict: 'passed',
      runs: 2,
      attempts: 2,
      repeatedAttempts: { length: 3 },
    });
    expect(onProgress.mock.lastCall[0].activity).toMatch(/could not create its situation.*attempt 2 of 3/);
  });
});

describe('the first stage', () => {
  it.each([
    [[], ['echo', 'any-reply'], 'passed'],
    [['exited'], ['echo', 'any-reply'], 'passed'],
    [['wrong-reply'], ['echo'], 'failed'],
    [['exited', 'not-json'], ['echo'], 'failed'],
  ])('after the mistakes %j on echo, runs %j', async (mistakes, workloads, verdict) => {
    readMistakes.mockResolvedValue(mistakes);
    expect(await run([echo], [NO_ECHO, PASSED])).toMatchObject([{ name: 'echo', verdict }]);
    expect(runOnce.mock.calls.map(([{ scenario }]) => scenario.stage.workload)).toEqual(workloads);
  });

  it('fails a program that stops answering echo', async () => {
    expect(await run([echo], [TIMEOUT, PASSED])).toMatchObject([{ verdict: 'failed' }]);
  });
});

it.each([
  [false, [TIMEOUT], ['failed', 'not-run', 'not-run']],
  [true, [TIMEOUT, PASSED, FINDING], ['failed', 'passed', 'failed']],
  [true, [NO_START], ['failed', 'not-run', 'not-run']],
  [true, [PASSED, NO_START, PASSED], ['passed', 'failed', 'passed']],
])(
  'continues after a failure if asked (%s), unless the program cannot start',
  async (keepGoing, runs, verdicts) => {
    expect((await run(THREE, runs, { keepGoing })).map(({ verdict }) => verdict)).toEqual(verdicts);
  },
);
