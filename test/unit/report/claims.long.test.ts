/** Tests what the summary claims about each kind of trouble in server logs, and what it must not claim. */
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { loadSummary } from '../../../src-main/explain/summary/load-summary.ts';
import type { IncidentSummary } from '../../../src-main/formats/model/incidents.ts';
import { openTrace } from '../../../src-main/trace/reader/open.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { ExchangeFolder } from '../exchange/exchange-helpers.ts';
import { election, IDS, start, type Happened } from '../server-logs/written-logs.ts';
import { diagnose } from './report-helpers.ts';
import { downgradeTables } from '../../support/downgrade-tables.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

const NAMES = Object.keys(IDS);

/** @param files Further files for the folder of the logs, by name. */
async function importLogs(story: readonly Happened[], files: Record<string, string> = {}): Promise<string> {
  const logs = folder.file('logs');
  mkdirSync(logs);
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(logs, name), text);
  const inOrder = story.toSorted(([a], [b]) => a - b);
  for (const [name, own] of Map.groupBy(inOrder, ([, who]) => who)) {
    const lines = own.map(([atMs, , msg, fields]) => {
      const ts = new Date(Date.UTC(2026, 4, 1, 10) + atMs).toISOString();
      return `${JSON.stringify({ level: 'info', ts, caller: 'x.go:1', msg, ...fields })}\n`;
    });
    mkdirSync(path.join(logs, name));
    writeFileSync(path.join(logs, name, `${name}.log`), lines.join(''));
  }
  return (await folder.imported(logs)).out;
}

async function summarize(file: string): Promise<IncidentSummary> {
  const trace = openTrace(file);
  try {
    return await loadSummary((name, params) => Promise.resolve(trace.query(name, params)), null);
  } finally {
    trace.close();
  }
}

/** Lists each incident as its kind, whether it ended, and its claims with their times in whole seconds. */
function listClaims({ incidents }: IncidentSummary): string[][] {
  const format = (ns: number | null): string => (ns === null ? 'end' : String(Math.round(ns / 1e9)));
  return incidents.map(({ kind, recovered, claims }) => [
    `${kind}, recovered ${recovered}`,
    ...claims.map((claim) =>
      [
        claim.type,
        'node' in claim && claim.node,
        'how' in claim && claim.how,
        'about' in claim && claim.about,
        'times' in claim && `x${claim.times}`,
        'atNs' in claim ? format(claim.atNs) : `${format(claim.fromNs)}-${format(claim.toNs)}`,
      ]
        .filter(Boolean)
        .join(' '),
    ),
  ]);
}

/** Three members start, and ada leads term 2. */
const HEALTHY: Happened[] = [
  ...NAMES.flatMap((name) => start(0, name, 1, 9)),
  ...election(1_000, 'ada', 'bob', ['eve'], 2),
  [900, 'ada', 'peer became active', { 'peer-id': 'e3' }],
];
const idle = (atMs: number): Happened[] => NAMES.map((name) => [atMs, name, 'finished scheduled compaction']);
const slowSync = (endMs: number, name: string, took: string): Happened => [
  endMs,
  name,
  'slow fdatasync',
  { level: 'warn', took, 'expected-duration': '1s' },
];
const campaigns = (atMs: number, name: string, term: number): Happened[] => [
  [atMs, name, `${IDS[name]} is starting a new election at term ${term - 1}`],
  [atMs, name, `${IDS[name]} became candidate at term ${term}`],
];
const losesQuorum = (atMs: number): Happened[] => [
  [atMs, 'ada', 'a1 stepped down to follower since quorum is not active', { level: 'warn' }],
  [atMs, 'ada', 'a1 became follower at term 2'],
];
const stops = (atMs: number, name: string): Happened[] => [
  [atMs, name, 'received signal; shutting down', { signal: 'terminated' }],
  [atMs + 1_200, name, 'closed etcd server', { name }],
];
const panics = (atMs: number, name: string): Happened => [
  atMs,
  name,
  'tocommit is out of range',
  { level: 'panic' },
];
const alarm = (atMs: number, what: string): Happened[] =>
  NAMES.map((name) => [atMs, name, `alarm ${what}`, { level: 'warn', alarm: 'NOSPACE', from: 'e3' }]);
