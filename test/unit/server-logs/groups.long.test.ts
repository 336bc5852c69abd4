import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { importTrace } from '../../../src-main/exchange/import.ts';
import { ExchangeFolder, FRESH_ID, withTrace } from '../exchange/exchange-helpers.ts';
import { createPeer, elect, formatTikvLog, STORES, TWO_REGIONS, type TikvLine } from './sharded-logs.ts';
import { etcdLog } from './written-logs.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

/** Imports a folder that has one log per entry. */
async function importLogs(logs: Readonly<Record<string, string>>, group?: string) {
  const [file, out] = [folder.file('logs'), folder.file('qlab')];
  for (const [name, text] of Object.entries(logs)) {
    mkdirSync(dirname(join(file, name)), { recursive: true });
    writeFileSync(join(file, `${name}.log`), text);
  }
  const fixed = { force: false, freshId: FRESH_ID, labVersion: '0.0.0', now: '2026-05-02T00:00:00.000Z' };
  const asked = { file, group, format: 'auto', out, part: `${out}.part`, ...fixed } as const;
  const { groups, notes = [], summary } = await importTrace(asked, () => undefined);
  return withTrace(out, (trace) => ({
    groups,
    summary,
    exitsNs: trace
      .query('events', {
        fromNs: 0,
        toNs: Number.MAX_SAFE_INTEGER,
        limit: 9,
        filter: { kinds: ['process-exited'] },
      })
      .events.map(({ event }) => event.atNs),
    notes: notes.join('\n'),
    coverage: trace.query('info', {}).coverage,
    leaders: trace.query('elections', {}).elections.map(({ leader, term }) => `${leader} ${term}`),
    events: trace
      .query('events', { fromNs: 0, toNs: Number.MAX_SAFE_INTEGER, limit: 1_000 })
      .events.map(({ text }) => text)
      .join('\n'),
  }));
}

const tikv = (lines: readonly TikvLine[]): Record<string, string> =>
  Object.fromEntries(STORES.map((store) => [store, formatTikvLog(lines, store)]));

