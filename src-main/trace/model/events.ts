/**
 * Defines every event that a process can record in a trace. The recorder, the reader, the checks and the UI
 * all share these definitions. This module does no I/O.
 *
 * An event is identified by `source/incarnation/seq`. The source is a node (`n1`…), `lab` (the supervisor) or
 * `load` (the process that hosts the clients). The incarnation counts the starts of that process, and `seq`
 * counts from 1 without gaps in each incarnation.
 */
import type { ReasonCode } from '../../consensus/reasons.ts';
import type { SameTermEntryRange } from '../../consensus/status.ts';
import type {
  ChainHash,
  Configuration,
  LogIndex,
  NodeId,
  OperationId,
  PersistRequestId,
  ReadMode,
  StorageId,
  Term,
  ReplicaTransition,
} from '../../consensus/replica.ts';
import type { LoggedWarnings } from './logged-warnings.ts';
import type { SourceLine } from './source-lines.ts';
import type { Zones } from './zones.ts';
import type { OutsideRequest } from './outside-request.ts';

/**
 * An id of the form `source/incarnation/seq`, such as `n3/2/1043`. The id of a `send` event is also the
 * message id.
 */
export type EventId = string;
/** Nanoseconds since the start of the run without the time that the machine slept; an integer below 2^53. */
export type Nanoseconds = number;
/** The process that recorded an event: a node, `lab` or `load`. */
export type SourceId = string;
export type MessageId = EventId;
export type FaultId = string;

export interface EventHeader {
  readonly source: SourceId;
  readonly incarnation: number;
  readonly seq: number;
  readonly atNs: Nanoseconds;
  /**
   * The number of the replica step (the handling of one input) that produced this event, counted from the
   * start of the process. It is 0 for events outside any step.
   */
  readonly step: number;
  /**
   * The event that caused this one, such as a `send`, a timer firing, a client operation or an operator
   * command.
   */
  readonly cause?: EventId;
}

/**
 * A state change of a replica, in the form in which it is recorded. Timer deadlines are converted from the
 * node's clock to the run's clock.
 */
type RecordedTransition =
  | Exclude<ReplicaTransition, { kind: 'timer' | 'role' }>
  | (Extract<ReplicaTransition, { kind: 'role' }> & {
      /** For a leader in server logs, the term of its last entry when it was elected, if a line gives it. */
      readonly lastLogTerm?: Term;
    })
  | {
      readonly kind: 'timer-armed';
      readonly timer: string;
      readonly deadlineNs: Nanoseconds;
      readonly timeoutMs: number;
      /** With `blockingDisk`, when the timer stops until the node's next `persist-completed`. */
      readonly stopsAtNs?: Nanoseconds;
      /**
       * Set for a node's first timer, and for a reset by a message from the leader. A trace without such events
       * does not record these resets.
       */
      readonly routine?: boolean;
    };

