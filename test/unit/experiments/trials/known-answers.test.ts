/** Checks the measures that are read from traces against small traces with known results. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { MeasuredValue } from '../../../../src-main/experiments/measures/measured-value.ts';
import { MeasureCollector } from '../../../../src-main/experiments/measures/measures.ts';
import { readEventsOfKinds } from '../../../../src-main/trace/reader/rows.ts';
import { TraceRecording } from '../../../../src-main/trace/recorder/recording.ts';
import { openDatabase } from '../../../../src-main/trace/sqlite.ts';
import { replicate, sampleHeader, SampleRun, startNode } from '../../trace/sample-run.ts';

let folder: string;
let run: SampleRun;
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-known-'));
  run = new SampleRun(folder);
  run.record('lab', { kind: 'run-started', nodes: ['n1', 'n2', 'n3'] });
  for (const node of ['n1', 'n2', 'n3']) startNode(run, node, 1);
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

/** Ends the trial at `endMs`, and reads the measures from its trace as an experiment does. */
async function measure(endMs: number, ...ids: string[]): Promise<Record<string, MeasuredValue>> {
  run.at(endMs).record('lab', { kind: 'operator', command: { kind: 'end' }, origin: 'scenario' });
  // The shutdown at the end of the run must not affect the measures.
  for (const node of ['n1', 'n2', 'n3'])
    run.at(endMs + 50).record(node, { kind: 'node-stopped', reason: 'the run is over' });
  run.close();
  const file = path.join(folder, 'trial.qlab');
  await TraceRecording.make(file, run.spoolFolder, sampleHeader()).close('complete', 'over');
  const trace = openDatabase(file, { readonly: true });
  try {
    const readings = new MeasureCollector(ids, {});
    for (const event of readEventsOfKinds(trace, readings.kinds)) readings.feed(event);
    return readings.read(trace);
  } finally {
    trace.close();
  }
}

function elect(ms: number, node: string, term: number): void {
  run.at(ms).record(node, { kind: 'role', from: 'follower', to: 'candidate', term, reason: '' });
  run.at(ms + 5).record(node, { kind: 'role', from: 'candidate', to: 'leader', term, reason: '' });
}

function kill(ms: number, node: string, fault: string): void {
  run.at(ms).record('lab', { kind: 'fault-started', fault, type: 'kill', targets: [node], parameters: {} });
  const how = { reason: 'killed', code: null, signal: 'SIGKILL' } as const;
  run.record('lab', { kind: 'process-exited', node, of: 1, ...how });
}

function install(ms: number, node: string, index: number): void {
  run
    .at(ms)
    .record(node, { kind: 'snapshot', stage: 'installed', index, term: 1, hash: 1, peer: 'n1', bytes: 9 });
  run.record(node, { kind: 'restore', index, bytes: 9 });
}

it('counts no log gap when a node receives entries in a snapshot', async () => {
  elect(10, 'n1', 1);
  for (const index of [1, 2, 3]) replicate(run.at(10 + 10 * index), 'n1', ['n2'], 1, index);
  install(50, 'n3', 3);
  replicate(run.at(60), 'n1', ['n3'], 1, 4);
  kill(70, 'n1', 'f1');
  elect(200, 'n3', 2);
  expect(await measure(300, 'logGaps')).toEqual({ logGaps: 0 });
});

it('counts a log gap when an entry is appended without its predecessor', async () => {
  elect(10, 'n1', 1);
  replicate(run.at(20), 'n1', ['n2', 'n3'], 1, 1);
  replicate(run.at(30), 'n1', ['n2'], 1, 2);
  replicate(run.at(40), 'n1', ['n2', 'n3'], 1, 3);
  run.at(50).record('n2', { kind: 'truncate', first: 2, last: 3, reason: '' });
  run.at(51).record('n2', { kind: 'append', first: 3, last: 3, term: 1, hash: 1 });
  expect(await measure(100, 'logGaps')).toEqual({ logGaps: 2 });
});

