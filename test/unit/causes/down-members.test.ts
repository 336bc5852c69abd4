/** Checks who was down, and for how long, against the quorum and the processes that the same logs show. */
import { describe, expect, it } from 'vitest';
import { diagnose } from '../../servers/causes/diagnose.ts';
import { candidate, etcd, follower, hclog, leader, stamp, vault } from '../server-logs/short-logs.ts';
import { listCauses } from './list-causes.ts';

describe('the members that are blamed for a lost quorum', () => {
  const fails = (second: number, peer: string, error: string): string =>
    `${JSON.stringify({ level: 'warn', ts: stamp(second), msg: 'peer became inactive (message send to peer failed)', 'peer-id': peer, error })}\n`;
  const REFUSED = 'dial tcp 10.0.0.2:2380: connect: connection refused';
  const CLOSED = fails(50, 'c3', 'EOF');
  const BOTH = ['restart b2 likely', 'restart c3 likely'];
  const ONE = ['restart b2 likely', 'unknown'];

  it.each([
    ['include one whose connection closed', '161 178 195', CLOSED, BOTH, '2 of 3 nodes were down'],
    ['include an unknown one if no line names it', '161 178 195', '', ONE, 'b2 and an unknown cause'],
    [
      'exclude one that reconnected',
      '161 178 195',
      CLOSED +
        `${JSON.stringify({ level: 'info', ts: stamp(51), msg: 'peer became active', 'peer-id': 'c3' })}\n`,
      ONE,
      'unknown',
    ],
    ['are three of five', '161 178 195 212 229', CLOSED, [...BOTH, 'unknown'], 'unknown'],
    ['are one of two voters', '161 178) learners=(195', CLOSED, ['restart b2 likely'], 'the loss of b2'],
  ])('%s', async (_, voters, lines, causes, headline) => {
    const ada =
      etcd(
        [0, `a1 switched to configuration voters=(${voters})`],
        [1, 'a1 became candidate at term 2'],
        [1, 'a1 became leader at term 2'],
      ) +
      fails(50, 'b2', REFUSED) +
      lines +
      etcd(
        [52, 'a1 stepped down to follower since quorum is not active'],
        [52, 'a1 became follower at term 2'],
      );
    const { summary } = (await diagnose({ ada }))!;
    expect(listCauses(summary.incidents.at(-1))).toEqual(causes);
    expect(summary.headline).toContain(headline);
  });
});

describe('a CockroachDB node', () => {
  const line = (second: number, text: string, level = 'I'): string =>
    `${level}260501 ${stamp(second).slice(11, 23)}000 1 cli/start.go:1  ${text}\n`;
  const header = (second: number): string =>
    line(second, '[config] running on machine: ada') +
    line(second, '[config] binary: CockroachDB CCL v2.1.0 (linux)');
  const begins = (second: number): string =>
    header(second) +
    line(second + 0.2, 'reading the settings') +
    line(second + 0.4, 'starting cockroach node');
  const runs = (second: number): string => line(second, '[n1] runtime stats: 1 MiB RSS');
  const fails = (second: number): string =>
    begins(second) +
    line(second + 0.5, 'cockroach server exited with error: bind: address already in use', 'E');
  const STOPPED =
    begins(0) + runs(10) + line(100, 'initiating graceful shutdown of server') + line(102, 'done');

  it.each([
    [
      'is down until the header of its next process',
      { one: STOPPED, two: begins(132) + runs(140) },
      ['ada 102-132'],
    ],
    [
      'does not restart when its log is rotated',
      { one: begins(0) + runs(10), two: header(20) + runs(20) },
      [],
    ],
    [
      'keeps running while another fails on its machine',
      { one: begins(0) + runs(300), two: fails(200) },
      ['two 200-'],
    ],
    [
      'owns a failed start after its shutdown',
      { one: STOPPED, two: fails(200) },
      ['ada 102-200', 'ada 200-'],
    ],
  ])('%s', async (_, logs, outages) => {
    const { summary } = (await diagnose(logs))!;
    const toSeconds = (ns: number | null): number | '' => (ns === null ? '' : Math.floor(ns / 1e9));
    const faults = summary.incidents.flatMap((incident) => incident.faults);
    expect(
      faults.map(({ targets, fromNs, toNs }) => `${targets[0]} ${toSeconds(fromNs)}-${toSeconds(toNs)}`),
    ).toEqual(outages);
    expect(summary.headline).not.toContain('no outage');
  });
});

describe('a server that wins with one vote', () => {
  const wins = (second: number): string =>
    vault(
      [second, follower(1)],
      [second + 1, candidate(1)],
      [second + 1, 'election won: tally=1'],
      [second + 1, leader(1)],
    );
  const STOPS = hclog('agent', [100, 'requesting shutdown']);

  it('is the only member, so its restart is an outage', async () => {
    const { info, summary } = (await diagnose({ ada: wins(0) + STOPS + wins(699) }))!;
    expect([info.nodes.length, info.coverage.clusterSize]).toEqual([1, undefined]);
    expect(summary.incidents[0]?.leaderless?.ms).toBeCloseTo(600_000);
  });

  it.each([
    ['it adds a peer', wins(0) + vault([5, 'added peer, starting replication: peer=bob']) + STOPS],
    ['its log may be filtered', wins(0)],
  ])('may have more peers if %s', async (_, ada) => {
    expect((await diagnose({ ada }))?.info.coverage.clusterSize).toBe('at-least');
  });

  it.each([
    ['loses no leader between the initialisation of Vault and the first unseal', 'root token generated', 0],
    ['loses its leadership at any other restart', 'restoring leases', 1],
  ])('%s', async (_, message, count) => {
    const starts = (second: number): string =>
      vault([
        second,
        'initial configuration: index=1 servers="[{Suffrage:Voter ID:ada Address:10.0.0.1:8201}]"',
      ]) + wins(second);
    const ada = starts(0) + hclog('core', [2, message]) + starts(100);
    expect((await diagnose({ ada }))?.summary.incidentCount).toBe(count);
  });
});
