import { join } from 'node:path';
import type { SqliteDatabase } from '../../trace/sqlite.ts';
import { killOwnProcess } from '../faults/armed-crash-points.ts';
import { NODE_FILES } from '../../trace/run-files.ts';
import { createWriteError } from './disk-errors.ts';
import { NO_DISK_FAULTS } from './disk-faults.ts';
import type { DiskFaults } from './disk-faults.ts';
import { DiskRollbackDetector } from './disk-rollback-detector.ts';
import { clearSyncedState, saveSyncedState, readSyncedState } from './power-loss.ts';
import type { SyncedDiskState } from './power-loss.ts';
import { WalSyncMarker } from './wal-sync-marker.ts';
import type { WalSyncPosition } from './wal-sync-marker.ts';
import { WalFile } from './wal-file.ts';
import { walFrameHeaderBytes, walHeaderBytes } from './wal-scan.ts';

/** SQLite's maximum page count. */
const pagesMax = 4_294_967_294;

interface LogSyncManagerOptions {
  /** The node's data folder. */
  readonly folder: string;
  readonly databaseFile: string;
  readonly pageBytes: number;
  /**
   * The path of a file outside the data folder that records the last write, to detect a rolled-back disk (see
   * `DiskRollbackDetector`).
   */
  readonly witness?: string;
  readonly faults?: DiskFaults;
  /** Kills the process immediately, as a power loss would. */
  readonly die?: () => void;
}

/**
 * Syncs the transactions of the node's log database and records how much is durable. It keeps three records:
 * a marker file next to the database (`WalSyncMarker`), a file outside the disk that detects rollback
 * (`DiskRollbackDetector`), and the state that would survive a simulated power loss. It also injects the disk
 * faults: skipped fsync, failed fsync, full disk and power loss.
 */
export class LogSyncManager {
  readonly #folder: string;
  readonly #file: string;
  readonly #frameBytes: number;
  #wal: WalFile | undefined;
  readonly #mark: WalSyncMarker;
  readonly #witness: DiskRollbackDetector | undefined;
  readonly #faults: DiskFaults;
  readonly #die: () => void;
  #syncedFrames = 0;
  /**
   * The disk state as of the last real fsync. It is set when a fault starts to skip fsyncs, and kept until
   * the next real fsync. Undefined if every write that was reported as durable has really been synced.
   */
  #reallySynced: SyncedDiskState | undefined;
  #syncs = true;
  #bytesLeft: number | undefined;

  constructor({ folder, databaseFile, pageBytes, witness, faults, die }: LogSyncManagerOptions) {
    this.#folder = folder;
    this.#file = databaseFile;
    this.#frameBytes = walFrameHeaderBytes + pageBytes;
    this.#mark = new WalSyncMarker(join(folder, NODE_FILES.syncMarker), `${databaseFile}-shm`);
    this.#witness = witness === undefined ? undefined : new DiskRollbackDetector(witness);
    this.#faults = faults ?? NO_DISK_FAULTS;
    this.#die = die ?? killOwnProcess;
  }

  /** How much of the write-ahead log has been synced, according to the marker file `log.synced`. */
  get claim(): WalSyncPosition | undefined {
    return this.#mark.read();
  }

  /**
   * True if this digest of the rows matches the disk's last recorded write, which means that the disk was not
   * rolled back.
   */
  vouchesFor(digest: number): boolean {
    return this.#witness?.vouchesFor(digest) ?? true;
  }

  /**
   * Called once the log database is open and verified, with the digest of its rows. From then on, this
   * class's `sync` method makes transactions durable, and SQLite itself syncs only checkpoints.
   */
  begin(database: SqliteDatabase, digest: number): void {
    this.#wal = new WalFile(`${this.#file}-wal`);
    database.pragma('synchronous = NORMAL');
    this.#reallySynced = readSyncedState(this.#folder);
    this.#syncedFrames = this.#mark.framesNow();
    this.#witness?.begin(digest);
  }

