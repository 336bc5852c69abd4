import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { diffConfigurations } from '../../../src-main/exchange/etcd/etcd-changes.ts';
import { EtcdLineGenerator } from '../../../src-main/exchange/etcd/etcd-line-generator.ts';
import type { EtcdLine, EtcdMessage } from '../../../src-main/formats/etcd-raft/etcd-mapping.ts';
import { EMPTY_CONFIGURATION, createVoterConfiguration } from '../../../src-main/consensus/configuration.ts';
import { generateMixedSchedule } from '../../../src-main/simulation/schedule/generate.ts';
import { writeSimulatedTrace } from '../../../src-main/simulation/write-trace.ts';
import { History } from '../checks/history.ts';
import { sampleHeader } from '../trace/sample-run.ts';
import { ExchangeFolder } from './exchange-helpers.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

function linesOf(run: History): EtcdLine[] {
  const lines = new EtcdLineGenerator(['n1', 'n2', 'n3']);
  return run.events.flatMap((event) => lines.of(event));
}

const shown = ({ name, nid, log, msg }: EtcdLine): string =>
  `${nid} ${name}${msg === undefined ? '' : ` ${msg.type} ${msg.from}>${msg.to}`} ${log}`;

/** Node 1 votes for itself, wins with the vote of node 2, and then creates, syncs and commits an entry. */
function elected(): History {
  const run = new History('n1', 'n2', 'n3');
  run.record('n1', { kind: 'term', from: 0, to: 1, reason: '' });
  run.record('n1', { kind: 'role', from: 'follower', to: 'candidate', term: 1, reason: '' });
  run.record('n1', { kind: 'vote', term: 1, candidate: 'n1', reason: '' });
  run.vote('n1', 1, 'n1');
  run.record('n1', { kind: 'tally', term: 1, voter: 'n1', granted: true, votes: 1, needed: 2 });
  return run.lead('n1', 1).create('n1', 'no-op').sync('n1').commit('n1', 1);
}

describe('an export in the etcd-io/raft trace format', () => {
  it('has a node reply to itself, as a candidate and as a leader', () => {
    expect(linesOf(elected()).slice(3).map(shown)).toEqual([
      '1 BecomeCandidate 0',
      '1 SendRequestVoteResponse MsgVoteResp 1>1 0',
      '1 Ready 0',
      '1 ReceiveRequestVoteResponse MsgVoteResp 1>1 0',
      '1 BecomeLeader 0',
      '1 Replicate 0',
      '1 SendAppendEntriesResponse MsgAppResp 1>1 1',
      '1 Ready 1',
      '1 ReceiveAppendEntriesResponse MsgAppResp 1>1 1',
      '1 Commit 1',
    ]);
  });

  it('is the same if the candidate’s vote precedes its role change, as in an imported trace', () => {
    const run = new History('n1', 'n2', 'n3');
    run.record('n1', { kind: 'term', from: 0, to: 1, reason: '' });
    run.record('n1', { kind: 'vote', term: 1, candidate: 'n1', reason: '' });
    run.record('n1', { kind: 'role', from: 'follower', to: 'candidate', term: 1, reason: '' });
    expect(linesOf(run).slice(3).map(shown)).toEqual([
      '1 BecomeCandidate 0',
      '1 SendRequestVoteResponse MsgVoteResp 1>1 0',
    ]);
  });

  it('shows the change that a leader proposes, and uses the new configuration once it is applied', () => {
    const run = elected();
    const next = createVoterConfiguration(['n1', 'n2', 'n3', 'n4']);
    run.create('n1', next).sync('n1').commit('n1', 2);
    run.record('n1', { kind: 'configuration', stage: 'committed', index: 2, configuration: next });
    run.create('n1', 'c1/1 put x a');
    const lines = linesOf(run).slice(13);
    const three = [['1', '2', '3'], []];
    const four = [['1', '2', '3', '4'], []];
    expect(lines.map(({ name }) => name)).toEqual([
      'ChangeConf',
      'SendAppendEntriesResponse',
      'Ready',
      'ReceiveAppendEntriesResponse',
      'Commit',
      'ApplyConfChange',
      'Replicate',
      'SendAppendEntriesResponse',
    ]);
    expect(lines[0]).toMatchObject({
      log: 1,
      conf: three,
      prop: { cc: { changes: [{ nid: '4', action: 'AddNewServer' }] } },
    });
    expect(lines[5]).toMatchObject({
      conf: three,
      prop: { cc: { newconf: ['1', '2', '3', '4'] }, adopted: four },
    });
    expect(lines[6]).toMatchObject({ conf: four });
    expect(lines[6]).not.toHaveProperty('prop');
  });

  it('shows a snapshot once, although it is sent in chunks', () => {
    const run = elected();
    const chunk = (offset: number): string =>
      run.record('n1', {
        kind: 'send',
        to: 'n3',
        type: 'InstallSnapshot',
        term: 1,
        bytes: 9,
        body: { lastIndex: 1, lastTerm: 1, offset, data: 5, total: 10, round: 0 },
      });
    for (const sent of [chunk(0), chunk(5)])
      run.record('n3', { kind: 'deliver', message: sent, from: 'n1', type: 'InstallSnapshot', term: 1 });
    const told = linesOf(run).filter(({ msg }) => msg?.type === 'MsgSnap');
    expect(told.map(({ name, msg }) => [name, msg?.entries])).toEqual([
      ['SendAppendEntriesRequest', 1],
      ['ReceiveAppendEntriesRequest', 1],
    ]);
  });

  it('treats an entry that only resembles a configuration as a normal entry', () => {
    const run = elected();
    const entries = [{ data: '{"voters' }];
    run.record('n1', { kind: 'append', first: 2, last: 2, term: 1, hash: 5, entries });
    expect(linesOf(run).at(-2)?.name).toBe('Replicate');
  });

  it('lists each kind of membership change, and none for leaving a joint configuration', () => {
    const before = { ...createVoterConfiguration(['n1', 'n2', 'n3']), learners: ['n4'] };
    const joint = {
      ...EMPTY_CONFIGURATION,
      voters: ['n2', 'n3', 'n4'],
      outgoing: ['n1', 'n2', 'n3'],
      learners: ['n5'],
    };
    expect(diffConfigurations(before, joint)).toEqual([
      { nid: '4', action: 'AddNewServer' },
      { nid: '5', action: 'AddLearner' },
      { nid: '1', action: 'RemoveServer' },
    ]);
    expect(diffConfigurations(joint, { ...joint, outgoing: [] })).toEqual([]);
  });
});

