/**
 * The snapshot file format: a 40-byte header, followed by the image (the serialized state). All numbers are
 * little-endian. The header fields, by byte offset:
 *
 * - 0: `QLABSNAP`
 * - 8: u32 version
 * - 12: u32 CRC32 of the image
 * - 16: u64 index of the last entry in the image
 * - 24: u64 size of the image in bytes
 * - 32: u32 zero
 * - 36: u32 CRC32 of the preceding header bytes
 */
import { closeSync, fstatSync, fsyncSync, openSync, readSync, writeSync } from 'node:fs';
import { crc32 } from 'node:zlib';
import { renamePath, tryRemoveFile } from '../../runtime/busy-files.ts';
import type { LogIndex } from '../../consensus/replica.ts';
import { UNFINISHED_FILE_SUFFIX } from '../../trace/run-files.ts';

interface SnapshotHeader {
  readonly index: LogIndex;
  /** The size of the image. */
  readonly bytes: number;
  readonly checksum: number;
}

const magic = Buffer.from('QLABSNAP');
const version = 1;
const snapshotHeaderBytes = 40;

/**
 * Writes the file under a temporary name, syncs it and renames it. The caller must sync the folder.
 *
 * @returns The size of the image in bytes.
 */
export function writeSnapshotFile(file: string, index: LogIndex, parts: readonly Uint8Array[]): number {
  const bytes = parts.reduce((sum, part) => sum + part.length, 0);
  const checksum = parts.reduce((sum, part) => crc32(part, sum), 0);
  const unfinished = `${file}${UNFINISHED_FILE_SUFFIX}`;
  const fd = openSync(unfinished, 'w', 0o644);
  try {
    writeWhole(fd, encodeHead({ index, bytes, checksum }));
    for (const part of parts) writeWhole(fd, part);
    fsyncSync(fd);
  } catch (error) {
    closeSync(fd);
    tryRemoveFile(unfinished);
    throw error;
  }
  closeSync(fd);
  renamePath(unfinished, file);
  return bytes;
}

/**
 * Reads and verifies the image in a snapshot file. If the file is corrupt, returns what is wrong and where.
 */
export function readSnapshotFile(file: string, index: LogIndex): Buffer | FileCorruption {
  const fd = openSync(file, 'r');
  try {
    const head = readHead(fd, index);
    if ('found' in head) return head;
    const image = Buffer.alloc(head.bytes);
    const read = readFully(fd, image, snapshotHeaderBytes);
    if (read < head.bytes || crc32(image) !== head.checksum)
      return {
        place: `bytes ${snapshotHeaderBytes} to ${snapshotHeaderBytes + head.bytes}`,
        found: mismatch,
      };
    return image;
  } finally {
    closeSync(fd);
  }
}

/**
 * Reads at most `bytesMax` bytes of the image, starting at `offset`. The checksum is not verified, because
 * that was done when the file was opened or written.
 */
export function readSnapshotSlice(
  file: string,
  index: LogIndex,
  offset: number,
  bytesMax: number,
): { readonly data: Buffer; readonly total: number } | FileCorruption {
  const fd = openSync(file, 'r');
  try {
    const head = readHead(fd, index);
    if ('found' in head) return head;
    const data = Buffer.alloc(Math.max(0, Math.min(bytesMax, head.bytes - offset)));
    readFully(fd, data, snapshotHeaderBytes + offset);
    return { data, total: head.bytes };
  } finally {
    closeSync(fd);
  }
}

/** The location and description of corruption in a file. */
export interface FileCorruption {
  readonly place: string;
  readonly found: string;
}

const mismatch = 'its checksum does not match its contents';

function encodeHead({ index, bytes, checksum }: SnapshotHeader): Buffer {
  const head = Buffer.alloc(snapshotHeaderBytes);
  magic.copy(head);
  head.writeUInt32LE(version, 8);
  head.writeUInt32LE(checksum, 12);
  head.writeBigUInt64LE(BigInt(index), 16);
  head.writeBigUInt64LE(BigInt(bytes), 24);
  head.writeUInt32LE(crc32(head.subarray(0, 36)), 36);
  return head;
}

function readHead(fd: number, index: LogIndex): SnapshotHeader | FileCorruption {
  const place = 'its header (byte 0)';
  const head = Buffer.alloc(snapshotHeaderBytes);
  const { size } = fstatSync(fd);
  if (readFully(fd, head, 0) < snapshotHeaderBytes)
    return { place, found: `it is ${size} bytes long, but the header alone needs ${snapshotHeaderBytes}` };
  if (!head.subarray(0, 8).equals(magic)) return { place, found: 'it does not begin with QLABSNAP' };
  if (crc32(head.subarray(0, 36)) !== head.readUInt32LE(36)) return { place, found: mismatch };
  if (head.readUInt32LE(8) !== version)
    return {
      place,
      found: `it has format version ${head.readUInt32LE(8)}, but this node reads version ${version}`,
    };
  const held = Number(head.readBigUInt64LE(16));
  const bytes = Number(head.readBigUInt64LE(24));
  if (held !== index)
    return { place, found: `it is the snapshot at entry ${held}, but entry ${index} was expected` };
  if (size !== snapshotHeaderBytes + bytes)
    return {
      place: `byte ${size}`,
      found: `it is ${size} bytes long instead of ${snapshotHeaderBytes + bytes}`,
    };
  return { index, bytes, checksum: head.readUInt32LE(12) };
}

/** Fills the buffer and returns the number of bytes read, which is smaller only at the end of the file. */
function readFully(fd: number, into: Buffer, position: number): number {
  let at = 0;
  while (at < into.length) {
    const read = readSync(fd, into, at, into.length - at, position + at);
    if (read === 0) break;
    at += read;
  }
  return at;
}

function writeWhole(fd: number, bytes: Uint8Array): void {
  for (let at = 0; at < bytes.length;) at += writeSync(fd, bytes, at);
}
