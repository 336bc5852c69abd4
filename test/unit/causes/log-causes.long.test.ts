/** Checks the rules that tell a cause from its consequences, on small logs. ada leads until second 60. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { listCauses as listShownCauses } from '../../../src-main/explain/summary-layout/cause-list.ts';
import { ExchangeFolder } from '../exchange/exchange-helpers.ts';
import { report } from '../report/report-helpers.ts';
import { candidate, follower, hclog, importLogs, leader, stamp, vault } from '../server-logs/short-logs.ts';
import { election, IDS, start, type Happened } from '../server-logs/written-logs.ts';
import { listCauses, loadIncidents } from './list-causes.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

const ALL = Object.keys(IDS);
const say = (second: number, name: string, text: string, fields?: object): Happened => [
  second * 1_000,
  name,
  text,
  fields,
];
const sync = (second: number, name: string, took: string) => say(second, name, 'slow fdatasync', { took });
const late = (second: number, by: string) =>
  say(second, 'ada', 'leader failed to send out heartbeat on time; took too long', {
    to: 'b2',
    'exceeded-duration': by,
  });
const fails = (error: string) => (second: number, name: string, peer: string) =>
  say(second, name, 'peer became inactive (message send to peer failed)', { 'peer-id': IDS[peer], error });
const timesOut = fails('read tcp: i/o timeout');
const isRefused = fails('dial tcp: connect: connection refused');
const fatal = (second: number, name: string, msg: string, error?: string) =>
  say(second, name, msg, { level: 'fatal', error });
const signal = (second: number, name: string) =>
  say(second, name, 'received signal; shutting down', { signal: 'terminated' });

const BOB_WINS = election(60_000, 'bob', 'eve', [], 3);
const learns = (second: number): Happened[] => [
  say(second, 'ada', 'a1 [term: 2] received a MsgApp message with higher term from b2 [term: 3]'),
  say(second, 'ada', 'a1 became follower at term 3'),
  say(second, 'ada', 'raft.node: a1 elected leader b2 at term 3'),
];
const REPLACED = [...BOB_WINS, ...learns(60.01)];
const stepsDown = (second: number): Happened[] => [
  say(second, 'ada', 'a1 stepped down to follower since quorum is not active', { level: 'warn' }),
  say(second, 'ada', 'a1 became follower at term 2'),
];
const stands = (second: number, name: string, term: number): Happened[] => [
  say(second, name, `${IDS[name]} is starting a new election at term ${term - 1}`),
  say(second, name, `${IDS[name]} became candidate at term ${term}`),
];
const preVote = (second: number) => say(second, 'ada', 'a1 became pre-candidate at term 2');
const TRANSFER = [say(59.99, 'ada', 'a1 [term 2] starts to transfer leadership to b2'), ...REPLACED];
const PEERS_TIME_OUT = [timesOut(64, 'bob', 'ada'), timesOut(64, 'eve', 'ada')];
const ADA_TIMES_OUT = (second: number) => [timesOut(second, 'ada', 'bob'), timesOut(second, 'ada', 'eve')];
const PARTITION = [...BOB_WINS, ...stepsDown(60.2), ...PEERS_TIME_OUT, ...ADA_TIMES_OUT(64), ...learns(70)];
const PAUSE = [...BOB_WINS, ...PEERS_TIME_OUT, ...ADA_TIMES_OUT(68), ...learns(68)];
const KILL = [isRefused(58.5, 'bob', 'ada'), ...BOB_WINS];
const deposed = (term: number): Happened[] => [
  say(58, 'ada', `a1 [term: 2] received a MsgAppResp message with higher term from e3 [term: ${term}]`),
  say(58, 'ada', `a1 became follower at term ${term}`),
  say(59, 'ada', `a1 no leader at term ${term}; dropping index reading msg`),
];
const DISRUPTION = [
  ...[50, 52, 54].flatMap((second, at) => stands(second, 'eve', 3 + at)),
  timesOut(54, 'ada', 'eve'),
  timesOut(54, 'bob', 'eve'),
  say(58, 'ada', 'a1 [term: 2] received a MsgAppResp message with higher term from e3 [term: 5]'),
  say(58, 'ada', 'a1 became follower at term 5'),
  ...election(60_000, 'ada', 'bob', ['eve'], 6),
];

/** @param isStarted False for an excerpt that lacks the start and the first election. */
function writeLog(story: Happened[], name: string, isStarted = true): string {
  const beginning = [...start(0, name, 1, 3), ...election(1_000, 'ada', 'bob', ['eve'], 2)];
  return [...(isStarted ? beginning : []), ...story]
    .toSorted(([a], [b]) => a - b)
    .filter(([, writer]) => writer === name)
    .map(([ms, , msg, more]) => `${JSON.stringify({ level: 'info', ts: stamp(ms / 1_000), msg, ...more })}\n`)
    .join('');
}

