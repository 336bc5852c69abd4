/**
 * What a protocol calls the things that every one of them has. Traces keep one name for each (`term`, `votedFor`, `commit`), so that they can be
 * read alike; people are told the word of the protocol that ran. Pure.
 */
import type { NodeId, Role, Term } from '../../consensus/replica.ts';
import type { EventKind } from './events.ts';
import { releasedReasonForPaxos } from './released-reasons.ts';

export interface ProtocolWords {
  /** What leaderships are numbered by. */
  readonly term: string;
  readonly terms: string;
  /** Such a number as people write it. */
  number(term: Term): string;
  /** `term 5`, `ballot 5.n2`. */
  named(term: Term): string;
  /** A leadership where there is room for nothing else: `n3 t5`. */
  reign(leader: NodeId, term: Term): string;
  /** The numbers that somebody means by `5` or `2-5`, at most so many; null where it names none. */
  numbers(text: string, max: number): Term[] | null;
  /** Examples of that, for who wrote something else. */
  readonly numberExamples: readonly [one: string, several: string, range: string];
  /** Which colour a number has, counted from 1 and repeated by whoever has fewer; 0: none. */
  hue(term: Term): number;
  /** Whether somebody leads; else every node proposes in ballots of its own. */
  readonly isLed: boolean;
  /** That by which proposers contend, one at a time. */
  readonly contest: string;
  /** What a candidate collects. */
  readonly vote: string;
  readonly votes: string;
  readonly votedFor: string;
  readonly noVote: string;
  readonly candidates: string;
  /** A node that decides, unlike a learner. */
  readonly voter: string;
  readonly voters: string;
  /** The verb for a node that wants to lead. */
  readonly stood: string;
  /** What becomes of the leader of that number where a run goes on from its disk. */
  standsAgain(term: Term): string;
  readonly splitVotes: string;
  /** `2 split`. */
  readonly split: string;
  /** How such a one ended. */
  readonly tie: string;
  readonly roles: Readonly<Record<Role, string>>;
  /** `leader of term 5`. */
  roleIn(role: Role, term: Term): string;
  /** A place in the log. */
  readonly entry: string;
  readonly entries: string;
  /** The thing that stands at such a place. */
  readonly value: string;
  readonly values: string;
  /** The course of an entry, in a sentence. */
  readonly entryCourse: string;
  /** What all logs are called together. */
  readonly logs: string;
  readonly committed: string;
  /** The verb for a node that knows one as such: `n1 committed entry 5`. */
  readonly learned: string;
  /** The verb for what a leader without a quorum cannot do. */
  readonly toCommit: string;
  /** The last phase of an election. */
  readonly firstCommit: string;
  /** What ends the time without a leader. */
  readonly nextCommit: string;
  /** `commit` where there is little room. */
  readonly commitShort: string;
  readonly noCommit: string;
  readonly nothingToCommit: string;
  /** The last place up to which everything is. */
  readonly commit: string;
  /** The last place of what a node knows as such, and of what it has applied. */
  readonly commitIndex: string;
  readonly appliedIndex: string;
  readonly newestCommit: string;
  readonly commitRises: string;
  /** Said of an entry that a node holds and does not know as committed. */
  notCommitted(isDurable: boolean): string;
  /** Said of an entry that came into a log. */
  readonly appended: string;
  /** The verb for the node by which it came to be. */
  readonly created: string;
  /** The paper whose sections explain it. */
  readonly paper: string;
  /** Its sections on how a leader comes to be. */
  readonly electionSections: readonly string[];
  /** And on messages that get lost. */
  readonly lossSections: readonly string[];
  /** Kinds of events that are not called what traces call them, and fields of events likewise. */
  readonly kinds: Readonly<Partial<Record<EventKind, string>>>;
  readonly fields: Readonly<Record<string, string>>;
  /** A reason that a replica gave, with its numbers as people write them. */
  reason(text: string): string;
}

export const RAFT_WORDS: ProtocolWords = {
  term: 'term',
  terms: 'terms',
  number: String,
  named: (term) => `term ${term}`,
  reign: (leader, term) => `${leader} t${term}`,
  numbers: numbersIn,
  numberExamples: ['5', '2,5', '2-5'],
  hue: (term) => term,
  isLed: true,
  contest: 'election',
  vote: 'vote',
  votes: 'votes',
  votedFor: 'voted for',
  noVote: 'has not voted',
  candidates: 'candidates',
  voter: 'voter',
  voters: 'voters',
  stood: 'stood for election',
  standsAgain: (term) => `is asked to stand for election first, and leads term ${term + 1} if it wins`,
  splitVotes: 'split votes',
  split: 'split',
  tie: 'in a split vote',
  roles: {
    leader: 'leader',
    candidate: 'candidate',
    'pre-candidate': 'pre-candidate',
    follower: 'follower',
    learner: 'learner',
    proposer: 'proposer',
  },
  roleIn: (role, term) => `${role} of term ${term}`,
  entry: 'entry',
  entries: 'entries',
  value: 'entry',
  values: 'entries',
  entryCourse: 'Through append, replicate, commit and apply on every node.',
  logs: 'Logs',
  committed: 'committed',
  learned: 'committed',
  toCommit: 'commit',
  firstCommit: 'first commit',
  nextCommit: 'next commit',
  commitShort: 'commit',
  noCommit: 'no commit',
  nothingToCommit: 'nothing to commit',
  commit: 'commit',
  commitIndex: 'commit index',
  appliedIndex: 'applied index',
  newestCommit: 'newest commit',
  commitRises: 'commit index rises',
  notCommitted: (isDurable) => (isDurable ? 'on disk, not committed' : 'not on disk yet'),
  appended: 'appended',
  created: 'wrote',
  paper: 'Raft',
  electionSections: ['5.2', '9.3'],
  lossSections: ['5.5'],
  kinds: {},
  fields: {},
  reason: (text) => text,
};