const failedSnapshot = (atMs: number): Happened => [
  atMs,
  'ada',
  'failed to send database snapshot',
  { level: 'warn', 'remote-peer-id': 'e3', error: 'write tcp 192.0.2.1:4000->192.0.2.3:2380: i/o timeout' },
];

const CASES: Record<string, { story: Happened[]; claims: string[][]; headline: RegExp }> = {
  'a healthy cluster whose first election needs two rounds': {
    story: [
      ...NAMES.flatMap((name) => start(0, name, 1, 9)),
      ...campaigns(1_000, 'eve', 2),
      ...election(2_000, 'ada', 'bob', ['eve'], 3),
      ...idle(60_000),
    ],
    claims: [],
    headline: /etcd logs cover 1 min/,
  },
  'the log of a node that lost the first election to a rival': {
    story: [
      ...start(0, 'eve', 1, 9),
      ...campaigns(1_000, 'eve', 2),
      [1_100, 'eve', 'e3 became follower at term 2'],
      [1_100, 'eve', 'raft.node: e3 elected leader a1 at term 2'],
    ],
    claims: [],
    headline: /no incident/,
  },
  'a leader that lost its quorum': {
    story: [...HEALTHY, ...losesQuorum(20_000), ...election(23_000, 'bob', 'eve', ['ada'], 3)],
    claims: [
      [
        'leader-lost, recovered yes',
        'leader-lost ada lost-quorum 20',
        'leaderless 20-23',
        'leader-elected bob 23',
      ],
    ],
    headline: /^etcd had no working leader for at least 3\.00 s/,
  },
  'the log of an isolated leader, whose followers may have elected another': {
    story: [...HEALTHY, ...losesQuorum(20_000), ...idle(50_000)].filter(([, name]) => name === 'ada'),
    claims: [['leader-lost, recovered unknown', 'leader-lost ada lost-quorum 20', 'no-leader-seen 20-end']],
    headline: /^etcd lost its leader/,
  },
  'a leader that is deposed, and wins again': {
    story: [
      ...HEALTHY,
      [20_000, 'ada', 'a1 [term: 2] received a MsgAppResp message with higher term from e3 [term: 3]'],
      [20_000, 'ada', 'a1 became follower at term 3'],
      ...election(22_000, 'ada', 'bob', ['eve'], 4),
    ],
    claims: [
      [
        'leader-lost, recovered yes',
        'leader-lost ada deposed 20',
        'leaderless 20-22',
        'leader-elected ada 22',
      ],
    ],
    headline: /disruptive election by eve/,
  },
  'a sync of the leader that is logged long after the election': {
    story: [...HEALTHY, ...election(22_000, 'bob', 'eve', ['ada'], 3), slowSync(30_000, 'ada', '10s')],
    claims: [
      [
        'leader-lost, recovered yes',
        'leader-lost ada replaced 20',
        'slow-syncs ada x1 20-30',
        'leaderless 20-22',
        'leader-elected bob 22',
      ],
    ],
    headline: /at least 2\.00 s, probably because of a slow disk on ada/,
  },
  'slow syncs of a follower while the leader is lost': {
    story: [
      ...HEALTHY,
      slowSync(21_000, 'eve', '3s'),
      slowSync(40_000, 'eve', '2s'),
      ...losesQuorum(20_000),
      ...election(23_000, 'bob', 'eve', ['ada'], 3),
    ],
    claims: [
      ['slow-syncs, recovered unknown', 'slow-syncs eve x2 18-40'],
      [
        'leader-lost, recovered yes',
        'leader-lost ada lost-quorum 20',
        'leaderless 20-23',
        'leader-elected bob 23',
      ],
    ],
    headline: /no working leader/,
  },
  'a cluster that never has a leader': {
    story: [2, 3, 4].flatMap((term): Happened[] => [
      ...campaigns((term - 2) * 5_000, 'ada', term),
      [
        (term - 2) * 5_000 + 50,
        'ada',
        'request sent was ignored by remote peer due to cluster ID mismatch',
        { level: 'warn', 'remote-peer-id': 'b2', 'local-member-id': 'a1', error: 'cluster ID mismatch' },
      ],
    ]),
    claims: [
      [
        'no-leader, recovered unknown',
        'no-leader-seen 0-end',
        'failed-elections ada x3 0-10',
        'warnings ada cluster-mismatch x3 0-10',
      ],
    ],
    headline: /ada found no leader for 10\.0 s, because of a cluster ID mismatch/,
  },
  'one member that keeps starting elections while the others have a leader': {
    story: [
      ...HEALTHY,
      ...[3, 4, 5].flatMap((term) => campaigns(term * 10_000, 'eve', term)),
      ...idle(51_000),
    ],
    claims: [['fault, recovered unknown', 'failed-elections eve x3 30-50']],
    headline: /eve started 3 elections/,
  },
  'a follower whose log shows only that it lost its leader': {
    story: [
      [0, 'bob', 'raft.node: b2 elected leader a1 at term 2'],
      ...campaigns(20_000, 'bob', 3),
      [20_000, 'bob', 'raft.node: b2 lost leader a1 at term 3'],
    ],
    claims: [
      [
        'no-leader, recovered unknown',
        'no-leader-seen 20-end',
        'failed-elections bob x1 20-20',
        'lost-contact bob x1 20-20',
      ],
    ],
    headline: /bob lost contact with its leader/,
  },
  'an excerpt that begins with a candidacy, beside a log without role changes': {
    story: [
      ...campaigns(0, 'eve', 40),
      [50, 'bob', 'apply request took too long', { level: 'warn', took: '150ms' }],
    ],
    claims: [['no-leader, recovered unknown', 'no-leader-seen 0-end', 'failed-elections eve x1 0-0']],
    headline: /eve found no leader/,
  },
  'elections that cease long before the log ends': {
    story: [
      ...[2, 3, 4].flatMap((term) => campaigns((term - 2) * 5_000, 'ada', term)),
      ...idle(600_000).slice(0, 1),
    ],
    claims: [['no-leader, recovered unknown', 'no-leader-seen 0-10', 'failed-elections ada x3 0-10']],
    headline: /ada found no leader for 10\.0 s/,
  },
  'a space alarm that is disarmed, and one that is not': {
    story: [
      ...HEALTHY,
      ...alarm(10_000, 'raised'),
      ...alarm(200_000, 'disarmed'),
      ...alarm(230_000, 'raised'),
    ],
    claims: [
      ['space-alarm, recovered yes', 'space-alarm eve x3 10-200'],
      ['space-alarm, recovered unknown', 'space-alarm eve x3 230-end'],
    ],
    headline: /refused writes/,
  },
  'a crash loop': {
    story: [
      ...HEALTHY,
      panics(10_000, 'eve'),
      ...[20_000, 30_000].flatMap((atMs) => [...start(atMs, 'eve', 2, 9), panics(atMs + 1_000, 'eve')]),
    ],
    claims: [
      [
        'crash-loop, recovered no',
        'crash-loop eve x3 10-end',
        'node-down eve crashed 10-20',
        'node-down eve failed-start 21-30',
        'node-down eve failed-start 31-end',
      ],
    ],
    headline: /eve crashed 3 times/,
  },
  'a node that cannot catch up': {
    story: [...HEALTHY, ...[10_000, 30_000, 50_000].map(failedSnapshot)],
    claims: [['cannot-catch-up, recovered unknown', 'cannot-catch-up eve x3 10-50']],
    headline: /eve probably could not catch up/,
  },
  'a rolling restart': {
    story: [
      ...HEALTHY,
      ...stops(10_000, 'eve'),
      ...start(13_000, 'eve', 2, 9),
      ...stops(20_000, 'ada'),
      [20_001, 'ada', 'a1 [term 2] starts to transfer leadership to b2'],
      ...election(20_002, 'bob', 'ada', ['eve'], 3),
      ...start(23_000, 'ada', 3, 9),
    ],
    claims: [
      ['fault, recovered yes', 'node-down eve stopped 11-13'],
      [
        'leader-lost, recovered yes',
        'leader-lost ada transferred 20',
        'leaderless 20-20',
        'leader-elected bob 20',
        'node-down ada stopped 21-23',
      ],
    ],
    headline: /2 graceful restarts.*no outage/,
  },
};

