import { existsSync, mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { LogIndex } from '../../consensus/replica.ts';
import { getSnapshotName, UNFINISHED_FILE_SUFFIX } from '../../trace/run-files.ts';
import { DamagedDiskError, createWriteError } from './disk-errors.ts';
import { selectObsoleteSnapshots } from './obsolete-snapshots.ts';
import {
  readSnapshotFile,
  readSnapshotSlice,
  writeSnapshotFile,
  type FileCorruption,
} from './snapshot-file.ts';
import { syncFolder } from '../../runtime/sync-folder.ts';
import { BusyFileError, NO_RETRIES, tryRemoveFile } from '../../runtime/busy-files.ts';

const namePattern = /^snapshot-(\d+)\.bin$/;
const snapshotRemedy =
  "The node was stopped, because this snapshot is its only copy of the compacted entries. Restore the node's folder from a copy made while it was stopped. Alternatively, start the node with an empty folder and a new storage id, remove it from the cluster and add it again as a learner.";

/** The snapshots that a node's log depends on. Both indexes are 0 if there is none. */
export interface LogSnapshots {
  /** The snapshot that replaces the compacted part of the log. */
  readonly snapshotIndex: LogIndex;
  /** The snapshot that the log would depend on after a power loss. It is older while fsync does nothing. */
  readonly oldestNeeded: LogIndex;
}

/** Manages a node's snapshot files, named `snapshot-<index>.bin`. */
export class SnapshotFolder {
  readonly #folder: string;
  readonly #log: LogSnapshots;
  readonly #applied: () => LogIndex;
  /** The indexes of the stored snapshots, in ascending order. */
  readonly #indexes: LogIndex[] = [];
  /** The snapshots that this process has written or fully verified. */
  readonly #verified = new Set<LogIndex>();

  /** @param applied Returns the state machine's applied index. */
  constructor(folder: string, log: LogSnapshots, applied: () => LogIndex) {
    this.#folder = folder;
    this.#log = log;
    this.#applied = applied;
    mkdirSync(folder, { recursive: true });
    for (const file of readdirSync(folder)) {
      const index = Number(namePattern.exec(file)?.[1] ?? NaN);
      if (Number.isSafeInteger(index)) this.#indexes.push(index);
      // A crash interrupted this write, so the snapshot was never reported as saved.
      else if (file.endsWith(UNFINISHED_FILE_SUFFIX)) tryRemoveFile(join(folder, file));
    }
    this.#indexes.sort((left, right) => left - right);
  }

  /**
   * Stores a snapshot durably and returns the size of its image in bytes.
   *
   * @param sending The snapshots that are being sent to other nodes.
   * @throws Error if the write fails. The process must then exit.
   */
  keep(index: LogIndex, parts: readonly Uint8Array[], sending: readonly LogIndex[] = []): number {
    const bytes = this.#write(index, parts);
    if (!this.#indexes.includes(index)) this.#indexes.push(index);
    this.#indexes.sort((left, right) => left - right);
    this.#verified.add(index);
    this.#removeOld(sending);
    return bytes;
  }

  /**
   * Reads and verifies a snapshot image.
   *
   * @throws DamagedDiskError if it is missing or corrupt.
   */
  read(index: LogIndex): Buffer {
    const file = this.#fileOf(index);
    if (!existsSync(file)) this.#refuse(index, { place: 'byte 0', found: 'the file is missing' });
    const image = readSnapshotFile(file, index);
    if ('found' in image) return this.#refuse(index, image);
    this.#verified.add(index);
    return image;
  }

  /**
   * Reads part of a snapshot image. Returns undefined if newer snapshots have replaced it.
   *
   * @throws DamagedDiskError if it is unexpectedly missing or corrupt.
   */
  slice(
    index: LogIndex,
    offset: number,
    bytesMax: number,
  ): { readonly data: Uint8Array; readonly total: number } | undefined {
    if (!this.#indexes.includes(index) && index !== this.#log.snapshotIndex) return undefined;
    // Verify the whole snapshot before sending the first chunk. Otherwise, a follower would detect any damage
    // only after receiving all chunks, on every attempt.
    if (!this.#verified.has(index)) this.read(index);
    const file = this.#fileOf(index);
    if (!existsSync(file)) this.#refuse(index, { place: 'byte 0', found: 'the file is missing' });
    const slice = readSnapshotSlice(file, index, offset, bytesMax);
    return 'found' in slice ? this.#refuse(index, slice) : slice;
  }

  damaged(index: LogIndex, found: string): never {
    return this.#refuse(index, { place: 'its image', found });
  }

  #write(index: LogIndex, parts: readonly Uint8Array[]): number {
    const file = this.#fileOf(index);
    try {
      const bytes = writeSnapshotFile(file, index, parts);
      syncFolder(this.#folder);
      return bytes;
    } catch (error) {
      if (error instanceof BusyFileError)
        throw new BusyFileError(
          error.problem,
          error.cause,
          'Close that program or wait, then restart the node',
        );
      throw createWriteError(file, error);
    }
  }

  #removeOld(sending: readonly LogIndex[]): void {
    const use = { oldestNeeded: this.#log.oldestNeeded, applied: this.#applied(), sending };
    for (const index of selectObsoleteSnapshots(this.#indexes, use)) {
      // A busy file stays in the list, so the next snapshot removes it.
      if (!tryRemoveFile(this.#fileOf(index), NO_RETRIES)) continue;
      this.#indexes.splice(this.#indexes.indexOf(index), 1);
      this.#verified.delete(index);
    }
  }

  #fileOf(index: LogIndex): string {
    return join(this.#folder, getSnapshotName(index));
  }

  #refuse(index: LogIndex, { place, found }: FileCorruption): never {
    throw new DamagedDiskError(this.#fileOf(index), place, found, snapshotRemedy);
  }
}