  /**
   * Puts into effect any disk faults that started or ended since the last transaction. Call it before each
   * transaction.
   */
  prepare(database: SqliteDatabase): void {
    const { lying, bytesLeft } = this.#faults;
    if (lying === this.#syncs) this.#lie(database, lying);
    if (bytesLeft !== this.#bytesLeft) {
      this.#bytesLeft = bytesLeft;
      const pages = database.pragma('page_count', { simple: true }) as number;
      const pageBytes = this.#frameBytes - walFrameHeaderBytes;
      const room = bytesLeft === undefined ? pagesMax : pages + Math.floor(bytesLeft / pageBytes);
      database.pragma(`max_page_count = ${room}`);
    }
  }

  /**
   * Records the digest that the rows will have after the current database transaction. Call it before the
   * transaction commits.
   */
  announce(digest: number): void {
    this.#witness?.announce(digest);
  }

  /**
   * Syncs the last database transaction to disk, unless an injected fault turns fsync into a no-op. Throws if
   * the fsync fails.
   */
  sync(): void {
    if (this.#syncs) this.#wal?.sync(walHeaderBytes + this.#syncedFrames * this.#frameBytes);
  }

  /**
   * Completes a database transaction after `sync`, and returns the number of frames in SQLite's write-ahead
   * log.
   *
   * @throws Error if the fsync failed, after which it is unknown what is durable.
   */
  committed(digest: number): number {
    switch (this.#faults.committed()) {
      case 'sync-failed':
        throw createWriteError(this.#file, 'EIO: fsync failed, and a successful retry would prove nothing');
      case 'power-lost':
        saveSyncedState(this.#folder, this.#reallySynced ?? this.#platter(), true);
        this.#die();
        break;
      case 'synced':
    }
    if (this.#syncs && this.#reallySynced !== undefined) {
      this.#reallySynced = undefined;
      clearSyncedState(this.#folder);
    }
    this.#syncedFrames = this.#mark.advance(digest);
    this.#witness?.confirm();
    return this.#syncedFrames;
  }

  /** False if a fault has skipped the fsync of a transaction that was reported as durable. */
  get isSynced(): boolean {
    return this.#reallySynced === undefined;
  }

  get checkpointsOff(): boolean {
    return this.#faults.checkpointsOff || !this.isSynced;
  }

  /** Prepares for a checkpoint, after which the write-ahead log starts again from the beginning. */
  restart(): void {
    this.#mark.withdraw();
    this.#syncedFrames = 0;
  }

  /** Prepares for the final checkpoint before the database is closed. */
  withdraw(): void {
    this.#mark.withdraw();
    clearSyncedState(this.#folder);
  }

  /** Closes the write-ahead log file. Call it before closing the database, which deletes that file. */
  release(): void {
    this.#wal?.close();
    this.#wal = undefined;
  }

  close(): void {
    this.release();
    this.#mark.close();
    this.#witness?.close();
  }

  #lie(database: SqliteDatabase, lying: boolean): void {
    this.#syncs = !lying;
    database.pragma(`synchronous = ${lying ? 'OFF' : 'NORMAL'}`);
    if (!lying || this.#reallySynced !== undefined) return;
    // While fsync is skipped, a power loss may keep any number of the transactions that follow. The
    // rollback-detection (witness) file cannot predict which, so record it as empty. An empty witness file
    // accepts any disk.
    this.#reallySynced = { ...this.#platter(), witness: this.#witness === undefined ? null : '' };
    saveSyncedState(this.#folder, this.#reallySynced, false);
  }

  #platter(): SyncedDiskState {
    return {
      walBytes: this.#syncedFrames === 0 ? 0 : walHeaderBytes + this.#syncedFrames * this.#frameBytes,
      mark: this.#mark.bytes.toString('base64'),
      witness: this.#witness?.bytes.toString('base64') ?? null,
    };
  }
}
