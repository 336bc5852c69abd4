/**
 * Makes a trace at one go from the spools of a run that is over. It stands under another name until it is whole, so nobody needs a journal
 * to get back to an earlier state of it.
 *
 * Two threads read the spools of a long run: one writes the events, which are most of a trace, and their indexes; the other gathers
 * all the rest into a file of its own, whose tables then move over.
 */
import { readdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { Worker } from 'node:worker_threads';
import { claimFiles } from '../../runtime/scratch.ts';
import type { RunHeader } from '../trace-messages.ts';
import { createDeferredIndexes, tableNames } from '../schema.ts';
import { removeSideFiles } from '../side-files.ts';
import { openDatabase } from '../sqlite.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { makeTrace, syncFile, takeOver, withFileNamed } from './trace-file.ts';
import type { StoredRun } from './trace-file.ts';

/** Below this size a second thread has not begun before the first is done. */
const APART_BYTES_MIN = 32 * 1024 * 1024;

/** The events of one round fit into this. By default V8 lets the young generation grow to more than 100 MB. */
const WRITER_LIMITS = { maxYoungGenerationSizeMb: 24 };

/** `events`: how many have been written. */
export type MakingProgress =
  | { readonly phase: 'writing'; readonly events: number }
  | { readonly phase: 'indexing' };

export interface MakingOptions {
  onProgress?: (progress: MakingProgress) => void;
  /** The spools tell themselves what is missing from them: they were written anew from a trace that says so. */
  gapsSpooled?: boolean;
  /** Whether the events get a thread of their own; undefined: if there is enough to do for it. It costs about 80 MB. */
  eventsApart?: boolean;
}

/** What the thread that writes the events is given. */
export interface EventsTask {
  readonly file: string;
  readonly spoolFolder: string;
  readonly gapsSpooled: boolean;
}

export class Making {
  /** Where everything is written but events that are written apart. */
  readonly database: SqliteDatabase;
  readonly run: StoredRun;
  readonly onProgress: (progress: MakingProgress) => void;
  readonly #file: string;
  /** What takes the trace's name in the end, and what `database` writes: the same, unless the events are written apart. */
  readonly #whole: string;
  readonly #gathered: string;
  readonly #writer: Worker | undefined;
  readonly #written: Promise<void> | undefined;
  /** Another lab removes what this one leaves when it is killed. */
  readonly #claim: { release(): void };

  /** @throws with a sentence for the user */
  constructor(file: string, spoolFolder: string, header: RunHeader, options: MakingOptions) {
    const { gapsSpooled = false, eventsApart = isWorthAThread(spoolFolder) } = options;
    this.onProgress = options.onProgress ?? (() => undefined);
    this.#file = file;
    this.#whole = `${file}.making`;
    this.#gathered = eventsApart ? `${this.#whole}.gathered` : this.#whole;
    for (const name of [this.#whole, this.#gathered]) removeWithJournal(name);
    this.#claim = claimFiles(this.#whole);
    let database: SqliteDatabase | undefined;
    try {
      database = openToMake(this.#gathered);
      makeTrace(database, header);
      this.run = takeOver(database, this.#gathered, header.runId);
    } catch (error) {
      database?.close();
      this.#claim.release();
      throw withFileNamed(error, file);
    }
    this.database = database;
    if (!eventsApart) return;
    const task: EventsTask = { file: this.#whole, spoolFolder, gapsSpooled };
    const writer = new Worker(writerFile(), { workerData: task, resourceLimits: WRITER_LIMITS });
    this.#writer = writer;
    this.#written = new Promise((resolve, reject) => {
      writer.once('error', reject);
      writer.once('exit', () => resolve());
    });
    // Told to whoever waits for it.
    this.#written.catch(() => undefined);
  }

  /** Whether another thread writes the events. */
  get eventsApart(): boolean {
    return this.#writer !== undefined;
  }

  /** All rows that come of single events are there: sorts the indexes and waits for the events, which can be read from then on. */
  async eventsWritten(): Promise<void> {
    createDeferredIndexes(this.database);
    if (this.#written === undefined) return;
    await this.#written;
    this.database.exec('DROP TABLE event');
    this.database.prepare('ATTACH ? AS whole').run(this.#whole);
    writeWithoutJournal(this.database, 'whole');
  }

  /** The trace is whole: synced, it takes its name, and the place of any that had it. */
  finish(): void {
    if (this.eventsApart) {
      this.database.transaction(() => {
        for (const table of tableNames())
          if (table !== 'event') this.database.exec(`INSERT INTO whole.${table} SELECT * FROM main.${table}`);
      })();
    }
    this.database.close();
    if (this.eventsApart) removeWithJournal(this.#gathered);
    syncFile(this.#whole);
    removeSideFiles(this.#file);
    renameSync(this.#whole, this.#file);
    this.#claim.release();
  }

  /** Nothing of it stays. */
  async abandon(): Promise<void> {
    this.database.close();
    removeWithJournal(this.#gathered);
    await this.#writer?.terminate();
    removeWithJournal(this.#whole);
    this.#claim.release();
  }
}

/** A new file that only this process knows of. */
export function openToMake(file: string): SqliteDatabase {
  const database = openDatabase(file);
  database.pragma('locking_mode = EXCLUSIVE');
  writeWithoutJournal(database, 'main');
  // Rows come in order, and what is sorted for an index stays in the processor's own cache: more only costs.
  // The file is not memory-mapped, because the resident memory would then grow with the trace.
  database.pragma('cache_size = -8192');
  return database;
}

/** SQLite keeps a journal whatever it is told, unless it is told as well that a file which cannot be got back is meant. */
function writeWithoutJournal(database: SqliteDatabase, schema: 'main' | 'whole'): void {
  database.unsafeMode(true);
  database.pragma(`${schema}.journal_mode = OFF`);
  database.unsafeMode(false);
  database.pragma(`${schema}.synchronous = OFF`);
}

function isWorthAThread(spoolFolder: string): boolean {
  if (availableParallelism() < 2) return false;
  let bytes = 0;
  for (const name of readdirSync(spoolFolder)) bytes += statSync(path.join(spoolFolder, name)).size;
  return bytes >= APART_BYTES_MIN;
}

function removeWithJournal(file: string): void {
  for (const name of [file, `${file}-journal`]) rmSync(name, { force: true });
}

/** Beside this file, in the sources as in a build. */
function writerFile(): string {
  const isSource = import.meta.filename.endsWith('.ts');
  return path.join(import.meta.dirname, isSource ? 'event-writer.ts' : 'event-writer.js');
}
