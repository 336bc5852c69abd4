/**
 * Detects that a node's disk was rolled back to an older copy, by recording its last write in a "witness"
 * file outside the disk. An older copy has the right storage id and a valid log prefix, so nothing on the
 * disk itself shows that votes and entries are missing. Sealed storage uses the same idea, with a counter
 * that cannot be rolled back.
 *
 * Before each database transaction commits, the witness file stores the old and the new digest of the rows
 * (`LastRowDigestTracker`). Afterwards, it stores only the new one. The disk must match a stored digest. The
 * witness file needs no fsync: a kill leaves it intact, and a power loss that reverts it also reverts the
 * writes.
 */
import { closeSync, constants, mkdirSync, openSync, readSync, writeSync } from 'node:fs';
import { dirname } from 'node:path';
import { crc32 } from 'node:zlib';

const magic = 0x514c5754;
const noteBytes = 16;

export class DiskRollbackDetector {
  readonly #note: number;
  readonly #bytes = Buffer.alloc(noteBytes);
  #now = 0;

  constructor(file: string) {
    mkdirSync(dirname(file), { recursive: true });
    this.#note = openSync(file, constants.O_RDWR | constants.O_CREAT, 0o644);
  }

  /**
   * True if this digest matches the disk's last recorded write, which means that the disk was not rolled
   * back. If the witness file is missing, torn or damaged, any digest is accepted.
   */
  vouchesFor(digest: number): boolean {
    const bytes = Buffer.alloc(noteBytes);
    if (readSync(this.#note, bytes, 0, noteBytes, 0) !== noteBytes) return true;
    if (bytes.readUInt32LE(0) !== magic || bytes.readUInt32LE(12) !== crc32(bytes.subarray(0, 12)))
      return true;
    return bytes.readUInt32LE(4) === digest || bytes.readUInt32LE(8) === digest;
  }

  /** The raw contents of the file that records the disk's last write. */
  get bytes(): Buffer {
    const bytes = Buffer.alloc(noteBytes);
    return bytes.subarray(0, readSync(this.#note, bytes, 0, noteBytes, 0));
  }

  /** Sets the digest of the disk as it was opened. */
  begin(digest: number): void {
    this.#now = digest;
  }

  /**
   * Records the digest that the disk will have after the next database transaction. Until `confirm` is
   * called, the previous digest stays valid too.
   */
  announce(digest: number): void {
    this.#write(this.#now, digest);
    this.#now = digest;
  }

  /** Records that the write passed to `announce` has completed. */
  confirm(): void {
    this.#write(this.#now, this.#now);
  }

  close(): void {
    closeSync(this.#note);
  }

  #write(held: number, next: number): void {
    const bytes = this.#bytes;
    bytes.writeUInt32LE(magic, 0);
    bytes.writeUInt32LE(held, 4);
    bytes.writeUInt32LE(next, 8);
    bytes.writeUInt32LE(crc32(bytes.subarray(0, 12)), 12);
    writeSync(this.#note, bytes, 0, noteBytes, 0);
  }
}
