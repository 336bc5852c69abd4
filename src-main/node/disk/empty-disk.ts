import { existsSync, statSync } from 'node:fs';
import { WrongDiskError } from './disk-errors.ts';

/** True if both the database file and its write-ahead log are missing or empty. */
export function isEmptyDisk(databaseFile: string): boolean {
  return bytesOf(databaseFile) + bytesOf(`${databaseFile}-wal`) === 0;
}

/**
 * Creates the error for a node that restarts without its disk, and has therefore lost its votes and entries
 * (rethinkdb #5289).
 */
export function createLostDiskError(databaseFile: string, node: string, storageId: string): WrongDiskError {
  return new WrongDiskError(
    `${node} was not started: it has lost votes and entries that other nodes rely on. Replace the disk, so that ${node} rejoins as a learner with a new storage id. ${databaseFile} is missing or empty, although ${node} has run before with disk ${storageId}`,
  );
}

function bytesOf(file: string): number {
  return existsSync(file) ? statSync(file).size : 0;
}
