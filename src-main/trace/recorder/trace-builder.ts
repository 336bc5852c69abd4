/**
 * Builds a trace in one pass, from a simulation or from the spools (per-process event files) of an import. The
 * trace has a temporary name until it is complete, so it needs no SQLite journal.
 *
 * Two threads read large spools. One writes the events, which are most of a trace, and their
 * indexes. The other builds the remaining tables in a separate file, from which they are copied at the end.
 */
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { Worker } from 'node:worker_threads';
import { registerFilesForCleanup } from '../../runtime/scratch.ts';
import { removeFile, tryRemoveFile } from '../../runtime/busy-files.ts';
import { moveIntoPlace } from '../../runtime/finished-work.ts';
import type { RunHeader } from '../trace-messages.ts';
import { createDeferredIndexes, listTableNames } from '../schema.ts';
import { removeSideFiles } from '../side-files.ts';
import { measureSpoolBytes } from '../spool/reader.ts';
import { openDatabase } from '../sqlite.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { UNFINISHED_TRACE_SUFFIXES } from '../run-files.ts';
import { initializeTrace, syncFile, claimTraceForRecording, addFileNameToError } from './trace-file.ts';
import type { StoredRun } from './trace-file.ts';

/**
 * A worker thread is used only if the input files total at least this size. A smaller build would finish
 * before the thread had started.
 */
const WORKER_BYTES_MIN = 32 * 1024 * 1024;

/**
 * Limits the worker's young generation to what one batch of events needs. By default, V8 lets it grow to more
 * than 100 MB.
 */
const WRITER_LIMITS = { maxYoungGenerationSizeMb: 24 };

/** The progress of a build. `events` is the number written so far. */
export type TraceBuildProgress =
  | { readonly phase: 'writing'; readonly events: number }
  | { readonly phase: 'indexing' };

export interface TraceBuildOptions {
  onProgress?: (progress: TraceBuildProgress) => void;
  /**
   * True if the input files (spools) already contain `gap` events, which mark missing events. This is the
   * case if the files were recreated from an existing trace.
   */
  gapsSpooled?: boolean;
  /**
   * Whether to write the events in a separate thread, which costs about 80 MB. By default, this depends on
   * the size of the spools.
   */
  eventsApart?: boolean;
}

/** The input of the thread that writes the events. */
export interface EventWriterTask {
  readonly file: string;
  readonly spoolFolder: string;
  readonly gapsSpooled: boolean;
}

export class TraceBuilder {
  /**
   * The database that holds all tables. If a separate thread writes the events, the `event` table is in
   * another file.
   */
  readonly database: SqliteDatabase;
  readonly run: StoredRun;
  readonly onProgress: (progress: TraceBuildProgress) => void;
  readonly #file: string;
  /**
   * The file that becomes the trace. If a separate thread writes the events, it writes them here, and the
   * other tables are built in a second file, `#gathered`. Otherwise the two are the same file.
   */
  readonly #whole: string;
  readonly #gathered: string;
  readonly #writer: Worker | undefined;
  readonly #written: Promise<void> | undefined;
  /**
   * Marks the temporary files as owned by this process, so that another lab process can remove them if this
   * one is killed.
   */
  readonly #claim: { release(): void };

