/** The result of the `logs` query: the logs of all nodes side by side at one point in time. */
import type { LogIndex, NodeId, Term } from '../../../consensus/replica.ts';
import type { Nanoseconds } from '../events.ts';
import type { ClusterState } from '../state/state.ts';

/** Entries show their values while no log is longer than this. */
export const SHORT_LOG_ENTRIES_MAX = 100;

/** True if entries show their values: no workload is running, and every log is short. */
export function hasShortLogs({ clients, nodes }: Pick<ClusterState, 'clients' | 'nodes'>): boolean {
  return clients === 0 && nodes.every(({ lastIndex }) => lastIndex <= SHORT_LOG_ENTRIES_MAX);
}

/**
 * An entry that a node used to hold, and when it was removed. It either conflicted with the leader's log or
 * was lost in a crash before it reached the disk.
 */
export interface RemovedEntry {
  term: Term;
  atNs: Nanoseconds;
}

export interface NodeLogsSlice {
  firstIndex: LogIndex;
  lastIndex: LogIndex;
  nodes: {
    node: NodeId;
    commit: LogIndex;
    applied: LogIndex;
    durable: LogIndex;
    /** The last compacted index, or 0 if nothing has been compacted. */
    compacted: LogIndex;
    /** The index of the node's latest snapshot. */
    snapshot: LogIndex | null;
    /**
     * The term of the node's entry at each log index from `firstIndex`, or null where the node has no entry.
     */
    cells: (Term | null)[];
    /**
     * The label of each entry that this node holds, such as `lamp=red`, or null if it is unknown. It starts at index 1,
     * not at `firstIndex`. Present only while {@link hasShortLogs} is true.
     */
    labels?: (string | null)[];
    /** The last entry that was removed from each position. Absent if none was removed. */
    removed?: (RemovedEntry | null)[];
    /** The ballot in which each value was accepted. Paxos only. */
    ballots?: (Term | null)[];
    /** The highest ballot that the node has promised. Paxos only. */
    promise?: Term;
    /** The node's last non-empty slot, which may have gaps before it. Paxos only. */
    last?: LogIndex;
    /** For each position, whether the node knows that the slot is chosen. Paxos only. */
    known?: boolean[];
  }[];
  /**
   * For each log slot, the ballot in which the chosen value was first proposed: 0 if unknown, or null if no
   * value is chosen yet. A value is chosen once a quorum of acceptors has accepted it, even if no node knows
   * that yet. Paxos only.
   */
  chosen?: (Term | null)[];
  /** The command at each position from `firstIndex`, such as `put lamp on`, or null if unknown. */
  commands: (string | null)[];
}
