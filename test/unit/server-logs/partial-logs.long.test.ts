/** Tests that excerpts, single logs and level WARN give only the outages and members that their lines prove. */
import { afterAll, describe, expect, it } from 'vitest';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { readLeaderlessPeriods } from '../../../src-main/trace/reader/rows.ts';
import { ExchangeFolder, withTrace } from '../exchange/exchange-helpers.ts';
import { candidate, follower, hclog, importLogs, leader, stamp, start, vault } from './short-logs.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

type Line = readonly [second: number, text: string, fields?: object];

const etcd = (...lines: Line[]): string =>
  lines
    .map(([at, msg, fields]) => `${JSON.stringify({ level: 'info', ts: stamp(at), msg, ...fields })}\n`)
    .join('');
const asks = (at: number, id: string, term: number, lastLogTerm = term - 1): Line[] => [
  [at, `${id} became candidate at term ${term}`],
  ...['a1', 'b2', 'e3']
    .filter((voter) => voter !== id)
    .map((voter): Line => [
      at,
      `${id} [logterm: ${lastLogTerm}, index: 9] sent MsgVote request to ${voter} at term ${term}`,
    ]),
];
const wins = (at: number, id: string, term: number, lastLogTerm?: number): Line[] => [
  ...asks(at, id, term, lastLogTerm),
  [at, `${id} became leader at term ${term}`],
];
const follows = (at: number, id: string, of: string, term: number): Line => [
  at,
  `raft.node: ${id} elected leader ${of} at term ${term}`,
];
const deposed = (at: number, term: number, by: number): Line[] => [
  [at, `a1 [term: ${term}] received a MsgAppResp message with higher term from e3 [term: ${by}]`],
  [at, `a1 became follower at term ${by}`],
  [at, `raft.node: a1 lost leader a1 at term ${by}`],
];
const stepsDown = (at: number, term: number): Line[] => [
  [at, 'a1 stepped down to follower since quorum is not active'],
  [at, `a1 became follower at term ${term}`],
];
const link = (at: number, peer: string, error?: string): Line =>
  error === undefined
    ? [at, 'peer became active', { 'peer-id': peer }]
    : [at, 'peer became inactive (message send to peer failed)', { 'peer-id': peer, error }];
const stops = (at: number): Line => [at, 'received signal; shutting down', { signal: 'terminated' }];
const starts = (at: number, id: string): Line[] => [
  [at, 'starting an etcd server', { 'etcd-version': '3.5.9' }],
  [at, start(id, 2, 9)],
];
const idles = (at: number): Line => [at, 'compacted'];
const timesOut = (last: string): string => `heartbeat timeout reached, starting election: ${last}`;
const NO_QUORUM = 'failed to contact quorum of nodes, stepping down';
const contactFails = (id: string): string => `failed to contact: server-id=${id} time=500ms`;

async function imported(logs: Record<string, string>) {
  const run = await importLogs(folder, logs);
  const seconds = (ns: number | null): number | null => (ns === null ? null : Math.round(ns / 1e7) / 100);
  const database = openDatabase(run.out, { readonly: true });
  const periods = readLeaderlessPeriods(database, 100).map((one) => [
    one.leader,
    seconds(one.fromNs),
    seconds(one.toNs),
    one.endedBy,
  ]);
  database.close();
  return withTrace(run.out, (trace) => {
    const { events } = trace.query('events', { fromNs: 0, toNs: 1e15, limit: 1_000 });
    return {
      ...run,
      periods,
      events: events.map(({ event }) => event),
      clusterSize: trace.query('info', {}).coverage.clusterSize,
      faults: trace
        .query('faults', {})
        .faults.map(({ type, targets, fromNs, toNs }) => [type, ...targets, seconds(fromNs), seconds(toNs)]),
      statusAtStart: trace.query('stateAt', { atNs: 1e6 }).nodes.map(({ status }) => status),
      electionMs: trace
        .query('elections', {})
        .elections.map((one) => Math.round(one.detectionMs + one.campaignMs)),
    };
  });
}

