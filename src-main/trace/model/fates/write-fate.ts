/** The results of the queries about what became of writes. */
import type { LogIndex, NodeId, OperationId, Term } from '../../../consensus/replica.ts';
import type { Nanoseconds } from '../events.ts';
import type { OperationRow } from '../queries/rows.ts';
import type { QuorumCount } from '../quorums.ts';

/** What has become of a write at one time, apart from its client's outcome. `resources/docs/measures.md` defines each. */
export const FATES = ['committed', 'pending', 'removed', 'not-stored', 'lost', 'unknown'] as const;
export type Fate = (typeof FATES)[number];

/** The client that performs the steps of a scenario and the commands of the console. */
export const MANUAL_CLIENT = 'console';

/** The number of writes, and of reads, that one `fates` query covers. */
export const LISTED_FATES_MAX = 200;

/** A log entry or Paxos value, as its creator recorded it. */
export interface CreatedValue {
  index: LogIndex;
  /** In Paxos, the ballot in which the value was first proposed. */
  term: Term;
  /** Null if the trace does not show which node created the entry. */
  createdBy: NodeId | null;
  /** The entry's operation. Null for an entry of the protocol itself, such as a no-op. */
  operation: OperationId | null;
  /** A short form of the entry's command, such as `lamp=red` or `no-op`. Null if it is not recorded. */
  label: string | null;
}

/** A write and its fate. Nothing in it lies after the time that was asked for. */
export interface WriteFate {
  /** The id of the operation. */
  operation: OperationId;
  client: string;
  call: 'put' | 'delete' | 'cas';
  key: string;
  value: string | null;
  /** The value that a compare-and-set expects. */
  expected: string | null;
  /** The [fate](measures.md#the-fate-of-a-write) at the queried time, which for a command is the end of the trace. */
  fate: Fate;
  /** The client's outcome. `open` means that it is still waiting. */
  outcome: OperationRow['outcome'];
  /** The client's reason for an outcome other than `ok`. */
  error: string | null;
  /**
   * Whether a node applied the write to its key. It is false for a compare-and-set that found another value. It is null
   * if the fate is unknown, or if the write is committed and the trace does not show the result of applying it.
   */
  tookEffect: boolean | null;
  /** The entry of the attempt that decides the fate. Null if no node has appended the write. */
  entry: CreatedValue | null;
  /** The nodes whose log or snapshot has that entry, in the order in which they got it. */
  nodes: NodeId[];
  /** The nodes that had that entry and no longer have it, in the order in which they removed or lost it. */
  removedFrom: NodeId[];
  /** Those of `nodes` and `removedFrom` whose copy reached their disk. The others had the entry only in memory. */
  storedOn: NodeId[];
  /** The largest number of nodes, voters or not, that had that entry on disk at the same time. */
  mostNodes: number;
  /**
   * The voters that had that entry on disk when it came closest to the quorum that commits, in the leader's
   * configuration at that time. Null if the entry reached no disk.
   */
  mostVoters: QuorumCount | null;
  /** The entry that took its index. `isCommitted` is false if that entry has only overwritten it in a log. */
  replacedBy: (CreatedValue & { isCommitted: boolean }) | null;
  /** When it was due. It waited for a free client until `invokedNs`. */
  dueNs: Nanoseconds;
  invokedNs: Nanoseconds;
  /** When a node created the entry, in memory. */
  appendedNs: Nanoseconds | null;
  /** When the entry first reached a disk. */
  storedNs: Nanoseconds | null;
  committedNs: Nanoseconds | null;
  /** When the write became `removed` or `lost`. */
  removedNs: Nanoseconds | null;
  /** When the client got its outcome or gave up. */
  completedNs: Nanoseconds | null;
}

/** A read that missed a write which a node had applied before the read began. */
export interface StaleRead {
  operation: OperationId;
  key: string;
  /** The value that the read returned, or null if it found no such key. */
  result: string | null;
  node: NodeId | null;
  invokedNs: Nanoseconds;
  /** The latest write that the read missed. */
  missed: WriteFate;
}

/** The result of the `fates` query. */
export interface WriteFates {
  /** True if the run has ended by that time, so that no fate can change any more. */
  isFinal: boolean;
  /** In the order of their invocation. */
  writes: WriteFate[];
  staleReads: StaleRead[];
}

/** The result of the `fateCounts` query. */
export interface FateTotals {
  counts: Record<Fate, number>;
  /** The committed writes whose client gave up, or was still waiting when the run ended. */
  unacknowledged: number;
}
