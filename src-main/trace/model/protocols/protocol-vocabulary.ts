/**
 * The terminology of each protocol. Traces use the same field names for all protocols (`term`, `votedFor`,
 * `commit`), so that the same code can process them, but users see the vocabulary of the protocol that ran.
 * This module does no I/O.
 */
import type { NodeId, Role, Term } from '../../../consensus/replica.ts';
import type { EventKind } from '../events.ts';
import { formatEntryTerm } from '../state/state.ts';

export interface ProtocolVocabulary {
  /** The protocol's word for a leadership epoch: `term` or `ballot`. */
  readonly term: string;
  readonly terms: string;
  /** Formats a term or ballot number for display. */
  number(term: Term): string;
  /** Formats a term or ballot with its name: `term 5`, `ballot 5.n2`. */
  named(term: Term): string;
  /** Returns a compact label for a leader and its term: `n3 t5`. */
  reign(leader: NodeId, term: Term): string;
  /**
   * Parses user input such as `5` or `2-5` into at most `max` term numbers. Returns null if it is invalid.
   */
  numbers(text: string, max: number): Term[] | null;
  /** Examples of valid input for `numbers`, shown in error messages. */
  readonly numberExamples: readonly [one: string, several: string, range: string];
  /**
   * Returns the 1-based colour index for a term or ballot, or 0 for no colour. Callers take the index modulo
   * the size of their palette.
   */
  hue(term: Term): number;
  /** True if the protocol has a leader. Otherwise every node proposes in its own ballots. */
  readonly isLed: boolean;
  /** The name of one round of competition between nodes: `election` or `ballot`. */
  readonly contest: string;
  /** What a candidate collects: `vote` or `promise`. */
  readonly vote: string;
  readonly votes: string;
  readonly votedFor: string;
  /** Says that a node has promised a ballot: `promised 5.n2`. Absent if the protocol has no promises. */
  promised?(ballot: Term): string;
  readonly noVote: string;
  readonly candidates: string;
  /** The name of a voting member, as opposed to a learner. */
  readonly voter: string;
  readonly voters: string;
  /** The past-tense phrase for a node that tried to become leader. */
  readonly stood: string;
  /** The status of a process that exists but does not run: `paused`, or `stalled` in a run from server logs. */
  readonly paused: string;
  /**
   * Returns a phrase that describes what the leader of the given term does in a forked run, after it has been
   * restarted from its disk.
   */
  standsAgain(term: Term): string;
  /** The title of the count of terms with two or more candidates and no winner. Their vote need not have been split. */
  readonly splitVotes: string;
  /** The singular of `splitVotes`. */
  readonly splitVote: string;
  /** The name of that count in CSV and Perfetto files, which other tools read. */
  readonly splitVotesExported: string;
  readonly roles: Readonly<Record<Role, string>>;
  /** Formats a role with its term: `leader of term 5`. */
  roleIn(role: Role, term: Term): string;
  /** The name of a log position: `entry` or `slot`. */
  readonly entry: string;
  readonly entries: string;
  /** The name of the content at a log position: `entry` or `value`. */
  readonly value: string;
  readonly values: string;
  /** A sentence that summarizes the life cycle of a log entry. */
  readonly followEntryHint: string;
  /** The heading for the logs of all nodes. */
  readonly logs: string;
  readonly committed: string;
  /** The verb for a node that learns that an entry is committed, as in `n1 committed entry 5`. */
  readonly learned: string;
  /** The protocol's verb for "to commit", used to say what a leader cannot do without a quorum. */
  readonly toCommit: string;
  /** The name of the last phase of an election. */
  readonly firstCommit: string;
  /** A short label for a commit, for use where space is tight. */
  readonly commitShort: string;
  readonly noCommit: string;
  readonly nothingToCommit: string;
  /** A short label for the commit index. */
  readonly commit: string;
  /** The full label for a node's commit index. `appliedIndex` is the label for its applied index. */
  readonly commitIndex: string;
  readonly appliedIndex: string;
  readonly newestCommit: string;
  readonly commitRises: string;
  /** Describes an entry that a node holds but does not know to be committed. */
  notCommitted(isDurable: boolean): string;
  /** The protocol's word for "appended", used for an entry that was added to a log. */
  readonly appended: string;
  /** The past-tense verb for the node that created an entry. */
  readonly created: string;
  /** The title of the paper that describes the protocol. */
  readonly paper: string;
  /** The sections of the protocol's paper that cover leader election. */
  readonly electionSections: readonly string[];
  /** The sections of the protocol's paper that cover message loss. */
  readonly lossSections: readonly string[];
  /**
   * The display names of event kinds, where they differ from the names stored in the trace. `fields` does the
   * same for event fields.
   */
  readonly kinds: Readonly<Partial<Record<EventKind, string>>>;
  readonly fields: Readonly<Record<string, string>>;
}

