import { closeSync, fdatasyncSync, fstatSync, openSync, writeSync } from 'node:fs';

/**
 * The write-ahead log file is extended in steps of this size (about 60 frames), so that only an occasional
 * transaction pays for growing it.
 */
const stepBytes = 256 * 1024;

/**
 * Preallocates SQLite's write-ahead log (WAL) file, so that transactions overwrite it in place and most
 * fsyncs do not have to update file metadata. Both SQLite and `scanWal` treat the zero padding as the end of
 * the WAL.
 */
export class WalFile {
  readonly #fd: number;
  #bytes: number;

  /** The database must be open and must have been read at least once, so that the file exists. */
  constructor(file: string) {
    this.#fd = openSync(file, 'r+');
    this.#bytes = fstatSync(this.#fd).size;
  }

  /**
   * Syncs the WAL file, which makes all of its transactions durable. `usedBytes` is the length of the WAL's
   * contents before the last transaction. Throws if the fsync fails.
   */
  sync(usedBytes: number): void {
    if (usedBytes + stepBytes / 4 > this.#bytes) this.#lengthen();
    // Use fdatasync, because the full fsync that SQLite would call also flushes the file's timestamps, which
    // costs an extra write.
    fdatasyncSync(this.#fd);
  }

  close(): void {
    closeSync(this.#fd);
  }

  /** Appends zeros after everything that SQLite has written. SQLite does not write during this call. */
  #lengthen(): void {
    const { size } = fstatSync(this.#fd);
    this.#bytes = size + writeSync(this.#fd, Buffer.alloc(stepBytes), 0, stepBytes, size);
  }
}
