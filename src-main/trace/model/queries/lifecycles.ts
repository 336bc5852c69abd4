/** The results of the queries that follow one log entry or one client operation through the cluster. */
import type { LogIndex, NodeId, OperationId, Term } from '../../../consensus/replica.ts';
import type { EventId, MessageId, Nanoseconds, SourceId } from '../events.ts';
import type { Fate, WriteFates } from '../fates/write-fate.ts';
import type { MessageRow, OperationRow } from './rows.ts';
import type { WritePath } from '../writes/write-path.ts';

/**
 * A stage in the life of an entry, a Paxos value or an operation.
 *
 * An entry is `created` by the leader, `appended` by a follower, or `found` on disk at startup. It becomes
 * `durable`, is `acknowledged` to the leader, and is `committed` and `applied` on each node, or `restored` as
 * part of a snapshot. It can be `truncated` after a conflict, `compacted` into a snapshot, or `lost` in a
 * crash before it is durable.
 *
 * A Paxos value is `created` by its first proposer, `adopted` by a proposer in a later ballot, `appended` by
 * an acceptor, and `taught` to a node that learns from a peer that it was chosen.
 *
 * An operation is `invoked` by its client, `requested` at a node, `read` (if it bypasses the log), `answered`
 * by a node, and `completed` at its client.
 */
export type LifecycleStage =
  | 'created'
  | 'adopted'
  | 'appended'
  | 'taught'
  | 'found'
  | 'durable'
  | 'acknowledged'
  | 'committed'
  | 'applied'
  | 'restored'
  | 'truncated'
  | 'compacted'
  | 'lost'
  | 'invoked'
  | 'requested'
  | 'read'
  | 'answered'
  | 'completed';

export interface LifecycleStep {
  /** The node, or `load` for a client. */
  where: SourceId;
  stage: LifecycleStage;
  atNs: Nanoseconds;
  event: EventId;
  /**
   * The message that caused this stage or that announces it to other nodes. In the latter case, the message
   * id equals `event`.
   */
  message: MessageId | null;
  /** The outcome of a reply or completion, such as `ok`, `refused` or `unknown`. Null for other stages. */
  outcome: string | null;
  /** The ballot in which the value was proposed, accepted or learned. Paxos only. */
  ballot?: Term;
  /**
   * Set if applying the entry had no effect, because the client's session had already applied the operation.
   */
  isRepeated?: true;
  /** A one-sentence description of this stage. */
  text: string;
}

/** An expected stage of an entry or operation that never happened, with the reason if the trace shows one. */
export interface MissingLifecycleStep {
  /** The node that did not reach the stage, or null if no node reached it. */
  node: NodeId | null;
  text: string;
}

export interface EntryLifecycle {
  index: LogIndex;
  term: Term;
  /** The terms of other entries that any node ever held at this index. */
  otherTerms: Term[];
  /** The entry's command, such as `put lamp on`, or null if unknown. */
  command: string | null;
  operation: OperationId | null;
  /** What had become of the entry by the end of the trace. */
  fate: Fate;
  committedNs: Nanoseconds | null;
  /** The entry's stages, in time order. */
  moments: LifecycleStep[];
  /** The messages that carried the entry, in the order in which they were sent. */
  messages: MessageRow[];
  /** The replies in which followers acknowledged the entry. */
  replies: MessageRow[];
  missing: MissingLifecycleStep[];
}

export interface OperationLifecycle extends WritePath {
  operation: OperationRow & { expected: string | null; attempts: number | null };
  /** The fate of the write at the end of the trace, or what the read missed. */
  fates: WriteFates;
  /** The operation's stages, in time order. The stages of its entries are in `entries`. */
  moments: LifecycleStep[];
  /**
   * The log entries for this operation: none for most reads, and several if a retry reached a different
   * leader.
   */
  entries: EntryLifecycle[];
  missing: MissingLifecycleStep[];
}
