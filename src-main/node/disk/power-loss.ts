/**
 * Simulates a power loss on a node's disk. A kill keeps everything that was passed to the operating system. A
 * power loss keeps only what was synced, plus an arbitrary part of the rest. The node records how much of
 * SQLite's write-ahead log (WAL) is synced. After the node dies, the supervisor truncates the WAL at or after
 * that position.
 *
 * The main database file and the snapshots need no truncation: checkpoints and snapshots are always synced,
 * and checkpoints are disabled during the fault. `state.db` is never assumed to be synced, so its WAL may be
 * truncated anywhere.
 */
import { existsSync, readFileSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { removeFile, renamePath } from '../../runtime/busy-files.ts';
import { NODE_FILES } from '../../trace/run-files.ts';
import { countCommittedWalBytes } from './disk-damage.ts';

/** The part of a node's disk that is guaranteed to survive a power loss. */
export interface SyncedDiskState {
  /** The number of synced bytes in `log.db-wal`. */
  readonly walBytes: number;
  /** The contents of the marker file `log.synced` at the last real fsync, in base64. */
  readonly mark: string;
  /**
   * The contents of the rollback-detection file (see `DiskRollbackDetector`) at the last real fsync, in base64. Empty
   * if it has no digest, and null if the node has no such file.
   */
  readonly witness: string | null;
}

interface Note extends SyncedDiskState {
  /** True if the power loss has happened and the files must be truncated. */
  readonly lost: boolean;
}

/** The effect of a power loss on the write-ahead log. */
export interface PowerLossResult {
  /**
   * The length of `log.db-wal` before the power loss. `syncedBytes` is its synced length, and `cutAt` its
   * length after truncation.
   */
  readonly bytes: number;
  readonly syncedBytes: number;
  readonly cutAt: number;
}

export function readSyncedState(folder: string): SyncedDiskState | undefined {
  return readNote(folder);
}

/**
 * Records which part of a disk would survive a power loss.
 *
 * @param lost True if the power loss is happening now. False if the disk has only begun to skip fsyncs
 *   silently.
 */
export function saveSyncedState(folder: string, platter: SyncedDiskState, lost: boolean): void {
  const note = join(folder, NODE_FILES.powerLoss);
  const unfinished = join(folder, NODE_FILES.unfinishedPowerLoss);
  // Write and rename, so that a kill leaves either the old or the new file intact.
  writeFileSync(unfinished, JSON.stringify({ ...platter, lost } satisfies Note));
  renamePath(unfinished, note);
}

/** Deletes the record of what would survive a power loss. Called once all data is synced. */
export function clearSyncedState(folder: string): void {
  removeFile(join(folder, NODE_FILES.powerLoss));
}

/**
 * Discards unsynced data from the disk of a node that died in a power loss. Does nothing if the node died in
 * another way.
 *
 * @param kept The fraction of unsynced bytes that survive, from 0 to 1.
 * @param witness The path of the node's rollback-detection file (see `DiskRollbackDetector`).
 */
export function applyPowerLoss(folder: string, kept: number, witness?: string): PowerLossResult | undefined {
  const note = readNote(folder);
  if (note?.lost !== true) return undefined;
  const wal = join(folder, 'log.db-wal');
  const syncedBytes = Math.min(note.walBytes, sizeOf(wal));
  const bytes = existsSync(wal) ? Math.max(syncedBytes, countCommittedWalBytes(readFileSync(wal))) : 0;
  const cutAt = syncedBytes + Math.floor(kept * (bytes - syncedBytes));
  if (bytes > 0) truncateSync(wal, cutAt);
  writeFileSync(join(folder, NODE_FILES.syncMarker), Buffer.from(note.mark, 'base64'));
  if (witness !== undefined && note.witness !== null)
    writeFileSync(witness, Buffer.from(note.witness, 'base64'));
  const state = join(folder, 'state.db-wal');
  if (existsSync(state)) truncateSync(state, Math.floor(kept * sizeOf(state)));
  // The write-ahead log index is in shared memory, which does not survive a power loss.
  for (const file of ['log.db-shm', 'state.db-shm']) removeFile(join(folder, file));
  clearSyncedState(folder);
  return { bytes, syncedBytes, cutAt };
}

function readNote(folder: string): Note | undefined {
  const file = join(folder, NODE_FILES.powerLoss);
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Note) : undefined;
}

function sizeOf(file: string): number {
  return existsSync(file) ? statSync(file).size : 0;
}
