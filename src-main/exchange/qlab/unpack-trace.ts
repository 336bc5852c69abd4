/** Turns a compressed trace, which is untrusted, into an ordinary trace file. */
import { chmodSync, constants, copyFileSync, statSync } from 'node:fs';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { moveIntoPlace } from '../../runtime/finished-work.ts';
import { expandTrace } from '../../trace/expand.ts';
import { checkTraceSchema } from '../../trace/reader/check-schema.ts';
import { createDamagedTraceError, toTraceOpenError } from '../../trace/reader/check-trace-file.ts';
import {
  findSqliteHeader,
  getDeclaredSizeBytes,
  isCompactHeader,
  isGzip,
  readFileHead,
} from '../../trace/reader/compressed-header.ts';
import { TraceOpenError } from '../../trace/reader/trace-open-error.ts';
import { openDatabase } from '../../trace/sqlite.ts';
import { describeExcessiveExpansion, gunzipFile } from '../../formats/files/archives.ts';
import type { ImportExportProgress, UnpackOptions } from '../exchange-messages.ts';

/**
 * Decompresses a trace and rebuilds its indexes if it has none. The result is still untrusted, and may need
 * migration.
 *
 * @throws TraceOpenError if the file is truncated, damaged or too large.
 */
export async function unpackTrace(
  options: UnpackOptions,
  progress: (at: ImportExportProgress) => void,
): Promise<void> {
  const { file, name, out, part } = options;
  const head = readFileHead(file);
  const header = head && findSqliteHeader(head);
  if (head === undefined || header === undefined)
    throw new TraceOpenError(`${name} changed while it was being opened. Open it again.`);
  const total = getDeclaredSizeBytes(header);
  try {
    if (isGzip(head))
      await decompress(options, total, (done) => progress({ phase: 'extracting', done, total }));
    else copyFileSync(file, part, constants.COPYFILE_FICLONE);
    chmodSync(part, 0o600);
    if (isCompactHeader(header))
      rebuildIndexes(options, (done) => progress({ phase: 'recording', done, total: 0 }));
    moveIntoPlace(part, out);
  } catch (error) {
    throw toUnpackError(error, name);
  }
}

/** The size limit is checked against the SQLite header first, so an oversized file is refused at once. */
async function decompress(
  { file, name, part }: UnpackOptions,
  declaredBytes: number,
  progress: (bytes: number) => void,
): Promise<void> {
  const excess = describeExcessiveExpansion(declaredBytes, statSync(file).size);
  if (excess !== undefined)
    throw new TraceOpenError(
      `${name} ${excess}. Copy it again from its source or, if you trust it, decompress it with gunzip and open the result.`,
    );
  let bytes = 0;
  await gunzipFile(file, part, (chunkBytes) => {
    bytes += chunkBytes;
    if (bytes > declaredBytes) throw createDamagedTraceError(name, 'it is larger than its header says');
    progress(bytes);
  });
}

function rebuildIndexes({ name, part }: UnpackOptions, progress: (statements: number) => void): void {
  const database = openDatabase(part);
  try {
    const schema = checkTraceSchema(database, name, { compact: true });
    // Indexing a table whose pages refer to each other would never end.
    const flaw = String(database.pragma('quick_check(1)', { simple: true }));
    if (flaw !== 'ok') throw createDamagedTraceError(name, flaw);
    let statements = 0;
    expandTrace((sql) => {
      database.exec(sql);
      progress(++statements);
    }, schema.values());
  } finally {
    database.close();
  }
}

function toUnpackError(error: unknown, name: string): TraceOpenError {
  const code = error instanceof Error && 'code' in error ? String(error.code) : '';
  if (code === 'Z_BUF_ERROR')
    return new TraceOpenError(
      `${name} is incomplete: its compressed data ends early. Copy it again from its source.`,
      { cause: error },
    );
  if (code.startsWith('Z_') || code.startsWith('SQLITE_CONSTRAINT'))
    return createDamagedTraceError(name, getErrorMessage(error), { cause: error });
  return toTraceOpenError(error, name);
}
