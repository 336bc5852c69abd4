/** What the lab and the trace's two processes say to each other over IPC (`serialization: 'advanced'`). */
import type { NodeId } from '../consensus/replica.ts';
import type { Coverage } from './model/coverage.ts';
import type { Nanoseconds, SourceId } from './model/events.ts';
import type { RecordedSnapshot } from './model/live-snapshot.ts';
import type { QueryName, QueryParams } from './model/queries.ts';
import type { BookmarkChange, NewFinding } from './model/rows.ts';

/** Everything about a run that is known before its first event. */
export interface RunHeader {
  runId: string;
  title: string;
  protocol: string;
  profile: string;
  options: object;
  nodes: NodeId[];
  seed: number;
  startedAt: string;
  scenario: string | null;
  versions: Record<string, string>;
  machine: { os: string; cpu: string; cores: number };
  /** What the trace observes of the run. */
  coverage: Coverage;
}

/** At which the recorder says `limit`: the run is to end in order, its trace is closed as truncated. */
export interface TraceLimits {
  /** The size of the trace file; as large as may be unless said. */
  traceBytesMax?: number;
  /** What is left free on its disk. */
  freeBytesMin?: number;
}

/** A run of any length keeps only windows around findings, and what is needed to see the rest from afar. */
export interface WindowsKept {
  /** Before the first event that shows a finding, and after the last. */
  beforeMs: number;
  afterMs: number;
  /** The newest stretch that was checked is always there: a finding may be told that late. */
  newestMs: number;
  /** All windows together; of later findings only the words are kept. */
  windowsMsMax: number;
  /** The spools are written in parts of this size, each of which goes when it has been read. */
  spoolPartBytes: number;
}

/** First message to a recorder. Started again over the same folder it goes on where the trace file ends. */
export interface RecorderStart {
  kind: 'start';
  traceFile: string;
  spoolFolder: string;
  header: RunHeader;
  /** It was given a low priority: should it get too little of the processor for its work, it resigns. */
  givesWay?: boolean;
  limits?: TraceLimits;
  /** Everything is kept unless said. */
  windows?: WindowsKept;
}
/** Instead of `start`: take what the spools of a cut-off run still hold into its trace, close it as truncated and leave. */
export interface RecorderFold {
  kind: 'fold';
  traceFile: string;
  spoolFolder: string;
  /** Why the trace was not closed, where that is known. */
  reason?: string;
}
export type ToRecorder =
  | RecorderStart
  | RecorderFold
  /** Snapshots at most this often, the next only after `snapshotTaken`; 0 ends them. */
  | { kind: 'watch'; hz: number }
  | { kind: 'snapshotTaken' }
  /** Answered by `bookmarked` with the same id. */
  | { kind: 'bookmark'; id: number; change: BookmarkChange }
  /** What checks found; what the trace has of it already is not written again. */
  | { kind: 'findings'; findings: readonly NewFinding[] }
  /** Where only windows are kept: checks have seen all that had happened by then, and nothing later may be forgotten. */
  | { kind: 'checked'; untilNs: Nanoseconds }
  /** Every source has ended: read the spools to their end, close the trace as complete (truncated after a `limit`), say `closed` and leave. */
  | { kind: 'close'; reason: string };
export type FromRecorder =
  | { kind: 'ready' }
  | { kind: 'snapshot'; snapshot: RecordedSnapshot }
  /** `error`: it was not done, and why. */
  | { kind: 'bookmarked'; id: number; error?: string }
  /** Said once: the run is to end, for this reason. Until then everything is still recorded. */
  | { kind: 'limit'; reason: string }
  /** It is at work on closing; said every second or so, because what waits in the spools may take minutes. */
  | { kind: 'closing'; backlogBytes: number }
  | { kind: 'closed'; events: number; gaps: number }
  /** It leaves: somebody of ordinary priority is to go on where it stopped. */
  | { kind: 'resigned' }
  | { kind: 'failed'; error: string };

export interface ReaderStart {
  kind: 'start';
  traceFile: string;
  /** It was recorded elsewhere: nothing in it is believed. */
  foreign?: boolean;
}
/** Instead of `start`: reads the whole file, says whether it is sound, and leaves. */
export interface ReaderVerify {
  kind: 'verify';
  traceFile: string;
  part: VerifiedPart;
}
/** The pages and how they hang together; or the form of the rows that stand in them. */
export type VerifiedPart = 'pages' | 'forms';
export type ToReader =
  | ReaderStart
  | ReaderVerify
  | { [Q in QueryName]: { kind: 'query'; id: number; query: Q; params: QueryParams<Q> } }[QueryName];
export type FromReader =
  | { kind: 'ready' }
  /** The file is no trace, damaged, or of a later version: a sentence that names file and remedy. */
  | { kind: 'refused'; error: string }
  /** Text crosses, and is read, in half the time that a structured clone of thousands of rows takes. */
  | { kind: 'answer'; id: number; json: string }
  | { kind: 'error'; id: number; error: string }
  /** How much of the forms is done, 0 to 1. Of pages nothing is said: one statement checks them all. */
  | { kind: 'verifying'; done: number }
  /** What is wrong with the file, a part of a sentence each; none: it is sound. */
  | { kind: 'verified'; problems: string[] };

/** The only message to a writer, which changes a trace that nobody records any more, says so and leaves. */
export type ToWriter =
  | ({
      traceFile: string;
      /** The run that the file must hold. */
      runId: string;
    } & (
      | { kind: 'bookmark'; change: BookmarkChange }
      | { kind: 'findings'; findings: readonly NewFinding[] }
    ))
  /** A trace from elsewhere, of an earlier version, is brought to this one where it lies. */
  | { kind: 'migrate'; traceFile: string };
export type FromWriter = { kind: 'done' } | { kind: 'refused'; error: string };

/** Spool files are `<source>-<incarnation>.spool` in the run's spool folder; of one written in parts the later ones `….2.spool` and so on. */
export function spoolFileName(source: SourceId, incarnation: number, part = 1): string {
  return `${source}-${incarnation}${part === 1 ? '' : `.${part}`}.spool`;
}