export const RAFT_VOCABULARY: ProtocolVocabulary = {
  term: 'term',
  terms: 'terms',
  number: String,
  named: (term) => `term ${term}`,
  reign: (leader, term) => `${leader} t${term}`,
  numbers: parseNumberRange,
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
  stood: 'started an election',
  paused: 'paused',
  standsAgain: (term) => `is asked to start the first election, and leads term ${term + 1} if it wins`,
  splitVotes: 'failed multi-candidate terms',
  splitVote: 'failed multi-candidate term',
  splitVotesExported: 'split votes',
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
  followEntryHint: 'Follow it as each node appends, replicates, commits and applies it.',
  logs: 'Logs',
  committed: 'committed',
  learned: 'committed',
  toCommit: 'commit',
  firstCommit: 'first commit',
  commitShort: 'commit',
  noCommit: 'no commit',
  nothingToCommit: 'nothing to commit',
  commit: 'commit',
  commitIndex: 'commit index',
  appliedIndex: 'applied index',
  newestCommit: 'latest commit',
  commitRises: 'commit index advances',
  notCommitted: (isDurable) => (isDurable ? 'on disk, not committed' : 'not on disk yet'),
  appended: 'appended',
  created: 'wrote',
  paper: 'Raft',
  electionSections: ['5.2', '9.3'],
  lossSections: ['5.5'],
  kinds: {},
  fields: {},
};

/** The terminology of a Raft trace that lacks some terms. Term 0 stands for those. */
export const PARTIAL_TERMS_VOCABULARY: ProtocolVocabulary = {
  ...RAFT_VOCABULARY,
  number: (term) => (term === 0 ? '?' : String(term)),
  named: formatEntryTerm,
  reign: (leader, term) => (term === 0 ? leader : RAFT_VOCABULARY.reign(leader, term)),
  roleIn: (role, term) => `${role} of ${formatEntryTerm(term)}`,
};

/** The terminology of a Raft trace whose source has no terms, so that the importer counted them. */
export const COUNTED_TERMS_VOCABULARY: ProtocolVocabulary = {
  ...RAFT_VOCABULARY,
  number: (term) => (term === 0 ? '?' : `#${term}`),
  named: nameCountedTerm,
  reign: (leader, term) => `${leader} #${term}`,
  roleIn: (role, term) => `${role} of ${nameCountedTerm(term)}`,
};

function nameCountedTerm(term: Term): string {
  return term === 0 ? formatEntryTerm(term) : `counted term #${term}`;
}

/** In Paxos, a node that prepares a ballot collects promises, not votes, so it is not called a candidate. */
const PAXOS_ROLES = { ...RAFT_VOCABULARY.roles, candidate: 'preparing' };

