/**
 * Predicates that identify crash points by the rows being written: votes or promises, entries and snapshots.
 * They apply to every protocol.
 */
import type { Message, PersistRequest, Row } from '../../consensus/replica.ts';
import type { CrashPointMatcher, CrashPointContext } from './crash-points.ts';

export function matchRows(is: (row: Row, context: CrashPointContext) => boolean): CrashPointMatcher['is'] {
  return matchPersists(({ puts }, context) => puts.some((row) => is(row, context)));
}

export function matchPersists(
  is: (persist: PersistRequest, context: CrashPointContext) => boolean,
): CrashPointMatcher['is'] {
  return (seam, context) => 'batch' in seam && seam.batch.some((persist) => is(persist, context));
}

export function matchMessage(is: (message: Message) => boolean): CrashPointMatcher['is'] {
  return (seam) => 'message' in seam && is(seam.message);
}

function votedFor({ space, value }: Row): unknown {
  return space === 'meta' ? (value as { readonly votedFor?: unknown }).votedFor : null;
}

export function isVoteRow(row: Row, { self }: CrashPointContext): boolean {
  const voted = votedFor(row);
  return typeof voted === 'string' && voted !== self;
}

export function isCandidacyRow(row: Row, { self }: CrashPointContext): boolean {
  return votedFor(row) === self;
}

export function isEntryRow({ space }: Row): boolean {
  return space === 'log';
}

export function isSnapshotRow({ space }: Row): boolean {
  return space === 'snapshot';
}

function snapshotIndexOf({ value }: Row): unknown {
  return (value as { readonly index?: unknown }).index;
}

export function isOwnSnapshotRow(row: Row, { kept }: CrashPointContext): boolean {
  return isSnapshotRow(row) && snapshotIndexOf(row) !== kept;
}

export function isReceivedSnapshotRow(row: Row, { kept }: CrashPointContext): boolean {
  return isSnapshotRow(row) && snapshotIndexOf(row) === kept;
}