async function diagnose(story: Happened[], names = ALL, isStarted = true) {
  const logs = Object.fromEntries(names.map((name) => [name, writeLog(story, name, isStarted)]));
  return loadIncidents((await importLogs(folder, logs)).out);
}

async function explainLoss(story: Happened[], names?: string[]) {
  return (await diagnose(story, names)).find(({ lostLeader }) => lostLeader === 'ada');
}

describe('the causes of a lost leader in server logs', () => {
  it.each<[string, Happened[], string[], string[]?]>([
    ['nothing but an election', REPLACED, ['unknown']],
    [
      'a sync that is logged long after the election',
      [...REPLACED, sync(131, 'ada', '1m12.5s')],
      ['slow-disk ada likely'],
    ],
    ['a sync that ended before the election', [...REPLACED, sync(55, 'ada', '3s')], ['unknown']],
    ['a sync that began after the election', [...REPLACED, sync(65, 'ada', '3s')], ['unknown']],
    ['a slow disk on one follower', [...REPLACED, sync(62, 'eve', '5s')], ['unknown']],
    [
      'slow disks on both followers',
      [...stepsDown(58), sync(59, 'bob', '3s'), sync(59.5, 'eve', '3s'), ...REPLACED],
      ['slow-disk eve likely', 'slow-disk bob likely'],
    ],
    ['late heartbeats', [late(59.9, '1.5s'), ...REPLACED], ['overloaded ada likely', 'slow-disk ada likely']],
    ['one heartbeat that was a little late', [late(59.9, '20ms'), ...REPLACED], ['unknown']],
    [
      'heartbeats that waited for a sync',
      [sync(59.9, 'ada', '1.6s'), late(59.9, '1.5s'), ...REPLACED],
      ['slow-disk ada likely'],
    ],
    ['a partition', PARTITION, ['network ada likely']],
    ['a partition, seen by the leader', PARTITION, ['network ada likely'], ['ada']],
    ['a partition, seen by the followers', PARTITION, ['unknown'], ['bob', 'eve']],
    [
      'a partition in which no connection times out',
      [...BOB_WINS, ...stepsDown(60.2), ...[62, 64].map(preVote), ...learns(70)],
      ['network ada likely'],
    ],
    [
      'a leader that steps down and then pauses',
      [...stepsDown(59), ...BOB_WINS, preVote(63), ...learns(63.1)],
      ['unknown'],
    ],
    ['a pause', PAUSE, ['overloaded ada likely']],
    [
      'a pause that interrupts a sync',
      [...PAUSE, sync(68, 'ada', '9.5s')],
      ['overloaded ada likely', 'slow-disk ada likely'],
    ],
    ['a pause, seen by the leader', PAUSE, ['unknown'], ['ada']],
    ['a closed connection', [fails('EOF')(59, 'bob', 'ada'), ...BOB_WINS], ['unknown'], ['bob', 'eve']],
    [
      'a missing route to the leader',
      [...BOB_WINS, fails('connect: no route to host')(62, 'bob', 'ada')],
      ['network ada likely'],
      ['bob'],
    ],
    [
      'a missing route to another follower',
      [...REPLACED, fails('connect: no route to host')(62, 'bob', 'eve')],
      ['unknown'],
    ],
    ['a kill', KILL, ['restart ada likely']],
    ['a kill, seen by the followers', KILL, ['restart ada likely'], ['bob', 'eve']],
    [
      'a fatal error on a full disk',
      [
        sync(58.3, 'ada', '2s'),
        fatal(58.4, 'ada', 'failed to save Raft hard state and entries', 'no space left on device'),
        ...KILL,
      ],
      ['out-of-space ada logged'],
    ],
    [
      'another fatal error',
      [fatal(58.4, 'ada', 'tocommit is out of range'), ...KILL],
      ['restart ada logged'],
    ],
    [
      'two followers that stop',
      [
        signal(20, 'bob'),
        isRefused(20.5, 'ada', 'bob'),
        signal(58, 'eve'),
        isRefused(58.5, 'ada', 'eve'),
        ...stepsDown(60),
      ],
      ['restart eve logged', 'restart bob logged'],
    ],
    ['a transfer during a slow sync', [...TRANSFER, sync(61, 'ada', '2s')], ['transfer ada logged']],
    [
      'a transfer after a signal',
      [signal(59.98, 'ada'), ...TRANSFER],
      ['restart ada logged', 'transfer ada logged'],
    ],
    ['a transfer before a signal', [...TRANSFER, signal(63, 'ada')], ['transfer ada logged']],
    [
      'a follower that deposes a late leader',
      [late(56.8, '820ms'), ...deposed(3)],
      ['overloaded ada likely', 'slow-disk ada likely'],
      ['ada'],
    ],
    ['a higher term that any member may have caused', deposed(3), ['unknown'], ['ada']],
    ['a node that skipped terms', deposed(6), ['disruptive-member eve likely'], ['ada']],
    [
      'a node that was away for long',
      [timesOut(30, 'ada', 'eve'), ...deposed(3)],
      ['disruptive-member eve likely', 'network eve likely'],
      ['ada'],
    ],
    [
      'a node that was away, but had answered again',
      [timesOut(30, 'ada', 'eve'), say(35, 'ada', 'peer became active', { 'peer-id': 'e3' }), ...deposed(3)],
      ['unknown'],
      ['ada'],
    ],
    [
      'a step-down into the term of a lone candidate',
      [...stands(55, 'eve', 3), ...deposed(4).slice(1)],
      ['disruptive-member eve likely'],
      ['ada', 'eve'],
    ],
    ['a node that returns', DISRUPTION, ['disruptive-member eve likely', 'network eve likely']],
    [
      'a higher term that already has a leader',
      [
        say(68, 'ada', 'a1 [term: 2] received a MsgAppResp message with higher term from e3 [term: 3]'),
        ...learns(68),
      ],
      ['unknown'],
      ['ada'],
    ],
    [
      'a clock offset in etcd',
      [
        say(59, 'ada', 'prober found high clock drift', { 'remote-peer-id': 'b2', 'clock-drift': '9s' }),
        ...REPLACED,
      ],
      ['unknown'],
    ],
    [
      'slow requests',
      [say(60.5, 'ada', 'apply request took too long', { took: '5s' }), ...REPLACED],
      ['unknown'],
    ],
  ])('explains %s', async (_, story, causes, names) => {
    expect(listCauses(await explainLoss(story, names))).toEqual(causes);
  });

  it('gives the evidence in plain words with its lines, and a remedy for the system', async () => {
    const [cause] = (await explainLoss([...REPLACED, sync(65, 'ada', '6.94s')]))!.causes;
    expect(cause).toMatchObject({
      title: 'Slow disk on ada',
      check: expect.stringContaining('etcd_disk_wal_fsync_duration_seconds'),
      evidence: [
        {
          nodes: ['ada'],
          time: '10:00:58 UTC',
          text: 'One write to its disk took 6.94 s.',
          sourceLines: [{ text: expect.stringContaining('slow fdatasync') }],
        },
        { nodes: ['bob'], text: 'It timed out and started an election.' },
      ],
    });
  });

  it('adds the slow syncs that followed the election to the evidence', async () => {
    const story = [...REPLACED, sync(62, 'ada', '4s'), sync(67, 'ada', '3s')];
    const [cause] = (await explainLoss(story))!.causes;
    expect(cause?.evidence.map(({ text }) => text)).toEqual([
      'One write to its disk took 4.00 s.',
      'It timed out and started an election.',
      'Its disk stayed slow. One write to its disk took 3.00 s.',
    ]);
  });

  it('finds a disruptive member in an excerpt that begins with its candidacy', async () => {
    const story = [
      ...stands(56, 'eve', 3),
      say(58, 'ada', 'a1 [term: 2] received a MsgAppResp message with higher term from e3 [term: 3]'),
      say(58, 'ada', 'a1 became follower at term 3'),
      say(58, 'ada', 'raft.node: a1 lost leader a1 at term 3'),
    ];
    expect((await diagnose(story, ['ada', 'eve'], false)).map(listCauses)).toEqual([
      ['disruptive-member eve likely'],
    ]);
  });

  it('blames a leader that refuses connections in a log that ends before the election does', async () => {
    const story = [
      isRefused(58.5, 'bob', 'ada'),
      ...stands(60, 'bob', 3),
      say(60, 'bob', 'raft.node: b2 lost leader a1 at term 3'),
    ];
    expect((await diagnose(story, ['bob'])).map(listCauses)).toEqual([['restart ada likely']]);
  });

  it('does not call a member disruptive that deposes a leader of a moment', async () => {
    const story = [...start(57_000, 'ada', 1, 3), ...election(57_900, 'ada', 'bob', [], 2), ...deposed(6)];
    const incidents = await diagnose(story, ['ada'], false);
    expect(listCauses(incidents.find(({ lostLeader }) => lostLeader === 'ada'))).toEqual(['unknown']);
  });

  it('names the log that is missing', async () => {
    const [cause] = (await explainLoss(PARTITION, ['bob', 'eve']))!.causes;
    expect(cause).toMatchObject({
      kind: 'unknown',
      node: 'ada',
      check: expect.stringMatching(/path to ada.*machine.*paused.*its log/),
    });
    const [bare] = (await explainLoss(BOB_WINS, ['eve']))!.causes;
    expect(bare?.check).toMatch(/^The log of ada /);
    expect(bare?.evidence).not.toEqual([]);
    expect(cause?.evidence.at(-1)?.text).toBe('Connections to ada timed out.');
  });

  it('says that hashicorp/raft logs no slow disk, and reads the reason for a step-down', async () => {
    const explain = async (...lines: [number, string][]) => {
      const { out } = await importLogs(folder, {
        ada: vault([1, candidate(1, 2)], [1, leader(1)], ...lines, [60, follower(1)]),
        bob: vault([65, candidate(2, 3)], [65, leader(2)]),
      });
      return (await loadIncidents(out)).find(({ lostLeader }) => lostLeader === 'ada');
    };
    expect((await explain())?.causes[0]?.check).toContain('a slow disk leaves no line');
    const full = await explain([59.999, 'failed to commit logs: error="no space left on device"']);
    expect(listCauses(full)).toEqual(['out-of-space ada logged']);
  });
});

