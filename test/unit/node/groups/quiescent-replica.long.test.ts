import { describe, expect, it } from 'vitest';
import { computeRaftLeaseMs } from '../../../../src-main/consensus/raft/behaviour-options.ts';
import { resolveRaftOptions, type RaftOptions } from '../../../../src-main/consensus/raft/options.ts';
import { NODE_SILENCE_MS, NodeLiveness } from '../../../../src-main/node/groups/node-liveness.ts';
import { WAKE_JITTER_MS } from '../../../../src-main/node/groups/quiescent-replica.ts';
import { listProfileNames, readProfile } from '../../../../src-main/scenarios/profile.ts';
import { createSeededRandom } from '../../../../src-main/node/random.ts';
import { SleepingGroup } from './sleeping-group.ts';

function createOptions(changes: Partial<RaftOptions> = {}): RaftOptions {
  const timers = { electionTimeoutMs: { min: 1_000, max: 2_000 }, heartbeatMs: 100 };
  return resolveRaftOptions({ ...timers, preVote: true, checkQuorum: true, ...changes });
}

function isolate(group: SleepingGroup, node: string): void {
  group.isLost = ({ from, to }) => from === node || to === node;
}

const VARIANTS: [string, RaftOptions][] = [
  ...listProfileNames().map((name): [string, RaftOptions] => [
    name,
    readProfile(name, 'raft').options as RaftOptions,
  ]),
  ['PreVote alone', createOptions({ checkQuorum: false })],
  ['CheckQuorum alone', createOptions({ preVote: false })],
  ['no first entry and no overlap', createOptions({ termStartNoOp: false, overlapPersistence: false })],
];

describe.each(VARIANTS)('A group with quiescence and %s', (_name, options) => {
  it('sends nothing while idle, and serves requests without an election', () => {
    const group = new SleepingGroup(options).settle();
    group.run(30_000);
    expect([group.isAsleep, group.sent]).toEqual([true, 0]);
    group.write('a');
    group.run(20_000);
    group.followers[0]!.step({ kind: 'read', reads: [{ id: 'r', mode: 'read-index' }] });
    group.run(20_000);
    expect(group.reads.get('r')).toEqual(['a']);
    expect([group.isAsleep, group.list('role'), group.list('wake').length]).toEqual([true, [], 6]);
  });

  it('replaces a dead leader without a request, and does not call that an election timeout', () => {
    const group = new SleepingGroup(options).settle();
    const { leader, now } = group;
    leader.crash();
    group.run(60_000);
    const [first] = group.list('role');
    expect(first).toMatchObject({ reasonCode: 'woke', reason: expect.stringContaining(leader.id) as string });
    expect(first!.at - now).toBeGreaterThan(NODE_SILENCE_MS - 1_000);
    expect(first!.at - now).toBeLessThan(NODE_SILENCE_MS + WAKE_JITTER_MS + 1);
    expect(group.isAsleep).toBe(true);
    group.write('a');
    leader.start();
    group.run(30_000);
    expect([leader.machine.commands, group.isAsleep]).toEqual([['a'], true]);
  });

  it('transfers its leadership, and survives a restart that is too short to be silence', () => {
    const group = new SleepingGroup(options).settle();
    const next = group.followers[0]!;
    group.leader.step({ kind: 'operator', command: { kind: 'transfer-leadership', to: next.id } });
    expect([group.settle().leader.id, group.isAsleep]).toEqual([next.id, true]);
    next.crash();
    next.start();
    group.settle().write('a');
    group.run(20_000);
    expect(group.servers.map(({ machine }) => machine.commands)).toEqual([['a'], ['a'], ['a']]);
  });

  it('has one leader and sleeps again after random losses and restarts', () => {
    const random = createSeededRandom(options.heartbeatMs);
    const group = new SleepingGroup(options, { size: 5 }).settle();
    for (let round = 0; round < 12; round++) {
      const loss = random();
      group.isLost = () => random() < loss;
      const server = group.servers[Math.floor(5 * random())]!;
      group.write(`v${round}`, server);
      if (random() < 0.5) server.crash();
      group.run(6_000 * random());
      server.start();
    }
    group.isLost = () => false;
    expect(group.settle().isAsleep).toBe(true);
    for (const { machine, replica } of group.servers)
      expect([replica?.status.leader, machine]).toEqual([group.leader.id, group.leader.machine]);
  });
});

