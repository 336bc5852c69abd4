/**
 * The vocabulary of a trace: every event that a process of a run can record. Pure; shared by the recorder, the
 * reader, the checks and the window.
 *
 * Identity: `source/incarnation/seq`, numbered from 1 without gaps per incarnation. Sources are the nodes (`n1`…),
 * `lab` (the supervisor) and `load` (the process that hosts the clients).
 */
import type { ReasonCode } from '../../consensus/reasons.ts';
import type { TermRun } from '../../consensus/status.ts';
import type {
  ChainHash,
  Configuration,
  LogIndex,
  NodeId,
  OperationId,
  PersistId,
  ReadMode,
  StorageId,
  Term,
  Transition,
} from '../../consensus/replica.ts';

/** `source/incarnation/seq`, for instance `n3/2/1043`. The id of a `send` event is also the id of the message. */
export type EventId = string;
/** Nanoseconds since the start of the run on the machine's monotonic clock; an integer below 2^53. */
export type Nanoseconds = number;
/** A node, `lab` or `load`. */
export type SourceId = string;
export type MessageId = EventId;
export type FaultId = string;

export interface EventHead {
  readonly source: SourceId;
  readonly incarnation: number;
  readonly seq: number;
  readonly atNs: Nanoseconds;
  /** The turn step this event belongs to; counts per incarnation; 0 outside any step. */
  readonly step: number;
  /** The event that made this one happen: a message's send, a timer's firing, an operation, an operator's command. */
  readonly cause?: EventId;
}

/** The timer transition as recorded: a deadline on the run's clock instead of the node's. */
type RecordedTransition =
  | Exclude<Transition, { kind: 'timer' }>
  | {
      readonly kind: 'timer-armed';
      readonly timer: string;
      readonly deadlineNs: Nanoseconds;
      readonly timeoutMs: number;
    };

/** What servers complain of in their logs. */
export type Complaint =
  | 'slow-disk'
  | 'slow-apply'
  | 'slow-heartbeat'
  | 'slow-read'
  | 'defragmentation'
  | 'full-buffer'
  | 'clock'
  | 'quota';

/**
 * How an event is known that its source did not record itself. log: its own log tells it. derived: it follows from what others told, or from the rules of
 * the protocol.
 */
export type Via = 'log' | 'derived';

export type ExitReason = 'killed' | 'stopped' | 'failed' | 'crashed';

/** What the supervisor records about processes. `node` is the process concerned (a node, `load`, `recorder`). */
type ProcessEvent =
  | {
      readonly kind: 'process-spawned';
      readonly node: SourceId;
      readonly pid: number;
      readonly port?: number;
      readonly of: number;
    }
  | { readonly kind: 'process-ready'; readonly node: SourceId; readonly of: number }
  /** `of` is the incarnation that ended. `error` is the last sentence it said, if any. */
  | {
      readonly kind: 'process-exited';
      readonly node: SourceId;
      readonly of: number;
      readonly reason: ExitReason;
      readonly code: number | null;
      readonly signal: string | null;
      readonly error?: string;
    }
  | { readonly kind: 'process-paused'; readonly node: SourceId }
  | { readonly kind: 'process-resumed'; readonly node: SourceId };

type OperatorEvent =
  /**
   * Someone asked for something: `origin` is window, console, scenario or cli. What the lab records is a `RecordedCommand`; a node tells of the
   * `OperatorInput` that reached it, and traces from elsewhere of anything: `toldCommand` reads it.
   */
  | {
      readonly kind: 'operator';
      readonly command: object;
      readonly origin: string;
      readonly refused?: string;
    }
  | {
      readonly kind: 'fault-started';
      readonly fault: FaultId;
      readonly type: string;
      readonly targets: readonly string[];
      readonly parameters: object;
      /** The fault starts at these nodes when they record `fault-applied`, and everywhere else at once. Absent in the simulation. */
      readonly confirmedBy?: readonly NodeId[];
    }
  | { readonly kind: 'fault-ended'; readonly fault: FaultId }
  /** A node process records when a fault starts and stops acting on it or on its inbound links. */
  | { readonly kind: 'fault-applied'; readonly fault: FaultId }
  | { readonly kind: 'fault-lifted'; readonly fault: FaultId };