  /**
   * Creates the temporary files for the build.
   *
   * @throws With a user-facing message if the file cannot be created.
   */
  constructor(file: string, header: RunHeader, options: TraceBuildOptions & { spoolFolder?: string } = {}) {
    const { spoolFolder, gapsSpooled = false } = options;
    const eventsApart = spoolFolder !== undefined && (options.eventsApart ?? isWorthAThread(spoolFolder));
    this.onProgress = options.onProgress ?? (() => undefined);
    this.#file = file;
    this.#whole = file + UNFINISHED_TRACE_SUFFIXES.built;
    this.#gathered = eventsApart ? file + UNFINISHED_TRACE_SUFFIXES.gathered : this.#whole;
    for (const name of [this.#whole, this.#gathered].flatMap(withJournal)) removeFile(name);
    this.#claim = registerFilesForCleanup(this.#whole);
    let database: SqliteDatabase | undefined;
    try {
      database = openDatabaseForBulkLoad(this.#gathered);
      initializeTrace(database, header);
      this.run = claimTraceForRecording(database, this.#gathered, header.runId);
    } catch (error) {
      database?.close();
      if (database !== undefined) removeWithJournal(this.#gathered);
      this.#claim.release();
      throw addFileNameToError(error, file);
    }
    this.database = database;
    if (!eventsApart) return;
    const task: EventWriterTask = { file: this.#whole, spoolFolder, gapsSpooled };
    const writer = new Worker(writerFile(), { workerData: task, resourceLimits: WRITER_LIMITS });
    this.#writer = writer;
    this.#written = new Promise((resolve, reject) => {
      writer.once('error', reject);
      writer.once('exit', () => resolve());
    });
    // The error is reported later, when `eventsWritten` awaits this promise.
    this.#written.catch(() => undefined);
  }

  /** True if a separate thread writes the events. */
  get eventsApart(): boolean {
    return this.#writer !== undefined;
  }

  /**
   * Creates the deferred indexes and waits for the thread that writes the events. Call it once all events
   * have been processed. After that, the events can be queried.
   */
  async eventsWritten(): Promise<void> {
    createDeferredIndexes(this.database);
    if (this.#written === undefined) return;
    await this.#written;
    this.database.exec('DROP TABLE event');
    this.database.prepare('ATTACH ? AS whole').run(this.#whole);
    writeWithoutJournal(this.database, 'whole');
  }

  /** Syncs the finished trace and renames it into place, replacing any existing file. */
  finish(): void {
    if (this.eventsApart) {
      this.database.transaction(() => {
        for (const table of listTableNames())
          if (table !== 'event') this.database.exec(`INSERT INTO whole.${table} SELECT * FROM main.${table}`);
      })();
    }
    this.database.close();
    if (this.eventsApart) removeWithJournal(this.#gathered);
    syncFile(this.#whole);
    moveIntoPlace(this.#whole, this.#file, removeSideFiles);
    this.#claim.release();
  }

  /** Cancels the build and removes its files. */
  async abandon(): Promise<void> {
    this.database.close();
    removeWithJournal(this.#gathered);
    await this.#writer?.terminate();
    removeWithJournal(this.#whole);
    this.#claim.release();
  }
}

/** Opens a new database for exclusive use by this process, without a journal. */
export function openDatabaseForBulkLoad(file: string): SqliteDatabase {
  const database = openDatabase(file);
  database.pragma('locking_mode = EXCLUSIVE');
  writeWithoutJournal(database, 'main');
  // Rows arrive in order, and a small sort buffer stays in the CPU cache, so a larger page cache only costs
  // memory. The file is not memory-mapped, because resident memory would then grow with the trace.
  database.pragma('cache_size = -8192');
  return database;
}

/** Turns off the journal and fsync. SQLite ignores `journal_mode = OFF` unless unsafe mode is enabled. */
function writeWithoutJournal(database: SqliteDatabase, schema: 'main' | 'whole'): void {
  database.unsafeMode(true);
  database.pragma(`${schema}.journal_mode = OFF`);
  database.unsafeMode(false);
  database.pragma(`${schema}.synchronous = OFF`);
}

function isWorthAThread(spoolFolder: string): boolean {
  return availableParallelism() >= 2 && measureSpoolBytes(spoolFolder) >= WORKER_BYTES_MIN;
}

function withJournal(file: string): string[] {
  return [file, `${file}-journal`];
}

function removeWithJournal(file: string): void {
  for (const name of withJournal(file)) tryRemoveFile(name);
}

/** Returns the path of the worker script, which is next to this file in both the sources and the build. */
function writerFile(): string {
  const isSource = import.meta.filename.endsWith('.ts');
  return path.join(import.meta.dirname, isSource ? 'event-writer.ts' : 'event-writer.js');
}
