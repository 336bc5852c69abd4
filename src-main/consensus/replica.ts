/**
 * The interface between a consensus protocol and its host, the code that runs it: either a real node process
 * or the simulator.
 *
 * A replica is a pure state machine. It is created from its persisted rows and receives one input at a time.
 * Everything that the host must do is returned as data, and time and randomness are passed in. The interface
 * is the same for all protocols.
 */
import type { VoteLogComparison, ReasonCode } from './reasons.ts';

export type NodeId = string;
/** Fractional milliseconds on the node's own clock, which never goes backwards between two steps. */
export type Milliseconds = number;
/** A Raft term or a Paxos ballot. */
export type Term = number;
/** A 1-based position in the replicated log. 0 means "before the first entry". */
export type LogIndex = number;
/** Identifies a client operation within a run, in the form `client/number`, such as `c3/17`. */
export type OperationId = string;
export type PersistRequestId = number;
export type ReadId = string;
/**
 * A cumulative hash of all entries in a log prefix, as an integer below 2^53. Equal hashes mean equal
 * prefixes.
 */
export type ChainHash = number;

/**
 * One entry of the replicated log. For a command, `data` is text that is opaque to the protocol. For a
 * configuration entry, it is a `Configuration` as JSON.
 */
export interface Entry {
  readonly index: LogIndex;
  readonly term: Term;
  readonly kind: 'command' | 'no-op' | 'configuration';
  readonly data: string;
  /**
   * The client operation that proposed the entry, replicated with it. Absent for entries that the protocol
   * creates.
   */
  readonly id?: OperationId;
}

/**
 * A protocol message. `term` and `type` are outside the body so that traces and message filters can read them
 * for any protocol.
 */
export interface Message {
  readonly type: string;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: Term;
  readonly body: object;
}

/**
 * A record on a replica's disk. `space` acts as a table name, such as `log` or `meta`, and `key` is the
 * record's integer key within that table.
 */
export interface StorageRow {
  readonly space: string;
  readonly key: number;
  /** Plain JSON-like data. */
  readonly value: unknown;
}

/** A range of rows in one table (`space`): those with `from <= key <= to`. */
export interface StorageRowRange {
  readonly space: string;
  readonly from: number;
  readonly to: number;
}

export interface Proposal {
  readonly id: OperationId;
  readonly data: string;
}

/** Permanently identifies a disk. A disk that is replaced or wiped gets a new id. */
export type StorageId = string;

/**
 * The cluster membership. If `outgoing` is not empty, the configuration is joint, and every decision needs a
 * majority of both `voters` and `outgoing` (Raft §6; dissertation §4.3).
 */
export interface Configuration {
  readonly voters: readonly NodeId[];
  /** The voters of the old configuration. Empty unless the configuration is joint. */
  readonly outgoing: readonly NodeId[];
  /** Members that receive the log but do not count towards any quorum. */
  readonly learners: readonly NodeId[];
  /** Voters of the old configuration (`outgoing`) that become learners when joint consensus ends. */
  readonly learnersNext: readonly NodeId[];
  /** If true, the leader automatically leaves the joint configuration once it is committed. */
  readonly autoLeave: boolean;
  /**
   * The disk id of each member, used to detect a replaced or wiped disk. A member that is not listed may use
   * any disk.
   */
  readonly storage: Readonly<Record<NodeId, StorageId>>;
}

/**
 * One membership change. Adding a voter as a learner demotes it, and adding a learner as a voter promotes it.
 */
export type MembershipChange =
  | { readonly kind: 'add-voter'; readonly node: NodeId; readonly storage?: StorageId }
  | { readonly kind: 'add-learner'; readonly node: NodeId; readonly storage?: StorageId }
  | { readonly kind: 'remove'; readonly node: NodeId };

/**
 * How a read is made linearizable without a log entry: with a round of heartbeats that confirms the leader
 * (ReadIndex, Raft dissertation §6.4), or with a leader lease (§6.4.1).
 */
export type ReadMode = 'read-index' | 'lease';

export interface ReadRequest {
  readonly id: ReadId;
  readonly mode: ReadMode;
}

/** The metadata of a snapshot that covers all entries up to `index`. */
export interface SnapshotMetadata {
  readonly index: LogIndex;
  readonly term: Term;
  /** The cumulative hash of the log entries up to `index`. */
  readonly hash: ChainHash;
  readonly configuration: Configuration;
}

