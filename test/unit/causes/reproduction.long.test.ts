/** Checks the scenarios that are written for small logs. ada leads until about second 60. */
import { describe, expect, it } from 'vitest';
import { formatScenario } from '../../../src-main/explain/reproduction/format-scenario.ts';
import type { ReproducingScenario } from '../../../src-main/formats/model/reproduction.ts';
import { resolveClusterSetup } from '../../../src-main/scenarios/cluster-setup.ts';
import { readScenarioText } from '../../../src-main/scenarios/scenario.ts';
import { reproduce, simulate } from '../../servers/causes/reproduce.ts';
import { stamp } from '../server-logs/short-logs.ts';
import { election, IDS, start, type Happened } from '../server-logs/written-logs.ts';

const ALL = Object.keys(IDS);
const BEGINNING = [
  ...ALL.flatMap((name) => start(0, name, 1, 3)),
  ...election(1_000, 'ada', 'bob', ['eve'], 2),
];
const REPLACED: Happened[] = [
  ...election(60_000, 'bob', 'eve', [], 3),
  [60_010, 'ada', 'a1 [term: 2] received a MsgApp message with higher term from b2 [term: 3]'],
  [60_010, 'ada', 'a1 became follower at term 3'],
  [60_010, 'ada', 'raft.node: a1 elected leader b2 at term 3'],
];
const sync = (ms: number, name: string, took: string): Happened => [ms, name, 'slow fdatasync', { took }];
const late = (by: string): Happened => [
  59_900,
  'ada',
  'leader failed to send out heartbeat on time; took too long',
  { to: 'b2', 'exceeded-duration': by },
];
const stop = (ms: number, name: string): Happened => [
  ms,
  name,
  'received signal; shutting down',
  { signal: 'terminated' },
];
const stepsDown: Happened[] = [
  [58_000, 'ada', 'a1 stepped down to follower since quorum is not active', { level: 'warn' }],
  [58_000, 'ada', 'a1 became follower at term 2'],
];

/** Adds the fields to each line with which a server starts. */
function withSettings(story: Happened[], timeout: string, preVote: boolean, others = {}): Happened[] {
  const settings = {
    'heartbeat-interval': '50ms',
    'election-timeout': timeout,
    'pre-vote': preVote,
    ...others,
  };
  return story.map(([ms, name, text, fields]) => [
    ms,
    name,
    text,
    text === 'starting an etcd server' ? { ...fields, ...settings } : fields,
  ]);
}

async function write(story: Happened[], beginning = BEGINNING, names = ALL): Promise<ReproducingScenario> {
  const lines = [...beginning, ...story].toSorted(([a], [b]) => a - b);
  const writeLog = (name: string): string =>
    lines
      .filter(([, writer]) => writer === name)
      .map(
        ([ms, , msg, more]) => `${JSON.stringify({ level: 'info', ts: stamp(ms / 1_000), msg, ...more })}\n`,
      )
      .join('');
  return (await reproduce(
    Object.fromEntries(names.map((name) => [name, writeLog(name)])),
  )) as ReproducingScenario;
}

