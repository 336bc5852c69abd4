/** Recognises a compressed trace by its first bytes, without opening SQLite. */
import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { constants, gunzipSync } from 'node:zlib';
import { COMPACT_APPLICATION_ID } from '../schema.ts';

export const SQLITE_MAGIC = 'SQLite format 3\0';
const SQLITE_HEADER_BYTES = 100;
const GZIP_MAGIC = '\u001f\u008b';

/** The number of bytes needed to identify a file's type. They decompress to at most about 1 MB. */
export const FILE_HEAD_BYTES = 1_024;

/** Returns the first bytes of a file, or undefined if it is not a readable regular file. */
export function readFileHead(file: string): Buffer | undefined {
  try {
    // Reading from a pipe would block.
    if (!statSync(file).isFile()) return undefined;
    const fd = openSync(file, 'r');
    try {
      const head = Buffer.alloc(FILE_HEAD_BYTES);
      return head.subarray(0, readSync(fd, head));
    } finally {
      closeSync(fd);
    }
  } catch {
    return undefined;
  }
}

export function isGzip(head: Buffer): boolean {
  return head.toString('latin1', 0, GZIP_MAGIC.length) === GZIP_MAGIC;
}

/** Returns the SQLite header that a file begins with, looking inside gzip. Undefined for any other file. */
export function findSqliteHeader(head: Buffer): Buffer | undefined {
  try {
    const plain = isGzip(head) ? gunzipSync(head, { finishFlush: constants.Z_SYNC_FLUSH }) : head;
    const isSqlite = plain.toString('latin1', 0, SQLITE_MAGIC.length) === SQLITE_MAGIC;
    return isSqlite ? Buffer.concat([plain], SQLITE_HEADER_BYTES) : undefined;
  } catch {
    return undefined;
  }
}

/** Returns the size of a database according to its header. */
export function getDeclaredSizeBytes(header: Buffer): number {
  const stored = header.readUInt16BE(16);
  return header.readUInt32BE(28) * (stored === 1 ? 65_536 : stored);
}

/** True if the header belongs to a trace without indexes. */
export function isCompactHeader(header: Buffer): boolean {
  return header.readUInt32BE(68) === COMPACT_APPLICATION_ID;
}

/**
 * True if a file must be unpacked before it can be opened as a trace. That includes a compressed trace that
 * another program has decompressed, because it still has no indexes.
 */
export function isCompressedTrace(file: string): boolean {
  const head = readFileHead(file);
  if (head === undefined) return false;
  const header = findSqliteHeader(head);
  return header !== undefined && (isGzip(head) || isCompactHeader(header));
}