/**
 * Checks those requirements of etcd's trace specification, `Traceetcdraft.tla`, that can be verified from the
 * exported lines alone.
 */
describe('the lines of a whole run', () => {
  interface Written {
    readonly ts: string;
    readonly event: EtcdLine;
  }
  let written: Written[] = [];
  beforeAll(async () => {
    const file = folder.file('qlab');
    await writeSimulatedTrace(generateMixedSchedule(7), file, sampleHeader());
    written = folder
      .exported(file, 'etcd-ndjson')
      .trimEnd()
      .split('\n')
      .map((text) => ({
        ts: /"ts":([\d.]+)/.exec(text)?.[1] ?? '',
        event: (JSON.parse(text) as Written).event,
      }));
  });

  it('have unique timestamps that sort correctly as strings', () => {
    const times = written.map(({ ts }) => ts);
    expect(times.length).toBeGreaterThan(1_000);
    expect(new Set(times).size).toBe(times.length);
    expect([...times].sort()).toEqual(times);
  });

  it('receive only messages that were sent and then released by the sender’s Ready', () => {
    const queued = new Map<string, string[]>();
    const onTheWay = new Map<string, number>();
    let received = 0;
    for (const { event } of written) {
      const { name, nid, msg } = event;
      const key = (message: EtcdMessage): string => JSON.stringify(message);
      if (name.startsWith('Send') && msg) queued.set(nid, [...(queued.get(nid) ?? []), key(msg)]);
      if (name === 'Ready') {
        for (const each of queued.get(nid) ?? []) onTheWay.set(each, (onTheWay.get(each) ?? 0) + 1);
        queued.delete(nid);
      }
      if (!name.startsWith('Receive') || !msg) continue;
      const copies = onTheWay.get(key(msg)) ?? 0;
      expect(copies, `${name} ${key(msg)}`).toBeGreaterThan(0);
      onTheWay.set(key(msg), copies - 1);
      received++;
    }
    expect(received).toBeGreaterThan(100);
  });

  it('show only leaders committing and creating entries', () => {
    const lines = written.map(({ event }) => event);
    const ofLeaders = lines.filter(({ name }) => ['Commit', 'Replicate', 'ChangeConf'].includes(name));
    expect(ofLeaders.length).toBeGreaterThan(10);
    expect(new Set(ofLeaders.map(({ role }) => role))).toEqual(new Set(['StateLeader']));
  });
});
