/** Checks logs that begin long after the leader was elected. */
import { describe, expect, it } from 'vitest';
import { diagnose } from '../../servers/causes/diagnose.ts';
import { candidate, etcd, follower, vault, type Line } from '../server-logs/short-logs.ts';
import { listCauses } from './list-causes.ts';

const repeat = (from, to, text): Line[] =>
  Array.from({ length: Math.floor((to - from) / 7) + 1 }, (_, round) => [from + 7 * round, text(round)]);
const log = (...lines: Line[]) => vault(...lines.toSorted(([a], [b]) => a - b));
const refusal = (leader = 1) =>
  `rejecting vote request since we have a leader: from=10.0.0.3:8201 leader=10.0.0.${leader}:8201`;
const refuses = (to, from = 0.1, leader = 1) => repeat(from, to, () => refusal(leader));
const HEARTBEAT = 'failed to heartbeat to: peer=10.0.0.3:8201 error="dial tcp 10.0.0.3:8201: i/o timeout"';
const TIMEOUT = 'heartbeat timeout reached, starting election: last-leader=10.0.0.1:8201';
const NEWER_TERM =
  'peer has newer term, stopping replication: peer="{Voter 0c1d2e3f-1111-4222-8333-444455556666 10.0.0.3:8201}"';
const LOST = 'leadership lost, stopping active operation';
const retries = (to, from = 0, host = 3): Line[] => [
  ...repeat(from + 7, to, () => 'Election timeout reached, restarting election'),
  ...repeat(from, to, (round) => candidate(host, 8 + round)),
];
const campaigns = (to, from = 0, host = 3): Line[] => [[from, TIMEOUT], ...retries(to, from, host)];
const leased = (id, vote) =>
  etcd(
    ...repeat(
      0.1,
      60,
      () =>
        `${id} [logterm: 7, index: 90, vote: ${vote}] ignored MsgPreVote from c3 [logterm: 7, index: 80] at term 7: lease is not expired (remaining ticks: 9)`,
    ),
  );
const PRE_VOTES = etcd(...repeat(0, 60, () => 'c3 became pre-candidate at term 7'));
const LATE =
  'leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk';

async function read(logs) {
  const { summary } = (await diagnose(logs))!;
  const outages = summary.incidents.filter(({ outage }) => outage !== null);
  return { summary, outages, leader: summary.claims.find(({ type }) => type === 'last-leader')?.node };
}

describe('a member that campaigns while the others keep their leader', () => {
  const a = log(...refuses(60), ...repeat(3, 60, () => HEARTBEAT));
  const b = log(...refuses(60));
  it.each([
    ['all logs', { a, b, c: log(...campaigns(60)) }, 'a'],
    ['logs that begin after its first election', { a, b, c: log(...retries(60)) }, 'a'],
    ['logs at level WARN', { a, b, c: log([0, TIMEOUT]) }, 'a'],
    ['the logs of the followers', { b, c: log(...campaigns(60)) }, 'n10-0-0-1-8201'],
    [
      'refusals that begin a minute later',
      { b: log(...refuses(90, 60)), c: log(...campaigns(90)) },
      'n10-0-0-1-8201',
    ],
    ['failed heartbeats alone', { a: log(...repeat(3, 60, () => HEARTBEAT)), c: log(...campaigns(60)) }, 'a'],
    ['the leases of etcd', { a: leased('a1', 'a1'), b: leased('b2', 'a1'), c: PRE_VOTES }, 'a'],
    [
      'leases whose votes do not show the leader',
      { a: leased('a1', 'a1'), b: leased('b2', 'b2'), c: PRE_VOTES },
      undefined,
    ],
  ])('is an incident but no outage in %s', async (_, logs, expected) => {
    const { summary, outages, leader } = await read(logs);
    expect(outages).toEqual([]);
    expect(summary.incidents).toHaveLength(1);
    expect(leader).toBe(expected);
  });

  it('hides no later outage, and is not its start', async () => {
    const { outages, leader } = await read({
      b: log(...refuses(300), ...campaigns(400, 305, 2)),
      c: log(...campaigns(400)),
    });
    expect(outages.map(({ atNs }) => Math.round(atNs / 1e9))).toEqual([305]);
    expect(leader).toBeUndefined();
  });

  it('is not inferred from leases that the candidate itself once held', async () => {
    const { outages } = await read({ a: leased('a1', 'c3'), b: leased('b2', 'c3'), c: PRE_VOTES });
    expect(outages).toHaveLength(1);
  });

  it('is not inferred from one follower that still names a dead leader', async () => {
    const { outages, leader } = await read({ b: log([0.1, refusal()]), c: log(...campaigns(60)) });
    expect(outages).toHaveLength(1);
    expect(leader).toBeUndefined();
  });
});

