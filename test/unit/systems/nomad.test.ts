import { describe, expect, it } from 'vitest';
import {
  assertPlatformSupportsScenario,
  resolveClusterSetup,
} from '../../../src-main/scenarios/cluster-setup.ts';
import { parseScenario } from '../../../src-main/scenarios/scenario.ts';
import { createConfig } from '../../../src-main/systems/nomad/carrier.ts';
import { nomad } from '../../../src-main/systems/nomad/nomad.ts';
import { isSupportedVersion } from '../../../src-main/systems/nomad/program.ts';
import { findPeerInode } from '../../../src-main/systems/nomad/socket-owner.ts';
import { readCommand, toVariablePath } from '../../../src-main/systems/nomad/variables.ts';
import { callOverHttp } from './http-call.ts';

/** The command of a log entry that Nomad 1.11.3 wrote for `put x old`. */
const RECORDED_PUT = Buffer.from(
  'MoepQXV0aFRva2VuoKlGb3J3YXJkZWTDsElkZW1wb3RlbmN5VG9rZW7aAC5jb25zb2xlLzEgeyJvcCI6InB1dCIsImtleSI6IngiLCJ2YWx1ZSI6Im9sZCJ9qU5hbWVzcGFjZadkZWZhdWx0ok9wo3NldKZSZWdpb26mZ2xvYmFso1ZhcomrQ3JlYXRlSW5kZXgAqkNyZWF0ZVRpbWXTGPVZCfGojYWkRGF0YdoAK1+W4Pt3fbQKmXOxZNw1Zk7E78iDGmPH/zXmhgSLqJpYQeUWhMySXINUi0OlS2V5SUTaACQwZTY5NzEyYS1mYmE2LWNjZjItMWE1OC0wY2M1ZThkMzQ3MTGkTG9ja8CrTW9kaWZ5SW5kZXgAqk1vZGlmeVRpbWXTGPVZCfGojYWpTmFtZXNwYWNlp2RlZmF1bHSkUGF0aKF4',
  'base64',
);

const parse = (steps, options = '{}') =>
  parseScenario(
    'test.yaml',
    `format: quorum-lab/scenario\nversion: 1\ntitle: Test\ncluster: { nodes: 3, profile: raft-paper, options: ${options} }\nsteps: [${steps}]`,
  );

describe('a run of Nomad', () => {
  it('refuses to duplicate messages', () => {
    const scenario = parse('{ duplicate: { on: to n1, share: 0.5 } }, { end: run }');
    expect(() => assertPlatformSupportsScenario(scenario, undefined, nomad)).toThrow('TCP never duplicates');
  });

  it('reports the timers, the PreVote and the reads that it really has', () => {
    const scenario = parse('{ end: run }', '{ electionTimeoutMs: { min: 2800, max: 3000 }, preVote: false }');
    const { options, leftOut } = resolveClusterSetup(scenario, { system: 'nomad' });
    expect(leftOut).toEqual(expect.arrayContaining(['electionTimeoutMs', 'preVote']));
    expect(options).toMatchObject({
      electionTimeoutMs: { min: 3000, max: 6000 },
      preVote: true,
      reads: 'log',
    });
  });

  it('needs a version with PreVote', () => {
    expect(['1.8.4', '1.9.0', '1.11.3', '2.0.0'].map(isSupportedVersion)).toEqual([false, true, true, true]);
  });

  it('starts every server as a voter that contacts only loopback addresses of the cluster', () => {
    const servers = [1, 2, 3].map((n) => ({
      id: `n${n}`,
      host: `127.0.0.${n + 1}`,
      rpcPort: 20 + n,
      gossipPort: 30 + n,
    }));
    expect(createConfig({ ...servers[0], port: 11, folder: 'n1' }, servers, 4, 41)).toMatchObject({
      bind_addr: '127.0.0.1',
      addresses: { rpc: '127.0.0.2' },
      advertise: { http: '127.0.0.1:11', rpc: '127.0.0.1:21', serf: '127.0.0.1:31' },
      server: {
        bootstrap_expect: 3,
        raft_multiplier: 4,
        server_join: { retry_join: ['127.0.0.1:32', '127.0.0.1:33'] },
      },
      consul: { address: '127.0.0.1:41', auto_advertise: false, server_auto_join: false },
      client: { enabled: false },
      disable_update_check: true,
    });
  });

  it('finds the open socket at the other end of a connection', () => {
    const row = (local, remote, inode) =>
      `0: 0100007F:${local} 0100007F:${remote} 01 0:0 00:0 0 0 0 ${inode} 1`;
    const table = [
      row('5E89', 'A000', 11),
      row('A000', '5E8B', 12),
      row('A000', '5E89', 0),
      row('A000', '5E89', 13),
    ];
    expect(findPeerInode({ localPort: 0x5e89, remotePort: 0xa000 }, table)).toBe('13');
    expect(findPeerInode({ localPort: 0x5e89, remotePort: 0xa001 }, table)).toBeUndefined();
  });
});