describe('A waking leader', () => {
  it('waits for replies before CheckQuorum runs, even if they take several heartbeat intervals', () => {
    const group = new SleepingGroup(createOptions()).settle();
    group.delayMs = 200;
    group.write('a');
    group.run(10_000);
    expect([group.list('role'), group.leader.machine.commands]).toEqual([[], ['a']]);
  });

  it('repeats its heartbeats if the first are lost', () => {
    const group = new SleepingGroup(createOptions()).settle();
    const { now } = group;
    group.isLost = () => group.now < now + 500;
    group.write('a');
    group.run(10_000);
    expect([group.list('role'), group.leader.machine.commands]).toEqual([[], ['a']]);
  });

  it('steps down by itself if it is cut off', () => {
    const group = new SleepingGroup(createOptions()).settle();
    const { leader, now } = group;
    isolate(group, leader.id);
    group.run(10_000);
    const stepDown = group.list('role').find(({ node }) => node === leader.id);
    expect(stepDown).toMatchObject({ from: 'leader', to: 'follower' });
    expect(stepDown!.at - now).toBeLessThanOrEqual(NODE_SILENCE_MS + 1_001);
  });

  it('sends a snapshot to a follower that returns', () => {
    const group = new SleepingGroup(
      createOptions({ snapshotEveryEntries: 4, snapshotKeepEntries: 0 }),
    ).settle();
    const follower = group.followers[0]!;
    isolate(group, follower.id);
    for (const value of 'abcdefgh') group.write(value);
    group.settle().isLost = () => false;
    group.run(10_000);
    expect(group.list('snapshot').map(({ stage }) => stage)).toContain('installed');
    expect([follower.machine.commands.length, group.isAsleep]).toEqual([8, true]);
  });
});

describe('A sleeping group', () => {
  it('holds no election if the request to sleep is lost', () => {
    const group = new SleepingGroup(createOptions({ preVote: false, checkQuorum: false })).settle();
    const { now } = group;
    const follower = group.followers[0]!;
    group.isLost = ({ to }) => to === follower.id && Math.abs(group.now - now - 3_100) < 200;
    group.write('a');
    group.run(10_000);
    expect([group.list('role'), group.isAsleep]).toEqual([[], true]);
  });

  it('keeps a leader that only one follower cannot hear', () => {
    const group = new SleepingGroup(createOptions()).settle();
    const { leader } = group;
    const ends = [leader.id, group.followers[0]!.id];
    group.isLost = ({ from, to }) => ends.includes(from) && ends.includes(to);
    group.run(20_000);
    expect([group.leader.id, group.list('term')]).toEqual([leader.id, []]);
  });

  it('reports that its lease expires, and that a heartbeat renews it', () => {
    const options = createOptions({ reads: 'lease' });
    const group = new SleepingGroup(options).settle();
    group.write('a');
    group.run(10_000);
    const [renewed, expired, ...rest] = group.list('lease');
    expect([renewed?.held, expired?.held, rest]).toEqual([true, false, []]);
    const lastHeartbeatAt = group.list('sleep').at(-1)!.at - 2 * group.delayMs;
    expect(expired!.at).toBeCloseTo(lastHeartbeatAt + computeRaftLeaseMs(options));
  });

  it.each([
    { bug: undefined, served: undefined },
    { bug: 'sleeping-clock-stops' as const, served: [] },
  ])('serves a stale lease read only if its clock stops: $bug', ({ bug, served }) => {
    const options = createOptions({ reads: 'lease', electionTimeoutMs: { min: 2_000, max: 4_000 } });
    const group = new SleepingGroup(options, bug && { bug }).settle();
    const { leader } = group;
    // Without its replica, the server gets no input, like a paused process.
    const { replica } = leader;
    leader.replica = undefined;
    group.run(20_000);
    group.write('a');
    group.run(10);
    expect(group.leader.machine.commands).toEqual(['a']);
    leader.replica = replica;
    leader.step({ kind: 'read', reads: [{ id: 'r', mode: 'lease' }] });
    expect(group.reads.get('r')).toEqual(served);
  });
});

describe('Node liveness', () => {
  it('reports silence after three seconds, a return and a restart, each once', () => {
    const liveness = new NodeLiveness(['n2'], 0);
    expect(liveness.hear('n2', 1, 500)).toBeUndefined();
    const changes: unknown[] = [];
    while (liveness.deadline < 6_000) {
      const now = liveness.deadline;
      changes.push(...liveness.tick(now).changes.map(({ kind }) => [now, kind]));
    }
    expect(changes).toEqual([[3_500, 'silent']]);
    const heard = [1, 1, 2, 1, 2].map((start) => liveness.hear('n2', start, 6_000)?.kind);
    expect(heard).toEqual(['returned', undefined, 'restarted', undefined, undefined]);
  });

  it('does not take its own pause for the silence of its peers', () => {
    const liveness = new NodeLiveness(['n2'], 0);
    liveness.tick(0);
    expect(liveness.tick(10_000)).toEqual({ heartbeatsTo: ['n2'], changes: [] });
  });
});
