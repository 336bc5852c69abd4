import { existsSync, statSync } from 'node:fs';
import { ForeignDiskError } from './damage.ts';

/** True if both the database file and its write-ahead log are missing or empty. */
export function isEmptyDisk(databaseFile: string): boolean {
  return bytesOf(databaseFile) + bytesOf(`${databaseFile}-wal`) === 0;
}

/**
 * Creates the error for a node that restarts without its disk, and has therefore lost its votes and entries
 * (rethinkdb #5289).
 */
export function lostDisk(databaseFile: string, node: string, storageId: string): ForeignDiskError {
  return new ForeignDiskError(
    `${node} was not started: it has forgotten votes and entries that others rely on. Replace the disk: with a new storage id ${node} comes back as a learner. ${databaseFile} is missing or empty, though ${node} has run before on the disk ${storageId}`,
  );
}

function bytesOf(file: string): number {
  return existsSync(file) ? statSync(file).size : 0;
}
