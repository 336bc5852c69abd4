/**
 * Exports a trace as a single `.qlab` file that another Quorum Lab can open, including its findings, notes
 * and bookmarks.
 */
import { createReadStream, createWriteStream, mkdirSync, statSync } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { getAppVersion } from '../../runtime/version.ts';
import { BusyFileError, tryRemoveFile, tryRemoveFolder } from '../../runtime/busy-files.ts';
import { moveIntoPlace } from '../../runtime/finished-work.ts';
import { compactTrace } from '../../trace/compact.ts';
import { isCompressedTraceName } from '../../formats/model/exchange-formats.ts';
import { TraceConnection } from '../../trace/reader/connection.ts';
import { getDiscardedRangeEndNs } from '../../trace/reader/discarded-range.ts';
import { queryTraceInfo, queryChangedRules } from '../../trace/reader/queries/overview.ts';
import { TraceOpenError } from '../../trace/reader/trace-open-error.ts';
import { syncFile } from '../../trace/recorder/trace-file.ts';
import { recoverFromSpools, markMissingEvents } from '../../trace/repair.ts';
import { assertSqlitePath, PathTooLongError, openDatabase } from '../../trace/sqlite.ts';
import type { ExportOptions, ExportOutcome, ImportExportProgress } from '../exchange-messages.ts';
import { exportTrace } from '../export.ts';
import { importTrace } from '../import.ts';
import { keepOnlyRange } from './keep-range.ts';
import { closeFileStreams } from '../../formats/files/close-file-streams.ts';
import { ExchangeError } from '../../formats/files/exchange-error.ts';
import {
  getCompressedPartPath,
  getRedactedEventsPath,
  removePartialOutput,
  getImportSpoolFolder,
} from '../../formats/files/partial-output.ts';
import { pickMissingEventsFlag, type MissingEventsFlag } from '../../trace/model/missing-events.ts';
import { readTraceStatus } from '../../trace/reader/status.ts';
import { assertReplaceable } from '../../formats/files/assert-replaceable.ts';
import { pickChangedRules, type ChangedRulesField } from '../../trace/model/run-rules.ts';

type CopiedEvents = Omit<ExportOutcome, 'bytes'>;

const STILL_RECORDED = 'exported while it was still being recorded';

/**
 * Writes a standalone copy of the trace, redacted, reduced to a time range and compressed if requested.
 *
 * @throws ExchangeError or TraceOpenError with a message for the user. No partial output is left behind.
 */
export async function copyTrace(
  options: ExportOptions,
  progress: (at: ImportExportProgress) => void,
): Promise<ExportOutcome> {
  const { traceFile, redact, range, out, part, force, compressed = isCompressedTraceName(out) } = options;
  if (out === '-')
    throw new ExchangeError(
      'The qlab format cannot be written to standard output. Specify a file with --out.',
    );
  const planned = { file: out, inputs: [traceFile], force };
  assertReplaceable(planned);
  try {
    assertSqlitePath(part);
    const copied = redact ? await copyRedacted(options, progress) : await copyWhole(options);
    if (range !== undefined) keepOnlyRange(part, range);
    if (compressed) await compressCopy(part);
    syncFile(part);
    const { size: bytes } = statSync(part);
    assertReplaceable(planned);
    moveIntoPlace(part, out);
    return { bytes, ...copied };
  } catch (error) {
    removePartialOutput(part);
    if (error instanceof ExchangeError || error instanceof TraceOpenError) throw error;
    if (error instanceof BusyFileError || error instanceof PathTooLongError)
      throw new ExchangeError(error.message, { cause: error });
    throw new ExchangeError(`Cannot copy ${traceFile} to ${out}: ${getErrorMessage(error)}.`, {
      cause: error,
    });
  }
}

/**
 * Copies a consistent snapshot, even during recording. `VACUUM INTO` also drops unused pages, which could
 * contain deleted notes.
 */
async function copyWhole({ traceFile, foreign = false, title, part }: ExportOptions): Promise<CopiedEvents> {
  const trace = new TraceConnection(traceFile, { foreign });
  let missing: MissingEventsFlag;
  let rules: ChangedRulesField;
  try {
    rules = queryChangedRules(trace);
    missing = pickMissingEventsFlag(readTraceStatus(trace));
    // The source trace stays read-only. Turning `query_only` off only allows `VACUUM INTO` to write the copy.
    trace.database.pragma('query_only = OFF');
    trace.database.prepare('VACUUM INTO ?').run(part);
  } finally {
    trace.close();
  }
  if (title !== undefined) change(part, 'UPDATE run SET title = ?', title);
  const { status, events } = storedIn(part);
  if (status !== 'recording') return { events, ...rules };
  const closed = { events: await closeCopy(part), ...missing, ...rules };
  if (missing.isMissingEvents) markMissingEvents(part);
  return closed;
}

/**
 * Marks the copy of a trace that is still being recorded as closed, because no recorder will ever close the
 * copy.
 */
async function closeCopy(part: string): Promise<number> {
  change(part, 'UPDATE run SET recorder_pid = NULL, recorder_token = NULL');
  const spools = getImportSpoolFolder(part);
  mkdirSync(spools);
  try {
    return (await recoverFromSpools(part, spools, STILL_RECORDED)).events;
  } finally {
    tryRemoveFolder(spools);
  }
}

/**
 * Rebuilds the trace from its redacted events instead of editing a copy, so that no unredacted data can
 * remain in the file.
 */
async function copyRedacted(
  options: ExportOptions,
  progress: (at: ImportExportProgress) => void,
): Promise<CopiedEvents> {
  const { traceFile, foreign = false, part, freshId } = options;
  refuseWindows(traceFile, foreign);
  const text = getRedactedEventsPath(part);
  const exported = exportTrace(
    { ...options, format: 'ndjson', out: text, part: `${text}.part` },
    progress,
    'server-',
  );
  const made = { file: text, format: 'ndjson', out: part, part: `${part}.made`, force: false } as const;
  const now = new Date().toISOString();
  const { events } = await importTrace({ ...made, freshId, labVersion: getAppVersion(), now }, progress);
  tryRemoveFile(text);
  return { events, ...pickMissingEventsFlag(exported), ...pickChangedRules(exported) };
}

/** Replaces the copy with its compressed form. */
async function compressCopy(part: string): Promise<void> {
  compactTrace(part);
  const compressed = getCompressedPartPath(part);
  const input = createReadStream(part);
  const output = createWriteStream(compressed, { flags: 'wx' });
  await pipeline(input, createGzip(), output).finally(() => closeFileStreams(input, output));
  moveIntoPlace(compressed, part);
}

function refuseWindows(traceFile: string, foreign: boolean): void {
  const trace = new TraceConnection(traceFile, { foreign });
  try {
    if (getDiscardedRangeEndNs(trace.database) > 0)
      throw new ExchangeError(
        `${traceFile} contains only time windows of its run, but redacting the trace itself needs the whole run. Omit redaction, or export the run redacted as csv, perfetto or shiviz.`,
      );
  } finally {
    trace.close();
  }
}

function storedIn(file: string): { status: string; events: number } {
  const trace = new TraceConnection(file);
  try {
    const status = trace.statement('SELECT status FROM run').pluck().get() as string;
    return { status, events: queryTraceInfo(trace).events };
  } finally {
    trace.close();
  }
}

function change(file: string, sql: string, ...values: readonly string[]): void {
  const database = openDatabase(file);
  try {
    database.prepare(sql).run(...values);
  } finally {
    database.close();
  }
}
