/**
 * The IPC messages that the supervisor exchanges with the node processes and the load generator process. They
 * use Node.js `serialization: 'advanced'`.
 */
import type {
  ChainHash,
  Configuration,
  LogIndex,
  NodeId,
  OperationId,
  OperatorInput,
  ReadMode,
} from '../consensus/replica.ts';
import type { ProtocolId, ProtocolOptions } from '../consensus/protocols.ts';
import type { EventId, MessageId, Nanoseconds } from '../trace/model/events.ts';
import type { InjectedFault } from '../trace/model/faults/fault.ts';
import type { PlantedBug } from './planted-bugs.ts';
import type { Zones } from '../trace/model/zones.ts';

/** The name that the load generator process uses to identify itself to the nodes. */
export const LOAD_GENERATOR_NAME = 'load';

export interface PeerAddress {
  id: NodeId;
  /** TCP port on 127.0.0.1. */
  port: number;
}

/** The first message sent to a node process. */
export interface NodeStartMessage {
  kind: 'start';
  runId: string;
  id: NodeId;
  incarnation: number;
  /**
   * The addresses of all nodes that this node may need to contact, including itself. The configuration
   * defines which of them are members.
   */
  members: PeerAddress[];
  /** The initial membership, or `EMPTY_CONFIGURATION` for a node that joins later. */
  configuration: Configuration;
  /**
   * The node's data folder, which holds `log.db` (the replica's log and protocol state), `state.db` (the
   * state machine) and snapshots. It is created if missing.
   */
  folder: string;
  /** The expected id of the node's disk. An empty disk is initialized with this id. */
  storageId: string;
  /**
   * A file outside the data folder that records the node's last disk write, so that the node can detect that
   * its disk was rolled back to an older copy.
   */
  witness?: string;
  /**
   * True if the disk is expected to be empty, because the node has never run or has a new disk with a new id.
   * Otherwise, an empty disk after a restart is an error: a node that loses its data but keeps its id has
   * forgotten its votes.
   */
  emptyDisk?: boolean;
  spoolFolder: string;
  /**
   * The size in bytes at which the spool (the node's trace event file) rolls over to a new file. By default,
   * it never does.
   */
  spoolPartBytes?: number | undefined;
  /** If true, nothing is recorded. Used to measure the cost of recording. */
  untraced?: boolean;
  /** The value of `readAwakeNs()` at the start of the run. It is the same in all processes. */
  originNs: bigint;
  /** The shared secret with which peers and clients authenticate each other. */
  secret: Uint8Array;
  protocol: ProtocolId;
  options: ProtocolOptions;
  /** The seed of the node's random number generator. It differs for each node and each restart. */
  seed: number;
  /** The bug to inject deliberately, if any. */
  bug?: PlantedBug;
  /**
   * If set, the `ready` message includes the cumulative hash of the log up to this index, provided that the
   * log has that entry.
   */
  hashAt?: LogIndex;
  /** The faults that affect this node or its inbound links. */
  faults?: readonly InjectedFault[];
  zones?: Zones | undefined;
}
/** Selects among the messages that a fault is holding back: by id, the oldest one, or all of them. */
export type HeldMessageSelector = readonly MessageId[] | 'next' | 'all';
/**
 * What to do with a message that a fault is holding back. `twice` delivers it and keeps holding a copy, so
 * that it can be delivered again.
 */
export type HeldMessageAction = 'deliver' | 'drop' | 'twice';

export type MessageToNode =
  | NodeStartMessage
  /** Replaces the node's active faults. The node replies with `faults-set` once they are in effect. */
  | { kind: 'faults'; version: number; faults: readonly InjectedFault[] }
  /** Delivers or drops messages that a fault is holding back. The node replies with `released`. */
  | { kind: 'release'; request: number; which: HeldMessageSelector; how: HeldMessageAction; cause: EventId }
  /**
   * Asks for the arrival time of the oldest message that a fault is holding back. The node replies with
   * `oldest-held`.
   */
  | { kind: 'oldest-held'; request: number }
  /** Replaces SIGSTOP. The node replies with `paused`, and blocks until it reads one byte from its standard input. */
  | { kind: 'pause'; request: number }
  | { kind: 'stop' }
  | { kind: 'operator'; command: OperatorInput; cause: string }
  /** Replaces the list of node addresses. */
  | { kind: 'members'; members: PeerAddress[] };
export type MessageFromNode =
  /** The node is listening and running. */
  | { kind: 'ready'; hash?: ChainHash }
  | { kind: 'faults-set'; version: number }
  | { kind: 'paused'; request: number }
  /** Reports how many messages were released. */
  | { kind: 'released'; request: number; messages: number }
  /** Reports the arrival time of the oldest held message, or null if none is held. */
  | { kind: 'oldest-held'; request: number; sinceNs: Nanoseconds | null }
  /** Reports a fatal error, including the file, location and remedy. The process then exits with code 1. */
  | { kind: 'failed'; error: string };

/**
 * A key-value request from a client. If the `only` flag is set, the request goes to the specified node and is
 * never retried on another one.
 */
export type ClientCall = KeyCall & { only?: boolean };
type KeyCall =
  | { call: 'put'; key: string; value: string }
  /**
   * A read. With the `stale` flag, it returns the contacted node's local value, which may be out of date.
   * Otherwise, it uses the mode given in `read`, or the cluster's default mode.
   */
  | { call: 'get'; key: string; stale?: boolean; read?: 'log' | ReadMode }
  | { call: 'delete'; key: string }
  /** Compare-and-set. If `expected` is omitted, it succeeds only if the key does not exist. */
  | { call: 'cas'; key: string; expected?: string; value: string };

