/**
 * Checks whether a file is a readable trace, and builds the error if it is not. All files are treated as
 * untrusted.
 */
import { closeSync, fstatSync, openSync, readSync, statSync, type Stats } from 'node:fs';
import { getDeclaredSizeBytes, isGzip, SQLITE_MAGIC } from './compressed-header.ts';
import { TraceOpenError } from './trace-open-error.ts';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { APPLICATION_ID, SCHEMA_VERSION } from '../schema.ts';

/**
 * The magic number at the start of a rollback journal. It also appears at the end if the journal names a
 * super-journal (see `readSuperJournal` in SQLite's pager).
 */
const JOURNAL_MAGIC = 'd9d505f920a163d7';
export const CHOOSE_TRACE_HINT = 'Choose a .qlab file recorded by Quorum Lab';

/**
 * Checks a file's header and size without using SQLite.
 *
 * @throws TraceOpenError if the file cannot be a trace.
 */
export function checkTraceHeader(file: string): void {
  const size = sizeOf(file);
  if (size === 0) throw new TraceOpenError(`${file} is empty. ${CHOOSE_TRACE_HINT}, or copy it again.`);
  const head = readHead(file);
  if (isGzip(head))
    throw new TraceOpenError(
      `${file} is a gzip file that is damaged or does not contain a trace. ${CHOOSE_TRACE_HINT}, or copy it again.`,
    );
  if (head.toString('latin1', 0, SQLITE_MAGIC.length) !== SQLITE_MAGIC) {
    throw new TraceOpenError(`${file} is not a trace: it is not an SQLite file. ${CHOOSE_TRACE_HINT}.`);
  }
  const declaredBytes = getDeclaredSizeBytes(head);
  const isInterrupted = wasInterrupted(file);
  if (isInterrupted && namesOtherFiles(`${file}-journal`)) {
    throw new TraceOpenError(
      `${file}-journal refers to other files, which a trace's journal never does. Remove it and open the trace again.`,
    );
  }
  // The file may be shorter than its header says if the missing pages are in the write-ahead log, or if a
  // write was interrupted.
  const walBytes = statSync(`${file}-wal`, { throwIfNoEntry: false })?.size ?? 0;
  if (walBytes === 0 && !isInterrupted && size < declaredBytes) {
    throw new TraceOpenError(
      `${file} is incomplete: it has ${size} of ${declaredBytes} bytes. Copy it again from its source.`,
    );
  }
}

/** True if the last write to the file was interrupted, leaving a rollback journal. */
function wasInterrupted(file: string): boolean {
  const journal = statSync(`${file}-journal`, { throwIfNoEntry: false });
  return journal?.isFile() === true && journal.size > 0;
}

/**
 * True if the rollback journal refers to a super-journal. This is unsafe in an untrusted file, because SQLite
 * would delete the super-journal, and its path could be any file on the system.
 */
function namesOtherFiles(journal: string): boolean {
  const end = Buffer.alloc(JOURNAL_MAGIC.length / 2);
  let fd: number;
  try {
    fd = openSync(journal, 'r');
  } catch {
    // The journal cannot be opened. Either the write has just finished and removed it, or SQLite will also
    // fail to read it and report the error.
    return false;
  }
  try {
    readSync(fd, end, 0, end.length, Math.max(0, fstatSync(fd).size - end.length));
  } finally {
    closeSync(fd);
  }
  return end.toString('hex') === JOURNAL_MAGIC;
}

/**
 * True if the file header shows that the trace needs migration. Also true after an interrupted write, which
 * may have been a migration. Returns false for an unreadable file, because opening it will report the error.
 */
export function fileNeedsMigration(file: string): boolean {
  try {
    // Check for a regular file first, because reading from a pipe would block.
    if (!statSync(file).isFile()) return false;
    const head = readHead(file);
    const version = head.readUInt32BE(60);
    if (head.readUInt32BE(68) !== APPLICATION_ID) return false;
    return wasInterrupted(file) || (version > 0 && version < SCHEMA_VERSION);
  } catch {
    return false;
  }
}

export function createDamagedTraceError(file: string, what: string, options?: ErrorOptions): TraceOpenError {
  return new TraceOpenError(
    `${file} is damaged: ${shortened(what)}. Copy it again from its source, or record the run again.`,
    options,
  );
}

export function createInUseByOlderVersionError(file: string): TraceOpenError {
  return new TraceOpenError(
    `${file} is being recorded by an earlier version of Quorum Lab. Open it after the run has ended.`,
  );
}

/** Truncates an error message, because SQLite quotes the failing statement in full. */
function shortened(text: string): string {
  const line = text.replaceAll(/\s+/g, ' ');
  return line.length > 160 ? `${line.slice(0, 160)}…` : line;
}

/** Converts an error from opening a trace into a user-facing message. */
export function toTraceOpenError(error: unknown, file: string): TraceOpenError {
  if (error instanceof TraceOpenError) return error;
  const code = error instanceof Error && 'code' in error ? String(error.code) : '';
  const message = getErrorMessage(error);
  if (code === 'EACCES' || code === 'EPERM') {
    return new TraceOpenError(
      `You do not have permission to read ${file}. Fix its permissions, or copy it to one of your own folders.`,
      { cause: error },
    );
  }
  if (code.startsWith('SQLITE_BUSY')) {
    return new TraceOpenError(
      `${file} is locked by another program. Close that program and open the trace again.`,
      { cause: error },
    );
  }
  if (code.startsWith('SQLITE_CORRUPT') || code === 'SQLITE_NOTADB')
    return createDamagedTraceError(file, message, { cause: error });
  return new TraceOpenError(
    `Cannot open ${file}: ${shortened(message)}. Copy it to one of your own folders and open it there.`,
    { cause: error },
  );
}

function sizeOf(file: string): number {
  let stats: Stats | undefined;
  try {
    stats = statSync(file, { throwIfNoEntry: false });
  } catch (error) {
    // The path has a symlink loop or a folder that is not accessible.
    throw toTraceOpenError(error, file);
  }
  if (stats === undefined)
    throw new TraceOpenError(`${file} does not exist. Check the path, or choose another trace.`);
  if (stats.isDirectory())
    throw new TraceOpenError(`${file} is a folder, not a trace. ${CHOOSE_TRACE_HINT}.`);
  // Never open a pipe or a device: reading a pipe would block, and a device may have no end.
  if (!stats.isFile())
    throw new TraceOpenError(`${file} is a pipe or a device, not a trace. ${CHOOSE_TRACE_HINT}.`);
  return stats.size;
}

function readHead(file: string): Buffer {
  const head = Buffer.alloc(100);
  const fd = openSync(file, 'r');
  try {
    readSync(fd, head, 0, head.length, 0);
  } finally {
    closeSync(fd);
  }
  return head;
}
