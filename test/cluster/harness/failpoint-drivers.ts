/** Drives a node of a real cluster to each failpoint, so that it crashes there. */
import type { NodeId, OperatorInput } from '../../../src-main/consensus/replica.ts';
import type { FailpointName } from '../../../src-main/trace/model/faults/failpoint-names.ts';
import type { TestCluster } from './test-cluster.ts';

/** The cluster before a crash: three running voters, one of which is the leader. */
interface FailpointSetup {
  readonly run: TestCluster;
  readonly leader: NodeId;
  readonly followers: readonly [NodeId, NodeId];
  /** Arms the failpoint on a running node. */
  arm(node: NodeId): Promise<void>;
}

/** Arms a failpoint and performs the actions that reach it. Resolves with the node that crashed. */
type Drive = (stage: FailpointSetup) => Promise<NodeId>;

const DRIVES: Readonly<Record<FailpointName, Drive>> = {
  receive: writing('follower'),
  'vote-before-write': voting,
  'vote-in-write': voting,
  'vote-after-write': voting,
  'vote-before-reply': voting,
  'vote-after-reply': voting,
  'candidacy-before-write': campaigning,
  'candidacy-after-write': campaigning,
  'append-before-write': writing('either'),
  'append-in-write': writing('either'),
  'append-after-write': writing('either'),
  'append-before-reply': writing('follower'),
  'append-after-reply': writing('follower'),
  'truncate-before-write': contradicting,
  'truncate-after-write': contradicting,
  'replicate-before-send': writing('leader'),
  'replicate-after-send': writing('leader'),
  'commit-before-apply': writing('either'),
  'apply-in-write': writing('either'),
  'apply-after-write': writing('either'),
  'answer-before-send': writing('leader'),
  'answer-after-send': writing('leader'),
  'snapshot-before-save': saving,
  'snapshot-after-save': saving,
  'compact-before-write': saving,
  'compact-in-write': saving,
  'compact-after-write': saving,
  'install-before-keep': catchingUp,
  'install-after-keep': catchingUp,
  'install-after-write': catchingUp,
  'restore-before': catchingUp,
  'restore-after': catchingUp,
  'configuration-before-write': changing,
  'configuration-after-write': changing,
};

export function driveToFailpoint(point: FailpointName, stage: FailpointSetup): Promise<NodeId> {
  return DRIVES[point](stage);
}

let turn = 0;

/** Picks items from the list in round-robin order, using a counter that all calls share. */
function each<T>(some: readonly T[]): T {
  const one = some[turn++ % some.length];
  if (one === undefined) throw new Error('The list is empty');
  return one;
}

/** Writes until the node crashes. */
function writing(who: 'leader' | 'follower' | 'either'): Drive {
  return async (stage) => {
    const { leader, followers, run, arm } = stage;
    const victim =
      who === 'leader' ? leader : who === 'follower' ? each(followers) : each([leader, ...followers]);
    await arm(victim);
    await untilDead(run, victim, async () => {
      const leads = run.live.leader() === victim;
      if (who === 'leader' && !leads) operate(run, victim, { kind: 'campaign' });
      if (who === 'follower' && leads) replaceLeader(stage, victim);
      await put(run, 'driven', 5);
    });
    return victim;
  };
}

async function voting(stage: FailpointSetup): Promise<NodeId> {
  const { run, followers, arm } = stage;
  const victim = each(followers);
  await arm(victim);
  await untilDead(run, victim, () => replaceLeader(stage, victim));
  return victim;
}

async function campaigning(stage: FailpointSetup): Promise<NodeId> {
  const { run, followers, arm } = stage;
  const victim = each(followers);
  await arm(victim);
  await untilDead(run, victim, () => {
    if (run.live.leader() === victim) replaceLeader(stage, victim);
    else operate(run, victim, { kind: 'campaign' });
  });
  return victim;
}

async function saving({ run, leader, followers, arm }: FailpointSetup): Promise<NodeId> {
  const victim = each([leader, ...followers]);
  await put(run, 'before the snapshot', 3);
  await arm(victim);
  await untilDead(run, victim, () => operate(run, victim, { kind: 'snapshot' }));
  return victim;
}

/**
 * Makes the leader append entries that no follower receives, and pauses it. By the time it resumes, a new
 * leader has written different entries at those indexes.
 */
async function contradicting(stage: FailpointSetup): Promise<NodeId> {
  const { run, arm } = stage;
  const { cluster } = run;
  const { leader, followers, lost } = await writeToOneAlone(stage);
  await arm(leader);
  await cluster.pause(leader);
  await Promise.all(followers.map((follower) => cluster.restart(follower)));
  await run.live.until(
    ({ state }) =>
      state.nodes.some(
        (node) => followers.includes(node.id) && node.role === 'leader' && node.commit === node.lastIndex,
      )
        ? true
        : undefined,
    30_000,
  );
  await cluster.resume(leader);
  await died(run, leader);
  await lost;
  return leader;
}

/**
 * Kills all followers and writes to the leader. A leader that was deposed before the kills appends nothing,
 * so the function then retries with the next leader.
 */
