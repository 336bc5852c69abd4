/** A fault is on record as over when all its nodes have heard. A quorum of them is quicker, so a leader may commit before that. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { TraceRecording } from '../../../src-main/trace/recorder/recording.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { sqlIn } from '../../golden/docs/sql.ts';
import { MS, SampleRun, elect, sampleHeader, startNode } from './sample-run.ts';

const NODES = ['n1', 'n2', 'n3'];
const HELD_MS = 1_000;
const OVER_MS = 1_500;

/** Messages of n1 are held from 1,000 to 1,500 ms. It has made so many entries before, and commits one at each of the moments. */
async function stretchesOf(
  entries: number,
  commitsMs: readonly number[],
  meanwhile?: (run: SampleRun) => void,
): Promise<unknown[]> {
  const folder = mkdtempSync(path.join(tmpdir(), 'leaderless-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const run = new SampleRun(folder);
  run.record('lab', { kind: 'run-started', nodes: NODES });
  for (const node of NODES) startNode(run.at(10), node, 1);
  elect(run.at(100), 'n1', 'n2', 1, 0);
  const made = Array.from({ length: entries }, (_, at) => ({ id: `c1/${at}`, data: '{}' }));
  run.at(999).record('n1', { kind: 'append', first: 1, last: entries, term: 1, hash: 1, entries: made });
  const hold = { fault: 'f1', type: 'hold', targets: ['n1>n2', 'n1>n3'], parameters: {} };
  run.at(HELD_MS).record('lab', { kind: 'fault-started', ...hold });
  run.at(OVER_MS).record('lab', { kind: 'fault-ended', fault: 'f1' });
  for (const [at, ms] of commitsMs.entries())
    run.at(ms).record('n1', { kind: 'commit', from: at, to: at + 1, hash: 1 });
  meanwhile?.(run);
  run.close();

  const file = path.join(folder, 'run.qlab');
  await TraceRecording.make(file, run.spoolFolder, sampleHeader()).close('complete', null);
  const trace = openDatabase(file, { readonly: true });
  onTestFinished(() => void trace.close());
  const recorded = trace
    .prepare('SELECT from_ns, to_ns, leader, ended_by, election FROM leaderless ORDER BY from_ns')
    .all();
  trace.exec(sqlIn('who-could-commit'));
  trace.exec(sqlIn('elections'));
  expect(trace.prepare(sqlIn('leaderless')).all()).toEqual(recorded);
  return recorded;
}

it.for([
  ['commits after the end is on record', 1, [1_504], 1_000, 1_504],
  ['commits what was under way, and after the end', 2, [1_003, 1_504], 1_003, 1_504],
  ['commits all before the end is on record', 1, [1_498], 1_000, 1_498],
  ['commits before the end is on record, and after it', 3, [1_497, 1_499, 1_502], 1_000, 1_497],
  ['commits at both ends', 3, [1_003, 1_498, 1_502], 1_003, 1_498],
] as const)(
  'Leaderless time is that of the fault where the leader %s',
  async ([, entries, commitsMs, from, to]) => {
    expect(await stretchesOf(entries, commitsMs)).toEqual([
      { from_ns: from * MS, to_ns: to * MS, leader: 'n1', ended_by: 'commit', election: null },
    ]);
  },
);

/** A client waits, n2 has stood, n1 hears of it at 1,498 ms, and n2 takes office and commits. */
function replaced(electedMs: number): (run: SampleRun) => void {
  return (run) => {
    const term = { term: 2, reason: '' };
    run
      .at(1_300)
      .record('load', { kind: 'invoke', operation: 'c2/1', client: 'c2', call: 'put', key: 'k', value: 'v' });
    run.at(1_400).record('n2', { kind: 'role', from: 'follower', to: 'candidate', ...term });
    run.at(1_498).record('n1', { kind: 'role', from: 'leader', to: 'follower', ...term });
    run.at(electedMs).record('n2', { kind: 'role', from: 'candidate', to: 'leader', ...term });
    run.at(electedMs + 0.5).record('n2', { kind: 'commit', from: 1, to: 2, hash: 2 });
  };
}

it.for([1_499, 1_504])(
  'An election at %d ms counts from the loss, though the old leader has just committed',
  async (ms) => {
    expect(await stretchesOf(1, [1_497], replaced(ms))).toEqual([
      { from_ns: 1_000 * MS, to_ns: (ms + 0.5) * MS, leader: 'n1', ended_by: 'commit', election: 2 },
    ]);
  },
);

it('An election counts from a commit that was under way at the loss', async () => {
  expect(await stretchesOf(1, [1_003], replaced(1_504))).toMatchObject([
    { from_ns: 1_003 * MS, election: 2 },
  ]);
});
