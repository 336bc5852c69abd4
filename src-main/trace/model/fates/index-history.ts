/** What has happened at one log index, on all nodes, up to one time. */
import type { NodeId } from '../../../consensus/replica.ts';
import type { Nanoseconds } from '../events.ts';
import type { QuorumCount } from '../quorums.ts';
import type { CreatedValue } from './write-fate.ts';

/** One entry. Under a planted bug, several entries can have the same index and term. */
export interface FollowedEntry {
  readonly value: CreatedValue;
  readonly appendedNs: Nanoseconds;
  /** When the entry first reached a disk. */
  storedNs: Nanoseconds | null;
  /** The nodes whose log or snapshot has the entry, in the order in which they got it. */
  readonly holders: Set<NodeId>;
  /** The nodes that have dropped the entry, and when, in that order. */
  readonly droppedBy: Map<NodeId, Nanoseconds>;
  /** The holders and former holders whose copy reached their disk, in that order. */
  readonly storedOn: Set<NodeId>;
  mostDisks: number;
  mostVoters: QuorumCount | null;
  /** When a node first committed the entry, or a quorum of Paxos acceptors had it on disk in one ballot. */
  committedNs: Nanoseconds | null;
  /** When a node first applied the entry. */
  appliedNs: Nanoseconds | null;
  /** True if that node skipped the entry, because it had already applied the operation. */
  isRepeated: boolean;
  /** The entry that last overwrote this one in a log. */
  overwrittenBy: FollowedEntry | null;
}

export interface IndexHistory {
  /** In the order of their creation. */
  readonly entries: FollowedEntry[];
  /** The committed entries, in the order of their first commit. A correct run has at most one. */
  readonly committed: FollowedEntry[];
}

/** Returns the entry that the node's log or snapshot has at the index. */
export function findHeldEntry({ entries }: IndexHistory, node: NodeId): FollowedEntry | undefined {
  return entries.find(({ holders }) => holders.has(node));
}
