/**
 * Predicates that identify crash points by the rows being written: votes or promises, entries and snapshots.
 * They apply to every protocol.
 */
import type { Message, Persist, Row } from '../../consensus/replica.ts';
import type { Place, PointContext } from './death-places.ts';

export function rows(is: (row: Row, context: PointContext) => boolean): Place['is'] {
  return persists(({ puts }, context) => puts.some((row) => is(row, context)));
}

export function persists(is: (persist: Persist, context: PointContext) => boolean): Place['is'] {
  return (seam, context) => 'batch' in seam && seam.batch.some((persist) => is(persist, context));
}

export function matchMessage(is: (message: Message) => boolean): Place['is'] {
  return (seam) => 'message' in seam && is(seam.message);
}

function votedFor({ space, value }: Row): unknown {
  return space === 'meta' ? (value as { readonly votedFor?: unknown }).votedFor : null;
}

export function isVote(row: Row, { self }: PointContext): boolean {
  const voted = votedFor(row);
  return typeof voted === 'string' && voted !== self;
}

export function isCandidacy(row: Row, { self }: PointContext): boolean {
  return votedFor(row) === self;
}

export function isEntry({ space }: Row): boolean {
  return space === 'log';
}

export function isMark({ space }: Row): boolean {
  return space === 'snapshot';
}

function indexOfMark({ value }: Row): unknown {
  return (value as { readonly index?: unknown }).index;
}

export function isOwnMark(row: Row, { kept }: PointContext): boolean {
  return isMark(row) && indexOfMark(row) !== kept;
}

export function isLeadersMark(row: Row, { kept }: PointContext): boolean {
  return isMark(row) && indexOfMark(row) === kept;
}