describe('the logs of TiKV', () => {
  it('show the region that lost its leader, of two with as many elections', async () => {
    const { leaders, groups, notes, events } = await importLogs(tikv(TWO_REGIONS));
    expect(leaders).toEqual(['ada 6', 'eve 7']);
    expect(groups).toEqual({
      chosen: '3',
      count: 2,
      listed: [3, 2].map((id) => ({ id: String(id), name: `TiKV region ${id}`, elections: 2 })),
    });
    expect(notes).toContain('lost a leader in a crash');
    expect(events).toContain('votes from eve, bob');
    expect(events).toContain("bob's link to ada is down");
    expect(events).not.toContain('store-99');
  });

  it('show the requested region, with the crash of its follower', async () => {
    const { leaders, events } = await importLogs(tikv(TWO_REGIONS), '2');
    expect(leaders).toEqual(['bob 6', 'eve 7']);
    expect(events.match(/\w+ probably crashed/g)).toEqual(['ada probably crashed']);
  });

  it('name a leadership transfer as the reason for an election', async () => {
    const own = { term: 5, raft_id: 21, region_id: 2 };
    const { events } = await importLogs(
      tikv([
        [0, 'bob', '[term 5] received MsgTimeoutNow from 22 and starts an election', own],
        [0, 'bob', 'starting a new election', own],
        ...elect(1, 2, 6, 'bob', 'eve'),
      ]),
    );
    expect(events).toContain('bob becomes candidate in term 6: eve is transferring leadership to it');
  });

  it('do not show a silent leader as stalled, because an idle region sleeps', async () => {
    const { leaders, events } = await importLogs(
      tikv([
        ...elect(0, 2, 6, 'ada', 'bob'),
        ...elect(30_000, 2, 7, 'eve', 'bob'),
        [60_000, 'ada', 'became follower at term 7', { term: 7, raft_id: 20, region_id: 2 }],
      ]),
    );
    expect(leaders).toEqual(['ada 6', 'eve 7']);
    expect(events).not.toContain('stall');
  });

  it('do not give an election the reason for an earlier term', async () => {
    const own = { term: 4, raft_id: 21, region_id: 2 };
    const higher = { 'msg type': 'MsgHeartbeat', message_term: 5, ...own };
    const { events } = await importLogs(
      tikv([
        [0, 'bob', 'received a message with higher term from 22', higher],
        [0, 'bob', 'became follower at term 5', own],
        [9_000, 'bob', 'starting a new election', { ...own, term: 5 }],
        ...elect(9_001, 2, 6, 'bob', 'eve'),
      ]),
    );
    expect(events).toContain('bob becomes candidate in term 6: it did not hear from a leader in time');
  });

  it('list the regions if the requested one does not exist', async () => {
    await expect(importLogs(tikv(TWO_REGIONS), '9')).rejects.toThrow(/no Raft group "9".*region 3.*region 2/);
  });

  it('do not show a restart when a running store creates a peer', async () => {
    const { events } = await importLogs(
      tikv([
        ...elect(0, 2, 6, 'bob', 'eve'),
        ...STORES.flatMap((store) => createPeer(10_000, store, 4, 5)),
        ...elect(11_000, 4, 6, 'bob', 'eve'),
      ]),
      '4',
    );
    expect(events).toContain('bob becomes leader of term 6');
    expect(events).not.toContain('crashed');
  });

  it('leave out a store without a peer in the region, and name a peer without a log', async () => {
    const lines = [...elect(0, 2, 6, 'bob', 'eve'), ...elect(1_000, 3, 6, 'ada', 'bob')];
    const { notes } = await importLogs(tikv(lines), '2');
    expect(notes).toMatch(/do not mention TiKV region 2: \S*ada\.log\./);
    expect(notes).toContain('No log was provided for peer-20.');
  });

  it('are refused if one file interleaves the stores', async () => {
    const all = formatTikvLog(elect(0, 2, 6, 'ada', 'bob'));
    await expect(importLogs({ all })).rejects.toThrow('mixes the lines of several nodes');
  });

  it('list only the busiest of many regions, but can show any', async () => {
    const lines = Array.from({ length: 200 }, (_, at) => elect(at * 10, at + 1, 6, 'ada', 'bob')).flat();
    const { groups } = await importLogs(tikv([...lines, ...elect(9_000, 150, 7, 'bob', 'ada')]), '199');
    expect(groups?.count).toBe(200);
    expect(groups?.listed).toHaveLength(50);
    expect(groups?.listed.slice(0, 2).map(({ id }) => id)).toEqual(['199', '150']);
  });
});