describe('the causes in a history with server logs', () => {
  it('blames a nemesis for the leader that it killed, but not after that member has run again', async () => {
    const store = folder.file('store');
    const story = [
      ...KILL,
      ...start(65_000, 'ada', 3, 9),
      ...election(70_000, 'ada', 'eve', ['bob'], 4),
      ...election(90_000, 'eve', 'bob', ['ada'], 5),
    ];
    const files = {
      ...Object.fromEntries(ALL.map((name) => [`${name}/etcd.log`, writeLog(story, name)])),
      'jepsen.log':
        '2026-05-01 10:00:00,000{GMT}\tINFO\t[jepsen test runner] jepsen.core: Relative time begins now\n',
      'history.edn': [
        '{:process 0, :type :invoke, :f :write, :value 1, :time 2000000000}',
        '{:process 0, :type :ok, :f :write, :value 1, :time 3000000000}',
        '{:process :nemesis, :type :info, :f :kill, :value ["ada"], :time 58400000000}',
        '{:process :nemesis, :type :info, :f :kill, :value {"ada" :killed}, :time 58450000000}',
      ].join('\n'),
    };
    for (const [name, text] of Object.entries(files)) {
      const file = join(store, '20260501T100000.000Z', name);
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, text);
    }
    const incidents = await loadIncidents((await folder.imported(store)).out);
    expect(incidents.filter(({ lostLeader }) => lostLeader === 'ada').map(listCauses)).toEqual([
      ['restart ada logged'],
      ['unknown'],
    ]);
  });
});

