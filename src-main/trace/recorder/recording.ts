/**
 * Copies the events from a run's spools (per-process event files) into its trace file. This normally happens
 * in the recorder process, but the class also works in the caller's own process.
 */
import { setImmediate as breathe } from 'node:timers/promises';
import { applyBookmarkChange } from '../bookmarks.ts';
import { writeFindings } from '../findings.ts';
import type { Nanoseconds, TraceEvent } from '../model/events.ts';
import type { BookmarkChange, NewFinding } from '../model/queries/rows.ts';
import { spoolFileName } from '../trace-messages.ts';
import type { RunHeader, RetentionPolicy } from '../trace-messages.ts';
import { createDeferredIndexes, dropDeferredIndexes } from '../schema.ts';
import { parseSpoolFileName } from '../spool/reader.ts';
import type { SpooledEvent } from '../spool/reader.ts';
import type { SqliteDatabase, SqliteStatement } from '../sqlite.ts';
import type { ElectionTableWriter } from './election-rows.ts';
import { toTraceEvent } from './event-rows.ts';
import { RetentionEnforcer } from './retention.ts';
import { RecordingGapTracker, serializeGapEvent } from './gaps.ts';
import type { KeyframeWriter } from './keyframes.ts';
import { getTraceSizeBytes } from './limits.ts';
import { TraceBuilder } from './trace-builder.ts';
import type { TraceBuildOptions } from './trace-builder.ts';
import type { TrackedMessage } from './tracked-message.ts';
import { TraceTables } from './trace-tables.ts';
import { SpoolFolder } from './spool-folder.ts';
import type { SpoolProgress } from './spool-folder.ts';
import {
  closeTraceFile,
  keepWalBounded,
  openForRecording,
  openForRecovery,
  syncFile,
  addFileNameToError,
} from './trace-file.ts';
import type { StoredRun } from './trace-file.ts';

/**
 * Recording pauses if SQLite's write-ahead log reaches this size and a reader blocks checkpointing.
 * Meanwhile, new events accumulate in the spools (per-process event files).
 */
const WAL_BYTES_MAX = 128 * 1024 * 1024;

const PROGRESS_MS = 200;

export interface RecordingOptions {
  walBytesMax?: number;
  /** The retention policy. If set, only the time ranges around findings are kept in full. */
  windows?: RetentionPolicy | undefined;
}

/** Receives every event in the order in which it is recorded. */
export interface RecordingListener {
  event(event: TraceEvent): void;
  /** Called when a message is sent. The object is updated as later events arrive. */
  message(copy: TrackedMessage): void;
}

export class TraceRecording {
  readonly file: string;
  readonly keyframes: KeyframeWriter;
  readonly elections: ElectionTableWriter;
  listener: RecordingListener | undefined;
  /**
   * Events after this time must not be discarded, because the live rule checks have not processed them yet.
   */
  checkedNs: Nanoseconds = Infinity;
  readonly #database: SqliteDatabase;
  readonly #spools: SpoolFolder;
  readonly #gaps: RecordingGapTracker;
  readonly #tables: TraceTables;
  readonly #begin: SqliteStatement;
  readonly #commit: SqliteStatement;
  readonly #setProgress: SqliteStatement;
  /** Set only if the trace is built after its run has ended. */
  readonly #making: TraceBuilder | undefined;
  readonly #forgetting: RetentionEnforcer | undefined;
  readonly #walBytesMax: number;
  #closed: boolean;
  /** True while one transaction holds the whole backlog, and the deferred indexes are missing. */
  #isBulkLoading = false;
  #findingCount: number;