/** The categories of warnings that are recognized in the logs of external servers. */
export type ServerWarningKind =
  /** A write or fsync was slow. */
  | 'slow-disk'
  /** A request was slow to apply. */
  | 'slow-apply'
  /** A heartbeat was sent late. */
  | 'slow-heartbeat'
  /** A read was slow. */
  | 'slow-read'
  /** The database was defragmented. */
  | 'defragmentation'
  /** Messages to `peer` were dropped, because a buffer was full. */
  | 'full-buffer'
  /** Clocks differ, or one jumped. */
  | 'clock'
  /** Writes are refused for lack of space. */
  | 'quota'
  /** The space alarm was disarmed, so writes are accepted again. */
  | 'quota-cleared'
  /** A write failed because the disk is full. */
  | 'no-space'
  /** A write failed with an I/O error. */
  | 'disk-error'
  /** The kernel or the runtime ended the node for lack of memory. */
  | 'out-of-memory'
  /** The process logged an error that ends it. The same line may also be a warning that names the cause. */
  | 'fatal'
  /** The node's own work, such as a turn of its Raft loop, was late. */
  | 'slow-processing'
  /** A CockroachDB node could not renew its liveness record. */
  | 'liveness-failed'
  /** A connection to `peer` timed out or had no route: the path or the whole machine failed. */
  | 'peer-timeout'
  /** `peer` refused a connection: its machine was up, and its process was not. */
  | 'peer-refused'
  /** A leader had no reply from `peer` for `worstNs`, and no connection error. */
  | 'peer-silent'
  /** The name of `peer` could not be resolved. */
  | 'peer-unresolved'
  /** A leader received a higher term from `peer`, in a message that does not come from a leader. */
  | 'higher-term'
  /** A peer belongs to another cluster. */
  | 'cluster-mismatch'
  /** TLS failed between two nodes. */
  | 'certificate'
  /** A connection failed because of a certificate. The other end may be a client. */
  | 'rejected-certificate'
  /** Gossip with `remote` failed, because one end has no key or another one. The other end may be a client agent. */
  | 'gossip-key'
  /** The node dialled `peer` at a loopback address in vain, although other nodes have addresses on a network. */
  | 'loopback-peer'
  /** The nodes disagree about who belongs to the cluster, or the node is not a voter. */
  | 'membership'
  /** A snapshot could not be sent to `peer`, or be installed on the node itself. */
  | 'snapshot-failed'
  /** The disk is almost full, and no write has failed yet. */
  | 'low-space'
  /** The node is running out of file descriptors. */
  | 'file-limit'
  /** The node cannot read its own WAL, snapshot or database. */
  | 'damaged-data'
  /** The node started without data, although its cluster knows it as a member that has run before. */
  | 'missing-data'
  /** The node's data differs from that of `peer`. Either may be the damaged one. */
  | 'data-mismatch'
  /** The leader found that `peer` has a higher revision than its own. */
  | 'follower-ahead'
  /** The nodes have different data, and `peer` may have the only complete copy. Only migrated traces have this kind. */
  | 'diverged-data'
  /** The node is one of a majority that started again with empty data folders. */
  | 'empty-restart'
  /** etcd refuses all writes, because the data of a node is damaged. */
  | 'corruption-alarm'
  /** The fatal error of the same line came before the node had finished starting. */
  | 'failed-start'
  /** The node could not start, because its port was in use. */
  | 'port-in-use'
  /** The machine does not have the address that the configuration or the member list gives. */
  | 'address-changed'
  /** The node advertises another address than the member list has for it. */
  | 'unlisted-address'
  /** The node is not in its own Raft configuration, so it starts no election. */
  | 'unlisted-server'
  /** The node itself was removed from the cluster. */
  | 'removed-member'
  /** A peer was removed from the cluster. */
  | 'peer-removed'
  /** The node started a new cluster, as the only node. */
  | 'own-cluster'
  /** The node restarted with another cluster ID, which some of its peers reject. */
  | 'changed-cluster'
  /** The node was started with `--force-new-cluster`, which removes all other members. */
  | 'forced-cluster'
  /** The node cannot work with its peers, because their versions differ. */
  | 'version-mismatch'
  /** The node runs, but still waits for the cluster before it serves clients. */
  | 'not-joined'
  /** A Vault node was sealed without a shutdown, or failed to unseal. */
  | 'sealed'
  /** A Vault node restarted, and was not unsealed promptly. */
  | 'not-unsealed'
  /** A request failed because the node knew no leader. This is a consequence, never a cause. */
  | 'no-leader';

/**
 * How an event of another system was obtained. `wire`: the lab saw it between the members. `log`: it was
 * parsed from the source's own log. `derived`: it was inferred from other events or from the protocol's rules.
 */
export type EventSourceKind = 'wire' | 'log' | 'derived';

/** The ways in which a user's program can break the protocol between itself and the lab. */
export type ProgramMistake =
  | 'not-json'
  | 'joined'
  | 'not-a-message'
  | 'no-newline'
  | 'too-long'
  | 'unknown-receiver'
  | 'wrong-reply'
  | 'not-reading'
  | 'flood'
  | 'exited';

export type ExitReason = 'killed' | 'stopped' | 'failed' | 'crashed';

/**
 * Process lifecycle events, recorded by the supervisor. `node` is the affected process: a node, `load` or
 * `recorder`.
 */
