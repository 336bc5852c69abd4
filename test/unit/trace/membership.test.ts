/** Runs the window's queries on a recorded run with membership changes and log compaction. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { describeEvent } from '../../../src-main/trace/wording/describe.ts';
import type { TraceEvent } from '../../../src-main/trace/model/events.ts';
import type { NodeState } from '../../../src-main/trace/model/state/state.ts';
import { openTrace } from '../../../src-main/trace/reader/open.ts';
import type { TraceHandle } from '../../../src-main/trace/reader/open.ts';
import { TraceRecording } from '../../../src-main/trace/recorder/recording.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { JOINT, LAST, SNAPSHOT_BYTES, TIMES, WITH_LEARNER, writeMembershipRun } from './membership-run.ts';
import { MS, SampleRun, sampleHeader, startNode } from './sample-run.ts';

let folder: string;
let file: string;
let trace: TraceHandle;
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'membership-'));
  const run = writeMembershipRun(folder);
  run.close();
  file = join(folder, 'run.qlab');
  await TraceRecording.start(file, run.spoolFolder, sampleHeader()).close('complete', 'over');
  trace = openTrace(file);
});
afterAll(() => {
  trace.close();
  rmSync(folder, { recursive: true });
});

function nodeAt(ms: number, id: string): NodeState {
  const found = trace.query('stateAt', { atNs: ms * MS }).nodes.find((node) => node.id === id);
  if (found === undefined) throw new Error(`${id} does not exist at ${ms} ms`);
  return found;
}

describe('the state of a cluster whose members change', () => {
  it('includes a node from the time it appears, while the run info lists every node', () => {
    expect(trace.query('info', {}).nodes).toEqual(['n1', 'n2', 'n3', 'n4']);
    const ids = (ms: number): string[] => trace.query('stateAt', { atNs: ms * MS }).nodes.map(({ id }) => id);
    expect(ids(500)).toEqual(['n1', 'n2', 'n3']);
    expect(ids(TIMES.joined)).toEqual(['n1', 'n2', 'n3', 'n4']);
  });

  it('tracks each node’s active configuration and whether it is committed', () => {
    expect(nodeAt(100, 'n1').configuration).toMatchObject({ index: 0, committed: true });
    expect(nodeAt(TIMES.learner, 'n1').configuration).toEqual({
      configuration: WITH_LEARNER,
      index: 13,
      committed: false,
    });
    expect(nodeAt(TIMES.learner + 6, 'n1').configuration).toMatchObject({ index: 13, committed: true });
    expect(nodeAt(TIMES.joint + 6, 'n4').configuration).toEqual({
      configuration: JOINT,
      index: 14,
      committed: true,
    });
    expect(nodeAt(TIMES.ended, 'n4').configuration).toEqual({
      configuration: LAST,
      index: 15,
      committed: true,
    });
  });

  it('distinguishes learners and pre-candidates from voters and candidates', () => {
    expect(nodeAt(151, 'n1')).toMatchObject({ role: 'pre-candidate', term: 0, votes: ['n1'] });
    expect(nodeAt(TIMES.joined, 'n4')).toMatchObject({ role: 'learner', storageId: 'disk-n4' });
    expect(nodeAt(TIMES.joint, 'n4')).toMatchObject({ role: 'follower' });
  });

  it('tracks leases and leadership transfers from start to end', () => {
    expect(nodeAt(300, 'n1').lease).toEqual({ sinceNs: 165 * MS, forMs: 135 });
    expect(nodeAt(TIMES.transfer, 'n1')).toMatchObject({
      lease: null,
      transfer: { to: 'n4', asked: false, sinceNs: TIMES.transfer * MS },
    });
    expect(nodeAt(TIMES.transfer + 10, 'n1').transfer).toMatchObject({ asked: true });
    expect(nodeAt(TIMES.elected, 'n1').transfer).toBeNull();
  });

  it('clips leases to the time range, and does not split a lane when only the lease changes', () => {
    const lease = { node: 'n1', fromNs: 165 * MS, toNs: TIMES.transfer * MS };
    const { segments, leases } = trace.query('lanes', { fromNs: 0, toNs: 3_000 * MS });
    expect(leases).toEqual([lease]);
    const led = segments.filter(({ node, role }) => node === 'n1' && role === 'leader');
    expect(led.map(({ fromNs }) => fromNs)).toEqual([165 * MS]);
    expect(trace.query('lanes', { fromNs: 200 * MS, toNs: 250 * MS }).leases).toEqual([
      { ...lease, fromNs: 200 * MS, toNs: 250 * MS },
    ]);
  });

  it('tracks log compaction and the progress of a snapshot transfer', () => {
    expect(nodeAt(TIMES.compacted, 'n1')).toMatchObject({
      snapshot: { index: 12, term: 1 },
      compacted: 10,
      log: [{ first: 11, last: 12, term: 1 }],
    });
    expect(nodeAt(TIMES.learner + 12, 'n4').incoming).toEqual({
      from: 'n1',
      index: 12,
      bytes: 200_000,
      total: SNAPSHOT_BYTES,
    });
    expect(nodeAt(TIMES.learner + 12, 'n1').progress['n4']).toMatchObject({
      state: 'snapshot',
      sending: { index: 12 },
    });
    expect(nodeAt(TIMES.installed, 'n4')).toMatchObject({
      incoming: null,
      snapshot: { index: 12, term: 1 },
      compacted: 12,
      log: [],
      lastIndex: 12,
      commit: 12,
      applied: 12,
    });
    expect(nodeAt(TIMES.installed + 4, 'n1').progress['n4']).toMatchObject({
      match: 12,
      state: 'replicate',
      sending: null,
    });
  });
});

describe('the logs', () => {
  it('show entries, the range that a snapshot covers, and readable configurations', () => {
    const { nodes, commands } = trace.query('logs', {
      atNs: (TIMES.installed + 6) * MS,
      firstIndex: 9,
      count: 8,
    });
    const rows = Object.fromEntries(nodes.map((row) => [row.node, row]));
    expect(rows['n1']).toMatchObject({ compacted: 10, snapshot: 12, cells: [null, null, 1, 1, 1] });
    expect(rows['n2']).toMatchObject({ compacted: 0, snapshot: null, cells: [1, 1, 1, 1, 1] });
    expect(rows['n4']).toMatchObject({ compacted: 12, snapshot: 12, cells: [null, null, null, null, 1] });
    expect(commands[4]).toBe('members n1 n2 n3, learner n4');
  });

  it('keep compacted entries in the table, with the time of their removal', () => {
    const database = openDatabase(file, { readonly: true });
    const ended = database
      .prepare("SELECT first, last, to_ns FROM entry WHERE node = 'n1' AND to_ns IS NOT NULL ORDER BY first")
      .all();
    expect(ended).toHaveLength(10);
    expect(ended[0]).toEqual({ first: 1, last: 1, to_ns: TIMES.compacted * MS });
    const held = database
      .prepare("SELECT min(first) FROM entry WHERE node = 'n1' AND to_ns IS NULL")
      .pluck()
      .get();
    expect(held).toBe(11);
    database.close();
  });

  it('restore entries that a restarted node had compacted only in memory', async () => {
    const run = new SampleRun(join(folder, 'restart'));
    run.at(0).record('lab', { kind: 'run-started', nodes: ['n1'] });
    startNode(run.at(1), 'n1', 1, 1, 8, 8);
    run.at(2).record('n1', { kind: 'compact', to: 5, term: 1 });
    startNode(run.at(3), 'n1', 2, 1, 9, 8);
    const mark = { index: 20, term: 2, hash: 2_002, peer: 'n2' };
    run.at(4).record('n1', { kind: 'snapshot', stage: 'installed', ...mark });
    run.at(5).record('n1', { kind: 'append', first: 21, last: 22, term: 2, hash: 2_202 });
    run.close();
    const other = join(folder, 'restart.qlab');
    await TraceRecording.start(other, run.spoolFolder, sampleHeader(['n1'])).close('complete', 'over');
    const database = openDatabase(other, { readonly: true });
    const rows = database
      .prepare(
        'SELECT first, last, from_ns / 1000000 AS "from", to_ns / 1000000 AS "to" FROM entry ORDER BY first, from_ns',
      )
      .all();
    expect(rows).toEqual([
      { first: 1, last: 5, from: 1, to: 2 },
      { first: 1, last: 5, from: 3, to: 4 },
      { first: 6, last: 8, from: 1, to: 4 },
      { first: 9, last: 9, from: 3, to: 4 },
      { first: 21, last: 22, from: 5, to: null },
    ]);
    database.close();
  });
});

describe('lanes', () => {
  it('start when a node appears as a learner, and end when it stops', () => {
    const { segments } = trace.query('lanes', { fromNs: 0, toNs: 3_000 * MS });
    const of = (node: string): unknown[] =>
      segments.filter((one) => one.node === node).map(({ status, role }) => `${status} ${role}`);
    expect(of('n1')).toContain('running pre-candidate');
    expect(of('n1').at(-1)).toBe('stopped learner');
    expect(of('n4').slice(0, 2)).toEqual(['running learner', 'running learner']);
    expect(of('n4').at(-1)).toBe('running leader');
  });

  it('have a mark for each membership change, snapshot, transfer and lost lease', () => {
    const { marks } = trace.query('marks', { fromNs: 0, toNs: 3_000 * MS, buckets: 600 });
    const of = (kind: string): string[] =>
      marks.filter((mark) => mark.kind === kind).map(({ node, atNs }) => `${node} ${atNs / MS}`);
    expect(of('snapshot-saved')).toEqual([`n1 ${TIMES.compacted}`]);
    expect(of('snapshot-installed')).toEqual([`n4 ${TIMES.installed}`]);
    expect(of('transfer-started')).toEqual([`n1 ${TIMES.transfer}`]);
    expect(of('transfer-ended')).toEqual([`n1 ${TIMES.elected}`]);
    expect(of('lease-lost')).toEqual([`n1 ${TIMES.transfer}`]);
    expect(of('configuration-adopted').slice(0, 3)).toEqual(['n1 650', 'n2 650', 'n3 650']);
    const coarse = trace.query('marks', { fromNs: 0, toNs: 3_000 * MS, buckets: 1 }).marks;
    expect(coarse.find(({ node, kind }) => node === 'n1' && kind === 'configuration-adopted')).toMatchObject({
      count: 3,
      text: 'n1 adopts the configuration in entry 13: n1 n2 n3, learner n4',
    });
  });
});

describe('messages', () => {
  it('about elections, snapshots and reads come before heartbeats, and replies show whether they were granted', () => {
    const rows = trace.query('messages', {
      fromNs: 0,
      toNs: 3_000 * MS,
      limit: 1_000,
      heartbeats: false,
    }).rows;
    const of = (type: string): (boolean | null)[] =>
      rows.filter((row) => row.type === type).map(({ granted }) => granted);
    expect(of('PreVote')).toEqual([null]);
    expect(of('PreVoteReply')).toEqual([true]);
    expect(of('TimeoutNow')).toEqual([null]);
    expect(of('InstallSnapshot')).toEqual([null, null]);
    expect(of('InstallSnapshotReply')).toEqual([null, true]);
    expect(rows.slice(0, 2).map(({ type }) => type)).toEqual(['PreVote', 'PreVoteReply']);
  });
});

describe('event descriptions', () => {
  const told = (event: TraceEvent): string => describeEvent(event, 'raft');
  const head = { source: 'n1', incarnation: 1, seq: 1, atNs: 0, step: 1 };
  const mark = { index: 840, term: 3, hash: 7 };

  it('cover snapshots, leases, reads and leadership transfers', () => {
    expect([
      told({
        ...head,
        kind: 'snapshot',
        stage: 'receiving',
        ...mark,
        peer: 'n2',
        bytes: 5,
        total: 9,
      }),
      told({ ...head, kind: 'compact', to: 840, term: 3 }),
      told({ ...head, kind: 'lease', held: false, forMs: 0, reason: 'no quorum answered' }),
      told({
        ...head,
        kind: 'reads',
        stage: 'asked',
        mode: 'read-index',
        ids: ['c1/1', 'c2/4'],
        atIndex: 7,
        round: 12,
      }),
      told({
        ...head,
        kind: 'reads',
        stage: 'confirmed',
        mode: 'lease',
        ids: ['c1/1'],
        atIndex: 7,
        round: 0,
      }),
      told({
        ...head,
        kind: 'transfer',
        stage: 'timeout-now',
        to: 'n2',
        reason: 'n2 has caught up to entry 9',
      }),
      told({ ...head, kind: 'restore', index: 840, bytes: 90 }),
      told({ ...head, kind: 'apply', from: 3, to: 5, hash: 9, skipped: [4] }),
    ]).toEqual([
      'n1 has received 5 of 9 bytes of the snapshot at entry 840 from n2',
      'n1 compacts its log: a snapshot replaces the entries up to 840',
      'n1 loses its lease: no quorum answered',
      'n1 starts 2 reads using ReadIndex at commit index 7, and waits for heartbeat round 12 to confirm the leader',
      'n1 confirms 1 read using its lease: it can be served once entry 7 is applied',
      'n1 tells n2 to start an election now: n2 has caught up to entry 9',
      'n1 restores its state from the snapshot at entry 840, 90 bytes',
      'n1 applies entries 3–5; entry 4 is a duplicate from a client retry, with no effect',
    ]);
  });

  it('distinguish a pre-vote from a vote, and a pre-candidate from a candidate', () => {
    expect(
      told({
        ...head,
        kind: 'role',
        from: 'follower',
        to: 'pre-candidate',
        term: 4,
        reason: 'election timeout',
      }),
    ).toBe('n1 starts a pre-vote for term 5: election timeout');
    expect(
      told({
        ...head,
        kind: 'tally',
        term: 5,
        pre: true,
        voter: 'n2',
        granted: true,
        votes: 2,
        needed: 2,
      }),
    ).toBe("n1 counts n2's pre-vote in term 5: 2 of 2 needed");
  });

  it('name the members of a configuration and the requested change', () => {
    expect(told({ ...head, kind: 'configuration', stage: 'adopted', index: 14, configuration: JOINT })).toBe(
      'n1 adopts the joint configuration in entry 14: n1 n2 n3 → n2 n3 n4',
    );
    const command = {
      kind: 'change-membership',
      changes: [
        { kind: 'add-voter', node: 'n4' },
        { kind: 'remove', node: 'n1' },
      ],
    };
    expect(told({ ...head, source: 'lab', kind: 'operator', command, origin: 'window' })).toBe(
      'You asked the leader to make n4 a voter and remove n1',
    );
    expect(told({ ...head, kind: 'answer', operation: 'c1/3', outcome: 'ok', index: 9, read: 'lease' })).toBe(
      'n1 replies to operation c1/3 (lease read): ok',
    );
  });
});