describe('the causes of an incident without an election', () => {
  const mismatch = (second: number, name: string, peer: string) =>
    say(second, name, 'request sent was ignored by remote peer due to cluster ID mismatch', {
      'remote-peer-id': IDS[peer],
    });
  const crash = (second: number): Happened[] => [
    fatal(second, 'eve', 'failed to save Raft hard state and entries', 'no space left on device'),
    ...start(second * 1_000 + 9_000, 'eve', 2, 9),
  ];

  it.each<[string, Happened[], string, string[]]>([
    [
      'a follower’s restart',
      [signal(30, 'eve'), ...start(35_000, 'eve', 2, 9)],
      'fault',
      ['restart eve logged'],
    ],
    ['slow syncs', [sync(30, 'eve', '3s'), sync(34, 'eve', '3s')], 'slow-syncs', ['slow-disk eve logged']],
    ['a crash loop', [30, 40, 50].flatMap(crash), 'crash-loop', ['out-of-space eve logged']],
    [
      'a space alarm',
      ALL.map((name) => say(30, name, 'alarm raised', { alarm: 'NOSPACE', from: 'b2' })),
      'space-alarm',
      ['out-of-space bob logged'],
    ],
    [
      'a follower that is cut off',
      [
        ...stands(30, 'eve', 3),
        timesOut(34, 'ada', 'eve'),
        timesOut(34, 'eve', 'ada'),
        timesOut(34, 'eve', 'bob'),
      ],
      'fault',
      ['network eve likely'],
    ],
    [
      'a follower that only fails to answer',
      [timesOut(34, 'ada', 'eve'), timesOut(34, 'bob', 'eve')],
      'fault',
      ['unknown'],
    ],
    [
      'a node that cannot catch up',
      [
        ...[30, 40, 50].map((second) =>
          say(second, 'ada', 'failed to send database snapshot', { 'remote-peer-id': 'e3' }),
        ),
        sync(45, 'eve', '8s'),
      ],
      'cannot-catch-up',
      ['slow-disk eve likely'],
    ],
  ])('explains %s', async (_, story, kind, causes) => {
    expect(listCauses((await diagnose(story)).find((incident) => incident.kind === kind))).toEqual(causes);
  });

  it('blames a cluster ID mismatch for a cluster that never has a leader, but no member from one log', async () => {
    const story = [2, 3, 4, 5].flatMap((term) => [
      ...stands(term * 5, 'ada', term),
      mismatch(term * 5 + 0.1, 'ada', 'bob'),
      mismatch(term * 5 + 0.1, 'ada', 'eve'),
    ]);
    expect((await diagnose(story, ['ada'], false)).map(listCauses)).toEqual([
      ['misconfiguration null logged'],
    ]);
  });

  it.each([
    [40, ['misconfiguration null likely']],
    [9, ['unknown']],
  ])('blames a server without peers only if no leader follows for long (%i s)', async (end, causes) => {
    const noLeader = [5, 7, end].map((at): [number, string] => [
      at,
      'Coordinate update error: error="No cluster leader"',
    ]);
    const log =
      hclog('agent.server.raft', [1, follower(1)], [2, 'no known peers, aborting election']) +
      hclog('agent', ...noLeader);
    expect((await loadIncidents((await importLogs(folder, { ada: log })).out)).map(listCauses)).toEqual([
      causes,
    ]);
  });
});