/** Tells a child process which system to load. See `System` for the fields. */
export interface SystemReference {
  id: string;
  module?: string | undefined;
  program?: UserProgram | undefined;
}

/** The Raft messages and fields that the lab looks for in the messages of a user's program. */
export const RAFT_TYPE_NAMES = [
  'RequestVote',
  'RequestVoteReply',
  'AppendEntries',
  'AppendEntriesReply',
] as const;
export const RAFT_FIELD_NAMES = [
  'term',
  'lastLogIndex',
  'lastLogTerm',
  'voteGranted',
  'prevLogIndex',
  'prevLogTerm',
  'entries',
  'leaderCommit',
  'success',
] as const;
export type RaftTypeName = (typeof RAFT_TYPE_NAMES)[number];
export type RaftFieldName = (typeof RAFT_FIELD_NAMES)[number];

/** A program's own names for Raft's fields and message types, from the file that `--fields` names. */
export interface RaftNames {
  /** A field has several names if they differ between messages. */
  readonly fields?: Readonly<Partial<Record<RaftFieldName, string | readonly string[]>>> | undefined;
  readonly types?: Readonly<Partial<Record<RaftTypeName, string>>> | undefined;
}

/** A user's own program, which runs as each member. It never comes from a file or from an API call. */
export interface UserProgram {
  /** An absolute path. */
  readonly file: string;
  readonly args: readonly string[];
  /** The base name of the program or its script, which is all that a trace keeps. */
  readonly name: string;
  /** `any-reply` tests only the protocol: the clients send reads, and accept every well-formed reply. */
  readonly workload: 'lin-kv' | 'echo' | 'any-reply';
  /** If true, the lab does not look for Raft in the messages. */
  readonly isPlain?: boolean;
  readonly raftNames?: RaftNames;
  /** The absolute path of the file that `raftNames` was read from. */
  readonly fieldsFile?: string;
  /** If true, not even the `lin-kv` service answers. */
  readonly withoutServices?: boolean;
  /** If true, the end of the run does not wait for the operations that the program leaves unanswered. */
  readonly endsPromptly?: boolean;
}

/** The first message sent to the load generator process, which runs all the clients. */
export interface LoadGeneratorStartMessage {
  kind: 'start';
  /** Defaults to the lab's own nodes. */
  system?: SystemReference;
  runId: string;
  incarnation: number;
  members: PeerAddress[];
  spoolFolder: string;
  spoolPartBytes?: number | undefined;
  untraced?: boolean;
  originNs: bigint;
  secret: Uint8Array;
  seed: number;
  /** An operation with no reply after this long ends with an unknown outcome. */
  timeoutMs: number;
  /** The default read mode. */
  reads: 'log' | ReadMode;
  /** True if the protocol is leaderless. Each client then sends its operations to its own preferred node. */
  asksAny: boolean;
  /** The first operation number. Defaults to 1. */
  operationsFrom?: number;
  /**
   * True if the state machine deduplicates operations, so an unanswered one can safely be retried with the
   * same id.
   */
  retries: boolean;
  zones?: Zones | undefined;
}
export type MessageToLoadGenerator =
  | LoadGeneratorStartMessage
  /**
   * Sets the workload. `keys` is the number of distinct keys, and `readRatio` (0..1) is the fraction of
   * reads. The clients issue `perSecond` operations per second, or run in a closed loop if that is absent.
   * `pauseMs` is the think time in a closed loop. Setting `clients` to 0 stops the workload.
   */
  | {
      kind: 'workload';
      clients: number;
      perSecond?: number | undefined;
      pauseMs?: { min: number; max: number } | undefined;
      keys: number;
      valueBytes: number;
      readRatio: number;
      read?: 'log' | ReadMode | 'stale' | undefined;
      sendTo?: 'any' | 'leader' | undefined;
    }
  /** Names the current leader, if there is one, for a workload with `sendTo: leader`. */
  | { kind: 'leader'; node: NodeId | undefined }
  /**
   * Runs a single operation that a user or scenario requested. The operation is sent to `node` first. Stale
   * reads and calls with the `only` flag are never retried on another node. If `isNodeReady` is true, the
   * operation first waits for the connection to `node`.
   */
  | { kind: 'call'; id: number; call: ClientCall; node?: NodeId; isNodeReady?: boolean; cause: string }
  /** Freezes or resumes the clients' clock, together with the nodes' clocks. */
  | { kind: 'stand-still'; on: boolean }
  /** Measures the workload for `ms` milliseconds and replies with `measured`. */
  | { kind: 'measure'; id: number; ms: number }
  /** Replaces the list of node addresses. */
  | { kind: 'members'; members: PeerAddress[] }
  /** Waits for operations in flight to complete or time out, then exits. */
  | { kind: 'stop' };
export interface CallResult {
  operation: OperationId;
  outcome: 'ok' | 'fail' | 'unknown';
  value: string | null;
  index: number | null;
  node: NodeId | null;
  tookMs: number;
  error: string | null;
}
/** Metrics for the workload operations that completed during a measurement period. */
export interface WorkloadMetrics {
  /** The actual length of the measurement period. */
  ms: number;
  acknowledged: number;
  /** The number of operations that failed or have an unknown outcome. */
  failed: number;
  /**
   * Latency percentiles of acknowledged operations, or null if there were none. Latency is measured from the
   * scheduled start, or from the invocation in a closed loop.
   */
  p50Ms: number | null;
  p99Ms: number | null;
}
export type MessageFromLoadGenerator =
  | { kind: 'ready' }
  | { kind: 'result'; id: number; result: CallResult }
  | { kind: 'measured'; id: number; measured: WorkloadMetrics }
  | { kind: 'failed'; error: string };
