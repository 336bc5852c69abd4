/** Checks that logs blame the member at fault, or say that they cannot decide. */
import { afterAll, describe, expect, it } from 'vitest';
import { selectClaims } from '../../../src-main/api/index.ts';
import { ExchangeFolder } from '../exchange/exchange-helpers.ts';
import {
  candidate,
  etcd,
  follower,
  importLogs,
  leader,
  stamp,
  start,
  vault,
} from '../server-logs/short-logs.ts';
import type { Line } from '../server-logs/short-logs.ts';
import { listCauses, loadIncidents } from './list-causes.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

const diagnose = async (logs: Record<string, string>) => loadIncidents((await importLogs(folder, logs)).out);
const repeat = (text: string, seconds = [10, 30, 50]): Line[] => seconds.map((second) => [second, text]);

describe('failed snapshot transfers', () => {
  const UNKNOWN_TYPE = 'failed to restore snapshot 5-900-17: Unrecognized msg type 41';
  const LEADS: Line[] = [
    [0, candidate(1, 5)],
    [0.1, leader(1)],
    [0.1, 'added peer, starting replication: peer=id-3'],
  ];
  const sends = (error: string, seconds?: number[]): string =>
    vault(
      ...LEADS,
      ...repeat(`failed to send snapshot to: peer="{Voter id-3 10.0.0.3:8201}" error="${error}"`, seconds),
    );
  const receives = (error: string, seconds?: number[]): string =>
    vault([1, follower(3)], ...repeat(`failed to restore snapshot: error="${error}"`, seconds));
  const listLagging = async (logs: Record<string, string>) =>
    (await diagnose(logs)).map((incident) => [
      ...selectClaims(incident.claims, 'cannot-catch-up').map(({ node, times }) => `${node} x${times}`),
      ...(listCauses(incident) ?? []),
    ]);

  it.each([
    [
      'both logs',
      { ada: sends(`failed to restore snapshot: ${UNKNOWN_TYPE}`), eve: receives(UNKNOWN_TYPE) },
      'eve',
    ],
    ['the leader’s log', { ada: sends(`failed to restore snapshot: ${UNKNOWN_TYPE}`) }, 'id-3'],
    ['the follower’s log', { eve: receives(UNKNOWN_TYPE) }, 'eve'],
  ])('blames the receiver and its version, given %s', async (_, logs, node) => {
    expect(await listLagging(logs)).toEqual([[`${node} x3`, `failed-restore ${node} logged`]]);
    const cause = (await diagnose(logs))[0]?.causes[0];
    expect(cause?.check).toContain('older version');
    expect(cause?.evidence[0]?.text).toContain('Unrecognized msg type 41');
  });

  it('suggests no older version for another error of the receiver', async () => {
    const [incident] = await diagnose({
      ada: sends('failed to create snapshot: mkdir /data: permission denied'),
    });
    expect(listCauses(incident)).toEqual(['failed-restore id-3 logged']);
    expect(incident?.causes[0]?.check).not.toContain('older version');
  });

  it('names no failed restore for a broken connection', async () => {
    expect(await listLagging({ ada: sends('EOF') })).toEqual([['id-3 x3', 'unknown']]);
  });

  it('does not count one failure twice because both ends logged it', async () => {
    expect(await listLagging({ ada: sends('EOF', [10]), eve: receives(UNKNOWN_TYPE, [10]) })).toEqual([]);
  });

  it('names no member if the sender does not', async () => {
    const ada = vault(...LEADS, ...repeat('failed to send snapshot to: error=EOF'));
    expect(await listLagging({ ada })).toEqual([['null x3', 'unknown']]);
  });

  it.each([
    ['at the same times', [10, 30, 50], [['eve x3', 'failed-restore eve logged']]],
    [
      'at other times',
      [15, 35, 55],
      [
        ['null x3', 'unknown'],
        ['eve x3', 'failed-restore eve logged'],
      ],
    ],
  ])('matches a log that has only failed restores with transfers %s', async (_, seconds, lagging) => {
    const ada = vault(...repeat('InstallSnapshot to {Voter 10.0.0.3:8300 10.0.0.3:8300} rejected'));
    const eve = vault(...repeat(`Failed to restore snapshot: ${UNKNOWN_TYPE}`, seconds));
    expect(await listLagging({ ada, eve })).toEqual(lagging);
  });
});