it('does not blame the lack of peers at startup for a leader that is lost later', async () => {
  const timeout = 'heartbeat timeout reached, starting election: last-leader=10.0.0.2:8300';
  const ada = hclog('agent.server.raft', [2, 'no known peers, aborting election'], [30, timeout]);
  expect((await loadIncidents((await importLogs(folder, { ada })).out)).map(listCauses)).toEqual([
    ['unknown'],
  ]);
});

describe('the causes in CockroachDB’s logs, which show no leaders', () => {
  const line = (second: number, level: string, node: number, text: string): string =>
    `${level}260501 ${stamp(second).slice(11, -1)}000 1 kv/kvserver/store.go:9 ⋮ [n${node}] 1  ${text}\n`;
  const heartbeat = (node: number): string =>
    line(30, 'W', node, 'slow heartbeat took 4.5s; err=context deadline exceeded') +
    line(30, 'W', node, 'failed node liveness heartbeat: timed out');
  const ready = line(29, 'W', 1, 'handle raft ready: 3.2s [applied=1]; node might be overloaded');

  it.each([
    [
      'a stalled disk',
      line(31, 'F', 1, 'disk stall detected: unable to sync log files within 20s'),
      'slow-disk ada logged',
    ],
    [
      'a clock offset',
      line(
        31,
        'F',
        1,
        'clock synchronization error: this node is more than 500ms away from at least half of the known nodes',
      ),
      'clock ada logged',
    ],
    ['one slow node', ready + heartbeat(1), 'overloaded ada likely'],
    ['failed heartbeats on every node', heartbeat(1), 'unknown'],
  ])('explains %s', async (_, ada, cause) => {
    const incidents = await loadIncidents((await importLogs(folder, { ada, bob: heartbeat(2) })).out);
    expect(new Set(incidents.flatMap(listCauses))).toEqual(new Set([cause]));
  });
});

