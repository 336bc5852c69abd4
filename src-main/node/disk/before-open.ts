import { existsSync, readFileSync, statSync } from 'node:fs';
import { DamagedDiskError } from './disk-errors.ts';
import type { WalSyncPosition } from './wal-sync-marker.ts';
import { scanWal } from './wal-scan.ts';
import type { WalScanResult } from './wal-scan.ts';

/**
 * Checks a database's files before SQLite opens them, because SQLite would silently treat corruption in its
 * write-ahead log (WAL) as the end of the WAL.
 *
 * @param claim The node's separate record of how much data it had synced, or undefined if there is none.
 * @returns An error if data is missing from the WAL. The caller throws it unless the data is in the main
 *   database file, which happens if another program ran a checkpoint.
 * @throws DamagedDiskError if synced transactions are missing or unreadable.
 */
export function checkDatabaseBeforeOpen(
  databaseFile: string,
  pageBytes: number,
  claim: WalSyncPosition | undefined,
): DamagedDiskError | undefined {
  const walFile = `${databaseFile}-wal`;
  const wal = existsSync(walFile) ? readFileSync(walFile) : new Uint8Array(0);
  const databaseBytes = existsSync(databaseFile) ? statSync(databaseFile).size : 0;
  const scan = scanWal(wal, pageBytes);
  const { damage } = scan;
  if (damage !== undefined) {
    const place =
      damage.frame === 0 ? 'its header (byte 0)' : `frame ${damage.frame} (byte ${damage.offset})`;
    throw new DamagedDiskError(walFile, place, damage.found);
  }
  if (databaseBytes === 0 && scan.committedFrames > 0) {
    const found = 'the file is missing or empty, although its write-ahead log contains commits';
    throw new DamagedDiskError(databaseFile, 'byte 0', found);
  }
  if (claim === undefined || claim.frames === 0) return undefined;
  return uncovered(walFile, wal.byteLength, scan, claim);
}

function uncovered(
  walFile: string,
  bytes: number,
  scan: WalScanResult,
  claim: WalSyncPosition,
): DamagedDiskError | undefined {
  const sameLog = scan.salt1 === claim.salt1 && scan.salt2 === claim.salt2;
  if (sameLog && scan.committedFrames >= claim.frames) return undefined;
  const synced = `${claim.frames} frames were synced`;
  if (bytes === 0)
    return new DamagedDiskError(walFile, 'byte 0', `the file is missing or empty, although ${synced}`);
  if (!sameLog)
    return new DamagedDiskError(walFile, 'its header (byte 0)', `it is not the same log in which ${synced}`);
  const frame = scan.committedFrames + 1;
  const found = `only ${scan.committedFrames} frames can be read, although ${synced}`;
  throw new DamagedDiskError(walFile, `frame ${frame}`, found);
}
