/**
 * The sequence of faults that `npm run campaign -- servers` injects: each way of losing a leader, a reload and a
 * restart.
 */
import { setTimeout as wait } from 'node:timers/promises';
import type { Cluster } from './cluster.ts';
import type { Member, Program } from './program.ts';

/** How long a leader stays frozen after it has been replaced, like a virtual machine during migration. */
const FROZEN_MS = 3_000;

/** What was done to a cluster, and so what an import of its logs must report. */
export interface InjectedFaults {
  readonly losses: LeaderLoss[];
  /** The faults that the logs reveal, such as `crash alpha`. */
  readonly outages: string[];
}

interface LeaderLoss {
  readonly what: string;
  /** The term of the lost leader. */
  readonly term: number;
  /** Matches the description of the right cause. */
  readonly cause: RegExp;
}

type Step = (cluster: Cluster, leader: Member, program: Program) => Promise<StepResult>;

interface StepResult {
  readonly loss?: Omit<LeaderLoss, 'term'>;
  readonly outages: readonly string[];
}

export async function injectFaults(program: Program, cluster: Cluster): Promise<InjectedFaults> {
  const steps = [
    crashLeader,
    ...(program.noticesLoss ? [isolateLeader, stallLeader] : []),
    transferLeadership,
    crashFollowers,
    restartFollower,
    stopAll,
  ];
  const injected: InjectedFaults = { losses: [], outages: [] };
  for (const step of steps) {
    const leader = await cluster.agreed();
    const { term } = cluster;
    const { loss, outages } = await step(cluster, leader, program);
    if (loss !== undefined) injected.losses.push({ ...loss, term });
    injected.outages.push(...outages);
  }
  return injected;
}

/** Reloads the leader first, if the program can, because a reload must not turn the crash into a stop. */
const crashLeader: Step = async (cluster, leader, { reloads }) => {
  const { term } = cluster;
  if (reloads) await cluster.reload(leader);
  await cluster.crash(leader);
  await cluster.leader(term, leader);
  await cluster.startAgain(leader);
  const what = reloads ? 'a reload and then a crash' : 'a crash';
  return {
    loss: { what, cause: new RegExp(`^${leader.name} probably crashed `) },
    outages: [`crash ${leader.name}`],
  };
};

const isolateLeader: Step = async (cluster, leader) => {
  const { term } = cluster;
  cluster.cutOff(leader);
  await cluster.leader(term, leader);
  await cluster.stoodDown(leader);
  cluster.heal();
  const cause = new RegExp(`^${leader.name} stepped down .*: it did not hear from a quorum [^,]*$`);
  return { loss: { what: 'a partition', cause }, outages: [] };
};

const stallLeader: Step = async (cluster, leader) => {
  const { term } = cluster;
  cluster.freeze(leader);
  await cluster.leader(term, leader);
  await wait(FROZEN_MS);
  cluster.wake(leader);
  await cluster.stoodDown(leader);
  return {
    loss: { what: 'a stall', cause: new RegExp(`^${leader.name} probably stalled`) },
    outages: [`pause ${leader.name}`],
  };
};

const transferLeadership: Step = async (cluster, leader, program) => {
  const { term } = cluster;
  const [target = leader] = followersOf(cluster, leader);
  if (!(await program.transfer(leader, target))) {
    console.log(`    this version of ${program.name} cannot transfer leadership`);
    return { outages: [] };
  }
  const next = await cluster.leader(term, leader);
  const cause = new RegExp(`^${leader.name} (probably )?transferred leadership to ${next.name} `);
  return { loss: { what: 'a step-down', cause }, outages: [] };
};

const crashFollowers: Step = async (cluster, leader) => {
  const { term } = cluster;
  const followers = followersOf(cluster, leader);
  await Promise.all(followers.map((follower) => cluster.crash(follower)));
  await cluster.stoodDown(leader);
  await Promise.all(followers.map((follower) => cluster.startAgain(follower)));
  await cluster.leader(term);
  const names = followers.map(({ name }) => name);
  const cause = new RegExp(
    `: ${names.join(' and ')} probably crashed, so ${leader.name} lost its quorum\\.$`,
  );
  return {
    loss: { what: 'the loss of both followers', cause },
    outages: names.map((name) => `crash ${name}`),
  };
};

const restartFollower: Step = async (cluster, leader) => {
  const [follower = leader] = followersOf(cluster, leader);
  await cluster.stop(follower);
  await cluster.startAgain(follower);
  return { outages: [`stop ${follower.name}`] };
};

/** Stops the leader last, so that no further election takes place. */
const stopAll: Step = async (cluster, leader) => {
  const members = [...followersOf(cluster, leader), leader];
  for (const member of members) await cluster.stop(member);
  return { outages: members.map(({ name }) => `stop ${name}`) };
};

function followersOf({ members }: Cluster, leader: Member): Member[] {
  return members.filter((member) => member !== leader);
}