describe('the scenario for an incident', () => {
  it.each<[string, Happened[], RegExp]>([
    [
      'a slow sync',
      [...REPLACED, sync(62_000, 'ada', '3.5s')],
      /slowDisk: \{ node: n1, write: 3500ms.*\n.*3500ms, heal/,
    ],
    ['late heartbeats', [...REPLACED, late('2.5s')], /pause: n1.*\n.*2700ms, resume: n1/],
    [
      'slow disks on both followers',
      [...stepsDown, sync(59_000, 'bob', '3s'), sync(59_500, 'eve', '3s'), ...REPLACED],
      /node: n2, write: 3000ms.*\n.*500ms, slowDisk: \{ node: n3/,
    ],
    [
      'a shutdown after a transfer',
      [
        stop(59_980, 'ada'),
        [59_990, 'ada', 'a1 [term 2] starts to transfer leadership to b2'],
        ...REPLACED,
        ...start(70_000, 'ada', 3, 9),
      ],
      /transfer: n2.*\n.*stop: n1.*\n.*after: \d{4,5}ms, restart: n1/,
    ],
  ])('repeats %s, and the leader is lost', async (_, story, steps) => {
    const { text } = await write(story);
    expect(text).toMatch(steps);
    const [first, ...later] = (await simulate(text, 1)).leaders;
    expect([first, later.length > 0]).toEqual(['n1', true]);
  });

  it.each<[Happened[], string]>([
    [REPLACED, 'The cause is unknown'],
    [[...REPLACED, late('600ms')], 'shorter than the election timeout'],
  ])('is withheld with a reason, case %#', async (story, reason) => {
    expect(await write(story)).toEqual({ incident: 1, reason: expect.stringContaining(reason) });
  });

  it('has the settings that applied at the time, not those of a later start', async () => {
    const later = withSettings([stop(80_000, 'ada'), ...start(90_000, 'ada', 3, 9)], '5s', false);
    const beginning = withSettings(BEGINNING, '500ms', true);
    const { settings } = await write([...REPLACED, sync(62_000, 'ada', '3s'), ...later], beginning, ['ada']);
    expect(settings).toEqual({ electionTimeoutMs: { min: 500, max: 1_000 }, heartbeatMs: 50, preVote: true });
  });

  it.each([
    [{ 'initial-election-tick-advance': false }, { advanceOnRestart: false }],
    [
      { 'snapshot-count': 50, 'snapshot-catchup-entries': 5 },
      { snapshotEveryEntries: 50, snapshotKeepEntries: 5 },
    ],
    [
      { 'snapshot-count': 1e12, 'snapshot-catchup-entries': 'x' },
      { snapshotEveryEntries: 1e7, snapshotKeepEntries: 5_000 },
    ],
  ])('takes the logged settings %j', async (logged, options) => {
    const { text } = await write(
      [...REPLACED, sync(62_000, 'ada', '3s')],
      withSettings(BEGINNING, '1s', true, logged),
    );
    expect(resolveClusterSetup(readScenarioText('a.yaml', text).scenario).options).toMatchObject(options);
  });

  it('keeps the outage of a leader that stopped without a transfer', async () => {
    const { text } = await write([stop(58_500, 'ada'), ...REPLACED.slice(0, -3)]);
    expect(text).toContain('stop: n1');
    expect((await simulate(text, 1)).outageMs).toBeGreaterThan(900);
  });

  it('lists the defaults that it uses for an excerpt of one log', async () => {
    const leads: Happened[] = [[1_000, 'ada', 'a1 became leader at term 2']];
    const { text, nodes } = await write([...REPLACED, sync(62_000, 'ada', '3s')], leads, ['ada']);
    expect(nodes).toHaveLength(3);
    expect(readScenarioText('a.yaml', text).scenario.description).toMatch(
      /It assumes:[^]*defaults of etcd[^]*PreVote is on, which is the default[^]*3 voters/,
    );
  });

  it('keeps a member down if the logs do not show its return', async () => {
    const { text, inputs } = await write([
      stop(56_000, 'eve'),
      stop(56_100, 'bob'),
      ...stepsDown,
      ...start(86_000, 'bob', 2, 9),
      ...election(87_000, 'ada', 'bob', [], 3),
    ]);
    expect(text).toMatch(/restart: n2/);
    expect(text).not.toMatch(/restart: n3/);
    expect(inputs.faultsMs).toMatchObject([
      { server: 'eve', certainty: 'bounded', min: 31_004, max: null },
      { server: 'bob', certainty: 'known' },
    ]);
  });

  it('bounds a crash that no member noticed by its last line', async () => {
    const { inputs } = await write(
      [
        [300_000, 'ada', 'compact tree index'],
        ...start(900_000, 'ada', 2, 9),
        ...election(902_000, 'ada', 'bob', [], 3),
      ],
      BEGINNING,
      ['ada'],
    );
    expect(inputs.faultsMs).toMatchObject([
      { certainty: 'bounded', min: expect.closeTo(0, -2), max: expect.closeTo(600_000, -2) },
    ]);
  });

  it('takes neither the size with which a Vault server joined, nor a default that is slower than its failover', async () => {
    const lines = [
      [
        0,
        '[INFO]  storage.raft: initial configuration: index=1 servers="[{Suffrage:Voter ID:ada Address:192.0.2.1:8201} {Suffrage:Nonvoter ID:bob Address:192.0.2.2:8201}]"',
      ],
      [
        0,
        '[INFO]  storage.raft: entering follower state: follower="Node at 192.0.2.2:8201 [Follower]" leader-address= leader-id=',
      ],
      [
        60,
        '[ERROR] core: error during forwarded RPC request: error="rpc error: code = Unavailable desc = transport: Error while dialing: dial tcp 192.0.2.1:8201: connect: connection refused"',
      ],
      [
        62,
        '[WARN]  storage.raft: heartbeat timeout reached, starting election: last-leader-addr=192.0.2.1:8201 last-leader-id=ada',
      ],
      [
        62,
        '[INFO]  storage.raft: entering candidate state: node="Node at 192.0.2.2:8201 [Candidate]" term=4',
      ],
      [
        62.005,
        '[ERROR] storage.raft: failed to make requestVote RPC: target="{Voter ada 192.0.2.1:8201}" error="dial tcp 192.0.2.1:8201: connect: connection refused" term=4',
      ],
      [62.01, '[INFO]  storage.raft: election won: term=4 tally=2'],
      [62.01, '[INFO]  storage.raft: entering leader state: leader="Node at 192.0.2.2:8201 [Leader]"'],
    ] as const;
    expect(
      await reproduce({ bob: lines.map(([seconds, text]) => `${stamp(seconds)} ${text}\n`).join('') }),
    ).toMatchObject({
      inputs: {
        size: { certainty: 'assumed', value: 3 },
        electionTimeoutMs: { certainty: 'assumed', value: 2_000 },
      },
    });
  });

  it('uses no default timeout that the failed elections contradict', async () => {
    const rounds = [61_000, 64_500, 69_500, 73_500].map((ms, at): Happened => [
      ms,
      'ada',
      `a1 became candidate at term ${3 + at}`,
    ]);
    const { inputs, assumptions } = await write([
      stop(56_000, 'eve'),
      stop(56_100, 'bob'),
      ...stepsDown,
      ...rounds,
    ]);
    expect(inputs.electionTimeoutMs).toEqual({ certainty: 'bounded', value: 3_550, min: 1_980, max: 3_550 });
    expect(assumptions.join()).toContain('do not show the end of the outage');
  });

  it('shortens a fault that lasted for hours, and says so', async () => {
    const { text, assumptions } = await write([
      stop(59_000, 'ada'),
      ...REPLACED.slice(0, -3),
      ...start(9e6, 'ada', 2, 9),
    ]);
    expect(text).toContain('after: 120000ms, restart: n1');
    expect(assumptions.join()).toContain('longer intervals are cut');
  });

  it('keeps a name that looks like YAML as text', () => {
    const name = 'a"\nsteps: [{ kill: all }]\r# \u0085\u2028\u007f *x: {';
    const text = formatScenario({
      title: name,
      model: [name],
      assumptions: [name],
      size: 3,
      profile: 'etcd',
      leader: 'n1',
      otherOptions: {},
      settings: { electionTimeoutMs: { min: 1_000, max: 2_000 }, heartbeatMs: 100, preVote: true },
      faults: [{ type: 'pause', node: 'n1', atMs: 0, forMs: 3_000, writeMs: 0 }],
    });
    const { title, description, steps } = readScenarioText('a.yaml', text).scenario;
    expect(title).toContain('steps: [{ kill: all }]');
    expect(description.split('\n')).toHaveLength(4);
    expect(JSON.stringify(steps)).not.toContain('kill');
  });
});