describe('the claims about server logs', () => {
  it.each(Object.entries(CASES))('are right for %s', async (_, { story, claims, headline }) => {
    const summary = await summarize(await importLogs(story));
    expect(listClaims(summary)).toEqual(claims);
    expect(summary.headline).toMatch(headline);
    for (const claim of summary.incidents.flatMap((incident) => incident.claims))
      expect(claim.evidence).not.toEqual([]);
  });

  it('give an incident its title from the peer that its cause explains', async () => {
    const probe = (atMs: number, peer: string, error: string): Happened => [
      atMs,
      'ada',
      'prober detected unhealthy status',
      { 'remote-peer-id': peer, error: `dial tcp 192.0.2.7:2380: connect: ${error}` },
    ];
    const story = [probe(0, 'b2', 'no route to host'), probe(5, 'e3', 'connection refused')];
    const { incidents } = await summarize(await importLogs(story));
    expect(incidents.map(({ causes }) => causes[0]?.node)).toEqual(['e3']);
    expect(incidents[0]?.title).toContain('e3');
  });

  const summarizeLog = async (...lines: string[]): Promise<IncidentSummary> =>
    summarize(await importLogs([], { 'ada.log': `${lines.join('\n')}\n` }));
  const oldLine = (time: string, text: string): string => `2026/05/01 10:${time} [INFO] ${text}`;
  const enters = (role: string): string => `raft: Node at 10.0.0.1:8300 [${role}] entering ${role} state`;

  it('include a step-down in whole seconds that follows a more precise line', async () => {
    const summary = await summarizeLog(
      oldLine('00:01', 'raft: Failed to contact 10.0.0.2:8300 in 500ms'),
      oldLine('00:09.700000', 'nomad: a line without facts'),
      oldLine('00:09', 'raft: peer 10.0.0.2:8300 has newer term, stopping replication'),
      oldLine('00:09', `${enters('Follower')} (Leader: "")`),
    );
    expect(summary.incidents[0]?.claims[0]).toMatchObject({ type: 'leader-lost', how: 'deposed' });
  });

  it('do not say how a leader was lost if its next line is a candidacy', async () => {
    const summary = await summarizeLog(
      oldLine('00:01', 'raft: Failed to contact 10.0.0.2:8300 in 500ms'),
      oldLine('20:00', enters('Candidate')),
      oldLine('20:02', enters('Leader')),
    );
    expect(summary.incidents[0]?.claims[0]).toMatchObject({ how: 'unknown', happenedEarlier: true });
    expect(summary.incidents[0]?.row.when).toMatch(/^before /);
  });

  it('date a panic without a time after the last line, if it ends the log', async () => {
    const { incidents } = await summarizeLog(
      oldLine('00:01', enters('Leader')),
      oldLine('00:05', 'consul: a line without facts'),
      'panic: oops',
    );
    expect(incidents[0]?.claims).toContainEqual(expect.objectContaining({ beganLater: true }));
    expect(incidents[0]?.row.when).toBe('after 10:00:05');
  });

  it('are the same after redaction, which removes the quoted errors', async () => {
    const story = [
      ...(CASES['a crash loop']?.story ?? []),
      ...losesQuorum(100_000),
      ...election(103_000, 'bob', 'ada', [], 3),
    ];
    const file = await importLogs(story);
    const [plain, redacted] = [
      await summarize(file),
      await summarize(await folder.copied(file, { redact: true })),
    ];
    const withoutNames = (summary: IncidentSummary): string[][] =>
      listClaims(summary).map((claims) =>
        claims.map((claim) => claim.replace(/ (ada|bob|eve|server-\d) /, ' ')),
      );
    expect(withoutNames(redacted)).toEqual(withoutNames(plain));
    expect(JSON.stringify(plain.incidents[0]?.row)).toContain('tocommit');
    expect(JSON.stringify(redacted)).not.toContain('tocommit');
    expect(redacted.headline).toMatch(/^etcd /);
  });

  it('end the kill of a nemesis at the restart that only the server logs', async () => {
    const story = [...HEALTHY, ...start(30_000, 'eve', 2, 9), ...idle(40_000)];
    const file = await importLogs(story, {
      'jepsen.log':
        '2026-05-01 10:00:00,000{GMT}\tINFO\t[jepsen test runner] jepsen.core: Relative time begins now\n',
      'history.edn': `{:process 0, :type :invoke, :f :write, :value 1, :time 5000000000}
        {:process 0, :type :ok, :f :write, :value 1, :time 5100000000}
        {:process :nemesis, :type :info, :f :kill, :value ["eve"], :time 20000000000}
        {:process :nemesis, :type :info, :f :kill, :value {"eve" :killed}, :time 20100000000}`,
    });
    expect(listClaims(await summarize(file))).toEqual([
      ['fault, recovered yes', 'node-down eve killed 20-30'],
    ]);
  });

  it('do not trust an open period in a trace that does not say what its logs cover', async () => {
    const file = await importLogs([...HEALTHY, ...losesQuorum(20_000), ...idle(50_000)]);
    const database = openDatabase(file);
    downgradeTables(database);
    database.exec(`UPDATE event SET body = json_remove(body, '$.logs') WHERE kind = 'run-started';
      DROP TABLE outage; PRAGMA user_version = 8`);
    database.close();
    const summary = await summarize(file);
    expect(listClaims(summary)).toEqual([
      ['leader-lost, recovered unknown', 'leader-lost ada lost-quorum 20', 'no-leader-seen 20-end'],
    ]);
  });

  it('say which logs are missing, and do not take the end of a log for the end of the outage', async () => {
    const story = [...HEALTHY, ...losesQuorum(20_000)].filter(([, name]) => name !== 'eve');
    const { outcome, caveats, recovered, claims } = await summarize(await importLogs(story));
    expect([recovered, claims]).toEqual(['unknown', []]);
    expect(outcome).toContain('unknown whether');
    expect(caveats.join()).toContain('ada and bob');
  });
});