type ProcessEvent =
  | {
      readonly kind: 'process-spawned';
      readonly node: SourceId;
      readonly pid: number;
      readonly port?: number;
      readonly of: number;
    }
  | { readonly kind: 'process-ready'; readonly node: SourceId; readonly of: number }
  /**
   * A process exited. `of` is its incarnation number (1 for its first start, 2 after a restart and so on),
   * and `error` is its last error message, if any.
   */
  | {
      readonly kind: 'process-exited';
      readonly node: SourceId;
      readonly of: number;
      readonly reason: ExitReason;
      readonly code: number | null;
      readonly signal: string | null;
      readonly error?: string;
      /**
       * Lists what server logs leave unknown. `reason`: the process may also have been stopped. `time`: only
       * its restart was noticed, so it exited at some earlier time. `delay`: its log ends with an undated
       * fatal error or during a shutdown, so it exited at some later time.
       */
      readonly untold?: readonly ('reason' | 'time' | 'delay')[];
      /** How long before its exit a server logged that it was shutting down. */
      readonly shutdownNs?: Nanoseconds;
    }
  | { readonly kind: 'process-paused'; readonly node: SourceId }
  | { readonly kind: 'process-resumed'; readonly node: SourceId };

type OperatorEvent =
  /**
   * A command was issued. `origin` is `window` (the UI), `console`, `scenario` or `cli`. `command` is a
   * `RecordedCommand` if the supervisor recorded the event, or the `OperatorInput` if a node did. In an
   * external trace it may be anything, so parse it with `parseRecordedCommand`.
   */
  | {
      readonly kind: 'operator';
      readonly command: object;
      readonly origin: string;
      readonly refused?: string;
      /** The code of the rejection. Absent if the command failed for another reason, and in older traces. */
      readonly refusedCode?: string;
    }
  | {
      readonly kind: 'fault-started';
      readonly fault: FaultId;
      readonly type: string;
      readonly targets: readonly string[];
      readonly parameters: object;
      /**
       * The nodes that will confirm the fault with a `fault-applied` event. On each of these nodes, the fault
       * takes effect at the time of that event. On all other nodes, it takes effect immediately. Absent in
       * simulated runs.
       */
      readonly confirmedBy?: readonly NodeId[];
    }
  | { readonly kind: 'fault-ended'; readonly fault: FaultId }
  /** Recorded by a node when a fault starts or stops affecting it or its inbound links. */
  | { readonly kind: 'fault-applied'; readonly fault: FaultId }
  | { readonly kind: 'fault-lifted'; readonly fault: FaultId };

/**
 * A node in `term` removed the entries `first..last`, or chose no-ops for those slots, just before its event `seq`.
 * An event cannot be inserted for it, because that would change the ids of all later events.
 */
export interface UnrecordedChange extends Pick<EventHeader, 'atNs' | 'seq'> {
  readonly kind: 'truncate' | 'choose';
  readonly first: LogIndex;
  readonly last: LogIndex;
  readonly term: Term;
}

