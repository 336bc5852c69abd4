/**
 * The sequence of faults that `npm run campaign:servers` injects: each way of losing a leader, and a restart.
 */
import { setTimeout as wait } from 'node:timers/promises';
import type { Cluster } from './cluster.ts';
import type { Program } from './program.ts';

/** How long a leader stays frozen after it has been replaced, like a virtual machine during migration. */
const FROZEN_MS = 3_000;

export async function injectFaults({ noticesLoss }: Program, cluster: Cluster): Promise<void> {
  const killed = await cluster.agreed();
  await losing(cluster, () => cluster.crash(killed));
  await cluster.startAgain(killed);

  if (noticesLoss) {
    const alone = await cluster.agreed();
    await losing(cluster, () => cluster.cutOff(alone));
    await cluster.stoodDown(alone);
    cluster.heal();

    const frozen = await cluster.agreed();
    await losing(cluster, () => cluster.freeze(frozen));
    await wait(FROZEN_MS);
    cluster.wake(frozen);
  }

  const leader = await cluster.agreed();
  const follower = cluster.members.find((member) => member !== leader);
  if (follower !== undefined) {
    await cluster.stop(follower);
    await cluster.startAgain(follower);
  }
  await cluster.agreed();
}

/** Removes the current leader by calling `lose`, and waits until another member is the leader. */
async function losing(cluster: Cluster, lose: () => Promise<void> | void): Promise<void> {
  const lost = await cluster.agreed();
  const { term } = cluster;
  await lose();
  await cluster.leader(term, lost);
}
