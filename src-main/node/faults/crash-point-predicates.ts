/**
 * Predicates that decide whether a node has reached a crash point (a place at which it can be made to crash),
 * based on the rows being written: votes or promises, entries and snapshots. They apply to every protocol.
 */
import type { Message, PersistRequest, StorageRow } from '../../consensus/replica.ts';
import type { CrashPointMatcher, CrashPointContext } from './crash-points.ts';

export function createRowMatcher(
  is: (row: StorageRow, context: CrashPointContext) => boolean,
): CrashPointMatcher['is'] {
  return createDiskWriteMatcher(({ puts }, context) => puts.some((row) => is(row, context)));
}

export function createDiskWriteMatcher(
  is: (persist: PersistRequest, context: CrashPointContext) => boolean,
): CrashPointMatcher['is'] {
  return (seam, context) => 'batch' in seam && seam.batch.some((persist) => is(persist, context));
}

export function createMessageMatcher(is: (message: Message) => boolean): CrashPointMatcher['is'] {
  return (seam) => 'message' in seam && is(seam.message);
}

function votedFor({ space, value }: StorageRow): unknown {
  return space === 'meta' ? (value as { readonly votedFor?: unknown }).votedFor : null;
}

export function isVoteRow(row: StorageRow, { self }: CrashPointContext): boolean {
  const voted = votedFor(row);
  return typeof voted === 'string' && voted !== self;
}

export function isSelfVoteRow(row: StorageRow, { self }: CrashPointContext): boolean {
  return votedFor(row) === self;
}

export function isLogEntryRow({ space }: StorageRow): boolean {
  return space === 'log';
}

export function isSnapshotRow({ space }: StorageRow): boolean {
  return space === 'snapshot';
}

function snapshotIndexOf({ value }: StorageRow): unknown {
  return (value as { readonly index?: unknown }).index;
}

export function isLocallyCreatedSnapshotRow(row: StorageRow, { kept }: CrashPointContext): boolean {
  return isSnapshotRow(row) && snapshotIndexOf(row) !== kept;
}

export function isReceivedSnapshotRow(row: StorageRow, { kept }: CrashPointContext): boolean {
  return isSnapshotRow(row) && snapshotIndexOf(row) === kept;
}