type NodeEvent =
  /**
   * The first event that a node records after it starts or restarts. It contains the state that the node
   * loaded from disk.
   */
  | {
      readonly kind: 'node-started';
      readonly pid: number;
      readonly term: Term;
      readonly votedFor: NodeId | null;
      readonly lastIndex: LogIndex;
      readonly applied: LogIndex;
      /** The hash of the whole log up to the `applied` index. */
      readonly hash?: ChainHash;
      /** The loaded log as ranges of entries with the same term, in index order. */
      readonly log: readonly SameTermEntryRange[];
      /** The snapshot that precedes the log, if there is one. */
      readonly snapshot?: { readonly index: LogIndex; readonly term: Term; readonly hash: ChainHash };
      /** The active configuration at startup. */
      readonly configuration?: Configuration;
      /** The id stored on the node's disk. */
      readonly storageId?: StorageId;
      /** Set if the node acts as a voter, although the configuration lists another disk for it. */
      readonly ignoresDiskId?: boolean;
      /**
       * Lists the information that an imported trace does not record. The corresponding fields hold 0 as a
       * placeholder. `disk` means that nothing about the loaded state is known. `log` means that later
       * appends and commits are not recorded.
       */
      readonly untold?: readonly ('pid' | 'applied' | 'disk' | 'log')[];
      /** The changes to its log for which this process recorded no event. Only converted traces have them. */
      readonly unrecorded?: readonly UnrecordedChange[];
    }
  | { readonly kind: 'node-stopped'; readonly reason: string }
  | { readonly kind: 'timer-fired'; readonly timer: string; readonly lateNs: Nanoseconds }
  | {
      readonly kind: 'send';
      readonly to: NodeId;
      readonly type: string;
      readonly term: Term;
      readonly bytes: number;
      readonly body: object;
    }
  | { readonly kind: 'arrive'; readonly message: MessageId; readonly from: NodeId; readonly type: string }
  | {
      readonly kind: 'deliver';
      readonly message: MessageId;
      readonly from: NodeId;
      readonly type: string;
      readonly term: Term;
    }
  /**
   * A fault is holding a copy of this message at the receiver until it is released. `fault` is the id of that
   * fault.
   */
  | {
      readonly kind: 'hold';
      readonly message: MessageId;
      readonly from: NodeId;
      readonly type: string;
      readonly term: Term;
      readonly fault: FaultId;
    }
  /**
   * A held message was released, and a `deliver` or `drop` event follows. `twice` means that it is delivered
   * and a copy stays held.
   */
  | { readonly kind: 'release'; readonly message: MessageId; readonly how: 'deliver' | 'drop' | 'twice' }
  /** A copy of a message will never be delivered. Recorded by the node that dropped it. */
  | { readonly kind: 'drop'; readonly message: MessageId; readonly reason: string }
  | { readonly kind: 'persist-begun'; readonly ids: readonly PersistRequestId[]; readonly rows: number }
  | {
      readonly kind: 'persist-completed';
      readonly ids: readonly PersistRequestId[];
      readonly tookNs: Nanoseconds;
      readonly lastIndex: LogIndex;
      readonly term: Term;
      readonly votedFor: NodeId | null;
      /**
       * Lists the fields that are unknown, because the trace was imported and the disk write was only
       * inferred from its effects.
       */
      readonly untold?: readonly 'tookNs'[];
    }
  /**
   * The node applied the log entries `from` to `to`. `hash` is the hash of the whole log up to `to`.
   * `skipped` lists the entries that had no effect because their client session had already applied the same
   * operation (Ongaro's dissertation §6.3).
   */
  | {
      readonly kind: 'apply';
      readonly from: LogIndex;
      readonly to: LogIndex;
      readonly hash: ChainHash;
      readonly skipped?: readonly LogIndex[];
    }
  /**
   * The contents of entries whose `append` event has none, because they had not left their node at that time.
   * Recorded only for other systems, when a message first carries the entries.
   */
  | {
      readonly kind: 'revealed';
      readonly first: LogIndex;
      readonly last: LogIndex;
      readonly term: Term;
      readonly entries: readonly { readonly id?: OperationId; readonly data: string }[];
    }
  /**
   * A request of a client other than the lab's, recorded when a message first carries its entry. A change that has
   * no visible entry, such as a snapshot restore, has no `index` and `term`.
   */
  | ({ readonly kind: 'outside-request'; readonly index?: LogIndex; readonly term?: Term } & OutsideRequest)
  /** The state machine was restored from a snapshot. */
  | { readonly kind: 'restore'; readonly index: LogIndex; readonly bytes: number }
  /**
   * A client request reached this node. `read` is the read mode, and is absent if the request goes through
   * the log.
   */
  | { readonly kind: 'request'; readonly operation: OperationId; readonly read?: ReadMode | 'stale' }
  /** This node replied to a client. */
  | {
      readonly kind: 'answer';
      readonly operation: OperationId;
      readonly outcome: string;
      /**
       * The index at which the operation was applied or, for a read, the applied index at which it was
       * served.
       */
      readonly index?: LogIndex;
      readonly reason?: string;
      readonly reasonCode?: ReasonCode;
      /** The read mode. Absent if the operation went through the log. */
      readonly read?: ReadMode | 'stale';
      /** The node of a user's program that wrote the reply. The event belongs to the node that the client asked. */
      readonly by?: NodeId;
      /** The error code in the reply of a user's program. */
      readonly code?: number;
    }
  /** A connection to a peer went up or down. `inbound` marks the connection that the peer opened. */
  | {
      readonly kind: 'link';
      readonly peer: NodeId;
      readonly state: 'up' | 'down';
      readonly reason: string;
      readonly inbound?: true;
    }
  /**
   * An external server logged a warning `times` times within `forNs`. A burst of warnings becomes one event,
   * recorded at its first line. `worstNs` is the longest duration that the warnings mention.
   */
  | {
      readonly kind: 'complaint';
      readonly about: ServerWarningKind;
      readonly times: number;
      readonly forNs: Nanoseconds;
      readonly worstNs?: Nanoseconds;
      /** How long before this event the last warning was logged: `-forNs`, unless the event follows the burst. */
      readonly agoNs: Nanoseconds;
      /**
       * The length of the interval that ends with the last warning and covers them all. A duration is logged
       * when it ends, so the interval can begin before the first line.
       */
      readonly coversNs: Nanoseconds;
      /** The member that the warnings are about, if that is not the node that logged them. */
      readonly peer?: NodeId;
      /** For `peer-timeout`: there was no route to the peer. Unlike a timeout, a paused process cannot cause this. */
      readonly noRoute?: boolean;
      /** For `snapshot-failed`: the node was receiving the snapshot. Otherwise it was sending it, to `peer` if known. */
      readonly isReceiver?: boolean;
      /** For `snapshot-failed`: the receiver could not store or restore the snapshot, or did not know a type in it. */
      readonly restore?: 'failed' | 'unknown-type';
      /** For a TLS error: when the certificate expired, in milliseconds since 1970, if the line says so. */
      readonly expiredAtMs?: number;
      /** For `gossip-key`: the host at the other end. */
      readonly remote?: string;
      /** For `gossip-key`: the end that has no key, if the line says so. */
      readonly keyless?: 'self' | 'remote';
      /** Set if a line of the burst also reports the end of the process or of a leadership. */
      readonly ends?: 'process' | 'leadership';
      /** The error of the first warning, as the node worded it. */
      readonly error?: string;
    };

