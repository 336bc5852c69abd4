/**
 * The crash points of a Paxos node. A promise takes the place of a vote, and an acceptance takes the place of
 * an append.
 */
import { proposerOf } from '../../consensus/paxos/ballots.ts';
import type { Message, Row, Term } from '../../consensus/replica.ts';
import type { Places, PointContext } from './death-places.ts';
import {
  isCandidacy,
  isEntry,
  isLeadersMark,
  isOwnMark,
  isVote,
  matchMessage,
  rows,
} from './places-of-rows.ts';

/**
 * The Multi-Paxos crash points. There are none for truncation or configuration changes, which Paxos does not
 * have.
 */
export const PAXOS_PLACES: Places = {
  receive: { at: 'deliver' },
  'vote-before-write': { at: 'write-begin', is: rows(isVote) },
  'vote-in-write': { at: 'write-open', is: rows(isVote) },
  'vote-after-write': { at: 'write-durable', is: rows(isVote) },
  'vote-before-reply': { at: 'send', is: matchMessage(isOfType('Promise')) },
  'vote-after-reply': { at: 'sent', is: matchMessage(isOfType('Promise')) },
  'candidacy-before-write': { at: 'write-begin', is: rows(isCandidacy) },
  'candidacy-after-write': { at: 'write-durable', is: rows(isCandidacy) },
  'append-before-write': { at: 'write-begin', is: rows(isEntry) },
  'append-in-write': { at: 'write-open', is: rows(isEntry) },
  'append-after-write': { at: 'write-durable', is: rows(isEntry) },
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
  'compact-before-write': { at: 'write-begin', is: rows(isOwnMark) },
  'compact-in-write': { at: 'write-open', is: rows(isOwnMark) },
  'compact-after-write': { at: 'write-durable', is: rows(isOwnMark) },
  'install-before-keep': { at: 'keep' },
  'install-after-keep': { at: 'kept' },
  'install-after-write': { at: 'write-durable', is: rows(isLeadersMark) },
  'restore-before': { at: 'restore' },
  'restore-after': { at: 'restored' },
};

/**
 * The basic Paxos crash points. Promises are per slot, and a node stores its own ballot like any other
 * promise.
 */
export const BASIC_PAXOS_PLACES: Places = {
  ...PAXOS_PLACES,
  'vote-before-write': { at: 'write-begin', is: rows(isPromiseToOther) },
  'vote-in-write': { at: 'write-open', is: rows(isPromiseToOther) },
  'vote-after-write': { at: 'write-durable', is: rows(isPromiseToOther) },
  'candidacy-before-write': { at: 'write-begin', is: rows(isOwnBallot) },
  'candidacy-after-write': { at: 'write-durable', is: rows(isOwnBallot) },
};

function isPromiseToOther(row: Row, context: PointContext): boolean {
  return row.space === 'promise' && !isOwnBallot(row, context);
}

function isOwnBallot({ space, value }: Row, { self }: PointContext): boolean {
  return space === 'promise' && proposerOf((value as { readonly ballot: Term }).ballot) === self;
}

function isOfType(wanted: string): (message: Message) => boolean {
  return ({ type }) => type === wanted;
}