describe('a leaderless period', () => {
  it('starts when an excerpt shows the leader being deposed, and claims no time after that', async () => {
    const run = await imported({ ada: etcd(idles(0), ...deposed(2, 7, 8), idles(9)) });
    expect(run.periods).toEqual([['ada', 2, 2, 'unknown']]);
    expect(run.events).toContainEqual(expect.objectContaining({ kind: 'role', reasonCode: 'higher-term' }));
  });

  it('starts at a step-down at level WARN, whose reason survives redaction', async () => {
    const run = await imported({
      ada: vault([0, contactFails('bob')], [1, NO_QUORUM]),
      bob: vault([4, timesOut('last-leader-id=ada')]),
    });
    expect(run.periods).toEqual([['ada', 1, 1, 'unknown']]);
    expect(folder.exported(run.out, 'ndjson', { redact: true })).toContain('"reasonCode":"no-quorum"');
  });

  it('lasts until a leader of the next term, although the size of the cluster is unknown', async () => {
    const run = await imported({
      ada: vault([0, candidate(1, 6)], [0, leader(1)], [10, NO_QUORUM], [10, follower(1)]),
      bob: vault([13, timesOut('last-leader-addr=10.0.0.1:8201')], [13, candidate(2, 7)], [13.5, leader(2)]),
    });
    expect([run.periods, run.clusterSize]).toEqual([[['ada', 10, 13.5, 'election']], 'at-least']);
  });

  it.each([
    ['includes skipped terms if the winner has no entry from them', 2, 20],
    ['excludes skipped terms in which a leader without a log may have worked', 4, 10],
  ])('%s', async (_name, lastLogTerm, toSecond) => {
    const ada = etcd(...wins(0, 'a1', 2), ...deposed(10, 2, 5), ...wins(20, 'a1', 6, lastLogTerm));
    const run = await imported({ ada });
    expect(run.periods).toEqual([['ada', 10, toSecond, 'election']]);
    expect(run.electionMs[1]).toBe((toSecond - 10) * 1_000);
  });

  it('does not last until a restarted member hears of the successor', async () => {
    const ada = etcd(...wins(0, 'a1', 2), stops(10), ...starts(60, 'a1'), follows(61, 'a1', 'b2', 3));
    expect((await imported({ ada })).periods).toEqual([['ada', 10, 10, 'election']]);
  });

  it('ends with the first log that could have shown a successor', async () => {
    const run = await imported({
      ada: etcd(...wins(0, 'a1', 2), ...stepsDown(10, 2), idles(50)),
      bob: etcd(follows(0, 'b2', 'a1', 2), idles(30)),
    });
    expect(run.periods).toEqual([['ada', 10, 30, 'unknown']]);
  });

  it('is not started by one member that starts elections, or that restarts', async () => {
    const bob = etcd(
      follows(0, 'b2', 'a1', 2),
      stops(5),
      ...starts(8, 'b2'),
      ...asks(10, 'b2', 3),
      ...asks(12, 'b2', 4),
      idles(20),
    );
    expect((await imported({ bob })).periods).toEqual([]);
  });

  describe('while two followers are down', () => {
    const restarts = (id: string, from: number, to?: number): string =>
      etcd(follows(0, id, 'a1', 2), stops(from), ...(to === undefined ? [] : starts(to, id)));
    const ada = etcd(...wins(0, 'a1', 2), idles(30));

    it('is derived if the logs prove that', async () => {
      const run = await imported({ ada, bob: restarts('b2', 5, 11), eve: restarts('e3', 10, 20) });
      expect(run.periods).toEqual([['ada', 10, 11, 'quorum']]);
    });

    it('is not derived if the cluster may be larger', async () => {
      const unasked = etcd([0, 'a1 became leader at term 2'], idles(30));
      const run = await imported({ ada: unasked, bob: restarts('b2', 5, 11), eve: restarts('e3', 10, 20) });
      expect(run.periods).toEqual([]);
    });

    it('is not derived if one may have restarted after its log ends', async () => {
      expect((await imported({ ada, bob: restarts('b2', 5), eve: restarts('e3', 10, 20) })).periods).toEqual(
        [],
      );
    });
  });

  it.each([
    ['starts with the sync during which the leader was replaced', '4s', 8.5],
    ['does not start with a sync that began later', '2s', 10],
  ])('%s', async (_name, took, fromSecond) => {
    const sync = (at: number, duration: string): Line => [at, 'slow fdatasync', { took: duration }];
    const run = await imported({
      ada: etcd(...wins(0, 'a1', 2), ...deposed(10.1, 2, 3), sync(12.5, took), sync(14, '1.2s')),
      bob: etcd(follows(0, 'b2', 'a1', 2), ...wins(10, 'b2', 3)),
    });
    expect(run.periods).toEqual([['ada', fromSecond, 10, 'election']]);
    expect(run.electionMs[1]).toBe((10 - fromSecond) * 1_000);
  });

  it('starts a second later if its line has only whole seconds', async () => {
    const ada = [...wins(0, 'a1', 2), ...deposed(10, 2, 3), ...wins(13, 'a1', 4, 2)]
      .map(
        ([at, text]) =>
          `raft${stamp(at).slice(0, 19).replaceAll('-', '/').replace('T', ' ')} INFO: ${text}\n`,
      )
      .join('');
    expect((await imported({ ada })).periods).toEqual([['ada', 11, 13, 'election']]);
  });

  it('is not reported when the only member of a new cluster restarts its Raft node', async () => {
    const alone = 'initial configuration: index=1 servers="[{Suffrage:Voter ID:ada Address:10.0.0.1:8201}]"';
    const round = (at: number, term: number): string =>
      vault([at, alone], [at, follower(1)], [at, candidate(1, term)], [at, leader(1)]);
    const run = await imported({ ada: hclog('core', [0, 'proxy environment']) + round(1, 2) + round(2, 3) });
    expect([run.leaders, run.periods]).toEqual([['ada@2', 'ada@3'], []]);
  });
});

