/**
 * Defines the input that every importer receives, and builds a trace file from the events that an importer
 * produces.
 */
import { mkdirSync } from 'node:fs';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { tryRemoveFolder } from '../../runtime/busy-files.ts';
import type { GroupChoice } from '../model/exchange-formats.ts';
import type { GivenName, NameRequest } from '../model/given-names.ts';
import { markImported } from '../../trace/coverage-rows.ts';
import { storeGroupOverview } from '../../trace/group-rows.ts';
import { convertRun } from '../../trace/migrate/convert-run.ts';
import { withholdFalseDamage } from '../../trace/migrate/false-damage.ts';
import { eraseOldLogTexts, maskStoredLogs } from '../../trace/migrate/stored-logs.ts';
import type { GroupOverview } from '../../trace/model/groups.ts';
import type { RunHeader } from '../../trace/trace-messages.ts';
import { TraceRecording } from '../../trace/recorder/recording.ts';
import { openDatabase } from '../../trace/sqlite.ts';
import type { SqliteDatabase } from '../../trace/sqlite.ts';
import type { InputFile } from '../files/input-file.ts';
import { ExchangeError } from '../files/exchange-error.ts';
import { ImportSpoolWriter } from './replayed-spools.ts';
import { getImportSpoolFolder } from '../files/partial-output.ts';
import type { MissingEventsFlag } from '../../trace/model/missing-events.ts';

/** The tables whose rows cannot be derived from the events. */
export const ANNOTATION_TABLES = ['finding', 'bookmark', 'replaced_note'] as const;
export type AnnotationTable = (typeof ANNOTATION_TABLES)[number];

/** A row of one of the {@link ANNOTATION_TABLES}, without its integer key. */
export type AnnotationRow = Readonly<Record<string, string | number | null>>;

export interface ImportJob {
  readonly file: string;
  /** The file name without its folder, for use in titles. */
  readonly name: string;
  /** All input files, starting with `file`. Only some formats accept more than one. */
  readonly inputs: readonly InputFile[];
  /** An existing folder for temporary files, which is removed after the import. */
  readonly scratchFolder: string;
  /** The Raft group to import from server logs. */
  readonly group?: string | undefined;
  /** The user's names for the members in server logs. */
  readonly names?: readonly NameRequest[] | undefined;
  readonly spools: ImportSpoolWriter;
  /** The run id to use if the file has none. */
  readonly freshId: string;
  readonly labVersion: string;
  /** The time of the import, in ISO 8601 format. */
  readonly now: string;
  readonly progress: (done: number, total: number) => void;
}

export interface ImportedRun extends MissingEventsFlag {
  readonly header: RunHeader;
  readonly status: 'complete' | 'truncated';
  readonly reason: string | null;
  readonly noted: readonly { readonly table: AnnotationTable; readonly row: AnnotationRow }[];
  /** Notes for the user. */
  readonly notes?: readonly string[];
  readonly groups?: GroupChoice | undefined;
  /** The requested names whose nodes were found. */
  readonly names?: readonly GivenName[];
  /** Present if the run had many Raft groups. */
  readonly overview?: GroupOverview | undefined;
  /** The version of the file, if it is the lab's own export. */
  readonly exportVersion?: number;
}

/**
 * Creates a trace file at the temporary path `part`. The `read` callback supplies the events by writing them
 * to spools (temporary event files).
 *
 * @throws Any error from `read`, and ExchangeError if the trace cannot be created.
 */
export async function recordImportedTrace(
  part: string,
  read: (spools: ImportSpoolWriter) => ImportedRun,
  recorded: (done: number, total: number) => void,
): Promise<{ run: ImportedRun; events: number; gaps: number }> {
  const spoolFolder = getImportSpoolFolder(part);
  makeFolder(spoolFolder);
  try {
    const spools = new ImportSpoolWriter(spoolFolder);
    const run = read(spools);
    const total = spools.taken;
    // Do not use a worker thread for recording, because this process has a memory limit.
    const options = { gapsSpooled: true, eventsApart: false };
    const recording = TraceRecording.make(part, spoolFolder, run.header, options);
    try {
      while (!recording.round(true).caughtUp) recorded(recording.events, total);
    } catch (error) {
      recording.abandon();
      throw error;
    }
    await recording.close(run.status, run.reason);
    if (run.noted.length > 0 || run.exportVersion !== undefined) completeTrace(part, run);
    if (run.overview !== undefined) storeGroupOverview(part, run.overview);
    return { run, events: recording.events, gaps: recording.gaps };
  } finally {
    tryRemoveFolder(spoolFolder);
  }
}

function makeFolder(folder: string): void {
  try {
    mkdirSync(folder);
  } catch (error) {
    const why = getErrorMessage(error);
    throw new ExchangeError(`Cannot create the trace (${why}). Choose a writable folder with free space.`, {
      cause: error,
    });
  }
}

function completeTrace(file: string, { noted, exportVersion }: ImportedRun): void {
  const database = openDatabase(file);
  try {
    database.transaction(() => {
      for (const { table, row } of noted) insertRow(database, table, row);
      if (exportVersion === undefined) return;
      markImported(database);
      // Such an export is from a trace before version 13.
      if (exportVersion < 4) {
        convertRun(database);
        withholdFalseDamage(database);
      }
      maskStoredLogs(database);
    })();
    if (exportVersion !== undefined) eraseOldLogTexts(database);
  } finally {
    database.close();
  }
}

function insertRow(database: SqliteDatabase, table: AnnotationTable, row: AnnotationRow): void {
  const known = database.prepare(`SELECT name FROM pragma_table_info('${table}')`).pluck().all() as string[];
  const columns = known.filter((column) => column !== 'key' && row[column] !== undefined);
  try {
    database
      .prepare(`INSERT INTO ${table} (${columns.join(', ')}) VALUES (${columns.map(() => '?').join(', ')})`)
      .run(columns.map((column) => row[column]));
  } catch (error) {
    const why = getErrorMessage(error);
    throw new ExchangeError(`Cannot import a ${table} (${why}). Export the original trace again.`, {
      cause: error,
    });
  }
}
