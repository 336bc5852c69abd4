/**
 * The IPC messages between the supervisor and the recorder, reader and writer processes
 * (`serialization: 'advanced'`).
 */
import type { NodeId } from '../consensus/replica.ts';
import type { Coverage } from './model/coverage/coverage.ts';
import type { Nanoseconds, SourceId } from './model/events.ts';
import type { RecorderStatusSnapshot } from './model/state/live-snapshot.ts';
import type { QueryName, QueryParams } from './model/queries/queries.ts';
import type { BookmarkChange, NewFinding } from './model/queries/rows.ts';
import type { RunSystem } from './model/coverage/run-system.ts';
import type { ExactSqlValue, SqlResult } from './model/queries/sql.ts';

/** The metadata of a run that is known before its first event. */
export interface RunHeader {
  runId: string;
  title: string;
  protocol: string;
  /** Absent for the lab's own nodes, and for imports. */
  system?: RunSystem;
  profile: string;
  options: object;
  nodes: NodeId[];
  seed: number;
  startedAt: string;
  scenario: string | null;
  versions: Record<string, string>;
  machine: { os: string; cpu: string; cores: number };
  /** Which kinds of information about the run the trace contains. */
  coverage: Coverage;
}

/**
 * The size limits of a recording. When one is reached, the recorder sends a `limit` message, the run shuts
 * down gracefully, and its trace is closed as truncated.
 */
export interface TraceLimits {
  /** The maximum size of the trace file. Defaults to the largest supported size. */
  traceBytesMax?: number;
  /** The minimum free space to leave on the disk. */
  freeBytesMin?: number;
}

/**
 * The retention policy for long runs. The trace keeps all events in the time ranges around findings (rule
 * violations), and only a summary of all other time ranges.
 */
export interface RetentionPolicy {
  /**
   * How many milliseconds to keep before the first event of a finding. `afterMs` is the time to keep after
   * its last event.
   */
  beforeMs: number;
  afterMs: number;
  /**
   * How long the most recent events are kept after the safety checks have processed them. They cannot be
   * discarded at once, because a check may report a violation with a delay.
   */
  newestMs: number;
  /**
   * The maximum total length of the retained time ranges. Once it is reached, further findings (rule
   * violations) are stored without the events around them.
   */
  windowsMsMax: number;
  /**
   * The size of the parts into which the spools (per-process event files) are split. Each part is deleted
   * once it has been read.
   */
  spoolPartBytes: number;
}

/**
 * The first message to a recorder process. A recorder that is restarted with the same spool folder resumes
 * recording where the trace ends.
 */
export interface RecorderStartMessage {
  kind: 'start';
  traceFile: string;
  spoolFolder: string;
  header: RunHeader;
  /** If true, the recorder postpones its work while the cluster is busy and no snapshots are requested. */
  defers?: boolean;
  limits?: TraceLimits;
  /** The retention policy. By default, everything is kept. */
  windows?: RetentionPolicy;
}
/**
 * Sent instead of `start` to recover an interrupted run. The recorder copies the events that remain in the
 * spools (per-process event files) into the trace, closes the trace as truncated, and exits.
 */
export interface RecorderRecoverMessage {
  kind: 'fold';
  traceFile: string;
  spoolFolder: string;
  /** Why the trace was not closed, if known. */
  reason?: string;
}
export type MessageToRecorder =
  | RecorderStartMessage
  | RecorderRecoverMessage
  /**
   * Requests live snapshots, at most `hz` per second. The next snapshot is sent only after `snapshotTaken`
   * has acknowledged the previous one. A rate of 0 stops them.
   */
  | { kind: 'watch'; hz: number }
  | { kind: 'snapshotTaken' }
  /** Edits a bookmark. The reply is `bookmarked` with the same id. */
  | { kind: 'bookmark'; id: number; change: BookmarkChange }
  /** Writes findings to the trace, skipping duplicates. */
  | { kind: 'findings'; findings: readonly NewFinding[] }
  /**
   * Reports that the safety checks have processed all events up to `untilNs`. The retention policy, if any,
   * must not discard later events, because they have not been checked yet.
   */
  | { kind: 'checked'; untilNs: Nanoseconds }
  /** Sent when the nodes and clients have exited. Asks the recorder to record its backlog at full speed. */
  | { kind: 'drain' }
  /**
   * Sent when all processes that produce events have exited. Asks the recorder to read the remaining events
   * from the spools (per-process event files), close the trace as complete (or as truncated, if a size limit
   * was reached), reply `closed` and exit.
   */
  | { kind: 'close'; reason: string };