/**
 * A request from the replica to the state machine. Requests are executed in order, and each response is
 * passed back to the replica as an input of kind `machine`.
 */
export type StateMachineRequest =
  /** Saves a durable image of the current state, which corresponds to `index`. */
  | {
      readonly kind: 'save-snapshot';
      readonly index: LogIndex;
      /** The older images that are being sent to other nodes, and must not be deleted. */
      readonly sending?: readonly LogIndex[];
    }
  /** Reads at most `bytesMax` bytes of the snapshot image at `index`. */
  | {
      readonly kind: 'read-chunk';
      readonly index: LogIndex;
      readonly offset: number;
      readonly bytesMax: number;
      /** The node that the chunk is for. It is echoed in the response. */
      readonly peer: NodeId;
    }
  /** Durably stores a snapshot image received from another node, without changing the current state. */
  | { readonly kind: 'keep-snapshot'; readonly index: LogIndex; readonly parts: readonly Uint8Array[] }
  /**
   * Replaces the state with the image at `index`. This runs after all writes requested so far and before any
   * later entry is applied.
   */
  | { readonly kind: 'restore-snapshot'; readonly index: LogIndex };

export type StateMachineResponse =
  | { readonly kind: 'snapshot-saved'; readonly index: LogIndex; readonly bytes: number }
  | {
      readonly kind: 'chunk';
      readonly index: LogIndex;
      readonly offset: number;
      readonly peer: NodeId;
      readonly data: Uint8Array;
      /** The size of the whole image in bytes. */
      readonly total: number;
    }
  /** The requested image no longer exists. */
  | { readonly kind: 'chunk-gone'; readonly index: LogIndex; readonly peer: NodeId }
  | { readonly kind: 'snapshot-kept'; readonly index: LogIndex }
  /** The image was not stored because it is corrupt or has an unknown format. */
  | { readonly kind: 'snapshot-refused'; readonly index: LogIndex; readonly reason: string }
  | { readonly kind: 'snapshot-restored'; readonly index: LogIndex };

export type ReplicaInput =
  | { readonly kind: 'timeout' }
  | { readonly kind: 'receive'; readonly message: Message }
  /** All client proposals that arrived since the previous `propose` input, in order of arrival. */
  | { readonly kind: 'propose'; readonly proposals: readonly Proposal[] }
  /** All client reads that arrived since the previous `read` input, except reads that go through the log. */
  | { readonly kind: 'read'; readonly reads: readonly ReadRequest[] }
  | { readonly kind: 'persisted'; readonly id: PersistRequestId }
  /** The state machine has applied all entries up to and including `index`. */
  | { readonly kind: 'applied'; readonly index: LogIndex }
  | { readonly kind: 'machine'; readonly answer: StateMachineResponse }
  /** The number of connected peers. Only a replica that sets `peerPollAt` receives it. */
  | { readonly kind: 'peers'; readonly count: number }
  | { readonly kind: 'operator'; readonly command: OperatorInput };

/**
 * An administrative command for a replica. If the replica rejects it, it reports a `refuse` transition whose
 * `what` field is the command's kind.
 */
export type OperatorInput =
  /** Starts an election immediately. */
  | { readonly kind: 'campaign' }
  | { readonly kind: 'transfer-leadership'; readonly to: NodeId }
  | {
      readonly kind: 'change-membership';
      readonly changes: readonly MembershipChange[];
      /**
       * - `auto`: a single-server change if possible, otherwise the same as `joint`.
       * - `simple`: a single-server change only.
       * - `joint`: a joint configuration that the leader leaves automatically.
       * - `joint-explicit`: a joint configuration that lasts until `leave-joint`.
       */
      readonly transition: 'auto' | 'simple' | 'joint' | 'joint-explicit';
    }
  | { readonly kind: 'leave-joint' }
  /** Saves a snapshot and compacts the log. */
  | { readonly kind: 'snapshot' }
  /** Makes a follower forget its leader, so that it can vote for another candidate immediately. */
  | { readonly kind: 'forget-leader' }
  /** Makes a leader append entries that have no command, to build given logs. */
  | { readonly kind: 'append-no-ops'; readonly count: number }
  /** Makes the node the only voter of a new cluster, in a term that no member has used. */
  | { readonly kind: 'force-new-cluster'; readonly term: Term }
  /** Changes protocol options at runtime. Omitted options keep their values. */
  | { readonly kind: 'set-options'; readonly options: object };

