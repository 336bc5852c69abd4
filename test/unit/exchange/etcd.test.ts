import { afterAll, describe, expect, it } from 'vitest';
import { createInvariantChecker } from '../../../src-main/checks/model/checks.ts';
import { generateMixedSchedule } from '../../../src-main/simulation/schedule/generate.ts';
import { writeSimulatedTrace } from '../../../src-main/simulation/write-trace.ts';
import { sampleHeader } from '../trace/sample-run.ts';
import { MEMBERS, line, message } from './etcd-lines.ts';
import type { Line } from './etcd-lines.ts';
import { ExchangeFolder, withTrace } from './exchange-helpers.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

const VOTE = message('MsgVote', '2', '10');
const GRANTED = message('MsgVoteResp', '10', '2');
const APPEND = message('MsgApp', '2', '10', { entries: 1 });
const candidate = { nid: '2', term: 2, vote: '2', role: 'Candidate' };
const leader = { nid: '2', term: 2, vote: '2', role: 'Leader', log: 1 };

/** Node 2 wins term 2 with the vote of node 10 and commits an entry. Node 1 receives nothing. */
const STORY: Line[] = [
  ...MEMBERS.map((nid) => ({ name: 'InitState', nid })),
  { name: 'BecomeCandidate', ...candidate },
  { name: 'SendRequestVoteRequest', ...candidate, msg: message('MsgVote', '2', '1') },
  { name: 'SendRequestVoteRequest', ...candidate, msg: VOTE },
  { name: 'ReceiveRequestVoteResponse', ...candidate, msg: message('MsgVoteResp', '2', '2') },
  { name: 'ReceiveRequestVoteRequest', nid: '10', msg: VOTE },
  { name: 'SendRequestVoteResponse', nid: '10', term: 2, vote: '2', msg: GRANTED },
  { name: 'ReceiveRequestVoteResponse', ...candidate, msg: GRANTED },
  { name: 'BecomeLeader', ...leader, log: 0 },
  { name: 'Replicate', ...leader },
  { name: 'SendAppendEntriesRequest', ...leader, msg: APPEND },
  { name: 'ReceiveAppendEntriesRequest', nid: '10', term: 2, vote: '2', msg: APPEND },
  { name: 'Ready', nid: '10', term: 2, vote: '2', log: 1 },
  { name: 'ChangeConf', ...leader, prop: { cc: { changes: [{ nid: '3', action: 'AddLearner' }] } } },
  { name: 'Commit', ...leader, commit: 1 },
  { name: 'ApplyConfChange', ...leader, commit: 1, prop: { cc: { newconf: ['2', '10'] } } },
];
const timed = (): string => STORY.map((said, at) => line(said, 1_700_000_000.25 + at / 1_000)).join('\n');

