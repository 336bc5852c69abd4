/** The correct logs of a three-server etcd cluster and of a three-server Consul cluster, line by line. */
import { formatLocal, formatZone, type WrittenLine } from './wrappers.ts';
import { etcdLog } from './written-logs.ts';

export const HOSTS = ['ada', 'bob', 'eve'];
const START_MS = Date.UTC(2026, 4, 1, 10);

export interface StoryLogs {
  readonly name: string;
  /** True if the server's own timestamps state their time zone. */
  readonly isZoned: boolean;
  /** True if lines can be attributed to their servers without a wrapper. */
  readonly namesWriter: boolean;
  /** The leader, term and time of each election. */
  readonly elections: readonly (readonly [string, number, number])[];
  lines(host: string, zoneMin: number): WrittenLine[];
}

function etcdLines(host: string, zoneMin: number): WrittenLine[] {
  const lines = etcdLog({ name: host, zone: formatZone(zoneMin) })
    .trimEnd()
    .split('\n');
  return lines.map((text) => {
    const { ts } = JSON.parse(text) as { ts: string };
    return { host, text, atMs: Date.parse(ts.replace(/\d\d$/, ':$&')) };
  });
}

type Happened = readonly [atMs: number, host: string, text: string];

const address = (host: string): string => `10.0.0.${HOSTS.indexOf(host) + 1}:8300`;
const node = (host: string, role: string): string => `"Node at ${address(host)} [${role}]"`;
const raft = (atMs: number, host: string, text: string): Happened => [
  atMs,
  host,
  `agent.server.raft: ${text}`,
];
const follows = (atMs: number, host: string): Happened =>
  raft(atMs, host, `entering follower state: follower=${node(host, 'Follower')} leader-address= leader-id=`);

function start(atMs: number, host: string): Happened[] {
  const servers = HOSTS.map((one) => `{Suffrage:Voter ID:id-${one} Address:${address(one)}}`).join(' ');
  return [
    raft(atMs, host, `initial configuration: index=1 servers="[${servers}]"`),
    follows(atMs + 1, host),
    ...HOSTS.map((one, at): Happened => [
      atMs + 2 + at,
      host,
      `agent.server: Adding LAN server: server="${one} (Addr: tcp/${address(one)}) (DC: dc1)"`,
    ]),
  ];
}

function election(
  atMs: number,
  host: string,
  term: number,
  lost: string | undefined,
  up: string[],
): Happened[] {
  const last =
    lost === undefined
      ? 'last-leader-addr= last-leader-id='
      : `last-leader-addr=${address(lost)} last-leader-id=id-${lost}`;
  return [
    raft(atMs, host, `heartbeat timeout reached, starting election: ${last}`),
    raft(atMs + 1, host, `entering candidate state: node=${node(host, 'Candidate')} term=${term}`),
    raft(atMs + 2, host, `pre-vote successful, starting election: term=${term} tally=2`),
    raft(atMs + 3, host, `election won: term=${term} tally=2`),
    raft(atMs + 4, host, `entering leader state: leader=${node(host, 'Leader')}`),
    ...up.map((one, at) =>
      raft(atMs + 6 + at, host, `pipelining replication: peer="{Voter id-${one} ${address(one)}}"`),
    ),
    ...[host, ...up].map((one): Happened => [
      atMs + 20,
      one,
      `agent.server: New leader elected: payload=${host}`,
    ]),
  ];
}

/** ada leads term 2 and crashes. bob leads term 3 until it is isolated, and eve leads term 4. */
const CONSUL_STORY: readonly Happened[] = [
  ...HOSTS.flatMap((host) => start(0, host)),
  ...election(1_000, 'ada', 2, undefined, ['bob', 'eve']),
  ...election(62_000, 'bob', 3, 'ada', ['eve']),
  ...start(70_000, 'ada'),
  raft(70_100, 'bob', `pipelining replication: peer="{Voter id-ada ${address('ada')}}"`),
  raft(93_000, 'bob', 'failed to contact quorum of nodes, stepping down'),
  follows(93_001, 'bob'),
  ...election(95_000, 'eve', 4, 'bob', ['ada']),
  raft(96_000, 'bob', `entering candidate state: node=${node('bob', 'Candidate')} term=4`),
  follows(99_000, 'bob'),
  ...HOSTS.map((host): Happened => [120_000, host, 'agent: Synced node info']),
];

function consulLines(stamp: (atMs: number, zoneMin: number) => string): StoryLogs['lines'] {
  return (host, zoneMin) =>
    CONSUL_STORY.filter(([, writer]) => writer === host).map(([afterMs, , text]) => {
      const atMs = START_MS + afterMs;
      return { atMs, host, text: `${stamp(atMs, zoneMin)} [INFO]  ${text}` };
    });
}

const elections = [
  ['ada', 2, START_MS + 1_004],
  ['bob', 3, START_MS + 62_004],
  ['eve', 4, START_MS + 95_004],
] as const;

export const STORIES: readonly StoryLogs[] = [
  { name: 'etcd', isZoned: true, namesWriter: true, elections, lines: etcdLines },
  {
    name: 'Consul',
    isZoned: true,
    namesWriter: false,
    elections,
    lines: consulLines((atMs, zoneMin) => formatLocal(atMs, zoneMin) + formatZone(zoneMin)),
  },
  {
    name: 'Consul in local time',
    isZoned: false,
    namesWriter: false,
    elections,
    lines: consulLines((atMs, zoneMin) => formatLocal(atMs, zoneMin).replaceAll('-', '/').replace('T', ' ')),
  },
];