describe('a leader', () => {
  it('that steps down by itself keeps its term', async () => {
    const run = await imported({ ada: etcd(idles(0), ...stepsDown(10, 8), follows(15, 'a1', 'b2', 10)) });
    expect(run.leaders).toEqual(['ada@8', 'b2@10']);
  });

  it('at level WARN is not dated back to the first line of its log', async () => {
    const run = await imported({
      ada: vault([0, contactFails('eve')], [10, NO_QUORUM]),
      bob: vault(
        [0, 'failed to get previous log'],
        [12, timesOut('last-leader-id=ada')],
        [14, contactFails('ada')],
      ),
    });
    expect([run.leaders, run.periods]).toEqual([['ada@0', 'bob@0'], [['ada', 10, 10, 'election']]]);
  });

  it('is not replaced by its predecessor, which wakes from a stall and steps down', async () => {
    const run = await imported({
      ada: vault([9, NO_QUORUM]),
      bob: vault([0, candidate(2, 4)], [0, leader(2)], [20, 'snapshot complete up to: index=9']),
    });
    expect([run.leaders, run.periods]).toEqual([['bob@4'], []]);
  });

  it('without a log transferred its leadership if its successor logged the request', async () => {
    const request: Line = [
      10,
      'b2 [term 2] received MsgTimeoutNow from a1 and starts an election to get leadership.',
    ];
    const run = await imported({ bob: etcd(follows(0, 'b2', 'a1', 2), request, ...wins(10, 'b2', 3)) });
    expect(run.events.filter(({ kind }) => kind === 'transfer')).toMatchObject([{ source: 'a1', to: 'bob' }]);
  });

  it('is found in the text log of a follower that lost it', async () => {
    const line = (at: number, text: string): string =>
      `${stamp(at).replace('T', ' ').slice(0, -1)} I | raft: raft.node: b2 ${text} at term 5\n`;
    const run = await imported({ bob: line(0, 'lost leader a1') + line(1, 'elected leader e3') });
    expect([run.leaders, run.periods]).toEqual([['a1@0', 'e3@5'], [['a1', 1, 1, 'election']]]);
    expect(run.describe('leader')).toContain('b2 has no known leader in term 5');
  });

  it('is found if a follower of a recent etcd reports it right after its vote', async () => {
    const bob = etcd(
      follows(0, 'b2', 'a1', 2),
      [5, 'b2 [term: 2] received a MsgVote message with higher term from e3 [term: 3]'],
      [5, 'b2 became follower at term 3'],
      [5, 'raft.node: b2 changed leader from a1 to e3 at term 3'],
    );
    expect((await imported({ bob })).leaders).toEqual(['a1@2', 'e3@3']);
  });

  it('is not shown if its own log begins several terms after a follower’s last news of it', async () => {
    const run = await imported({
      ada: etcd(...asks(0.2, 'a1', 7)),
      bob: etcd(
        idles(0),
        [1, 'b2 became candidate at term 3'],
        [1, 'raft.node: b2 lost leader a1 at term 3'],
      ),
    });
    expect(run.leaders).toEqual([]);
  });

  it('whose log begins with a candidacy had stepped down earlier, for an unknown reason', async () => {
    const { events } = await imported({
      ada: etcd(...asks(0, 'a1', 3)),
      bob: etcd(
        idles(0),
        [1, 'b2 became candidate at term 3'],
        [1, 'raft.node: b2 lost leader a1 at term 3'],
      ),
    });
    expect(events.find((one) => one.kind === 'role' && one.from === 'leader')).toMatchObject({
      via: 'derived',
    });
  });

  it('is not lost when it rejects a vote and names itself by an unknown id', async () => {
    const rejects = 'rejecting vote request since we have a leader: from=10.0.0.2:8201 leader=10.0.0.1:8201';
    expect((await imported({ ada: vault([0, contactFails('x2')], [5, rejects]) })).periods).toEqual([]);
  });

  it('is found in the gossip that a follower logged, which gives the follower no term', async () => {
    const announces = (at: number, host: number): string =>
      hclog(
        'agent.server',
        [at, `Adding LAN server: server="s${host} (Addr: tcp/10.0.0.${host}:8201)"`],
        [at, `New leader elected: payload=s${host}`],
      );
    const servers = [1, 2, 3].map((host) => `{Suffrage:Voter ID:x${host} Address:10.0.0.${host}:8201}`);
    const run = await imported({
      s3:
        hclog(
          'agent.server.raft',
          [0, `initial configuration: index=1 servers="[${servers.join(' ')}]"`],
          [0, follower(3)],
        ) +
        announces(2, 1) +
        announces(20, 2),
    });
    expect(run.leaders).toEqual(['s1@0', 's2@0']);
    expect(run.describe('term')).toEqual([]);
  });

  it('is found in gossip even if no line links its name with its address', async () => {
    const servers = [1, 2, 3].map((host) => `{Suffrage:Voter ID:x${host} Address:10.0.0.${host}:8201}`);
    const started = `initial configuration: index=1 servers="[${servers.join(' ')}]"`;
    const run = await imported({
      s3:
        hclog('agent.server.raft', [0, started], [0, follower(3)]) +
        hclog('agent.server', [2, 'New leader elected: payload=s1']),
    });
    expect(run.leaders).toEqual(['s1@0']);
  });
});