export const PAXOS_VOCABULARY: ProtocolVocabulary = {
  term: 'ballot',
  terms: 'ballots',
  number: formatBallot,
  named: (ballot) => `ballot ${formatBallot(ballot)}`,
  reign: (_, ballot) => formatBallot(ballot),
  numbers: parseBallots,
  numberExamples: ['5.n2', '4.n1,5.n2', '2-5'],
  // Each ballot belongs to one node, so a node's ballots have the same colour in every round.
  hue: (ballot) => ballot % ROUND,
  isLed: true,
  contest: 'election',
  vote: 'promise',
  votes: 'promises',
  votedFor: 'promised to',
  promised: (ballot) => `promised ${formatBallot(ballot)}`,
  noVote: 'no promise yet',
  candidates: 'prepared by',
  voter: 'acceptor',
  voters: 'acceptors',
  stood: 'prepared a ballot',
  paused: 'paused',
  standsAgain: () => 'is asked to prepare a higher ballot first, and leads that ballot if a quorum promises',
  splitVotes: 'failed multi-proposer ballots',
  splitVote: 'failed multi-proposer ballot',
  splitVotesExported: 'lost ballots',
  roles: PAXOS_ROLES,
  roleIn: (role, ballot) =>
    `${PAXOS_ROLES[role]} ${role === 'candidate' ? '' : 'of '}ballot ${formatBallot(ballot)}`,
  entry: 'slot',
  entries: 'slots',
  value: 'value',
  values: 'values',
  followEntryHint: 'Follow it as it is proposed, accepted, chosen and applied.',
  logs: 'Slots',
  committed: 'chosen',
  learned: 'learned',
  toCommit: 'get values chosen',
  firstCommit: 'first chosen',
  commitShort: 'chosen',
  noCommit: 'nothing chosen',
  nothingToCommit: 'no slot was open',
  commit: 'chosen up to',
  commitIndex: 'chosen prefix',
  appliedIndex: 'applied prefix',
  newestCommit: 'latest chosen slot',
  commitRises: 'chosen prefix advances',
  notCommitted: () => 'accepted, not known to be chosen',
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
};

/**
 * The terminology of basic Paxos, in which every node is a proposer. Winning a ballot does not make a node
 * the leader, and a node has no ballot until it first proposes.
 */
export const BASIC_PAXOS_VOCABULARY: ProtocolVocabulary = {
  ...PAXOS_VOCABULARY,
  number: (ballot) => (ballot === 0 ? '–' : formatBallot(ballot)),
  named: (ballot) => (ballot === 0 ? 'no ballot yet' : PAXOS_VOCABULARY.named(ballot)),
  isLed: false,
  contest: 'ballot',
  // Show followers as proposers. Basic Paxos has no followers, but a node is briefly recorded as one between
  // its start and its first role event.
  roles: { ...PAXOS_ROLES, follower: PAXOS_ROLES.proposer },
  roleIn: (role) => PAXOS_ROLES[role],
  electionSections: ['2.2', '2.4'],
};

/**
 * Converts a term to a table cell. A Raft term stays a number, so that it can be aligned and used in
 * calculations. A Paxos ballot becomes text, such as `5.n2`.
 */
export function toTermTableCell({ number }: Pick<ProtocolVocabulary, 'number'>, term: Term): Term | string {
  const text = number(term);
  return text === String(term) ? term : text;
}

/** A ballot is encoded as round * ROUND + the proposer's node number (see `consensus/paxos/ballots.ts`). */
const ROUND = 100;
const NODES_MAX = 9;

/**
 * Formats a ballot: `5.n2` for 502. This repeats the function in `consensus/paxos/ballots.ts`, because this
 * layer may import only types from there. A test checks that the two agree.
 */
function formatBallot(ballot: Term): string {
  return ballot === 0 ? '0' : `${Math.floor(ballot / ROUND)}.n${ballot % ROUND}`;
}

/** Parses ballots. `5.n2` and `502` mean one ballot; `5` and `2-5` mean all ballots of those rounds. */
function parseBallots(text: string, max: number): Term[] | null {
  const [, round, node] = /^(\d{1,7})\.n([1-9]\d?)$/i.exec(text) ?? [];
  if (round !== undefined) return [Number(round) * ROUND + Number(node)];
  const numbers = parseNumberRange(text, max);
  if (numbers === null) return null;
  const ballots = numbers.flatMap((number) =>
    number >= ROUND ? [number] : Array.from({ length: NODES_MAX }, (_, at) => number * ROUND + at + 1),
  );
  return ballots.length > max ? null : ballots;
}

function parseNumberRange(text: string, max: number): Term[] | null {
  const [, first, last] = /^(\d{1,9})(?:-(\d{1,9}))?$/.exec(text) ?? [];
  if (first === undefined) return null;
  const from = Number(first);
  const to = last === undefined ? from : Number(last);
  if (to < from || to - from >= max) return null;
  return Array.from({ length: to - from + 1 }, (_, at) => from + at);
}