/** Events about a user's program. Their texts come from the program or quote it, and are untrusted. */
type ProgramEvent =
  /** A line of standard error. Its order relative to the node's messages is approximate. */
  | { readonly kind: 'said'; readonly text: string }
  /** The program broke the protocol. `line` is the start of the offending line. */
  | {
      readonly kind: 'mistake';
      readonly about: ProgramMistake;
      readonly text: string;
      readonly line?: string;
    }
  /** Something that the user should know, but that does not fail the run. */
  | {
      readonly kind: 'notice';
      readonly about: 'kept-nothing' | 'no-raft' | 'partial-raft' | 'no-service' | 'output-omitted';
      readonly text: string;
    };

type OperationEvent =
  | {
      readonly kind: 'invoke';
      readonly operation: OperationId;
      readonly client: string;
      readonly call: 'put' | 'get' | 'delete' | 'cas';
      readonly key: string;
      readonly value?: string;
      readonly expected?: string;
      readonly stale?: boolean;
      /** In an open-loop workload, how long the call waited for a free client. */
      readonly waitedNs?: Nanoseconds;
      /** How late the lab's timer started the call. Only converted traces have it. */
      readonly lateNs?: Nanoseconds;
      /**
       * The original call in an imported history: its function name, its key if given separately, and its EDN
       * value unless that was too long to keep.
       */
      readonly written?: { readonly f: string; readonly key?: string; readonly value?: string };
    }
  /**
   * An operation completed. `ok`: it took effect. `fail`: it definitely did not. `unknown`: it may take
   * effect at any later time. `index` is its log entry.
   */
  | {
      readonly kind: 'complete';
      readonly operation: OperationId;
      readonly outcome: 'ok' | 'fail' | 'unknown';
      readonly value?: string | null;
      readonly index?: LogIndex;
      /** The read mode. Absent if the operation went through the log. */
      readonly read?: ReadMode | 'stale';
      /**
       * Set if the operation is an acknowledged `get` by one of Quorum Lab's own clients. Absent in trace
       * version 5 and earlier.
       */
      readonly isRead?: true;
      readonly node?: NodeId;
      readonly attempts: number;
      readonly error?: string;
      /**
       * The original EDN result in an imported history. `isUnequal` means that a compare-and-set found a
       * different value.
       */
      readonly written?: { readonly value?: string; readonly isUnequal?: true };
    };