describe('an etcd-io/raft trace', () => {
  it('is imported with its leader, term, votes, logs, membership and messages', async () => {
    const { out, format } = await folder.imported(folder.write('ndjson', timed()));
    expect(format).toBe('etcd-ndjson');
    withTrace(out, (trace) => {
      const info = trace.query('info', {});
      expect(info).toMatchObject({
        nodes: ['n1', 'n2', 'n10'],
        protocol: 'raft',
        startedAt: '2023-11-14T22:13:20.250Z',
      });
      const { nodes } = trace.query('stateAt', { atNs: info.durationNs });
      expect(nodes.find(({ id }) => id === 'n2')).toMatchObject({
        role: 'leader',
        term: 2,
        commit: 1,
        lastIndex: 1,
      });
      expect(nodes.find(({ id }) => id === 'n10')).toMatchObject({
        leader: 'n2',
        log: [{ first: 1, last: 1, term: 2 }],
      });
      expect(nodes.find(({ id }) => id === 'n1')).toMatchObject({ role: 'follower', term: 1, leader: null });
      expect(nodes[1]?.configuration?.configuration.voters).toEqual(['n2', 'n10']);
      expect(trace.query('elections', {}).elections).toMatchObject([
        { term: 2, leader: 'n2', voters: ['n10', 'n2'] },
      ]);
      const { rows } = trace.query('messages', { fromNs: 0, toNs: 1e12, limit: 10, heartbeats: true });
      expect(rows.map(({ from, to, type, fate }) => [from, to, type, fate])).toEqual([
        ['n2', 'n1', 'RequestVote', 'lost'],
        ['n2', 'n10', 'RequestVote', 'delivered'],
        ['n10', 'n2', 'RequestVoteReply', 'delivered'],
        ['n2', 'n10', 'AppendEntries', 'delivered'],
      ]);
      const asked = trace.query('events', {
        fromNs: 0,
        toNs: 1e12,
        limit: 5,
        filter: { kinds: ['operator'] },
      });
      expect(asked.events[0]?.text).toContain('to make n3 a learner');
    });
  });

  it('keeps the order of lines without timestamps, and notes that they had none', async () => {
    const { out } = await folder.imported(folder.write('ndjson', STORY.map((said) => line(said)).join('\n')));
    withTrace(out, (trace) => {
      const { options, durationNs } = trace.query('info', {});
      expect(JSON.stringify(options)).toContain('they are placed 1 ms apart');
      expect(durationNs).toBeGreaterThanOrEqual((STORY.length - 1) * 1e6);
      expect(trace.query('elections', {}).elections).toMatchObject([{ term: 2, leader: 'n2' }]);
    });
  });

  it('restarts a node at its second InitState', async () => {
    const again = [...STORY, { name: 'InitState', nid: '10', term: 2, vote: '2', log: 1 }];
    const { out } = await folder.imported(folder.write('ndjson', again.map((said) => line(said)).join('\n')));
    withTrace(out, (trace) => {
      const { nodes } = trace.query('stateAt', { atNs: 1e12 });
      expect(nodes.at(-1)).toMatchObject({
        id: 'n10',
        incarnation: 2,
        lastIndex: 1,
        log: [{ first: 1, last: 1, term: 2 }],
      });
    });
  });

  it('may contain Bootstrap and Advance lines, which add no events', async () => {
    const more = [
      ...STORY,
      { name: 'Bootstrap', nid: '1' },
      { name: 'Advance', nid: '10', term: 2, vote: '2', log: 1 },
    ];
    const [plain, told] = await Promise.all(
      [STORY, more].map((story) =>
        folder.imported(folder.write('ndjson', story.map((said) => line(said)).join('\n'))),
      ),
    );
    expect(told?.events).toBe(plain?.events);
  });

  it.each([
    [
      'an event has an unknown name',
      { ...STORY[3], name: 'Guess' } as Line,
      /line 2: event\.name is not valid in an etcd-io\/raft trace/,
    ],
    ['a node id is not a number', { ...STORY[3], nid: 'x' } as Line, /line 2: event\.nid/],
    ['a term is negative', { ...STORY[3], term: -1 } as Line, /line 2: event\.state\.term/],
  ])('is rejected if %s', async (_what, wrong, refusal) => {
    const file = folder.write('ndjson', [line(STORY[0] ?? wrong), line(wrong)].join('\n'));
    await expect(folder.imported(file)).rejects.toThrow(refusal);
  });
});

describe('a trace exported in the etcd-io/raft format', () => {
  it('is imported again with the same leaders and terms', async () => {
    const file = folder.file('qlab');
    await writeSimulatedTrace(generateMixedSchedule(7), file, sampleHeader());
    const { out } = await folder.imported(folder.exportedFile(file, 'etcd-ndjson'));
    const elections = [file, out].map((trace) =>
      withTrace(trace, (open) =>
        open.query('elections', {}).elections.map(({ term, leader, voters }) => ({ term, leader, voters })),
      ),
    );
    expect(elections[0]?.length).toBeGreaterThan(0);
    expect(elections[1]).toEqual(elections[0]);
  });

  it('has no violations that the original did not have', async () => {
    const { out } = await folder.imported(folder.write('ndjson', timed()));
    const checks = createInvariantChecker({ facts: { clientSessions: false } });
    withTrace(out, (trace) => {
      for (const { event } of trace.query('events', { fromNs: 0, toNs: 1e12, limit: 1_000 }).events)
        checks.feed(event);
    });
    checks.finish();
    expect(checks.findings).toEqual([]);
  });
});