async function writeToOneAlone({ run, leader: first, followers: rest }: FailpointSetup) {
  const { cluster } = run;
  for (;;) {
    const leader = await run.leader();
    const followers = [first, ...rest].filter((node) => node !== leader);
    const { lastIndex } = await run.node(leader, (state) => state.commit === state.lastIndex);
    await Promise.all(followers.map((follower) => cluster.kill(follower)));
    const lost = put(run, 'never replicated', 3);
    const { role } = await run.node(
      leader,
      (state) =>
        state.role !== 'leader' || (state.lastIndex > lastIndex && state.durableIndex === state.lastIndex),
    );
    if (role === 'leader') return { leader, followers, lost };
    await Promise.all(followers.map((follower) => cluster.restart(follower)));
    await lost;
  }
}

/** Keeps a follower down while the other nodes write and compact their logs, so that it needs a snapshot. */
async function catchingUp({ run, leader, followers, arm }: FailpointSetup): Promise<NodeId> {
  const { cluster } = run;
  const victim = each(followers);
  const others = [leader, ...followers].filter((node) => node !== victim);
  await cluster.kill(victim);
  await put(run, 'while one is down', 3);
  for (const node of others) {
    const { commit } = await run.node(node, (state) => state.applied === state.lastIndex);
    cluster.operate(node, { kind: 'snapshot' }, cluster.recordOperator({ kind: 'snapshot', node }, 'test'));
    await run.node(node, ({ snapshot }) => (snapshot?.index ?? 0) >= commit);
  }
  for (const node of others) await cluster.pause(node);
  await cluster.restart(victim);
  await arm(victim);
  for (const node of others) await cluster.resume(node);
  await died(run, victim);
  return victim;
}

/**
 * Demotes another node to a learner. {@link promoteAll} promotes it again after the crashed node has
 * restarted.
 */
async function changing({ run, leader, followers, arm }: FailpointSetup): Promise<NodeId> {
  const victim = each([leader, ...followers]);
  const demoted = followers.find((node) => node !== victim) ?? followers[0];
  await arm(victim);
  const storage = run.cluster.node(demoted).storageId;
  await untilDead(run, victim, () =>
    operate(run, run.live.leader() ?? leader, {
      kind: 'change-membership',
      changes: [{ kind: 'add-learner', node: demoted, storage }],
      transition: 'auto',
    }),
  );
  return victim;
}

/** Promotes learners until all three nodes are voters again. */
export async function promoteAll(run: TestCluster): Promise<void> {
  for (let attempt = 0; attempt < 100; attempt++) {
    const leader = await run.leader();
    const { configuration } = await run.node(leader, (state) => state.configuration !== null);
    const learner = configuration?.configuration.learners[0];
    if (learner === undefined && configuration?.configuration.voters.length === 3) return;
    if (learner !== undefined) {
      const storage = run.cluster.node(learner).storageId;
      operate(run, leader, {
        kind: 'change-membership',
        changes: [{ kind: 'add-voter', node: learner, storage }],
        transition: 'auto',
      });
    }
    await run.live.until(({ state }) => {
      const now = state.nodes.find(({ id }) => id === leader)?.configuration?.configuration;
      return now?.voters.length === 3 ? true : undefined;
    }, 300);
  }
  throw new Error('Cannot promote all nodes back to voters');
}

async function put(run: TestCluster, value: string, times: number): Promise<void> {
  const { cluster } = run;
  for (let number = 0; number < times; number++)
    await cluster.call(
      { call: 'put', key: `driven ${number}`, value },
      cluster.recordOperator({ kind: 'put', key: `driven ${number}`, value }, 'test'),
    );
}

function operate(run: TestCluster, node: NodeId, command: OperatorInput): void {
  const { cluster } = run;
  if (!cluster.node(node).alive) return;
  cluster.operate(
    node,
    command,
    cluster.recordOperator({ kind: 'scenario-step', step: `${command.kind} ${node}` }, 'test'),
  );
}

/** Starts an election on a node that is neither the victim nor the current leader. */
function replaceLeader({ run, leader, followers }: FailpointSetup, victim: NodeId): void {
  const others = [...followers, leader].filter((node) => node !== victim);
  const candidate = others.find((node) => node !== run.live.leader());
  if (candidate !== undefined) operate(run, candidate, { kind: 'campaign' });
}

/**
 * Repeats the action until the victim crashes, because the action may be rejected or have no effect after a
 * leader change.
 */
async function untilDead(run: TestCluster, victim: NodeId, act: () => void | Promise<void>): Promise<void> {
  for (let attempt = 0; attempt < 100; attempt++) {
    await act();
    if (await diesWithin(run, victim, 300)) return;
  }
  throw new Error(`${victim} did not reach the failpoint`);
}

async function died(run: TestCluster, node: NodeId): Promise<void> {
  if (!(await diesWithin(run, node, 30_000))) throw new Error(`${node} did not reach the failpoint`);
}

async function diesWithin(run: TestCluster, node: NodeId, ms: number): Promise<boolean> {
  const dead = await run.live.until(
    ({ state }) =>
      state.nodes.some(({ id, status }) => id === node && status !== 'running' && status !== 'paused') &&
      !run.cluster.node(node).alive
        ? true
        : undefined,
    ms,
  );
  return dead === true;
}