it('counts every fsync whatever it saved, and counts log fsyncs separately', async () => {
  const vote = { ids: [1], tookNs: 1, lastIndex: 0, term: 1, votedFor: 'n1' } as const;
  for (const node of ['n1', 'n2', 'n3']) {
    run.at(5).record(node, { kind: 'persist-begun', ids: [1], rows: 1 });
    run.at(6).record(node, { kind: 'persist-completed', ...vote });
  }
  elect(10, 'n1', 1);
  for (const index of [1, 2]) replicate(run.at(10 + 10 * index), 'n1', ['n2', 'n3'], 1, index);
  const measured = await measure(100, 'syncsPerDecision', 'logSyncsPerDecision');
  expect(measured).toEqual({ syncsPerDecision: 3.5, logSyncsPerDecision: 2 });
});

it('counts only vote messages for an election, and also catch-up messages for a leader change', async () => {
  elect(10, 'n1', 1);
  replicate(run.at(20), 'n1', ['n2', 'n3'], 1, 1);
  kill(100, 'n1', 'f1');
  run.at(150).message('n3', 'n2', 'InstallSnapshot', 1, {});
  run.at(201).message('n2', 'n3', 'RequestVote', 2, {});
  run.at(202).message('n3', 'n2', 'RequestVoteReply', 2, { granted: true });
  elect(200, 'n2', 2);
  const perElection = await measure(
    400,
    'messagesPerElection',
    'bytesPerElection',
    'messagesPerLeaderChange',
    'bytesPerLeaderChange',
  );
  expect(perElection).toEqual({
    messagesPerElection: 2,
    bytesPerElection: 200,
    messagesPerLeaderChange: 3,
    bytesPerLeaderChange: 300,
  });
});

it('measures the latency of a write from when it was due, which can be long before the client sent it', async () => {
  const write = (operation: string, ms: number, waited: { readonly waitedNs?: number }): void => {
    const call = { client: 'c1', call: 'put', key: 'k', value: operation } as const;
    run.at(ms).record('load', { kind: 'invoke', operation, ...call, ...waited });
    run.at(ms + 10).record('load', { kind: 'complete', operation, outcome: 'ok', attempts: 1 });
  };
  write('c1/1', 100, {});
  write('c1/2', 190, { waitedNs: 50e6 });
  expect(await measure(300, 'commitLatency', 'commitLatencyP99', 'throughput')).toMatchObject({
    commitLatency: 10,
    commitLatencyP99: 60,
    commitLatencyP99Queued: 50,
    commitLatencyP99Answer: 10,
    throughput: 10,
    unansweredShare: 0,
  });
});

it('counts a compare-and-set that did not match as answered, and ignores reads', async () => {
  const invoke = { kind: 'invoke', client: 'c1', key: 'k' } as const;
  const complete = { kind: 'complete', attempts: 1 } as const;
  run.at(100).record('load', { ...invoke, operation: 'c1/1', call: 'cas' });
  run.at(110).record('load', { ...complete, operation: 'c1/1', outcome: 'fail', index: 1 });
  run.at(120).record('load', { ...invoke, operation: 'c1/2', call: 'cas' });
  run.at(130).record('load', { ...complete, operation: 'c1/2', outcome: 'fail' });
  run.at(140).record('load', { ...invoke, operation: 'c1/3', call: 'get' });
  run.at(150).record('load', { ...complete, operation: 'c1/3', outcome: 'ok' });
  expect(await measure(300, 'commitLatency', 'throughput')).toMatchObject({
    commitLatency: 10,
    throughput: 0,
    unansweredShare: 0.5,
  });
});

it.each([
  ['that timed out', 150, 200, 'unknown', 0.5],
  ['that timed out during the shutdown', 150, 305, 'unknown', 0.5],
  ['that was answered after the last step', 150, 305, 'ok', 0],
] as const)(
  'gives the share of unanswered writes with a write %s',
  async (_, fromMs, toMs, outcome, share) => {
    const call = { kind: 'invoke', client: 'c1', call: 'put', key: 'k', value: 'v' } as const;
    run.at(100).record('load', { ...call, operation: 'c1/1' });
    run.at(110).record('load', { kind: 'complete', operation: 'c1/1', outcome: 'ok', attempts: 1 });
    run.at(fromMs).record('load', { ...call, operation: 'c1/2' });
    run.at(toMs).record('load', { kind: 'complete', operation: 'c1/2', outcome, attempts: 1 });
    expect(await measure(300, 'commitLatency', 'throughput')).toMatchObject({
      commitLatency: 10,
      throughput: 5,
      unansweredShare: share,
    });
  },
);