export type MessageFromRecorder =
  | { kind: 'ready' }
  | { kind: 'snapshot'; snapshot: RecorderStatusSnapshot }
  /** The reply to `bookmark`. `error` is set if the edit failed. */
  | { kind: 'bookmarked'; id: number; error?: string }
  /**
   * Sent once, when a size limit is reached, to ask the supervisor to stop the run. The recorder keeps
   * recording until the run has shut down.
   */
  | { kind: 'limit'; reason: string }
  /**
   * Sent several times per second while the trace is closing, because the backlog can take minutes to record.
   */
  | { kind: 'closing'; backlogBytes: number }
  /** The trace is final and can be read. It is not durable until `closed`. */
  | { kind: 'written' }
  | { kind: 'closed'; events: number; gaps: number }
  | { kind: 'failed'; error: string };

interface ReaderStartMessage {
  kind: 'start';
  traceFile: string;
  /** True if the trace is external and therefore untrusted. */
  foreign?: boolean;
}
/** Sent instead of `start` to verify the whole file, report the result and exit. */
interface ReaderVerifyMessage {
  kind: 'verify';
  traceFile: string;
  part: VerificationScope;
}
/** What to verify: SQLite's page structure (`pages`), or the shape of the rows (`forms`). */
export type VerificationScope = 'pages' | 'forms';
export type MessageToReader =
  | ReaderStartMessage
  | ReaderVerifyMessage
  /** Opens a trace for one `sql` message, which follows `ready`. The reader answers it and exits. */
  | { kind: 'start-sql'; traceFile: string; foreign: boolean }
  | { kind: 'sql'; sql: string; rowsMax: number }
  | { [Q in QueryName]: { kind: 'query'; id: number; query: Q; params: QueryParams<Q> } }[QueryName];
export type MessageFromReader =
  /** The code has loaded. Without a compile cache that takes seconds, which must not count against a trace. */
  | { kind: 'loaded' }
  | { kind: 'ready' }
  /**
   * The file is not a trace, is corrupt, or is from a later version. `error` names the file and says what to
   * do.
   */
  | { kind: 'refused'; error: string }
  /**
   * A query result. It is sent as JSON text, because for thousands of rows that is twice as fast as a
   * structured clone.
   */
  | { kind: 'answer'; id: number; json: string }
  /** The result of a user's SQL. If the SQL fails, the reader sends `refused` instead. */
  | { kind: 'rows'; result: SqlResult<ExactSqlValue> }
  | { kind: 'error'; id: number; error: string }
  /**
   * The progress of verifying the rows, from 0 to 1. No progress is reported for SQLite's page integrity
   * check, because that is a single SQL statement.
   */
  | { kind: 'verifying'; done: number }
  /** The problems found, each as a sentence fragment. Empty if the file is valid. */
  | { kind: 'verified'; problems: string[] };

/**
 * The only message that a writer process receives. The process makes the requested change to a finished
 * trace, replies and exits.
 */
export type MessageToTraceWriter =
  | ({
      traceFile: string;
      /** The id of the run that the file must contain. */
      runId: string;
    } & (
      | { kind: 'bookmark'; change: BookmarkChange }
      | { kind: 'findings'; findings: readonly NewFinding[] }
    ))
  /** Migrates an external trace from an earlier version, in place. */
  | { kind: 'migrate'; traceFile: string };
export type MessageFromTraceWriter = { kind: 'done' } | { kind: 'refused'; error: string };

/**
 * Returns the name of a spool file: `<source>-<incarnation>.spool`. Later parts end in `.2.spool`, `.3.spool`
 * and so on.
 */
export function spoolFileName(source: SourceId, incarnation: number, part = 1): string {
  return `${source}-${incarnation}${part === 1 ? '' : `.${part}`}.spool`;
}