/** Whoever prepares a ballot is no candidate for votes: it collects promises. */
const PAXOS_ROLES = { ...RAFT_WORDS.roles, candidate: 'preparing' };

export const PAXOS_WORDS: ProtocolWords = {
  term: 'ballot',
  terms: 'ballots',
  number: ballotText,
  named: (ballot) => `ballot ${ballotText(ballot)}`,
  reign: (_, ballot) => ballotText(ballot),
  numbers: ballotsIn,
  numberExamples: ['5.n2', '4.n1,5.n2', '2-5'],
  // A ballot belongs to a node: the same one has the same colour in every round.
  hue: (ballot) => ballot % ROUND,
  isLed: true,
  contest: 'election',
  vote: 'promise',
  votes: 'promises',
  votedFor: 'promised to',
  noVote: 'no promise yet',
  candidates: 'prepared by',
  voter: 'acceptor',
  voters: 'acceptors',
  stood: 'prepared a ballot',
  standsAgain: () => 'is asked to prepare a higher ballot first, and leads that if a quorum promises it',
  splitVotes: 'lost ballots',
  split: 'lost',
  tie: 'without a leader because candidates outbid each other',
  roles: PAXOS_ROLES,
  roleIn: (role, ballot) =>
    `${PAXOS_ROLES[role]} ${role === 'candidate' ? '' : 'of '}ballot ${ballotText(ballot)}`,
  entry: 'slot',
  entries: 'slots',
  value: 'value',
  values: 'values',
  entryCourse: 'From its proposal to where it is accepted, chosen and applied.',
  logs: 'Slots',
  committed: 'chosen',
  learned: 'learned',
  toCommit: 'have values chosen',
  firstCommit: 'first chosen',
  nextCommit: 'next value chosen',
  commitShort: 'chosen',
  noCommit: 'nothing chosen',
  nothingToCommit: 'no slot was open',
  commit: 'chosen to',
  commitIndex: 'chosen prefix',
  appliedIndex: 'applied prefix',
  newestCommit: 'newest chosen slot',
  commitRises: 'more slots known as chosen',
  notCommitted: () => 'accepted, not known as chosen',
  appended: 'accepted',
  created: 'proposed',
  paper: 'Paxos Made Simple',
  electionSections: ['2.4', '3'],
  lossSections: ['2.1'],
  kinds: { term: 'ballot', vote: 'promised', commit: 'learned' },
  fields: {
    candidate: 'proposer',
    voter: 'acceptor',
    votedFor: 'promised to',
    votes: 'promises',
    index: 'slot',
    atIndex: 'at slot',
    lastIndex: 'last slot',
  },
  reason: (text) => releasedReasonForPaxos(text, ballotText),
};

/** Every node proposes: a ballot is no office, and before the first one there is none. */
export const BASIC_PAXOS_WORDS: ProtocolWords = {
  ...PAXOS_WORDS,
  number: (ballot) => (ballot === 0 ? '–' : ballotText(ballot)),
  named: (ballot) => (ballot === 0 ? 'no ballot yet' : PAXOS_WORDS.named(ballot)),
  isLed: false,
  contest: 'ballot',
  // What it is for the moment between its start and its first word.
  roles: { ...PAXOS_ROLES, follower: PAXOS_ROLES.proposer },
  roleIn: (role) => PAXOS_ROLES[role],
  electionSections: ['2.2', '2.4'],
};

/** The number itself where people write nothing else, so that tables align it and other tools count with it. */
export function cellOf({ number }: Pick<ProtocolWords, 'number'>, term: Term): Term | string {
  const text = number(term);
  return text === String(term) ? term : text;
}

/** A ballot is a round times this, and the number of the node that began it (`consensus/paxos/ballots.ts`). */
const ROUND = 100;
const NODES_MAX = 9;

/** `5.n2` for 502; `0` before the first one. */
function ballotText(ballot: Term): string {
  return ballot === 0 ? '0' : `${Math.floor(ballot / ROUND)}.n${ballot % ROUND}`;
}

/** `5.n2` or 502: that ballot; `5` or `2-5`: all ballots of those rounds. */
function ballotsIn(text: string, max: number): Term[] | null {
  const [, round, node] = /^(\d{1,7})\.n([1-9]\d?)$/i.exec(text) ?? [];
  if (round !== undefined) return [Number(round) * ROUND + Number(node)];
  const numbers = numbersIn(text, max);
  if (numbers === null) return null;
  const ballots = numbers.flatMap((number) =>
    number >= ROUND ? [number] : Array.from({ length: NODES_MAX }, (_, at) => number * ROUND + at + 1),
  );
  return ballots.length > max ? null : ballots;
}

function numbersIn(text: string, max: number): Term[] | null {
  const [, first, last] = /^(\d{1,9})(?:-(\d{1,9}))?$/.exec(text) ?? [];
  if (first === undefined) return null;
  const from = Number(first);
  const to = last === undefined ? from : Number(last);
  if (to < from || to - from >= max) return null;
  return Array.from({ length: to - from + 1 }, (_, at) => from + at);
}

/** `Ballot` for `ballot`: a word at the beginning of a heading. */
export function capital(word: string): string {
  return word.charAt(0).toUpperCase() + word.slice(1);
}