describe('the outages in server logs', () => {
  it('name a follower that was already down, and the scenario repeats its crash', async () => {
    const file = await importLogs([
      ...HEALTHY,
      panics(20_000, 'eve'),
      panics(25_000, 'ada'),
      ...['ada', 'eve'].flatMap((name) => start(40_000, name, 2, 9)),
      ...election(41_000, 'bob', 'ada', ['eve'], 3),
      ...idle(60_000),
    ]);
    const { headline, incidents } = await summarize(file);
    expect(headline).toMatch(/because 2 of 3 nodes were down \(ada and eve\)$/);
    expect(incidents[1].causes.map(({ node, role }) => `${node} ${role}`)).toEqual([
      'ada began',
      'eve prolonged',
    ]);
    const { reproduction } = await diagnose(folder, file, 'worst');
    expect(reproduction.text.match(/kill: n\d/g)).toEqual(['kill: n3', 'kill: n1']);
  });

  it('date a stall from its late heartbeats', async () => {
    const late = {
      level: 'warn',
      to: 'b2',
      'heartbeat-interval': '100ms',
      'expected-duration': '200ms',
      'exceeded-duration': '7s',
    };
    const { incidents } = await summarize(
      await importLogs([
        ...HEALTHY,
        [21_999, 'bob', 'raft.node: b2 lost leader a1 at term 3'],
        ...election(22_000, 'bob', 'eve', [], 3),
        [
          27_000,
          'ada',
          'leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk',
          late,
        ],
        [27_001, 'ada', 'a1 became follower at term 3'],
        ...idle(60_000),
      ]),
    );
    expect(incidents[0].row).toMatchObject({
      when: expect.stringMatching(/^before 10:00:2[01]$/),
      outage: expect.stringMatching(/^at least 2\.0/),
    });
  });

  it('are all added up, although only 200 are listed', async () => {
    const story = Array.from({ length: 230 }, (_, index): Happened[] => {
      const atMs = 20_000 + 10_000 * index;
      return [
        [atMs, 'ada', 'a1 stepped down to follower since quorum is not active', { level: 'warn' }],
        [atMs, 'ada', `a1 became follower at term ${index + 2}`],
        ...election(atMs + 3_000, 'ada', 'bob', ['eve'], index + 3),
      ];
    });
    const { headline, incidents } = await summarize(await importLogs([...HEALTHY, ...story.flat()]));
    expect(headline).toMatch(/no working leader for at least 11 min 3\d s/);
    expect([incidents.length, incidents.at(-1).number]).toEqual([200, 230]);
  });
});
