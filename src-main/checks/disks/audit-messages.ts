/**
 * The messages between the supervisor and the audit process, which checks the nodes' disks against a run's
 * trace.
 */
import type { Configuration, LogIndex, NodeId, Term } from '../../consensus/replica.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';

export interface AuditRequest {
  kind: 'audit';
  traceFile: string;
  /** The nodes' data folders, each named after its node. If absent, only the trace is read. */
  disks?: string[];
  /**
   * If true, the result includes the acknowledgement time of every write, which is a lot of data for a long
   * run.
   */
  times: boolean;
}

/** A summary of a node's disk. */
interface DiskContents {
  node: NodeId;
  /** The index of the latest snapshot, or null if there is none. */
  snapshot: LogIndex | null;
  /** The last entry removed by compaction, or 0 if the log is complete. */
  compacted: LogIndex;
  last: LogIndex;
  applied: LogIndex;
  /**
   * Describes how the node's key-value state differs from the state produced by applying the committed
   * entries up to `applied`. Null if the two match or cannot be compared.
   */
  stateFlaw: string | null;
}

export interface DiskAuditResult {
  /**
   * False if the trace holds only part of the committed log. The disks are then compared only with each
   * other, and lost writes cannot be detected.
   */
  isWhole: boolean;
  /** The number of writes that were acknowledged to a client. */
  acknowledgedWrites: number;
  /**
   * Acknowledged writes that are not stored on a quorum of disks. A disk stores a write if it is in the log
   * at the right index or reflected in the key-value state. `isUncertain` is set if a further disk has compacted
   * the write into a state that is wrong in some way.
   */
  lost: { operation: string; index: number | null; holders: number; isUncertain?: true }[];
  /** The last committed configuration. */
  configuration: Configuration;
  disks: DiskContents[];
}

/** When writes were acknowledged and which terms had elections, as read from a run's trace. */
export interface AckTimesAndElectionTerms {
  /** The acknowledgement time of each write, in order. Empty unless requested. */
  acknowledgedNs: Nanoseconds[];
  /** When a node installed a snapshot from another node. Absent unless times were requested and nothing was discarded. */
  snapshotsInstalledNs?: Nanoseconds[];
  /** The terms in which a node started an election. */
  contestedTerms: Term[];
  /** For a user's program: true if every key was read after its last acknowledged write. */
  areWritesReadBack?: boolean;
}
export type CompleteAuditResult = DiskAuditResult & AckTimesAndElectionTerms;

export interface AuditOptions {
  /** Whether to report the acknowledgement time of each write. Defaults to true. */
  readonly times?: boolean;
  /** Called with the pid of the audit process. */
  readonly spawned?: (pid: number) => void;
  /** The audit process starts at once, but reads nothing until this resolves. */
  readonly after?: Promise<unknown> | undefined;
}

export type AuditResponse =
  | { kind: 'audited'; result: CompleteAuditResult }
  | { kind: 'read'; result: AckTimesAndElectionTerms }
  | { kind: 'failed'; error: string };