describe('catching up', () => {
  /** Isolates n3 from 30 to 50 ms, so that it misses entry 2. */
  function cutOff(): void {
    elect(10, 'n1', 1);
    replicate(run.at(20), 'n1', ['n2', 'n3'], 1, 1);
    const cut = { fault: 'f1', type: 'partition', targets: ['n3'], parameters: {} };
    run.at(30).record('lab', { kind: 'fault-started', ...cut });
    replicate(run.at(40), 'n1', ['n2'], 1, 2);
    run.at(50).record('lab', { kind: 'fault-ended', fault: 'f1' });
    run.at(55).record('n2', { kind: 'apply', from: 1, to: 2, hash: 1 });
  }

  it('lasts until the last server has applied all committed entries', async () => {
    cutOff();
    run.at(80).record('n3', { kind: 'apply', from: 1, to: 2, hash: 1 });
    expect(await measure(100, 'catchUp')).toEqual({ catchUp: 30 });
  });

  it('lasts at least until the end if a server never catches up', async () => {
    cutOff();
    expect(await measure(100, 'catchUp')).toEqual({ catchUp: { atLeast: 50 } });
  });
});

describe('the loss of a leader', () => {
  it('is what is measured, even if a follower is killed later', async () => {
    elect(10, 'n1', 1);
    replicate(run.at(20), 'n1', ['n2', 'n3'], 1, 1);
    kill(100, 'n1', 'f1');
    elect(250, 'n2', 2);
    replicate(run.at(260), 'n2', ['n3'], 2, 2);
    startNode(run.at(280), 'n1', 2);
    kill(300, 'n3', 'f2');
    const measured = await measure(400, 'election', 'detection', 'outage', 'messagesPerElection');
    expect(measured).toEqual({ election: 155, detection: 150, outage: 162, messagesPerElection: 0 });
  });

  it('that only lost its quorum lasts until it commits again, without an election', async () => {
    elect(10, 'n1', 1);
    replicate(run.at(20), 'n1', ['n2', 'n3'], 1, 1);
    const cut = ['n1>n2', 'n2>n1', 'n1>n3', 'n3>n1'];
    run
      .at(100)
      .record('lab', { kind: 'fault-started', fault: 'f1', type: 'partition', targets: cut, parameters: {} });
    const write = { client: 'c1', call: 'put', key: 'k', value: 'v' } as const;
    run.at(110).record('load', { kind: 'invoke', operation: 'c1/w', ...write });
    run.at(200).record('lab', { kind: 'fault-ended', fault: 'f1' });
    run.at(205).record('n1', { kind: 'commit', from: 1, to: 2, hash: 1 });
    const measured = await measure(400, 'leaderless', 'election', 'detection', 'campaign', 'firstCommit');
    expect(measured).toEqual({
      leaderless: 105,
      election: null,
      detection: null,
      campaign: null,
      firstCommit: null,
    });
  });

  it('lasts at least until the end if no client is served again', async () => {
    elect(10, 'n1', 1);
    replicate(run.at(20), 'n1', ['n2', 'n3'], 1, 1);
    kill(100, 'n1', 'f1');
    const measured = await measure(400, 'leaderless', 'election', 'outage', 'messagesPerElection');
    const least = { atLeast: 300 };
    expect(measured).toEqual({
      leaderless: least,
      election: least,
      outage: least,
      messagesPerElection: null,
    });
  });

  it('causes an outage at least until the end if a client is served only after the end', async () => {
    elect(10, 'n1', 1);
    kill(100, 'n1', 'f1');
    elect(250, 'n2', 2);
    replicate(run.at(299), 'n2', ['n3'], 2, 1);
    expect(await measure(300, 'election', 'outage')).toEqual({ election: 155, outage: { atLeast: 200 } });
  });
});