  private constructor(
    file: string,
    spoolFolder: string,
    database: SqliteDatabase,
    run: StoredRun,
    making?: TraceBuilder,
    { walBytesMax = WAL_BYTES_MAX, gapsSpooled = false, windows }: RecordingOptions & TraceBuildOptions = {},
  ) {
    this.#walBytesMax = walBytesMax;
    this.file = file;
    this.#making = making;
    this.#database = database;
    this.#closed = run.status === 'complete';
    this.#findingCount = database.prepare('SELECT count(*) FROM finding').pluck().get() as number;
    this.#begin = database.prepare('BEGIN IMMEDIATE');
    this.#commit = database.prepare('COMMIT');
    this.#setProgress = database.prepare(
      `INSERT INTO spool (file, offset, next_seq, at_ns) VALUES (?, ?, ?, ?)
      ON CONFLICT (file) DO UPDATE SET offset = excluded.offset, next_seq = excluded.next_seq, at_ns = excluded.at_ns`,
    );
    const { positions, lastNs } = readProgress(database);
    this.#gaps = new RecordingGapTracker({
      count: run.gaps,
      seq: run.recorder_seq,
      lastNs,
      spooled: gapsSpooled,
    });
    this.#tables = new TraceTables(database, run, this.#gaps, making);
    this.keyframes = this.#tables.keyframes;
    this.elections = this.#tables.elections;
    this.#spools = new SpoolFolder(spoolFolder, positions);
    this.#forgetting =
      windows === undefined
        ? undefined
        : new RetentionEnforcer(database, windows, () => this.#gaps.nextSeq());
    if (making !== undefined) dropDeferredIndexes(database);
  }

  /**
   * Creates the trace, or resumes where an earlier recorder of the same run stopped.
   *
   * @throws With a user-facing message.
   */
  static start(
    file: string,
    spoolFolder: string,
    header: RunHeader,
    options: RecordingOptions = {},
  ): TraceRecording {
    const { database, run } = openForRecording(file, header, options.windows !== undefined);
    return new TraceRecording(file, spoolFolder, database, run, undefined, options);
  }

  /**
   * Prepares to build a trace from the spools (per-process event files) of a finished run. The build itself
   * happens in `close`. The trace file appears once it is complete, replacing any existing file.
   *
   * @throws With a user-facing message.
   */
  static make(
    file: string,
    spoolFolder: string,
    header: RunHeader,
    options: TraceBuildOptions = {},
  ): TraceRecording {
    const making = new TraceBuilder(file, header, { ...options, spoolFolder });
    return new TraceRecording(file, spoolFolder, making.database, making.run, making, options);
  }

  /**
   * Reopens a trace that its recorder did not close.
   *
   * @throws With a user-facing message.
   */
  static resume(file: string, spoolFolder: string): TraceRecording {
    const { database, run } = openForRecovery(file);
    return new TraceRecording(file, spoolFolder, database, run);
  }

  get events(): number {
    return this.#tables.eventCount;
  }

  get messages(): number {
    return this.#tables.derived.messages.sent;
  }

  get gaps(): number {
    return this.#gaps.count;
  }

  get findings(): number {
    return this.#findingCount;
  }

  /** The time of the latest recorded event. */
  get newestNs(): Nanoseconds {
    return this.#tables.newestNs;
  }

  get reachedNs(): Nanoseconds {
    return this.#spools.reachedNs;
  }

  /** How far `reachedNs` lags behind the present. */
  get behindNs(): Nanoseconds {
    return this.#spools.behindNs;
  }

  /**
   * The number of bytes in the spools (per-process event files) that have not been copied to the trace yet.
   */
  get backlogBytes(): number {
    return this.#spools.backlogBytes;
  }

  /** True if the trace has been closed, or was already complete when it was opened. */
  get closed(): boolean {
    return this.#closed;
  }

  /**
   * Polls the spools (per-process event files) once, and stores the new events and the new read positions in
   * one transaction. Returns the number of events stored and whether the backlog is empty.
   */
  round(all = false): { recorded: number; caughtUp: boolean } {
    if (!all && !keepWalBounded(this.#database, this.file, this.#walBytesMax))
      return { recorded: 0, caughtUp: false };
    const { events, progress, caughtUp } = this.#spools.round(all);
    if (events.length > 0) this.#transaction(() => this.#record(events, progress));
    if (this.#forgetting !== undefined) this.#forget(this.#forgetting);
    return { recorded: events.length, caughtUp };
  }

  /**
   * Copies the whole backlog into the trace, once every node and client has exited. If the backlog is most of the
   * run, it is faster to build the indexes afterwards. That happens in one transaction, so no reader and no recovery
   * sees a trace without them.
   *
   * @param onProgress Called several times per second with the size of the backlog.
   */
  async drain(onProgress: (backlogBytes: number) => void): Promise<void> {
    if (this.#closed) return;
    this.#isBulkLoading = this.#forgetting === undefined && this.backlogBytes > getTraceSizeBytes(this.file);
    try {
      if (this.#isBulkLoading) {
        this.#begin.run();
        dropDeferredIndexes(this.#database);
      }
      let reportedMs = performance.now();
      while (!this.round(true).caughtUp) {
        if (performance.now() - reportedMs < PROGRESS_MS) continue;
        reportedMs = performance.now();
        onProgress(this.backlogBytes);
        // Yield to the event loop, so that messages can be sent and received.
        await breathe();
      }
      if (!this.#isBulkLoading) return;
      createDeferredIndexes(this.#database);
      this.#commit.run();
    } catch (error) {
      this.#rollBackAndThrow(error);
    } finally {
      this.#isBulkLoading = false;
    }
  }

  /**
   * Edits a bookmark.
   *
   * @throws With a user-facing message.
   */
  bookmark(change: BookmarkChange): void {
    this.#transaction(() => applyBookmarkChange(this.#database, change));
  }

  /** Changes the recorded rows in one transaction, unless the trace is complete. */
  change(work: (database: SqliteDatabase) => void): void {
    if (!this.#closed) this.#transaction(() => work(this.#database));
  }

  /** Writes findings from the live checks to the trace. */
  note(findings: readonly NewFinding[]): void {
    this.#transaction(() => {
      this.#findingCount += writeFindings(this.#database, findings);
    });
    this.#forgetting?.keep(findings);
  }

  /**
   * Copies all remaining events from the spools (per-process event files) into the trace, and closes it. All
   * processes that write events must have exited.
   *
   * @param onWritten See {@link closeTraceFile}.
   */
  async close(
    status: 'complete' | 'truncated',
    reason: string | null,
    onWritten?: () => void,
  ): Promise<void> {
    if (this.#making !== undefined) {
      await this.#make(this.#making, status, reason);
      return;
    }
    if (!this.#closed) {
      while (!this.round(true).caughtUp);
      this.#transaction(() => this.#finish(status, reason));
      this.#closed = true;
    }
    this.#spools.close();
    await closeTraceFile(this.#database, this.file, onWritten);
  }

  async #make(making: TraceBuilder, status: 'complete' | 'truncated', reason: string | null): Promise<void> {
    try {
      while (!this.round(true).caughtUp) {
        making.onProgress({ phase: 'writing', events: this.#tables.eventCount });
        // Yield to the event loop so that the process can handle signals.
        await breathe();
      }
      making.onProgress({ phase: 'indexing' });
      await making.eventsWritten();
      this.#transaction(() => this.#finish(status, reason));
      this.#spools.close();
      making.finish();
      this.#closed = true;
    } catch (error) {
      this.#spools.close();
      await making.abandon();
      throw addFileNameToError(error, this.file);
    }
  }

  /**
   * Releases the file without finalizing the trace, which then counts as truncated. If the trace is being
   * built from a finished run, the build is cancelled.
   */
  abandon(): void {
    this.#spools.close();
    if (this.#making === undefined) this.#database.close();
    else void this.#making.abandon();
  }

  #transaction(work: () => void): void {
    if (this.#isBulkLoading) return work();
    this.#begin.run();
    try {
      work();
      this.#commit.run();
    } catch (error) {
      this.#rollBackAndThrow(error);
    }
  }

  #rollBackAndThrow(error: unknown): never {
    if (this.#database.inTransaction) this.#database.exec('ROLLBACK');
    throw addFileNameToError(error, this.file);
  }

  #record(events: readonly SpooledEvent[], progress: readonly SpoolProgress[]): void {
    for (const spooled of events) {
      const gap = this.#gaps.before(spooled, events);
      if (gap !== undefined) this.#recordEvent(gap, null, serializeGapEvent(gap));
      const event = toTraceEvent(spooled);
      this.#gaps.read(event);
      this.#recordEvent(event, spooled.cause, spooled.json);
    }
    this.#tables.flush();
    for (const passed of progress) {
      const { file, offset, seq, atNs } = passed;
      this.#setProgress.run(file, offset, seq, atNs);
      this.#gaps.passed(passed);
    }
    if (this.#making !== undefined || this.#isBulkLoading) return;
    this.elections.flush();
    this.#tables.lanes.flush();
  }

  #recordEvent(event: TraceEvent, cause: string | null, json: string): void {
    const copy = this.#tables.add(event, cause, json);
    if (copy !== undefined) this.listener?.message(copy);
    this.listener?.event(event);
  }

  #forget(forgetting: RetentionEnforcer): void {
    const untilNs = forgetting.due(Math.min(this.#tables.newestNs, this.checkedNs));
    if (untilNs === undefined) return;
    this.#transaction(() => {
      this.#tables.derived.messages.forget(untilNs);
      this.elections.forget(untilNs);
      forgetting.forget(untilNs);
      this.#tables.writeCounts();
    });
    // Sync the trace to disk before deleting old spool files, because the trace will then hold the only copy
    // of their events.
    this.#spools.removeRead(untilNs, () => syncFile(`${this.file}-wal`));
  }

  #finish(status: 'complete' | 'truncated', reason: string | null): void {
    for (const gap of this.#gaps.atEnds(this.#spools.damagedEnds()))
      this.#recordEvent(gap, null, serializeGapEvent(gap));
    this.#tables.finish(status, reason);
  }
}

/**
 * Reads the saved read position of each spool (per-process event file), and the time of the last event
 * recorded from it.
 */
function readProgress(database: SqliteDatabase): {
  positions: Map<string, { offset: number; seq: number }>;
  lastNs: Map<string, Nanoseconds>;
} {
  const positions = new Map<string, { offset: number; seq: number }>();
  const lastNs = new Map<string, Nanoseconds>();
  const rows = database.prepare('SELECT file, offset, next_seq, at_ns FROM spool').all();
  for (const row of rows as { file: string; offset: number; next_seq: number; at_ns: number }[]) {
    positions.set(row.file, { offset: row.offset, seq: row.next_seq });
    const owner = parseSpoolFileName(row.file);
    if (owner === undefined) continue;
    const first = spoolFileName(owner.source, owner.incarnation);
    lastNs.set(first, Math.max(lastNs.get(first) ?? 0, row.at_ns));
  }
  return { positions, lastNs };
}