describe('the logs of CockroachDB', () => {
  const v2 = (ms: number, node: number, replica: string, message: string): string =>
    `I260501 10:00:00.00${ms}000 9 raft/raft.go:1 ⋮ [T1,n${node},s${node},r${replica}:‹/Table/{3-4}›] 4${ms}  ${message}\n`;
  const v1 = (...line: Parameters<typeof v2>): string => v2(...line).replace(/ ⋮|4\d {2}/g, '');
  const json = (ms: number, node: number, r: string, message: string): string =>
    `${JSON.stringify({ timestamp: `1777629600.00${ms}000000`, goroutine: 9, redactable: 1, tags: { n: String(node), r }, message })}\n`;

  it.each([
    ['crdb-v2', v2],
    ['crdb-v1', v1],
    ['json', json],
  ])('match hexadecimal replica ids within one range, in the format %s', async (_name, line) => {
    const logs = {
      ada: [
        line(1, 1, '7/1', '1 became candidate at term 7'),
        line(3, 1, '7/1', '1 received ‹MsgVoteResp› from b at term 7'),
        line(3, 1, '7/1', '1 received MsgVoteResp from c at term 7'),
        line(4, 1, '7/1', '1 became leader at term 7'),
      ].join(''),
      bob: [
        line(2, 2, '7/11', 'b became follower at term 7'),
        line(5, 2, '8/1', '1 became leader at term 7'),
      ].join(''),
    };
    const { leaders, events } = await importLogs(logs, 'r7');
    expect(leaders).toEqual(['ada 7']);
    expect(events).toContain('votes from bob, replica-12');
    expect((await importLogs(logs, '8')).leaders).toEqual(['bob 7']);
  });

  it('name a lost leader after its replica', async () => {
    const bob = [
      v2(1, 2, '7/11', 'b became candidate at term 8'),
      v2(2, 2, '7/11', 'raft.node: b lost leader 1 at term 8'),
    ].join('');
    expect((await importLogs({ bob })).leaders).toEqual(['replica-1 7']);
  });

  const at = (second: number, level: string, node: number | '?', message: string): string =>
    `${level}260501 10:00:${second}.000000 9 cli/x.go:1 ⋮ [T1,n${node}] 4  ${message}\n`;

  it('show the trouble of nodes at the default verbosity, from all files of a node, but no leader', async () => {
    const stall = at(30, 'F', 1, 'disk stall detected: unable to sync log files within 20s');
    const { leaders, events, notes, coverage, summary } = await importLogs({
      'ada/cockroach': [
        v2(1, 1, '7/1', '1 stepped down to follower since quorum is not active'),
        stall,
        at(40, 'I', '?', 'running on machine: ada'),
        at(40, 'I', '?', 'starting cockroach node'),
      ].join(''),
      'ada/cockroach-health': at(15, 'W', 1, 'failed node liveness heartbeat: timed out') + stall,
      'bob/cockroach': [
        at(31, 'W', 2, 'unable to connect to n1: connection refused'),
        at(50, 'I', 2, "received signal 'terminated'"),
      ].join(''),
    });
    expect(leaders).toEqual([]);
    expect(notes).not.toContain('level INFO');
    expect(summary?.files.map(({ linesUnderstood }) => linesUnderstood)).toEqual([2, 4, 2]);
    expect(coverage.roles).toBe('none');
    expect(notes).toMatch(/Leaders are unknown.*--vmodule=raft=2/);
    expect(events).toContain('The run starts with 2 nodes');
    expect(events).toContain('ada reports a failed liveness heartbeat');
    expect(events).toContain('ada reports a slow disk write, 20');
    expect(events).toContain('bob reports a refused connection to ada');
    expect(events).toMatch(/ada .*crashed[^]*ada .*start[^]*bob .*stop/);
  });

  it('date a stop before the header of the next file', async () => {
    const ada = [
      at(10, 'I', 1, "received signal 'terminated'"),
      at(40, 'I', '?', 'running on machine: ada'),
      at(40, 'I', '?', 'starting cockroach node'),
    ].join('');
    expect((await importLogs({ ada })).exitsNs).toEqual([expect.closeTo(0, -3)]);
  });
});

describe('the logs of other users of raft-rs', () => {
  it.each([
    'May 01 10:00:02.000 INFO',
    '2026-05-01T10:00:02.000000Z  INFO raft::raft:',
    '[2026-05-01T10:00:02.000Z INFO  raft::raft]',
  ])('are read after "%s"', async (prefix) => {
    const ada = [
      'became candidate at term 5, term: 5, raft_id: 3',
      'received votes response, term: 5, type: MsgRequestVoteResponse, from: 4, vote: true, raft_id: 3',
      'became leader at term 5, term: 5, raft_id: 3',
    ].map((message) => `${prefix} ${message.replace('raft_id: 3', 'raft_id: 12345678901234567890')}\n`);
    const { leaders, events } = await importLogs({ ada: ada.join('') });
    expect(leaders).toEqual(['ada 5']);
    expect(events).toContain('votes from 1234567890123456, #4');
  });
});