/** The settings needed to reproduce a simulated scenario, in addition to its text, options and seed. */
export interface SimulatedScenarioSettings {
  /** The run's time limit, or the duration of a soak test. */
  readonly forMs?: number;
  /** The version of the simulation that recorded the run. If absent, it is 2. */
  readonly version?: number;
}

/** The part of a run that a member's own log covers. */
export interface MemberLog {
  readonly node: NodeId;
  readonly fromNs: Nanoseconds;
  readonly toNs: Nanoseconds;
  /**
   * What the log would show if it happened. `warnings`: no more than that, as at level WARN. `roles`: also each
   * start and role change of the member. `leaders`: also each term that it enters and each leader that it follows.
   */
  readonly shows: 'warnings' | 'roles' | 'leaders';
  /** Set if its Raft lines have no fractions of a second, so that they can be dated up to a second early. */
  readonly hasWholeSeconds?: true;
  /** Set if the log may have only the lines that matched a search. */
  readonly mayBeFiltered?: true;
  /** Set if the log begins like a start, but lacks the line that proves one. */
  readonly mayBeStarting?: true;
  /** When the member last wrote a line that only a leader writes, or refused a vote because it had a leader. */
  readonly hadLeaderNs?: Nanoseconds;
  /** The settings that the member logged when it started, in time order. Absent if it logged none. */
  readonly settings?: readonly (LoggedSettings & { readonly atNs: Nanoseconds })[];
}

/** The Raft settings that one log line states. */
export interface LoggedSettings {
  readonly heartbeatMs?: number | undefined;
  /** The lower bound of the random election timeout. */
  readonly electionTimeoutMs?: number | undefined;
  readonly preVote?: boolean | undefined;
  /** This and the following settings have the name and the meaning of an option of the lab's Raft. */
  readonly advanceOnRestart?: boolean | undefined;
  readonly snapshotEveryEntries?: number | undefined;
  readonly snapshotKeepEntries?: number | undefined;
  readonly maxEntriesPerMessage?: number | undefined;
}

type RunEvent =
  | {
      readonly kind: 'run-started';
      readonly nodes: readonly NodeId[];
      readonly zones?: Zones;
      /** Set if the run is a simulated scenario. */
      readonly simulated?: SimulatedScenarioSettings;
      /** Set if the run was imported from server logs. Absent in trace version 6 and earlier. */
      readonly logs?: readonly MemberLog[];
    }
  | { readonly kind: 'run-stopped'; readonly reason: string; readonly warnings?: LoggedWarnings }
  /** The machine woke up from a sleep of `forNs`, during which the run's clock was stopped. */
  | { readonly kind: 'machine-slept'; readonly forNs: Nanoseconds }
  /**
   * Log entries with the same term that a forked run inherits from the original run, including compacted
   * ones. `hash` is the hash of the whole log up to `last`. If `hash` is absent, the entries are Paxos values
   * that were accepted but not known to be chosen.
   */
  | {
      readonly kind: 'inherited';
      readonly first: LogIndex;
      readonly last: LogIndex;
      readonly term: Term;
      readonly hash?: ChainHash;
      readonly entries: readonly { readonly id?: OperationId; readonly data: string }[];
    }
  /**
   * Marks missing events. The recorder writes this event when a process assigned sequence numbers to events
   * but never fully wrote them to its spool (per-process event file).
   */
  | {
      readonly kind: 'gap';
      readonly of: SourceId;
      readonly ofIncarnation: number;
      readonly fromSeq: number;
      readonly toSeq: number;
    }
  /**
   * Marks a time range whose individual events were discarded. This happens in long runs that keep only the
   * events around findings (rule violations), and in copies that keep only a time range.
   */
  | { readonly kind: 'forgotten'; readonly fromNs: Nanoseconds; readonly toNs: Nanoseconds }
  /**
   * The final results of the checks that ran while the cluster was live. They are recorded if the trace lacks
   * too many events for the checks to be repeated later.
   */
  | {
      readonly kind: 'verdict';
      /** The number of keys that clients used. */
      readonly keys: number;
      readonly rules: readonly {
        readonly rule: string;
        readonly verdict: 'holds' | 'violated' | 'unknown';
        readonly checked: number;
        readonly violations: number;
        readonly lostWrites?: number;
        readonly reason?: string;
        readonly isBeyondCoverage?: boolean;
      }[];
    };

