/**
 * The state that basic Paxos and Multi-Paxos share: the log of slots, and the state for learning chosen
 * values and catching up. Each variant defines for itself which nodes may propose and which slots a promise
 * covers.
 */
import type { EffectBuffer } from '../effect-buffer.ts';
import type { ReplicationOptions } from '../log-options.ts';
import { isVoter } from '../members.ts';
import type {
  Configuration,
  LogIndex,
  Milliseconds,
  NodeId,
  PersistRequestId,
  Role,
  SnapshotMetadata,
  StorageId,
  Term,
} from '../replica.ts';
import type { IncomingSnapshot, OutgoingSnapshot } from '../snapshot-chunks.ts';
import type { PaxosMessage } from './messages.ts';
import type { QuorumSizes } from './options.ts';
import type { Slot, SlotLog } from './slots.ts';

/** A disk write that has been requested but is not yet confirmed as durable. */
interface PendingDiskWrite {
  readonly id: PersistRequestId;
  /**
   * The slots included in this disk write. Rewriting a slot creates a new object, so comparing object
   * identity with the log shows whether a slot has been overwritten since.
   */
  readonly slots: readonly Slot[];
  /** The ballot that this node started as a proposer, if this write persists one. Otherwise 0. */
  readonly ownBallot: Term;
}

export interface PaxosSnapshotMetadata extends SnapshotMetadata {
  /** The highest ballot in which any slot covered by the snapshot was accepted. */
  readonly ballot: Term;
}

export type IncomingPaxosSnapshot = IncomingSnapshot<PaxosSnapshotMetadata>;

type LearnerOptions = Pick<
  ReplicationOptions,
  | 'electionTimeoutMs'
  | 'heartbeatMs'
  | 'maxEntriesPerMessage'
  | 'maxBytesPerMessage'
  | 'snapshotEveryEntries'
  | 'snapshotKeepEntries'
  | 'snapshotChunkBytes'
> & {
  /** If true, a slot is stored only if the previous slot is present. */
  readonly acceptInOrder?: boolean;
};

export interface LearnerDecisionLogic {
  /** Returns the last slot that the log keeps when a snapshot at `index` is saved or installed. */
  lastKeptBySnapshot(learner: LearnerState, index: LogIndex): LogIndex;
  /**
   * True if the replica's disk id matches the one recorded in the cluster configuration, or if either id is
   * unknown.
   */
  isOwnDisk(disk: StorageId | undefined, known: StorageId | undefined): boolean;
}

export interface LearnerState {
  readonly id: NodeId;
  readonly storageId: StorageId | undefined;
  /** The replica's options. The whole object is replaced when they change at runtime. */
  options: LearnerOptions;
  readonly rules: LearnerDecisionLogic;
  readonly random: () => number;
  /** The initial configuration. Membership never changes in Paxos. */
  readonly configuration: Configuration;
  readonly quorums: QuorumSizes;
  /** Callbacks that notify the proposer of learned values. */
  readonly proposer: {
    /** Called when the chosen prefix of the log grows. `from` is its previous last slot. */
    learned(from: LogIndex): void;
    /** Called when catch-up delivers a value that was accepted in `ballot`. */
    taught(ballot: Term, reason: string): void;
  };

  now: Milliseconds;
  role: Role;

  // Persistent state
  /** The highest promised ballot. */
  promise: Term;
  readonly log: SlotLog;
  /** The latest snapshot whose metadata is on disk or being written. */
  snapshot: PaxosSnapshotMetadata | null;

  // Volatile state
  /** The highest ballot that this node has seen. */
  seen: Term;
  /**
   * The index of the last entry that was passed to the state machine, either to apply or as part of a
   * snapshot to restore.
   */
  handedOut: LogIndex;
  /** The index of the last entry that the state machine is known to have applied. */
  applied: LogIndex;
  /** True while the state machine is restoring a snapshot. No entries are applied until it finishes. */
  restoring: boolean;
  readonly pendingPersists: PendingDiskWrite[];
  lastPersistId: PersistRequestId;
  /** The slots written while handling the current input. */
  written: Slot[];
  /** True if the promised ballot changed while handling the current input, so it must be persisted. */
  promiseChanged: boolean;
  /** The slots marked as chosen since the last call to `extendChosenPrefix`. */
  freshlyChosen: Slot[];
  /** The target, the time and the first slot of the last catch-up request. */
  asked: { readonly of: NodeId; readonly at: Milliseconds; readonly from: LogIndex } | null;
  /** Snapshots that are being received. Several peers can send different ones at the same time. */
  incoming: IncomingPaxosSnapshot[];
  /** Snapshots that are being sent, by recipient. */
  readonly sending: Map<NodeId, OutgoingSnapshot<PaxosSnapshotMetadata>>;
  /** The index of the snapshot that the state machine is saving, or 0 if there is none. */
  savingSnapshot: LogIndex;

  readonly out: EffectBuffer;
}

/**
 * True if the node may promise, accept and propose. It must be a voter, and its disk id must match the one
 * recorded in the configuration. A node whose disk was replaced has lost its promises and can only learn
 * chosen values.
 */
export function mayVote({ id, storageId, rules, configuration }: LearnerState): boolean {
  return isVoter(configuration, id) && rules.isOwnDisk(storageId, configuration.storage[id]);
}

export function explainCannotVote({ id, storageId, configuration }: LearnerState): string {
  const known = configuration.storage[id];
  if (known === undefined || known === storageId) return `${id} is not a voter`;
  return `${id} has lost its promises: the configuration expects disk ${known}, but it has disk ${storageId}`;
}

export function listOtherMembers({ id, configuration: { voters, learners } }: LearnerState): NodeId[] {
  return [...voters, ...learners].filter((node) => node !== id);
}

/** Records a rejection and its reason in the trace. */
export function recordRejection({ out }: LearnerState, what: string, peer: NodeId, reason: string): void {
  out.transitions.push({ kind: 'refuse', what, peer, reason });
}

/**
 * Queues a message until pending writes are durable, so that a crash cannot lose a promise or acceptance that
 * was already reported.
 */
export function sendWhenDurable({ out }: LearnerState, message: PaxosMessage): void {
  out.sendAfterPersist.push(message);
}
