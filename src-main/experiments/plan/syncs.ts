/** How often each system syncs, and what that adds to an election and to a write. */
import { DEFAULT_BEHAVIOUR_OPTIONS } from '../../consensus/raft/behaviour-options.ts';
import { readProfile } from '../../scenarios/profile.ts';
import type { PlanSystem } from '../model/plan-request.ts';

/** A BoltDB transaction syncs its pages, and then its metadata. */
export const SYNCS_PER_COMMIT = 2;
/** etcd commits its database this long after the previous commit has ended (`--backend-batch-interval`). */
const ETCD_COMMIT_PAUSE_MS = 100;

/** Where the counts in each profile come from. */
export const SYNC_SOURCES: Readonly<Record<PlanSystem, string>> = {
  etcd: 'as traced on the write-ahead log of etcd 3.4.23',
  consul: 'according to the documentation and the source of the WAL log store, which was not traced',
  nomad: 'as traced on the BoltDB log store of Nomad 1.11.3',
  vault: 'as traced on the BoltDB log store of Vault 2.0.1',
};

export interface SyncCounts {
  readonly perAppend: number;
  readonly perVote: number;
  /** The candidate stores its vote, and then each voter does. */
  readonly perElection: number;
}

export function readSyncCounts(system: PlanSystem): SyncCounts {
  const { syncsPerAppend, syncsPerVote } = { ...DEFAULT_BEHAVIOUR_OPTIONS, ...readProfile(system).options };
  return { perAppend: syncsPerAppend, perVote: syncsPerVote, perElection: 2 * syncsPerVote };
}

/**
 * Returns the latencies of consecutive writes of one client, including the syncs of the system's database, which
 * the simulation leaves out. Vault commits each write before it replies. etcd commits in the background, but cannot
 * apply a write meanwhile. Consul and Nomad keep their state in memory.
 *
 * @param raftMs The simulated latency of a write.
 */
export function addDatabaseSyncs(
  system: PlanSystem,
  raftMs: number,
  fsyncMs: number,
  writes: number,
): number[] {
  const commitMs = SYNCS_PER_COMMIT * fsyncMs;
  if (system !== 'etcd')
    return Array.from({ length: writes }, () => raftMs + (system === 'vault' ? commitMs : 0));
  const latencies: number[] = [];
  let [nowMs, nextCommitMs] = [0, ETCD_COMMIT_PAUSE_MS];
  while (latencies.length < writes) {
    const sentMs = nowMs;
    nowMs += raftMs;
    if (nextCommitMs <= nowMs) {
      nextCommitMs += commitMs;
      nowMs = Math.max(nowMs, nextCommitMs);
    }
    // Later turns have nothing to commit until this write is applied.
    while (nextCommitMs <= nowMs) nextCommitMs += ETCD_COMMIT_PAUSE_MS;
    latencies.push(nowMs - sentMs);
  }
  return latencies;
}