type NodeEvent =
  /** First event of an incarnation: what it found on its disk. */
  | {
      readonly kind: 'node-started';
      readonly pid: number;
      readonly term: Term;
      readonly votedFor: NodeId | null;
      readonly lastIndex: LogIndex;
      readonly applied: LogIndex;
      /** Chain hash of the log at `applied`. */
      readonly hash?: ChainHash;
      /** Runs of equal term in the log found, in index order. */
      readonly log: readonly TermRun[];
      /** The snapshot behind which the log begins; absent while there is none. */
      readonly snapshot?: { readonly index: LogIndex; readonly term: Term; readonly hash: ChainHash };
      /** In force when it comes up. */
      readonly configuration?: Configuration;
      /** The id that its disk carries. */
      readonly storageId?: StorageId;
      /**
       * Fields that a recording from elsewhere does not tell: their 0 says nothing. `disk`: nothing of what it found is told. `log`: no more is told of
       * its log than here, neither how it grows nor what is committed.
       */
      readonly untold?: readonly ('pid' | 'applied' | 'disk' | 'log')[];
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
  /** The door keeps a copy until somebody releases it; `fault` is what holds it. */
  | {
      readonly kind: 'hold';
      readonly message: MessageId;
      readonly from: NodeId;
      readonly type: string;
      readonly term: Term;
      readonly fault: FaultId;
    }
  /** A held copy is held no more: what becomes of it is said by the `deliver` or `drop` that follows. `twice`: it is delivered and stays. */
  | { readonly kind: 'release'; readonly message: MessageId; readonly how: 'deliver' | 'drop' | 'twice' }
  /** A copy that will never be delivered, said by whoever dropped it. */
  | { readonly kind: 'drop'; readonly message: MessageId; readonly reason: string }
  | { readonly kind: 'persist-begun'; readonly ids: readonly PersistId[]; readonly rows: number }
  | {
      readonly kind: 'persist-completed';
      readonly ids: readonly PersistId[];
      readonly tookNs: Nanoseconds;
      readonly lastIndex: LogIndex;
      readonly term: Term;
      readonly votedFor: NodeId | null;
      /** Fields that nobody told, as in `node-started`: the write is known by its effects only. */
      readonly untold?: readonly 'tookNs'[];
    }
  /**
   * `hash` is the chain hash of the log at `to`. `skipped` are the entries that changed nothing because their session had
   * applied the same operation before (dissertation §6.3).
   */
  | {
      readonly kind: 'apply';
      readonly from: LogIndex;
      readonly to: LogIndex;
      readonly hash: ChainHash;
      readonly skipped?: readonly LogIndex[];
    }
  /** The state machine's state was replaced by a snapshot's. */
  | { readonly kind: 'restore'; readonly index: LogIndex; readonly bytes: number }
  /** A client's request reached this node. `read` says how a read is to be answered; absent: through the log. */
  | { readonly kind: 'request'; readonly operation: OperationId; readonly read?: ReadMode | 'stale' }
  /** This node answered a client. */
  | {
      readonly kind: 'answer';
      readonly operation: OperationId;
      readonly outcome: string;
      /** Where it was applied; for a read, the applied index it was served at. */
      readonly index?: LogIndex;
      readonly reason?: string;
      readonly reasonCode?: ReasonCode;
      /** How a read was served; absent: through the log. */
      readonly read?: ReadMode | 'stale';
    }
  /** The connection to a node; `inbound`: the one that the other keeps to this node. */
  | {
      readonly kind: 'link';
      readonly peer: NodeId;
      readonly state: 'up' | 'down';
      readonly reason: string;
      readonly inbound?: true;
    }
  /**
   * A server of another system complained in its log, `times` within `forNs`; those that follow each other closely are one event, told when they are over.
   * `worstNs`: the longest that anything took, where its log says it.
   */
  | {
      readonly kind: 'complaint';
      readonly about: Complaint;
      readonly times: number;
      readonly forNs: Nanoseconds;
      readonly worstNs?: Nanoseconds;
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
      /** How long before the call it had been due, in an open-loop workload. */
      readonly waitedNs?: Nanoseconds;
      /**
       * In a trace made of a history: the name of the call there, its object if that stands beside the value, and the value of EDN, unless it
       * was too long to keep.
       */
      readonly written?: { readonly f: string; readonly key?: string; readonly value?: string };
    }
  /**
   * ok: it took effect; fail: it certainly did not; unknown: nobody can say (it stays open).
   * `index` is the log entry that carried it.
   */
  | {
      readonly kind: 'complete';
      readonly operation: OperationId;
      readonly outcome: 'ok' | 'fail' | 'unknown';
      readonly value?: string | null;
      readonly index?: LogIndex;
      /** How a read was served; absent: through the log. */
      readonly read?: ReadMode | 'stale';
      /** Marks an acknowledged `get` of the lab's own clients. Absent in trace version 5 and earlier. */
      readonly isRead?: true;
      readonly node?: NodeId;
      readonly attempts: number;
      readonly error?: string;
      /** In a trace made of a history: the value of EDN with which the call ended. `isUnequal`: a compare-and-set found another value. */
      readonly written?: { readonly value?: string; readonly isUnequal?: true };
    };

/** Besides its text, its options and its seed, what decides how a scenario goes in virtual time. */
export interface SimulatedScenario {
  /** After which it was to end, or as long as a soak was to go on. */
  readonly forMs?: number;
}

type RunEvent =
  | {
      readonly kind: 'run-started';
      readonly nodes: readonly NodeId[];
      /** Set for a scenario in virtual time. */
      readonly simulated?: SimulatedScenario;
    }
  | { readonly kind: 'run-stopped'; readonly reason: string }
  /**
   * Entries of one term that the nodes of a forked run have from the run that it was forked from, compacted ones too; `hash` is the
   * chain hash at `last`. Without one they are values that Paxos nodes had accepted and nobody knew to be chosen.
   */
  | {
      readonly kind: 'inherited';
      readonly first: LogIndex;
      readonly last: LogIndex;
      readonly term: Term;
      readonly hash?: ChainHash;
      readonly entries: readonly { readonly id?: OperationId; readonly data: string }[];
    }
  /** Written by the recorder in place of events that a source numbered but never spooled whole. */
  | {
      readonly kind: 'gap';
      readonly of: SourceId;
      readonly ofIncarnation: number;
      readonly fromSeq: number;
      readonly toSeq: number;
    }
  /** Written by the recorder of a run of which only windows are kept: of this stretch nothing is left but its course. */
  | { readonly kind: 'forgotten'; readonly fromNs: Nanoseconds; readonly toNs: Nanoseconds }
  /** How the rules stood at the end for whoever checked the run while it went on, where its trace can not be checked again. */
  | {
      readonly kind: 'verdict';
      /** On which clients called. */
      readonly keys: number;
      readonly rules: readonly {
        readonly rule: string;
        readonly verdict: 'holds' | 'violated' | 'unknown';
        readonly checked: number;
        readonly violations: number;
        readonly lostWrites?: number;
        readonly reason?: string;
      }[];
    };

export type EventPayload =
  | RecordedTransition
  | ProcessEvent
  | OperatorEvent
  | NodeEvent
  | OperationEvent
  | RunEvent;
export type EventKind = EventPayload['kind'];

/** How an event is known, if its source did not record the event itself. */
export interface Provenance {
  readonly via?: Via;
  /** No log line gives the term of this event, so the importer used the last term that it knew. Such a term is not evidence. */
  readonly termAssumed?: true;
}

export type TraceEvent = EventHead & EventPayload & Provenance;

const NO_NODES: ReadonlySet<SourceId> = new Set(['lab', 'load', 'recorder']);

/** Whether a source or process is a node. Nodes may join a run at any time. */
export function isNode(source: SourceId): boolean {
  return !NO_NODES.has(source);
}

export function eventId(event: Pick<EventHead, 'source' | 'incarnation' | 'seq'>): EventId {
  return `${event.source}/${event.incarnation}/${event.seq}`;
}

/** The columns by which a trace finds the event. */
export function eventKey(id: EventId): [source: SourceId, incarnation: number, seq: number] {
  const [source = '', incarnation, seq] = id.split('/');
  return [source, Number(incarnation), Number(seq)];
}

/** Every kind of event, as a list; the type check fails when one is missing. */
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
  restore: true,
  request: true,
  answer: true,
  link: true,
  complaint: true,
  invoke: true,
  complete: true,
  'run-started': true,
  'run-stopped': true,
  inherited: true,
  gap: true,
  forgotten: true,
  verdict: true,
} satisfies Record<EventKind, true>) as readonly EventKind[];