export interface PersistRequest {
  readonly id: PersistRequestId;
  /** Deletes are executed before puts. */
  readonly deletes: readonly StorageRowRange[];
  readonly puts: readonly StorageRow[];
  /** The consecutive syncs that the imitated system needs for this write, if it needs more than one. */
  readonly syncs?: number;
}

/** The replica's reply to a proposal or read that did not, or might not, complete on this node. */
export type ReplicaReply =
  | {
      readonly kind: 'redirect';
      readonly id: OperationId;
      readonly leader: NodeId | undefined;
      readonly reason: string;
      readonly reasonCode?: ReasonCode;
    }
  /**
   * The request was definitely not accepted, for a reason other than leadership. The client should retry
   * later.
   */
  | { readonly kind: 'refused'; readonly id: OperationId; readonly reason: string }
  /** The protocol or its options do not allow the read's mode on any node, so a retry cannot succeed. */
  | {
      readonly kind: 'unsupported';
      readonly id: OperationId;
      readonly leader: NodeId | undefined;
      readonly reason: string;
    }
  /**
   * The entry was appended, but the node lost leadership before it committed. It may still commit or be
   * discarded.
   */
  | { readonly kind: 'uncertain'; readonly id: OperationId; readonly reason: string };

export interface ReplicaEffects {
  /**
   * An atomic, durable write. The caller must execute writes in id order and confirm each one to the replica
   * with a `persisted` input.
   */
  readonly persist?: PersistRequest;
  /** Messages that may be sent before the write is durable. */
  readonly send: readonly Message[];
  /**
   * Messages that may be sent only after all outstanding disk writes are durable, including writes requested
   * by earlier steps.
   */
  readonly sendAfterPersist: readonly Message[];
  /**
   * Newly committed entries that are durable on this node, in index order. An entry is never returned twice,
   * unless the node restarts.
   */
  readonly apply: readonly Entry[];
  /** The cumulative hash of the log up to the last entry of `apply`, or 0 if `apply` is empty. */
  readonly applyHash: ChainHash;
  /** Reads that may be served from the state machine once it has applied `atIndex`. */
  readonly reads: readonly { readonly id: ReadId; readonly atIndex: LogIndex }[];
  readonly machine: readonly StateMachineRequest[];
  readonly replies: readonly ReplicaReply[];
  /** The state changes and their reasons, in order, for the trace. */
  readonly transitions: readonly ReplicaTransition[];
}

export interface Replica {
  /**
   * The time at which the caller must pass a `timeout` input to the replica. Undefined if no timer is armed.
   */
  readonly deadline: Milliseconds | undefined;
  /** The name of the armed timer. Set by protocols that do not report each timer in a `timer` transition. */
  readonly timer?: string;
  /**
   * Set while a pending disk write blocks the replica. The timer stops at this time until the write completes, so
   * the caller must ignore a later `deadline`.
   */
  readonly timerStopsAt?: Milliseconds | undefined;
  /** When the replica wants its next `peers` input. */
  readonly peerPollAt?: Milliseconds | undefined;
  step(input: ReplicaInput, now: Milliseconds): ReplicaEffects;
}

/**
 * A replica's role. A pre-candidate checks that it could win before it enters a new term. A learner has no
 * vote. In basic Paxos, which has no leader, every voter is a proposer.
 */
export type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader' | 'learner' | 'proposer';

/**
 * How a leader replicates to a follower:
 *
 * - `probe`: one message at a time, until it finds the last entry that both logs share.
 * - `replicate`: many messages in flight.
 * - `snapshot`: with a snapshot, because the entries that the follower needs were compacted.
 */
export type FollowerProgressState = 'probe' | 'replicate' | 'snapshot';