describe('a crash', () => {
  const bob = etcd(follows(0, 'b2', 'a1', 2));

  it('is not inferred from one closed connection', async () => {
    const ada = etcd(...wins(0, 'a1', 2), link(10, 'b2', 'EOF'), idles(60));
    expect((await imported({ ada, bob })).faults).toEqual([]);
  });

  it('is not dated at a closed connection if the peer answered again before its restart', async () => {
    const ada = etcd(...wins(0, 'a1', 2), link(10, 'b2', 'EOF'), link(10.1, 'b2'), link(50, 'b2', 'EOF'));
    const run = await imported({ ada, bob: bob + etcd(...starts(60, 'b2')) });
    expect(run.faults).toEqual([['crash', 'bob', 50, 60]]);
  });

  it('is not inferred when Vault recreates its Raft node in an excerpt', async () => {
    const ada = vault(
      [0, candidate(1, 2)],
      [0, leader(1)],
      [0.2, 'creating Raft'],
      [0.2, 'initial configuration: index=1'],
    );
    expect((await imported({ ada })).faults).toEqual([]);
  });

  it('is recorded at each fatal line, with its error', async () => {
    const fails = (at: number): Line[] => [
      ...starts(at, 'a1'),
      [at + 1, 'tocommit is out of range', { level: 'panic' }],
    ];
    const run = await imported({ ada: etcd(...fails(0), ...fails(40)) });
    expect(run.faults).toEqual([
      ['crash', 'ada', 1, 40],
      ['crash', 'ada', 41, null],
    ]);
    expect(run.describe('process-exited')[0]).toBe('a1 crashed: tocommit is out of range');
  });

  it('by a panic without a time is dated, with its warning, when a peer notices it', async () => {
    const run = await imported({
      ada: etcd(...wins(0, 'a1', 2), link(30, 'b2', 'EOF')),
      bob: `${bob}panic: runtime error: index out of range\n${etcd(...starts(40, 'b2'))}`,
    });
    expect(run.faults).toEqual([['crash', 'bob', 30, 40]]);
    expect(run.events.find(({ kind }) => kind === 'complaint')?.atNs).toBeCloseTo(30e9, -6);
  });
});