describe('the last leader', () => {
  it.each([
    [
      'is the successor that a refused vote names',
      { a: log([0, NEWER_TERM], [0, follower(1)], ...refuses(90, 30, 2)) },
      'n10-0-0-2-8201',
    ],
    [
      'is not a server whose heartbeats may have failed after its step-down',
      { a: log([0, HEARTBEAT], [10, HEARTBEAT]) },
      undefined,
    ],
    [
      'is the last etcd member whose heartbeats were late',
      { a: etcd([0, LATE], [5, LATE], [400, LATE], [405, LATE]), b: etcd([200, LATE], [205, LATE]) },
      'a',
    ],
  ])('%s', async (_, logs, expected) => {
    expect((await read(logs)).leader).toBe(expected);
  });
});

describe('a leader whose log begins just before its loss', () => {
  const behind = 'rejecting vote request since our last index is greater: candidate=10.0.0.3:8201';
  const deposed: Line[] = [
    [1, NEWER_TERM],
    [1, follower(1)],
  ];
  it.each<[string, Line[]]>([
    ['a newer term', deposed],
    [
      'a newer term at level WARN',
      [
        [1, NEWER_TERM],
        [1.1, LOST],
      ],
    ],
    [
      'a step-down and its report',
      [
        [1, follower(1)],
        [1.1, LOST],
      ],
    ],
    [
      'a second report that follows its next election',
      [
        [1, LOST],
        [3, TIMEOUT],
        [5, 'appendEntries rejected, sending older logs'],
        [6, NEWER_TERM],
      ],
    ],
    ['the report alone', [[1, LOST]]],
    ['a refusal of its successor as it wakes', [[0.99, refusal()], ...deposed]],
  ])('is lost once, with no member blamed, after %s', async (_, lines) => {
    const { outages } = await read({ a: log(...lines) });
    expect(outages.map((outage) => [outage.kind, listCauses(outage)])).toEqual([
      ['leader-lost', ['unknown']],
    ]);
  });

  it.each<[string, Line]>([
    ['while it led', [0, refusal()]],
    ['for an older log', [6, behind]],
  ])('names the member that deposed it, if it refused that member %s', async (_, line) => {
    const { outages } = await read({ a: log(line, ...deposed) });
    expect(outages.map(listCauses)).toEqual([['disruptive-member n0c1d2e3f likely']]);
  });

  it('is not a candidate that reports its earlier loss late', async () => {
    const { outages } = await read({
      a: log([0, candidate(1, 8)], [3, NEWER_TERM], [3, follower(1, 2)], [4, LOST]),
    });
    expect(outages.filter(({ kind }) => kind === 'leader-lost')).toEqual([]);
  });
});

it('does not count the silence of a log at level WARN as time without a leader', async () => {
  const rejected = 'appendEntries rejected, sending older logs: peer="{Voter c 10.0.0.3:8201}"';
  const { summary, leader } = await read({
    a: log([0, NEWER_TERM], [2, TIMEOUT], [3_600, rejected]),
  });
  expect(leader).toBe('a');
  expect(summary.outcome).not.toContain('no leader for');
});