/** A state change inside a replica. Every rejection and role change includes a human-readable reason. */
export type ReplicaTransition =
  | {
      readonly kind: 'role';
      readonly from: Role;
      readonly to: Role;
      readonly term: Term;
      readonly reason: string;
      readonly reasonCode?: ReasonCode;
    }
  | { readonly kind: 'term'; readonly from: Term; readonly to: Term; readonly reason: string }
  | {
      readonly kind: 'vote';
      readonly term: Term;
      readonly candidate: NodeId;
      readonly reason: string;
      readonly reasonCode?: ReasonCode;
      /** The slot that the promise applies to. If absent, the promise covers the whole log. */
      readonly slot?: LogIndex;
    }
  /**
   * The progress of a single-slot ballot, as reported by its proposer (Paxos Made Simple §2.2).
   *
   * - `begun`: the proposer has requested promises.
   * - `proposed`: a quorum has promised, and `reason` explains the choice of value.
   * - `chosen`: a quorum has accepted the value.
   * - `outbid`: the higher ballot `by` preempted it, and the proposer retries after `pauseMs`.
   * - `ended`: the ballot is no longer needed.
   */
  | {
      readonly kind: 'ballot';
      readonly stage: 'begun' | 'proposed' | 'chosen' | 'outbid' | 'ended';
      readonly slot: LogIndex;
      readonly ballot: Term;
      readonly reason: string;
      readonly reasonCode?: ReasonCode;
      readonly by?: Term;
      readonly pauseMs?: Milliseconds;
    }
  | { readonly kind: 'leader'; readonly term: Term; readonly leader: NodeId | null }
  /**
   * A candidate counted a vote. For a pre-candidate, `term` is the term that it would enter. In a joint
   * configuration, `votes` and `needed` refer to whichever voter set (old or new) is further from a majority.
   */
  | {
      readonly kind: 'tally';
      readonly term: Term;
      readonly pre?: true;
      readonly voter: NodeId;
      readonly granted: boolean;
      readonly votes: number;
      readonly needed: number;
    }
  /**
   * Entries `first..last`, all from one term, were appended. `hash` is the cumulative hash of the log up to
   * `last`.
   */
  | {
      readonly kind: 'append';
      readonly first: LogIndex;
      readonly last: LogIndex;
      readonly term: Term;
      readonly hash: ChainHash;
      /** The operation id and command text of each entry. Set only on the node that created the entries. */
      readonly entries?: readonly { readonly id?: OperationId; readonly data: string }[];
    }
  /**
   * The values of slots `first..last`, first proposed in ballot `term`, were accepted in `ballot`. The slots
   * can be anywhere in the log (Paxos Made Simple §2.2).
   */
  | {
      readonly kind: 'accept';
      readonly first: LogIndex;
      readonly last: LogIndex;
      readonly term: Term;
      readonly ballot: Term;
      /**
       * The operation id and command text of each slot. Set only on the node that first proposed the values.
       */
      readonly entries?: readonly { readonly id?: OperationId; readonly data: string }[];
    }
  /**
   * The node learned that the values of slots `first..last` are chosen (Paxos Made Simple §2.3). It reports
   * this when it catches up from `peer`, or when an earlier slot is still undecided. The values were first
   * proposed in ballot `term` and are stored with the ballot number `ballot`. Learning a value does not count
   * as accepting it.
   */
  | {
      readonly kind: 'choose';
      readonly first: LogIndex;
      readonly last: LogIndex;
      readonly term: Term;
      readonly ballot: Term;
      readonly peer?: NodeId;
      /** Set if the node had no values for the slots and wrote these itself, which only a faulty node does. */
      readonly entries?: readonly { readonly id?: OperationId; readonly data: string }[];
    }
  /** The log's last entries `first..last` were removed. A correct node removes only those that conflict with the leader's. */
  | { readonly kind: 'truncate'; readonly first: LogIndex; readonly last: LogIndex; readonly reason: string }
  /** The commit index advanced. `hash` is the cumulative hash of the log up to `to`. */
  | { readonly kind: 'commit'; readonly from: LogIndex; readonly to: LogIndex; readonly hash: ChainHash }
  /**
   * A leader's view of one follower. It is reported for every follower after an election, and again whenever
   * a reply changes it.
   */
  | {
      readonly kind: 'progress';
      readonly peer: NodeId;
      readonly match: LogIndex;
      readonly next: LogIndex;
      readonly state: FollowerProgressState;
      /** The number of messages with entries that are in flight. */
      readonly inFlight: number;
    }
  /**
   * A cluster configuration reached a new `stage`. `index` is the log entry that holds it, or 0 for the
   * initial configuration.
   *
   * - `adopted`: it was appended and is active from now on (Raft §6).
   * - `committed`: its entry was committed.
   * - `rolled-back`: a later configuration entry was removed, so this one is active again.
   * - `restored`: it was read from disk or from a snapshot.
   */
  | {
      readonly kind: 'configuration';
      readonly stage: 'adopted' | 'committed' | 'rolled-back' | 'restored';
      readonly index: LogIndex;
      readonly configuration: Configuration;
      /** Set on `adopted` if an operator forced a new cluster. It continues the log from entry `index - 1`. */
      readonly forced?: true;
    }
  /**
   * A leader gained or lost its lease. `forMs` is the remaining duration on the leader's clock, unless the
   * lease is renewed.
   */
  | { readonly kind: 'lease'; readonly held: boolean; readonly forMs: Milliseconds; readonly reason: string }
  /**
   * The progress of a batch of reads. At stage `asked`, the reads are waiting for the heartbeat round
   * numbered `round` (0 if they need none). At stage `confirmed`, they may be served once `atIndex` is
   * applied. Rejected reads are reported with a `refuse` transition and a reply instead.
   */
  | {
      readonly kind: 'reads';
      readonly stage: 'asked' | 'confirmed';
      readonly mode: ReadMode;
      readonly ids: readonly ReadId[];
      readonly atIndex: LogIndex;
      readonly round: number;
    }
  | {
      readonly kind: 'transfer';
      readonly stage: 'started' | 'timeout-now' | 'ended';
      readonly to: NodeId;
      readonly reason: string;
    }
  /**
   * The progress of a snapshot.
   *
   * - `saved`: this replica saved its own snapshot.
   * - `sending`, `sent`: the transfer to `peer` started or completed.
   * - `receiving`: `bytes` of `total` have arrived from `peer`.
   * - `installed`: the local log now starts after the snapshot.
   * - `abandoned`: the transfer was cancelled for `reason`.
   */
  | {
      readonly kind: 'snapshot';
      readonly stage: 'saved' | 'sending' | 'sent' | 'receiving' | 'installed' | 'abandoned';
      readonly index: LogIndex;
      readonly term: Term;
      /** The cumulative hash of the log entries up to `index`. */
      readonly hash: ChainHash;
      readonly peer?: NodeId;
      readonly bytes?: number;
      readonly total?: number;
      readonly reason?: string;
      /**
       * Set if the slots after the installed snapshot were kept, as in Paxos, where an acceptor must never
       * forget an acceptance.
       */
      readonly keepsBehind?: true;
    }
  /** Entries up to `to`, whose term is `term`, were removed from the log because a snapshot covers them. */
  | { readonly kind: 'compact'; readonly to: LogIndex; readonly term: Term }
  /**
   * A timer was armed. The election timer is reported when the node starts an election, grants a vote or
   * becomes a follower again. The heartbeat timer is reported when the node becomes leader. These cases are
   * not reported: resets caused by a leader's message, individual heartbeats, and the first timer after
   * startup. The replica's `deadline` is accurate in every case, and the host records resets from it.
   */
  | {
      readonly kind: 'timer';
      /** The protocol's name for the timer, such as `election` or `heartbeat`. */
      readonly timer: string;
      readonly deadline: Milliseconds;
      /** The chosen timeout in milliseconds. */
      readonly timeoutMs: Milliseconds;
    }
  /** The replica's group is idle, so the replica stopped its timer (quiescence). */
  | { readonly kind: 'sleep'; readonly reason: string }
  /** A sleeping replica restarted its timer. `silent` is the member whose node heartbeats stopped, if that is why. */
  | { readonly kind: 'wake'; readonly reason: string; readonly silent?: NodeId }
  /**
   * A message or proposal was rejected. If this replica rejected a message, `peer` is its sender. If another
   * node rejected this replica's message, `peer` is that node. For a client proposal, `peer` is this replica.
   */
  | {
      readonly kind: 'refuse';
      readonly what: string;
      readonly peer: NodeId;
      readonly reason: string;
      readonly reasonCode?: ReasonCode;
      readonly logs?: VoteLogComparison;
    };
