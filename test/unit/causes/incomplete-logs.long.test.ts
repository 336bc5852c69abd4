/** Checks the incidents and causes of excerpts, filtered logs, starts and stops. */
import { afterAll, describe, expect, it } from 'vitest';
import { diagnose } from '../../servers/causes/diagnose.ts';
import { ExchangeFolder, withTrace } from '../exchange/exchange-helpers.ts';
import {
  candidate,
  follower,
  hclog,
  importLogs,
  leader,
  stamp,
  vault,
  type Line,
} from '../server-logs/short-logs.ts';
import { election, IDS, start, type Happened } from '../server-logs/written-logs.ts';
import { listCauses } from './list-causes.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

const ALL = Object.keys(IDS);
type Logs = Record<string, string>;

function write(story: readonly Happened[], filter = /./): Logs {
  const logs: Logs = {};
  for (const [ms, name, msg, fields] of story.toSorted(([a], [b]) => a - b)) {
    const line = JSON.stringify({ level: 'info', ts: stamp(ms / 1_000), msg, ...fields });
    if (filter.test(line)) logs[name] = `${logs[name] ?? ''}${line}\n`;
  }
  return logs;
}

const boots = (ms: number, name: string, term: number, voters = '161 178 227'): Happened[] => [
  ...start(ms, name, term, 9).slice(0, 4),
  [ms + 4, name, `${IDS[name]} switched to configuration voters=(${voters})`],
];
const stops = (ms: number, name: string, takesMs = 500): Happened[] => [
  [ms, name, 'received signal; shutting down', { signal: 'terminated' }],
  [ms + takesMs, name, 'closed etcd server'],
];
const transfers = (ms: number, from: string, to: string, term: number): Happened[] => [
  [ms, from, `${IDS[from]} [term ${term - 1}] starts to transfer leadership to ${IDS[to]}`],
  ...election(ms + 1, to, from, [], term),
];
const refused = (ms: number, peer: string): Happened => [
  ms,
  'ada',
  'prober detected unhealthy status',
  { level: 'warn', 'remote-peer-id': peer, error: 'dial tcp: connect: connection refused' },
];
const campaigns = (ms: number): Happened => [ms, 'ada', 'a1 became pre-candidate at term 6'];

const RUNNING = [...ALL.flatMap((name) => boots(0, name, 4)), ...election(1_000, 'ada', 'bob', ['eve'], 5)];
const KILLED: Happened[] = [
  ...RUNNING,
  ...election(60_000, 'bob', 'eve', [], 6),
  ...boots(70_000, 'ada', 5),
  [70_100, 'ada', 'raft.node: a1 elected leader b2 at term 6'],
];
const STOPPED = [
  ...RUNNING,
  ...stops(60_000, 'ada'),
  ...stops(60_000, 'bob', 1_800),
  ...stops(60_000, 'eve', 7_000),
  ...transfers(60_020, 'ada', 'bob', 6),
  ...transfers(61_200, 'bob', 'eve', 7),
];
const STRANDED = [...boots(0, 'ada', 6), ...[2_000, 7_000, 12_000, 17_000].map(campaigns)];

const SERVERS = ALL.map((name, index) => `{Suffrage:Voter ID:${name} Address:10.0.0.${index + 1}:8201}`).join(
  ' ',
);
const opens = (second: number): Line[] => [
  [second, `initial configuration: index=1 servers="[${SERVERS}]"`],
  [second, follower(1)],
];
const timesOut = (second: number, last = ''): Line => [
  second,
  `heartbeat timeout reached, starting election: last-leader-id=${last}`,
];
const fails = (second: number, host: number, error: string): Line => [
  second,
  `failed to make requestVote RPC: target="{Voter ${ALL[host - 1]} 10.0.0.${host}:8201}" error="dial tcp: ${error}"`,
];
const waitsForLeader = (seconds: number[], wonAt: number): Logs => ({
  ada: vault(
    [0, follower(1)],
    ...seconds.map((second): Line => [second, 'failed to sync: error="No cluster leader"']),
    timesOut(wonAt),
    [wonAt, candidate(1, 31)],
    [wonAt + 0.01, leader(1)],
  ),
});
const REPLACES_ADA = vault(
  timesOut(0, 'ada'),
  [0, candidate(2, 8)],
  [0.02, leader(2)],
  fails(3, 1, 'no route to host'),
);
const transfersAfter = (logger: string, text: string): Logs => ({
  ada:
    vault(...opens(0), timesOut(1), [1, candidate(1, 2)], [1.01, leader(1)]) +
    hclog(logger, [60, text]) +
    vault([60.01, follower(1)]),
  bob: vault([0, follower(2)], [60, candidate(2, 3)], [60.02, leader(2)]),
});