describe('the logs of InfluxDB meta nodes', () => {
  const line = (second: number, text: string): string => `[metastore] 2016/05/01 10:00:0${second} ${text}\n`;
  const start = (host: string): string => line(0, `Node at ${host}:8088 [Follower]`);
  const leads = line(2, 'Node at ada:8088 [Leader]. peers=[bob:8088 eve:8088]');

  it('show the leader and the members without cluster-tracing, and say what is missing', async () => {
    const { leaders, notes } = await importLogs({ meta: start('ada') + leads });
    expect(leaders).toEqual([expect.stringMatching(/^ada /)]);
    expect(notes).toMatch(/cluster-tracing[^]*No log was provided for bob/);
  });

  it('show one election with cluster-tracing, although two lines report it', async () => {
    const { leaders, notes, events } = await importLogs({
      one: [
        start('ada'),
        line(2, '[INFO] raft: Node at ada:8088 [Candidate] entering Candidate state'),
        line(2, '[ERR] raft: Failed to make RequestVote RPC to eve:8088: connection refused'),
        line(2, '[INFO] raft: Node at ada:8088 [Leader] entering Leader state'),
        leads,
      ].join(''),
      two:
        start('bob') + line(5, '[WARN] raft: Rejecting vote from eve:8088 since we have a leader: ada:8088'),
    });
    expect(leaders).toEqual([expect.stringMatching(/^ada /)]);
    expect(notes).not.toContain('cluster-tracing');
    expect(events).toContain("ada's link to eve is down: connection refused");
    expect(events).toContain('bob follows ada');
  });

  it('show a rejected vote, although no line gives its term', async () => {
    const { events } = await importLogs({
      one: start('eve') + line(4, '[INFO] raft: Node at eve:8088 [Candidate] entering Candidate state'),
      two:
        start('bob') + line(5, '[WARN] raft: Rejecting vote from eve:8088 since we have a leader: ada:8088'),
      three: start('ada') + leads,
    });
    expect(events).toMatch(/^bob .*eve.*: it still follows ada/m);
  });

  it('are read from logfmt', async () => {
    const ada = ['[Candidate] entering Candidate state in term 4', '[Leader] entering Leader state'].map(
      (text) => `ts=2026-05-01T10:00:02.000000Z lvl=info msg="[INFO] raft: Node at ada:8089 ${text}"\n`,
    );
    expect((await importLogs({ ada: ada.join('') })).leaders).toEqual(['ada 4']);
  });
});

describe('the logs of several clusters', () => {
  const ada = etcdLog({ name: 'ada' });

  it('are chosen by the name of their program', async () => {
    const logs = { ...tikv(TWO_REGIONS), etcd: ada };
    expect((await importLogs(logs, 'etcd')).groups?.chosen).toBe('etcd');
    expect((await importLogs(logs, 'TiKV')).groups?.chosen).toBe('3');
  });

  it('are separate if they share no etcd member', async () => {
    const other = ada.replace(/\b(a1|b2|e3)\b/g, 'f$1').replace(/\bada\b/g, 'zoe');
    const logs = { 'main/ada': ada, 'main/bob': etcdLog({ name: 'bob' }), 'other/zoe': other };
    const { groups, leaders } = await importLogs(logs, 'etcd-2');
    expect(groups?.listed.map(({ id }) => id)).toEqual(['etcd-2', 'etcd-1']);
    expect(leaders[0]).toBe('zoe 2');
  });

  it('are not assumed from excerpts that mention only their own member', async () => {
    const won = (id: string, term: number): string =>
      `{"level":"info","ts":"2026-05-01T10:00:0${term}.000Z","msg":"${id} became leader at term ${term}"}\n`;
    const { groups, leaders } = await importLogs({ ada: won('a1', 2), bob: won('b2', 3) });
    expect(groups).toBeUndefined();
    expect(leaders).toEqual(['ada 2', 'bob 3']);
  });
});