describe('a member that finds no leader', () => {
  const NO_ROUTE = 'dial tcp 10.0.0.9:2380: connect: no route to host';
  const write = (second: number, msg: string, fields = {}): string =>
    `${JSON.stringify({ level: 'warn', ts: stamp(second), msg, ...fields })}\n`;
  const campaigns = (errors: Record<string, string>, replies = ''): string =>
    [0, 2, 4, 6, 8, 10]
      .flatMap((second) => [
        write(second, 'a1 became pre-candidate at term 7'),
        ...['b2', 'e3'].map((to) =>
          write(second, `a1 [logterm: 7, index: 9] sent MsgPreVote request to ${to} at term 7`),
        ),
        replies && write(second, `a1 received MsgPreVoteResp rejection from ${replies} at term 7`),
        ...Object.entries(errors).map(([peer, error]) =>
          write(second + 1, 'prober detected unhealthy status', { 'remote-peer-id': peer, error }),
        ),
      ])
      .join('');

  it.each([
    ['no route to either peer', { b2: NO_ROUTE, e3: NO_ROUTE }],
    ['timeouts with both peers', { b2: 'i/o timeout', e3: 'i/o timeout' }],
    ['no route to one peer, and no answer from the other', { b2: NO_ROUTE }],
    [
      'no route to one peer, and refusals from the other',
      { b2: NO_ROUTE, e3: 'connect: connection refused' },
    ],
  ])('has no quorum, and blames no member, after %s', async (_, errors) => {
    const [incident] = await diagnose({ ada: campaigns(errors) });
    expect(incident?.causes).toMatchObject([{ kind: 'unknown', node: null, withoutQuorum: 'ada' }]);
    expect(incident?.causes[0]?.check).toMatch(/^Whether b2 and e3 are running\./);
  });

  it('blames the missing route if the other peer answers', async () => {
    expect((await diagnose({ ada: campaigns({ b2: NO_ROUTE }, 'e3') })).map(listCauses)).toEqual([
      ['network b2 likely'],
    ]);
  });

  it('is cut off if a peer’s log shows that the peer was running', async () => {
    const bob = etcd(...repeat('b2 became follower at term 7', [0, 1.5, 11]));
    const [incident] = await diagnose({ ada: campaigns({ b2: NO_ROUTE, e3: NO_ROUTE }), bob });
    expect(listCauses(incident)).toEqual(['network ada likely']);
  });
});

describe('an exit in the output of grep', () => {
  const fails = (second: number, error: string): string =>
    `${JSON.stringify({ level: 'warn', ts: stamp(second), msg: 'peer became inactive (message send to peer failed)', 'peer-id': 'b2', error })}\n`;
  const leads = etcd([0, 'a1 became leader at term 3']);
  const listOutages = async (logs: Record<string, string>) =>
    (await diagnose(logs)).flatMap(({ claims }) => selectClaims(claims, 'node-down'));

  it('is not dated by a connection to the previous process', async () => {
    const ada = leads + fails(20, 'EOF') + fails(24, 'write: broken pipe') + fails(30, 'EOF');
    const bob = etcd(
      [0, 'raft.node: b2 elected leader a1 at term 3'],
      [23, start('b2', 3, 9)],
      [35, start('b2', 3, 9)],
    );
    expect((await listOutages({ ada, bob })).map(({ fromNs }) => Math.round(fromNs / 1e9))).toEqual([20, 30]);
  });

  it('may be later than the signal to stop', async () => {
    const signal = `${JSON.stringify({ level: 'info', ts: stamp(20), msg: 'received signal; shutting down', signal: 'terminated' })}\n`;
    const bob =
      etcd([0, 'raft.node: b2 elected leader a1 at term 3']) + signal + etcd([35, start('b2', 3, 9)]);
    expect(await listOutages({ ada: leads, bob })).toMatchObject([{ how: 'stopped', beganLater: true }]);
  });
});

it('does not take half of a wrapped id for another member', async () => {
  const id = '7380aaa4-3375-c861-5378-0719cfe2b05f';
  const timeout = `heartbeat timeout reached, starting election: last-leader-addr=10.0.0.1:8201 last-leader-id=${id}`;
  const ada = vault([0, `voting for self: term=2 id=${id}`], [0, candidate(1, 2)], [0.1, leader(1)]);
  const bob = vault([0, follower(2, 1)], [10, timeout], [10, candidate(2, 3)]);
  const whole = await importLogs(folder, { ada, bob });
  for (const rest of [1, 12, 30]) {
    const wrapped = bob.replace(id, `${id.slice(0, -rest)}\n${id.slice(-rest)}`);
    expect((await importLogs(folder, { ada, bob: wrapped })).nodes).toEqual(whole.nodes);
  }
});
