/**
 * A marker file that records how much of SQLite's write-ahead log (WAL) has been synced. It distinguishes a
 * damaged last transaction from an unsynced write that a crash cut short. All frames that it counts were
 * acknowledged to the replica, so a shorter WAL has lost data.
 *
 * The marker is written after each fsync but is not synced itself. After a power loss it may be out of date,
 * but it never counts unsynced frames. It is cleared, with an fsync, before a checkpoint restarts the WAL.
 *
 * The marker also holds a digest of the rows. If another program, such as SQLite's own tools, has
 * checkpointed and removed the WAL, the digest shows whether anything was lost.
 */
import { closeSync, constants, fdatasyncSync, openSync, readSync, writeSync } from 'node:fs';
import { endianness } from 'node:os';
import { crc32 } from 'node:zlib';

export interface WalSyncPosition {
  readonly salt1: number;
  readonly salt2: number;
  /** The number of write-ahead log frames known to be synced. 0 means that nothing is known. */
  readonly frames: number;
  /** The digest of the rows as of the last synced frame (see `LastRowDigestTracker`). */
  readonly digest: number;
}

const magic = 0x514c534e;
const markBytes = 24;
/** Offsets in the first copy of the wal-index header (SQLite, "WAL-mode File Format", §2.1). */
const indexHeaderBytes = 48;
const indexMaxFrame = 16;
const indexSalt = 32;
const nativeLittleEndian = endianness() === 'LE';

export class WalSyncMarker {
  readonly #mark: number;
  readonly #walIndexFile: string;
  #walIndex: number | undefined;
  readonly #bytes = Buffer.alloc(markBytes);
  readonly #index = Buffer.alloc(indexHeaderBytes);

  /** Opens or creates the marker file. `walIndexFile` is the database's `-shm` file. */
  constructor(file: string, walIndexFile: string) {
    this.#mark = openSync(file, constants.O_RDWR | constants.O_CREAT, 0o644);
    this.#walIndexFile = walIndexFile;
  }

  /** Returns the recorded sync position, or undefined if the marker file is missing, torn or damaged. */
  read(): WalSyncPosition | undefined {
    const bytes = Buffer.alloc(markBytes);
    if (readSync(this.#mark, bytes, 0, markBytes, 0) !== markBytes) return undefined;
    if (bytes.readUInt32LE(0) !== magic || bytes.readUInt32LE(20) !== crc32(bytes.subarray(0, 20)))
      return undefined;
    return {
      salt1: bytes.readUInt32LE(4),
      salt2: bytes.readUInt32LE(8),
      frames: bytes.readUInt32LE(12),
      digest: bytes.readUInt32LE(16),
    };
  }

  /** The raw contents of the marker file. */
  get bytes(): Buffer {
    const bytes = Buffer.alloc(markBytes);
    return bytes.subarray(0, readSync(this.#mark, bytes, 0, markBytes, 0));
  }

  /**
   * Marks all frames now in the WAL as synced, stores the digest of the resulting rows, and returns the frame
   * count. Call it right after a transaction has been synced.
   */
  advance(digest: number): number {
    const frames = this.framesNow();
    const index = this.#index;
    // The salts are big-endian, as in the WAL header, but the frame count is in native byte order.
    this.#write(index.readUInt32BE(indexSalt), index.readUInt32BE(indexSalt + 4), frames, digest);
    return frames;
  }

  /**
   * Returns the number of frames in the WAL, synced or not. The database must have been read at least once.
   */
  framesNow(): number {
    this.#walIndex ??= openSync(this.#walIndexFile, 'r');
    const index = this.#index;
    readSync(this.#walIndex, index, 0, indexHeaderBytes, 0);
    return nativeLittleEndian ? index.readUInt32LE(indexMaxFrame) : index.readUInt32BE(indexMaxFrame);
  }

  /** Clears the recorded sync position and syncs the marker file. */
  withdraw(): void {
    this.#write(0, 0, 0, 0);
    fdatasyncSync(this.#mark);
  }

  close(): void {
    closeSync(this.#mark);
    if (this.#walIndex !== undefined) closeSync(this.#walIndex);
  }

  #write(salt1: number, salt2: number, frames: number, digest: number): void {
    const bytes = this.#bytes;
    bytes.writeUInt32LE(magic, 0);
    bytes.writeUInt32LE(salt1, 4);
    bytes.writeUInt32LE(salt2, 8);
    bytes.writeUInt32LE(frames, 12);
    bytes.writeUInt32LE(digest, 16);
    bytes.writeUInt32LE(crc32(bytes.subarray(0, 20)), 20);
    writeSync(this.#mark, bytes, 0, markBytes, 0);
  }
}