export type EventPayload =
  | RecordedTransition
  | ProcessEvent
  | OperatorEvent
  | NodeEvent
  | ProgramEvent
  | OperationEvent
  | RunEvent;
export type EventKind = EventPayload['kind'];

/** How an event was obtained, if its source did not record it directly. */
export interface EventProvenance {
  readonly via?: EventSourceKind;
  /**
   * Set if no log line gives the term of this event, so the importer used the last known term, or 0 if it
   * knows none. Checks must not rely on such a term.
   */
  readonly termAssumed?: true;
  /** Set, together with `termAssumed`, if the source has no terms and the importer numbered the leaders. */
  readonly termCounted?: true;
  /** The lines of server logs that the event was read or inferred from. Redaction removes them. */
  readonly sourceLines?: readonly SourceLine[];
}

export type TraceEvent = EventHeader & EventPayload & EventProvenance;
export type EventOf<Kind extends EventKind> = Extract<TraceEvent, { readonly kind: Kind }>;

/**
 * The `error` of a compare-and-set that found another value, where no log index shows that it was applied. It is
 * part of the history formats, so do not reword it.
 */
export const CAS_MISMATCH_ERROR = 'compared unequal';
/** The `error` of the call at which the exported history of a key ends. Do not reword it either. */
export const OUTSIDE_CHANGE_ERROR = 'an outside client may have changed this key';

const NON_NODE_SOURCES: ReadonlySet<SourceId> = new Set(['lab', 'load', 'recorder']);

/** True if a source or process is a cluster node. Nodes may join a run at any time. */
export function isNode(source: SourceId): boolean {
  return !NON_NODE_SOURCES.has(source);
}

/** The key under which an event keeps its node id while its `source` is a display name. */
export const SOURCE_ID = Symbol('source id');

export function formatEventId(
  event: Pick<EventHeader, 'source' | 'incarnation' | 'seq'> & { readonly [SOURCE_ID]?: SourceId },
): EventId {
  return `${event[SOURCE_ID] ?? event.source}/${event.incarnation}/${event.seq}`;
}

/** Parses an event id. Returns undefined if the text is not a valid id. */
export function parseEventId(id: EventId): Pick<EventHeader, 'source' | 'incarnation' | 'seq'> | undefined {
  const [, source, incarnation, seq] = /^(.+)\/(\d{1,15})\/(\d{1,15})$/.exec(id) ?? [];
  if (source === undefined) return undefined;
  return { source, incarnation: Number(incarnation), seq: Number(seq) };
}

/** Splits an event id into the columns that identify the event in the trace database. */
export function splitEventId(id: EventId): [source: SourceId, incarnation: number, seq: number] {
  const [source = '', incarnation, seq] = id.split('/');
  return [source, Number(incarnation), Number(seq)];
}

/** All event kinds. The type check fails if one is missing. */
export const EVENT_KINDS = Object.keys({
  role: true,
  term: true,
  vote: true,
  ballot: true,
  leader: true,
  tally: true,
  append: true,
  accept: true,
  choose: true,
  truncate: true,
  commit: true,
  progress: true,
  configuration: true,
  lease: true,
  reads: true,
  transfer: true,
  snapshot: true,
  compact: true,
  refuse: true,
  sleep: true,
  wake: true,
  'timer-armed': true,
  'timer-fired': true,
  'process-spawned': true,
  'process-ready': true,
  'process-exited': true,
  'process-paused': true,
  'process-resumed': true,
  operator: true,
  'fault-started': true,
  'fault-ended': true,
  'fault-applied': true,
  'fault-lifted': true,
  'node-started': true,
  'node-stopped': true,
  send: true,
  arrive: true,
  deliver: true,
  hold: true,
  release: true,
  drop: true,
  'persist-begun': true,
  'persist-completed': true,
  apply: true,
  revealed: true,
  'outside-request': true,
  restore: true,
  request: true,
  answer: true,
  link: true,
  complaint: true,
  said: true,
  mistake: true,
  notice: true,
  invoke: true,
  complete: true,
  'run-started': true,
  'run-stopped': true,
  'machine-slept': true,
  inherited: true,
  gap: true,
  forgotten: true,
  verdict: true,
} satisfies Record<EventKind, true>) as readonly EventKind[];
