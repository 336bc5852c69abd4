/** The crash points of a Raft node, identified by the rows that it writes and the messages that it sends. */
import type { LogIndex, Message, Persist, Row } from '../../consensus/replica.ts';
import type { DeathPoint } from '../../trace/model/faults/death-points.ts';
import type { Place } from './death-places.ts';
import {
  isCandidacy,
  isEntry,
  isLeadersMark,
  isMark,
  isOwnMark,
  isVote,
  matchMessage,
  persists,
  rows,
} from './places-of-rows.ts';

export const RAFT_PLACES: Readonly<Record<DeathPoint, Place>> = {
  receive: { at: 'deliver' },
  'vote-before-write': { at: 'write-begin', is: rows(isVote) },
  'vote-in-write': { at: 'write-open', is: rows(isVote) },
  'vote-after-write': { at: 'write-durable', is: rows(isVote) },
  'vote-before-reply': { at: 'send', is: matchMessage(isGrant) },
  'vote-after-reply': { at: 'sent', is: matchMessage(isGrant) },
  'candidacy-before-write': { at: 'write-begin', is: rows(isCandidacy) },
  'candidacy-after-write': { at: 'write-durable', is: rows(isCandidacy) },
  'append-before-write': { at: 'write-begin', is: rows(isEntry) },
  'append-in-write': { at: 'write-open', is: rows(isEntry) },
  'append-after-write': { at: 'write-durable', is: rows(isEntry) },
  'append-before-reply': { at: 'send', is: matchMessage(isAcknowledgement) },
  'append-after-reply': { at: 'sent', is: matchMessage(isAcknowledgement) },
  'truncate-before-write': { at: 'write-begin', is: persists(truncates) },
  'truncate-after-write': { at: 'write-durable', is: persists(truncates) },
  'replicate-before-send': { at: 'send', is: matchMessage(carriesEntries) },
  'replicate-after-send': { at: 'sent', is: matchMessage(carriesEntries) },
  'commit-before-apply': { at: 'apply' },
  'apply-in-write': { at: 'store-open' },
  'apply-after-write': { at: 'store-done' },
  'answer-before-send': { at: 'answer' },
  'answer-after-send': { at: 'answered' },
  'snapshot-before-save': { at: 'save' },
  'snapshot-after-save': { at: 'saved' },
  'compact-before-write': { at: 'write-begin', is: rows(isOwnMark) },
  'compact-in-write': { at: 'write-open', is: rows(isOwnMark) },
  'compact-after-write': { at: 'write-durable', is: rows(isOwnMark) },
  'install-before-keep': { at: 'keep' },
  'install-after-keep': { at: 'kept' },
  'install-after-write': { at: 'write-durable', is: rows(isLeadersMark) },
  'restore-before': { at: 'restore' },
  'restore-after': { at: 'restored' },
  'configuration-before-write': { at: 'write-begin', is: rows(isConfiguration) },
  'configuration-after-write': { at: 'write-durable', is: rows(isConfiguration) },
};

function isConfiguration({ space, value }: Row): boolean {
  return space === 'log' && (value as { readonly kind?: unknown }).kind === 'configuration';
}

/**
 * True if a write truncates conflicting entries. Compaction also deletes entries, but always together with a
 * snapshot row.
 */
function truncates({ deletes, puts }: Persist): boolean {
  return deletes.some(({ space }) => space === 'log') && !puts.some(isMark);
}

function isGrant({ type, body }: Message): boolean {
  return type === 'RequestVoteReply' && (body as { readonly granted?: unknown }).granted === true;
}

/** True for a reply that acknowledges entries, as opposed to a heartbeat. */
function isAcknowledgement({ type, body }: Message): boolean {
  if (type !== 'AppendEntriesReply') return false;
  const { success, matchIndex, prevLogIndex } = body as {
    readonly success?: unknown;
    readonly matchIndex: LogIndex;
    readonly prevLogIndex: LogIndex;
  };
  return success === true && matchIndex > prevLogIndex;
}

function carriesEntries({ type, body }: Message): boolean {
  return type === 'AppendEntries' && (body as { readonly entries: readonly unknown[] }).entries.length > 0;
}
