/**
 * A read-only view of a replica's state. Nodes use it to record their initial state, and the simulation and
 * tests use it to inspect replicas.
 */
import type {
  ChainHash,
  Configuration,
  Entry,
  LogIndex,
  NodeId,
  Replica,
  Role,
  SnapshotMetadata,
  Term,
} from './replica.ts';

/** A run of consecutive log entries (`first..last`) that have the same term. */
export interface SameTermEntryRange {
  readonly first: LogIndex;
  readonly last: LogIndex;
  readonly term: Term;
  /** The ballot in which the entries were last accepted, if the protocol distinguishes it from `term`. */
  readonly ballot?: Term;
}

/** The entry just before the first entry of a log. Its index and term are 0 unless the log was compacted. */
export interface LogStart {
  readonly index: LogIndex;
  readonly term: Term;
  readonly hash: ChainHash;
}

export interface ReadonlyLog {
  /** The entry just before the first stored entry. */
  readonly start: LogStart;
  readonly lastIndex: LogIndex;
  readonly lastTerm: Term;
  readonly runs: readonly SameTermEntryRange[];
  /** Returns the term of an entry, or 0 for index 0 or a gap in the log. */
  termAt(index: LogIndex): Term;
  hashAt(index: LogIndex): ChainHash;
  entryAt(index: LogIndex): Entry;
}

/**
 * A cluster configuration and the index of the log entry that introduced it. A node uses the latest
 * configuration in its log.
 */
export interface ConfigurationEntry {
  readonly index: LogIndex;
  readonly configuration: Configuration;
}

/** A copy of a replica's state at one point in time. */
export interface ReplicaStatus {
  readonly id: NodeId;
  readonly role: Role;
  readonly term: Term;
  readonly votedFor: NodeId | null;
  readonly leader: NodeId | null;
  readonly commitIndex: LogIndex;
  /** The index of the last entry that the state machine is known to have applied. */
  readonly appliedIndex: LogIndex;
  /** The index of the last entry that is known to be on disk. */
  readonly durableIndex: LogIndex;
  readonly lastIndex: LogIndex;
  readonly lastHash: ChainHash;
  readonly runs: readonly SameTermEntryRange[];
  readonly snapshot: SnapshotMetadata | null;
  /** The active configuration and the entry that introduced it. */
  readonly configuration: ConfigurationEntry;
  readonly leaseHeld: boolean;
  readonly transferTo: NodeId | null;
}

export interface InspectableReplica extends Replica {
  readonly status: ReplicaStatus;
  readonly log: ReadonlyLog;
}
