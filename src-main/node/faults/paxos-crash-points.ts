/**
 * The crash points of a Paxos node. A promise takes the place of a vote, and an acceptance takes the place of
 * an append.
 */
import { proposerOf } from '../../consensus/paxos/ballots.ts';
import type { Message, Row, Term } from '../../consensus/replica.ts';
import type { CrashPointMatchers, CrashPointContext } from './crash-points.ts';
import {
  isCandidacyRow,
  isEntryRow,
  isReceivedSnapshotRow,
  isOwnSnapshotRow,
  isVoteRow,
  matchMessage,
  matchRows,
} from './crash-point-predicates.ts';

/**
 * The Multi-Paxos crash points. There are none for truncation or configuration changes, which Paxos does not
 * have.
 */
export const PAXOS_CRASH_POINTS: CrashPointMatchers = {
  receive: { at: 'deliver' },
  'vote-before-write': { at: 'write-begin', is: matchRows(isVoteRow) },
  'vote-in-write': { at: 'write-open', is: matchRows(isVoteRow) },
  'vote-after-write': { at: 'write-durable', is: matchRows(isVoteRow) },
  'vote-before-reply': { at: 'send', is: matchMessage(isOfType('Promise')) },
  'vote-after-reply': { at: 'sent', is: matchMessage(isOfType('Promise')) },
  'candidacy-before-write': { at: 'write-begin', is: matchRows(isCandidacyRow) },
  'candidacy-after-write': { at: 'write-durable', is: matchRows(isCandidacyRow) },
  'append-before-write': { at: 'write-begin', is: matchRows(isEntryRow) },
  'append-in-write': { at: 'write-open', is: matchRows(isEntryRow) },
  'append-after-write': { at: 'write-durable', is: matchRows(isEntryRow) },
  'append-before-reply': { at: 'send', is: matchMessage(isOfType('Accepted')) },
  'append-after-reply': { at: 'sent', is: matchMessage(isOfType('Accepted')) },
  'replicate-before-send': { at: 'send', is: matchMessage(isOfType('Accept')) },
  'replicate-after-send': { at: 'sent', is: matchMessage(isOfType('Accept')) },
  'commit-before-apply': { at: 'apply' },
  'apply-in-write': { at: 'store-open' },
  'apply-after-write': { at: 'store-done' },
  'answer-before-send': { at: 'answer' },
  'answer-after-send': { at: 'answered' },
  'snapshot-before-save': { at: 'save' },
  'snapshot-after-save': { at: 'saved' },
  'compact-before-write': { at: 'write-begin', is: matchRows(isOwnSnapshotRow) },
  'compact-in-write': { at: 'write-open', is: matchRows(isOwnSnapshotRow) },
  'compact-after-write': { at: 'write-durable', is: matchRows(isOwnSnapshotRow) },
  'install-before-keep': { at: 'keep' },
  'install-after-keep': { at: 'kept' },
  'install-after-write': { at: 'write-durable', is: matchRows(isReceivedSnapshotRow) },
  'restore-before': { at: 'restore' },
  'restore-after': { at: 'restored' },
};

/**
 * The basic Paxos crash points. Promises are per slot, and a node stores its own ballot like any other
 * promise.
 */
export const BASIC_PAXOS_CRASH_POINTS: CrashPointMatchers = {
  ...PAXOS_CRASH_POINTS,
  'vote-before-write': { at: 'write-begin', is: matchRows(isPromiseToOther) },
  'vote-in-write': { at: 'write-open', is: matchRows(isPromiseToOther) },
  'vote-after-write': { at: 'write-durable', is: matchRows(isPromiseToOther) },
  'candidacy-before-write': { at: 'write-begin', is: matchRows(isOwnBallot) },
  'candidacy-after-write': { at: 'write-durable', is: matchRows(isOwnBallot) },
};

function isPromiseToOther(row: Row, context: CrashPointContext): boolean {
  return row.space === 'promise' && !isOwnBallot(row, context);
}

function isOwnBallot({ space, value }: Row, { self }: CrashPointContext): boolean {
  return space === 'promise' && proposerOf((value as { readonly ballot: Term }).ballot) === self;
}

function isOfType(wanted: string): (message: Message) => boolean {
  return ({ type }) => type === wanted;
}
