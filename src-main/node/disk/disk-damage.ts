/** Faults applied to a disk while its node is down: flipping a bit, restoring an older copy, or wiping it. */
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { removeFolder } from '../../runtime/busy-files.ts';
import { scanWal, walFrameHeaderBytes, walHeaderBytes } from './wal-scan.ts';

type CorruptibleFile = 'log' | 'wal' | 'state' | 'snapshot';

/** The location of a flipped bit. */
interface FlippedBit {
  readonly file: string;
  readonly byte: number;
  readonly bit: number;
}

const pageBytes = 4096;

/** Returns a phrase that explains why no bit can be flipped in this kind of file, or undefined if one can. */
export function explainWhyFileCannotBeCorrupted(
  folder: string,
  file: CorruptibleFile | undefined,
): string | undefined {
  return findFileToCorrupt(folder, file) === undefined
    ? `there is no ${file ?? 'log'} on its disk yet`
    : undefined;
}

/**
 * Flips one random bit in a part of a file that holds real data: a committed frame of a SQLite write-ahead
 * log (WAL), or a non-zero byte of any other file. If `file` is undefined, it targets the node's log
 * database, preferring its WAL. `random` returns a uniform number in [0, 1).
 *
 * @throws Error if there is no such file.
 */
export function flipRandomBit(
  folder: string,
  file: CorruptibleFile | undefined,
  random: () => number,
): FlippedBit {
  const name = findFileToCorrupt(folder, file);
  if (name === undefined) throw new Error(`${folder} has no ${file ?? 'log'} in which to flip a bit`);
  const path = join(folder, name);
  const bytes = readFileSync(path);
  const byte = name.endsWith('-wal') ? pickCommittedByte(bytes, random) : pickNonZeroByte(bytes, random);
  const bit = Math.floor(random() * 8);
  bytes[byte] = (bytes[byte] ?? 0) ^ (1 << bit);
  writeFileSync(path, bytes);
  return { file: name, byte, bit };
}

export function wipeDisk(folder: string): void {
  removeFolder(folder);
}

/** Copies a node's disk, replacing any earlier copy. The node must be down or paused. */
export function copyDisk(folder: string, copy: string): void {
  removeFolder(copy);
  mkdirSync(copy, { recursive: true });
  // The shared-memory files would be stale when the copy is restored, and Windows locks them while the node is up.
  cpSync(folder, copy, { recursive: true, filter: (file) => !file.endsWith('-shm') });
}

/** Replaces the disk of a stopped node with a copy. The copy is kept. */
export function restoreDiskCopy(copy: string, folder: string): void {
  wipeDisk(folder);
  cpSync(copy, folder, { recursive: true });
}

function findFileToCorrupt(folder: string, file: CorruptibleFile | undefined): string | undefined {
  if (!existsSync(folder)) return undefined;
  switch (file) {
    case 'snapshot':
      return newestSnapshot(folder);
    case 'state':
      return ['state.db-wal', 'state.db'].find((name) => holdsSomething(folder, name));
    case 'wal':
      return committedBytes(folder) > 0 ? 'log.db-wal' : undefined;
    case 'log':
      return holdsSomething(folder, 'log.db') ? 'log.db' : undefined;
    case undefined:
      return committedBytes(folder) > 0 ? 'log.db-wal' : findFileToCorrupt(folder, 'log');
  }
}

function newestSnapshot(folder: string): string | undefined {
  const index = (name: string): number => Number(/^snapshot-(\d+)\.bin$/.exec(name)?.[1] ?? NaN);
  return readdirSync(folder)
    .filter((name) => Number.isSafeInteger(index(name)))
    .sort((left, right) => index(right) - index(left))[0];
}

function holdsSomething(folder: string, name: string): boolean {
  const path = join(folder, name);
  return existsSync(path) && readFileSync(path).some((byte) => byte !== 0);
}

function committedBytes(folder: string): number {
  const path = join(folder, 'log.db-wal');
  return existsSync(path) ? countCommittedWalBytes(readFileSync(path)) : 0;
}

/**
 * Returns the length of a SQLite write-ahead log (WAL) up to the end of its last committed transaction. The
 * rest of the file holds only zeros or stale data from before a checkpoint.
 */
export function countCommittedWalBytes(wal: Buffer): number {
  const { committedFrames } = scanWal(wal, pageBytes);
  return committedFrames === 0 ? 0 : walHeaderBytes + committedFrames * (walFrameHeaderBytes + pageBytes);
}

function pickCommittedByte(wal: Buffer, random: () => number): number {
  return Math.floor(random() * countCommittedWalBytes(wal));
}

function pickNonZeroByte(bytes: Buffer, random: () => number): number {
  const start = Math.floor(random() * bytes.length);
  for (let at = 0; at < bytes.length; at++) {
    const byte = (start + at) % bytes.length;
    if (bytes[byte] !== 0) return byte;
  }
  return start;
}