describe('the members of a cluster', () => {
  it('include a peer that only a line about a connection names, and run before their first line', async () => {
    const run = await imported({
      ada: etcd(link(0, 'b2'), link(0, 'e3'), [5, 'a1 became leader at term 4']),
      bob: etcd([1, 'slow fdatasync', { took: '1.5s' }], follows(9, 'b2', 'a1', 4)),
    });
    expect([run.nodes, run.clusterSize]).toEqual([['ada', 'bob', 'e3'], 'at-least']);
    expect(run.statusAtStart).toEqual(['running', 'running', 'running']);
    expect(run.events.filter(({ incarnation }) => incarnation > 1)).toEqual([]);
  });

  it('are one cluster if they dial each other with different cluster IDs', async () => {
    const log = (own: string, ids: string[]): string =>
      etcd(
        ...ids.map((id, host): Line => [
          0,
          'added member',
          {
            'local-member-id': own,
            'added-peer-id': id,
            'added-peer-peer-urls': [`http://10.0.0.${host}:2380`],
          },
        ]),
        [
          0,
          `${own} switched to configuration voters=(${ids.map((id) => Number.parseInt(id, 16)).join(' ')})`,
        ],
        [1, 'request cluster ID mismatch'],
      );
    const run = await imported({ ada: log('a1', ['a1', 'b1']), bob: log('b2', ['a2', 'b2']) });
    expect(run.nodes).toEqual(['ada', 'bob']);
  });

  it('are listed once if one log gives an address and another the name', async () => {
    const run = await imported({
      ada: vault([0, candidate(1, 6)], [0, leader(1)]),
      bob: vault([13, timesOut('last-leader-id=ada')], [13, candidate(2, 7)]),
    });
    expect(run.nodes).toEqual(['ada', 'bob']);
  });

  const LOST = timesOut('last-leader-addr=10.0.0.1:8201');

  it('are listed once if a follower names the leader that has just stepped down', async () => {
    const run = await imported({ ada: vault([0, NO_QUORUM]), bob: vault([2, LOST]) });
    expect(run.nodes).toEqual(['ada', 'bob']);
  });

  it('are listed once if a host is named after its address', async () => {
    const run = await imported({ 'ip-10-0-0-1': vault([0, NO_QUORUM]), bob: vault([60, LOST]) });
    expect(run.nodes).toEqual(['bob', 'ip-10-0-0-1']);
  });

  it('are matched by elimination if all other logs report the same peer', async () => {
    const silent = vault([0, 'failed to take snapshot: error="no space left on device"']);
    const run = await imported({ ada: silent, bob: vault([2, LOST]), eve: vault([3, LOST]) });
    expect(run.nodes).toEqual(['ada', 'bob', 'eve']);

    // With two logs, the lost leader may be the third member.
    const fewer = await imported({ ada: silent, bob: vault([2, LOST]) });
    expect([fewer.nodes.length, fewer.clusterSize]).toEqual([3, 'unknown']);
    expect(fewer.notes).not.toContain('No log was provided');
  });
});

it('starts the run at the first line, even if that has no facts', async () => {
  const { events } = await imported({ ada: etcd(idles(0), link(3, 'b2')) });
  expect(events.at(-1)?.atNs).toBeCloseTo(3e9, -6);
});

it.each([
  [
    'a candidate that a majority rejected',
    {
      ada: etcd(...asks(0, 'a1', 3), [0, 'a1 became follower at term 3'], follows(2, 'a1', 'b2', 4)),
      bob: etcd([0, 'b2 became follower at term 3'], ...wins(2, 'b2', 4)),
      eve: etcd(follows(2, 'e3', 'b2', 4)),
    },
  ],
  [
    'an excerpt that begins in a series of candidacies',
    {
      ada: etcd(...asks(0, 'a1', 5), ...asks(1, 'a1', 6)),
      bob: etcd(follows(0, 'b2', 'e3', 3), ...asks(9, 'b2', 4)),
      eve: etcd(follows(0, 'e3', 'e3', 3)),
    },
  ],
])('shifts no clock because of %s', async (_name, logs) => {
  expect((await imported(logs)).notes).not.toMatch(/ahead|behind/);
});

it('infers one crash from an excerpt that begins with it and ends during the restart', async () => {
  const run = await imported({
    ada: etcd([0, 'lost a peer', { level: 'panic', 'local-member-id': 'a1' }], ...starts(4, 'a1')),
    bob: etcd(
      idles(0.1),
      [2, 'b2 became candidate at term 3'],
      [2, 'raft.node: b2 lost leader a1 at term 3'],
      link(4.3, 'a1', 'dial tcp 192.0.2.1:2380: connect: connection refused'),
    ),
  });
  expect(run.faults).toEqual([['crash', 'ada', 0, 4]]);
});

it('gives the exit of a server whose log ends during its shutdown as a lower bound', async () => {
  const { events } = await imported({ ada: etcd(link(0, 'b2'), stops(1), idles(1.1)) });
  expect(events.find(({ kind }) => kind === 'process-exited')).toMatchObject({ untold: ['delay'] });
});