describe('the incidents of server logs, each with its causes', () => {
  it.each<[string, Logs, string[], RegExp?]>([
    [
      'refusals until the end of a short excerpt',
      write([0, 1_000, 2_000].map((ms) => refused(ms, 'e3'))),
      ['unknown'],
    ],
    [
      'refusals that cease, as in a start at level WARN',
      write([
        refused(0, 'e3'),
        refused(1_000, 'e3'),
        [60_000, 'ada', 'apply request took too long', { took: '200ms' }],
      ]),
      [],
    ],
    [
      'two peers whose refusals are logged late',
      write([...STRANDED, refused(5_000, 'b2'), refused(5_000, 'e3')]),
      ['restart b2 likely, restart e3 likely'],
      /2 of 3 nodes were down/,
    ],
    ['one such peer, which costs no quorum', write([...STRANDED, refused(5_000, 'b2')]), ['unknown']],
    [
      'two peers of Vault that refuse at once',
      {
        ada: vault(
          ...opens(0),
          ...[8, 14, 22, 30].flatMap((second): Line[] => [
            timesOut(second),
            [second, candidate(1, second)],
            fails(second + 0.01, 2, 'connection refused'),
            fails(second + 0.01, 3, 'connection refused'),
          ]),
        ),
      },
      ['restart bob likely, restart eve likely'],
      /found no leader/,
    ],
    [
      'a candidate that crashes',
      { ada: `${vault(timesOut(0, 'bob'), [0, candidate(1, 9)])}fatal error: fault\n` },
      ['unknown, restart ada logged'],
    ],
    [
      'no route to a leader whose log then begins',
      { ada: vault(...opens(20)), bob: REPLACES_ADA },
      ['restart ada likely'],
    ],
    ['no route to a leader without a log', { bob: REPLACES_ADA }, ['network ada likely']],
    [
      'a first election whose winner is filtered out',
      write([
        [0, 'ada', 'a1 became candidate at term 2'],
        [9, 'ada', 'a1 became follower at term 2'],
        [30_000, 'ada', 'peer became active', { 'peer-id': 'b2' }],
      ]),
      [],
    ],
    ['requests before the first election', waitsForLeader([3, 7], 8), []],
    ['a first election that takes a minute', waitsForLeader([10, 20, 30, 40, 50], 60), ['unknown']],
    [
      'a restart of the whole cluster',
      write([
        ...STOPPED,
        ...ALL.flatMap((name) => boots(300_000, name, 7)),
        ...election(301_000, 'ada', 'bob', ['eve'], 8),
      ]),
      ['restart ada logged, restart bob logged, restart eve logged'],
      /3 of 3 nodes were down/,
    ],
    [
      'a shutdown of the whole cluster',
      write(STOPPED),
      ['restart ada logged, restart bob logged, restart eve logged'],
      /3 graceful shutdowns$/,
    ],
    [
      'a rolling restart',
      write([
        ...RUNNING,
        ...stops(60_000, 'bob'),
        ...boots(62_000, 'bob', 5),
        ...stops(65_000, 'eve'),
        ...boots(67_000, 'eve', 5),
      ]),
      ['restart bob logged', 'restart eve logged'],
      /no outage/,
    ],
    [
      'a restart of the only node',
      write([
        ...stops(0, 'ada'),
        ...boots(36_000, 'ada', 2, '161'),
        [37_000, 'ada', 'a1 became leader at term 3'],
      ]),
      ['restart ada logged'],
      /no working leader for at least 36/,
    ],
    [
      'a filter that keeps only the first line of a start',
      write(KILLED, /leader|starting an/),
      ['restart ada likely'],
      /went down/,
    ],
    ['a filter that keeps nothing of a start', write(KILLED, /leader/), ['unknown'], /lost its leader/],
    [
      'the full disk of another machine',
      transfersAfter('expiration', 'failed to revoke db/creds: error="pq: No space left on device"'),
      ['transfer ada likely'],
    ],
    [
      'a full disk under /var/snap',
      transfersAfter('audit', 'failed: error="write /var/snap/audit.log: no space left on device"'),
      ['transfer ada likely'],
    ],
    [
      'a failed snapshot that coincides with a transfer',
      transfersAfter('storage.raft', 'failed to take snapshot: error="no space left on device"'),
      ['transfer ada likely'],
    ],
    [
      'a warning that coincides with a fatal error',
      write([
        ...RUNNING,
        [60_000, 'eve', 'request cluster ID mismatch'],
        [60_010, 'eve', 'index out of range', { level: 'panic' }],
      ]),
      ['misconfiguration eve likely, restart eve logged'],
    ],
    [
      'an alarm after 5,000 other warnings',
      write([
        ...RUNNING,
        ...Array.from({ length: 5_001 }, (_, index): Happened => [
          10_000 + index * 3_000,
          'ada',
          'leader failed to send out heartbeat on time',
          { 'exceeded-duration': '9ms' },
        ]),
        [16e6, 'ada', 'alarm raised', { alarm: 'NOSPACE', from: 'a1' }],
      ]),
      ['out-of-space null logged'],
    ],
  ])('are right for %s', async (_, logs, causes, headline = /./) => {
    const { summary } = (await diagnose(logs))!;
    expect(summary.incidents.map((incident) => listCauses(incident)?.join(', '))).toEqual(causes);
    expect(summary.headline).toMatch(headline);
  });
});

it('dates an election by its line, although a pre-vote arrived twice just before it', async () => {
  const asks = (ms: number): Happened => [
    ms,
    'eve',
    'e3 [logterm: 5, index: 9] sent MsgPreVote request to b2 at term 5',
  ];
  const grants: Happened = [
    60_002,
    'bob',
    'b2 [logterm: 5, index: 9, vote: 0] cast MsgPreVote for e3 [logterm: 5, index: 9] at term 5',
  ];
  const story = [
    ...RUNNING,
    asks(60_000),
    grants,
    grants,
    ...election(60_200, 'bob', 'ada', [], 6),
    asks(61_300),
  ];
  const { out } = await importLogs(folder, write(story));
  const { elections } = withTrace(out, (trace) => trace.query('elections', {}));
  expect(elections.map(({ electedNs }) => Math.round(electedNs / 1e6))).toEqual([1_004, 60_204]);
});