describe('the crash of both followers', () => {
  const CRASHES = [
    isRefused(59, 'ada', 'bob'),
    isRefused(59, 'ada', 'eve'),
    ...stepsDown(60),
    say(60, 'ada', 'raft.node: a1 lost leader a1 at term 2'),
    ...start(68_000, 'bob', 2, 4),
    ...start(68_000, 'eve', 2, 4),
  ];
  const FAILED = [62, 64, 66].flatMap((second, at) => stands(second, 'ada', 3 + at));
  const DEPOSED = [
    ...election(69_000, 'bob', 'eve', [], 3),
    say(69.1, 'bob', 'b2 [term: 3] received a MsgAppResp message with higher term from a1 [term: 5]'),
    say(69.1, 'bob', 'b2 became follower at term 5'),
  ];
  const RECOVERY = election(71_000, 'bob', 'eve', ['ada'], 6);

  it.each([
    ['a raised term deposed the new leader', [...FAILED, ...DEPOSED], true],
    ['the raised term deposed no leader', FAILED, false],
    ['the member has PreVote', [preVote(61), ...FAILED, ...DEPOSED], false],
  ])('decides whether to mention PreVote if %s', async (_, story, isMentioned) => {
    const causes = listShownCauses((await explainLoss([...CRASHES, ...story, ...RECOVERY]))!);
    expect(causes.map(({ check }) => check.includes('PreVote'))).toEqual([isMentioned]);
    expect(causes[0]!.check.includes('PreVote is off')).toBe(isMentioned);
  });

  it('is shown as one cause, without repeated evidence', async () => {
    const [cause] = listShownCauses((await explainLoss([...CRASHES, ...RECOVERY]))!);
    expect(cause!.title).toBe('2 of 3 nodes were down: bob and eve');
    expect(cause!.evidence.filter(({ text }) => text.includes('stepped down'))).toHaveLength(1);
    expect(cause!.evidence.filter(({ text }) => text.includes('refused'))).toMatchObject([
      { text: 'Connections to bob and eve were refused.' },
    ]);
  });

  it.each([true, false])(
    'gives the time for which one member saw no leader, if it kept running: %s',
    async (isUp) => {
      const story = [...CRASHES, ...FAILED, ...(isUp ? [] : start(70_000, 'ada', 5, 4)), ...RECOVERY];
      const { text } = await report(
        folder,
        (await importLogs(folder, { ada: writeLog(story, 'ada', false) })).out,
      );
      expect(/outage lasted, but the log of \w+ shows no leader for 11\.0 s/.test(text)).toBe(isUp);
    },
  );
});

it('does not repeat the late heartbeats of one lost leader for the next', async () => {
  const next = [isRefused(75, 'ada', 'bob'), ...election(76_000, 'eve', 'ada', [], 4)];
  const incidents = await diagnose([...PAUSE, late(68, '9s'), ...next]);
  expect(incidents.map(({ cause }) => cause.includes('late heartbeat'))).toEqual([true, false]);
});

it('labels a silent member as stalled in the picture of a report', async () => {
  const logs = Object.fromEntries(ALL.map((name) => [name, writeLog(PAUSE, name)]));
  const { text } = await report(folder, (await importLogs(folder, logs)).out);
  expect(new Set(text.match(/>(paused|stalled)</g))).toEqual(new Set(['>stalled<']));
});