describe('the variables of Nomad', () => {
  it('name their operation in the log, although their value is encrypted', () => {
    expect(readCommand(RECORDED_PUT, 9)).toEqual({
      id: 'console/1',
      data: '{"op":"put","key":"x","value":"old"}',
    });
  });

  it.each([
    [[24, 0x80], 'autopilot configuration'],
    [[0x80 + 32, 0x80], 'cluster metadata'],
    [[49, 0x80], 'other request'],
  ])('are not confused with the command %j', (bytes, name) => {
    expect(readCommand(Buffer.from(bytes), 9)).toEqual({
      id: 'system/9',
      data: JSON.stringify({ op: 'internal', name }),
    });
  });

  it('have a different valid path for every key', () => {
    const keys = ['k1', '../a//b', 'a/b', 'a?b', 'ü', 'nomad', 'x'.repeat(256), toVariablePath('ü').slice(8)];
    const paths = keys.map(toVariablePath);
    expect(new Set(paths).size).toBe(keys.length);
    expect(paths[0]).toBe('/v1/var/k1');
    for (const path of paths) expect(path).toMatch(/^\/v1\/var\/(?!nomad$)[\w~-]{1,128}$/);
  });
});

describe('the client of Nomad', () => {
  const variable = (value, ModifyIndex) => ({ Items: { value }, ModifyIndex });
  const written = (index) => [200, {}, { 'X-Nomad-Index': index }];
  const absent = [409, { ModifyIndex: 0 }];
  const put = { op: 'put', key: 'x', value: 'a&b=c' };
  const get = { op: 'get', key: 'x' };
  const cas = { op: 'cas', key: 'x', expected: 'a', value: 'b' };
  const call = (...args) => callOverHttp(nomad, ...args);
  const listQueries = ({ requests }, name) =>
    requests.map(({ url }) => new URLSearchParams(url.split('?')[1]).get(name));

  it('labels a write, and reports its index', async () => {
    const answer = await call(put, [written(7)]);
    expect(answer).toMatchObject({
      outcome: 'ok',
      index: 7,
      requests: [{ body: { Items: { value: 'a&b=c' } } }],
    });
    expect(listQueries(answer, 'idempotency_token')).toEqual([`c1/1 ${JSON.stringify(put)}`]);
    expect(await call({ op: 'delete', key: 'x' }, [[204, '', { 'X-Nomad-Index': 8 }]])).toMatchObject({
      outcome: 'ok',
      index: 8,
      requests: [{ method: 'DELETE' }],
    });
  });

  it.each([
    ['refused', [500, 'rpc error: No cluster leader']],
    [
      'refused',
      [500, 'rpc error: failed to get conn: dial tcp 127.0.0.1:24209: connect: connection refused'],
    ],
    ['refused', [500, 'variable error: encrypt: keyring has not been initialized yet']],
    ['uncertain', [500, 'rpc error: EOF']],
    ['uncertain', [500, 'raft apply failed: leadership lost while committing log']],
    ['uncertain', null],
  ])('reports a write as %s after %j, and does not send it again', async (outcome, response) => {
    expect(await call(put, [response])).toMatchObject({ outcome, requests: [{ method: 'PUT' }] });
  });

  it('fails a write whose value is too long, and does not send it', async () => {
    expect(await call({ ...put, value: 'a'.repeat(65_532) }, [])).toMatchObject({
      outcome: 'fail',
      requests: [],
    });
  });

  it.each(['log', 'read-index'])('serves a %s read with a write that cannot succeed', async (read) => {
    const answer = await call(get, [[409, variable('a', 5)]], read);
    expect(answer).toMatchObject({ outcome: 'ok', value: 'a', read: 'log' });
    expect(listQueries(answer, 'cas')).toEqual([String(Number.MAX_SAFE_INTEGER)]);
    expect(await call(get, [absent], read)).toMatchObject({ outcome: 'ok', value: null });
    expect(await call(get, [null], read)).toMatchObject({ outcome: 'refused' });
  });

  it.each([
    ['lease', '/v1/var/x', null],
    ['stale', '/v1/var/x?stale', 5],
  ])('sends a %s read to %s', async (read, url, index) => {
    const answer = await call(get, [[200, variable('a', 5)]], read);
    expect(answer).toMatchObject({ outcome: 'ok', value: 'a', index, requests: [{ method: 'GET', url }] });
    expect(await call(get, [[404, 'variable not found']], read)).toMatchObject({
      outcome: 'ok',
      value: null,
    });
  });

  it('starts a compare-and-set again if the key was rewritten meanwhile', async () => {
    const answer = await call(cas, [[409, variable('a', 5)], [409, variable('a', 7)], written(9)]);
    expect(answer).toMatchObject({ outcome: 'ok', index: 9 });
    expect(listQueries(answer, 'cas').slice(1)).toEqual(['5', '7']);
    expect(
      await call(cas, [
        [409, variable('a', 5)],
        [409, variable('c', 7)],
      ]),
    ).toMatchObject({ outcome: 'fail', value: 'c' });
  });

  it('creates a key with a compare-and-set only if it is absent', async () => {
    const create = { op: 'cas', key: 'x', value: 'b' };
    expect(listQueries(await call(create, [absent, written(9)]), 'cas')[1]).toBe('0');
    expect(await call(create, [[409, variable('', 5)]])).toMatchObject({ outcome: 'fail', value: '' });
  });
});
