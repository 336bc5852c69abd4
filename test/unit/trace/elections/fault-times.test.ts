/**
 * Tests that leaderless time uses the times at which the nodes applied and lifted a fault. The lab's own
 * record is wider: it starts before the nodes apply the fault, and ends after they have lifted it.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { openTrace } from '../../../../src-main/trace/reader/open.ts';
import { TraceRecording } from '../../../../src-main/trace/recorder/recording.ts';
import { expectSqlToAgree } from './independent-sql.ts';
import { MS, SampleRun, elect, sampleHeader, startNode } from '../sample-run.ts';

const NODES = ['n1', 'n2', 'n3'];
const HOLD = { kind: 'fault-started', fault: 'f1', type: 'hold', targets: ['n1>n2', 'n1>n3'] } as const;

type Part = (run: SampleRun) => void;

/**
 * Records a run in which n1 leads and has appended three entries. `parts` add further events, which must be
 * in time order for each source.
 */
async function record(...parts: Part[]): Promise<string> {
  const folder = mkdtempSync(path.join(tmpdir(), 'fault-times-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const run = new SampleRun(folder);
  run.record('lab', { kind: 'run-started', nodes: NODES });
  for (const node of NODES) startNode(run.at(10), node, 1);
  elect(run.at(100), 'n1', 'n2', 1, 0);
  const entries = [1, 2, 3].map((at) => ({ id: `c1/${at}`, data: '{}' }));
  run.at(900).record('n1', { kind: 'append', first: 1, last: 3, term: 1, hash: 1, entries });
  for (const part of parts) part(run);
  run.close();
  const file = path.join(folder, 'run.qlab');
  await TraceRecording.make(file, run.spoolFolder, sampleHeader()).close('complete', null);
  return file;
}

async function periodsOf(...parts: Part[]) {
  const periods = expectSqlToAgree(await record(...parts));
  return periods.map(({ from_ns, to_ns, election }) => [from_ns / MS, (to_ns ?? NaN) / MS, election]);
}

const commits =
  (...times: number[]): Part =>
  (run) => {
    for (const [at, ms] of times.entries())
      run.at(ms).record('n1', { kind: 'commit', from: at, to: at + 1, hash: 1 });
  };

/**
 * The lab records the fault from 1,000 to 1,500 ms, but both followers are actually cut off only from 1,002
 * to 1,495 ms.
 */
const held: Part = (run) => {
  run.at(1_000).record('lab', { ...HOLD, parameters: {}, confirmedBy: ['n2', 'n3'] });
  run.at(1_001).record('n2', { kind: 'fault-applied', fault: 'f1' });
  run.at(1_002).record('n3', { kind: 'fault-applied', fault: 'f1' });
  run.at(1_495).record('n2', { kind: 'fault-lifted', fault: 'f1' });
  run.at(1_499).record('n3', { kind: 'fault-lifted', fault: 'f1' });
  run.at(1_500).record('lab', { kind: 'fault-ended', fault: 'f1' });
};

describe('a fault that the nodes record', () => {
  it.for([
    ['commits after the lab has recorded the end', [1_504], 1_002, 1_504],
    ['commits before the lab has recorded the end', [1_497, 1_499, 1_502], 1_002, 1_497],
    ['commits on replies in flight at the start', [1_003, 1_498], 1_003, 1_498],
  ] as const)('gives the leaderless time if the leader %s', async ([, times, from, to]) => {
    expect(await periodsOf(held, commits(...times))).toEqual([[from, to, null]]);
  });

  it('has the first time at which it was applied and lifted in its row', async () => {
    const trace = openTrace(await record(held));
    const { faults } = trace.query('faults', {});
    trace.close();
    expect(faults).toMatchObject([
      { fromNs: 1_000 * MS, appliedNs: 1_001 * MS, liftedNs: 1_495 * MS, toNs: 1_500 * MS },
    ]);
  });
});

describe('a paused leader that commits once on old replies and is then replaced', () => {
  const pausedAndReplaced: Part = (run) => {
    const term = { term: 2, reason: '' };
    run.at(1_000).record('lab', { kind: 'process-paused', node: 'n1' });
    run.at(1_400).record('n2', { kind: 'role', from: 'follower', to: 'candidate', ...term });
    run.at(1_401).record('n3', { kind: 'role', from: 'follower', to: 'follower', ...term });
    run.at(1_496).record('lab', { kind: 'process-resumed', node: 'n1' });
    run.at(1_504).record('n2', { kind: 'role', from: 'candidate', to: 'leader', ...term });
  };

  it('counts as lost from the pause', async () => {
    expect(await periodsOf(pausedAndReplaced, commits(1_497))).toEqual([[1_000, 1_504, 2]]);
  });
});

describe('a fault from before version 6, whose end only the lab recorded', () => {
  const spawned: Part = (run) =>
    void run.at(950).record('lab', { kind: 'process-spawned', node: 'n4', pid: 9, port: 4_000, of: 1 });

  it.for([
    ['heal', {}, 1_496],
    ['heal', { forMs: 490 }, 1_490],
    ['replace', {}, 1_500],
  ] as const)('ended when it expired or its end was requested: %s, %j', async ([kind, parameters, endMs]) => {
    const file = await record(spawned, commits(1_003, 1_498, 1_502), (run) => {
      run.at(1_000).record('lab', { ...HOLD, parameters });
      const request = run
        .at(1_496)
        .record('lab', { kind: 'operator', command: { kind }, origin: 'scenario' });
      run.at(1_500).record('lab', { kind: 'fault-ended', fault: 'f1' }, request);
    });
    const [from, to] = endMs < 1_498 ? [1_003, 1_498] : [1_498, 1_502];
    expect(expectSqlToAgree(file)).toMatchObject([{ from_ns: from * MS, to_ns: to * MS }]);
    const trace = openTrace(file);
    expect(trace.query('faults', {}).faults[0]?.liftedNs).toBe(endMs * MS);
    trace.close();
  });
});

it('a failover has no wait if no operation was in flight', async () => {
  const file = await record((run) => {
    const operate = (operation: string, fromMs: number, toMs: number) => {
      run
        .at(fromMs)
        .record('load', { kind: 'invoke', operation, client: 'c1', call: 'put', key: 'k', value: 'v' });
      run.at(toMs).record('load', { kind: 'complete', operation, outcome: 'ok', attempts: 1 });
    };
    operate('c1/1', 950, 952);
    operate('c1/2', 1_950, 1_953);
    run.at(1_000).record('lab', { kind: 'process-paused', node: 'n1' });
    elect(run.at(1_200), 'n2', 'n3', 2, 0);
  });
  expectSqlToAgree(file);
  const trace = openTrace(file);
  expect(trace.query('elections', {}).elections[1]?.downtimeMs).toBeNull();
  trace.close();
});
