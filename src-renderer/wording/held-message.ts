/** Predicts what a held message would do to its receiver if it were delivered now. Pure. */
import { hasBallots, wordsOf } from '../../src-main/api/index.ts';
import type { MessageDetail, NodeState, Term } from '../../src-main/api/index.ts';
import { count } from './figures.ts';
import { flagOf, numberOf } from './message-fields.ts';
import { entriesOf, type EntryRun } from './messages.ts';

export type Receiver = Pick<
  NodeState,
  'id' | 'term' | 'votedFor' | 'lastIndex' | 'commit' | 'log' | 'snapshot'
>;

/** Describes the effect of delivering a message, as a sentence without a full stop: `n2 votes for n1`. */
export function wouldDo(message: MessageDetail, to: Receiver, protocol = 'raft'): string {
  const words = wordsOf(protocol);
  const { from, term, type, body } = message;
  const node = to.id;
  const isLate = term < to.term;
  const slots = places(entriesOf(message), words.entry, words.entries);
  switch (type) {
    case 'RequestVote':
      return isLate ? refusesLate(to, protocol) : answersCandidate(message, to);
    case 'PreVote':
      return `${node} says whether it would vote for ${from}`;
    case 'RequestVoteReply':
    case 'PreVoteReply':
      if (isLate) return `${node} ignores it, being in ${words.named(to.term)}`;
      return flagOf(body, 'granted')
        ? `${node} gets ${from}’s vote`
        : `${node} learns that ${from} denied its vote`;
    case 'AppendEntries':
      return isLate ? refusesLate(to, protocol) : takesEntries(message, to);
    case 'AppendEntriesReply':
      return flagOf(body, 'success')
        ? `${node} learns that ${from}’s log matches up to entry ${count(numberOf(body, 'matchIndex') ?? 0)}`
        : `${node} learns that ${from} rejected the entries, and sends earlier ones`;
    case 'TimeoutNow':
      return `${node} starts an election immediately`;
    case 'Prepare':
      return isLate ? refusesLate(to, protocol) : `${node} promises ${words.named(term)}`;
    case 'Promise':
      return `${node} gets ${from}’s promise`;
    case 'Reject':
      return `${node} learns that ${from} has promised ${words.named(numberOf(body, 'promised') ?? 0)}`;
    case 'Accept':
      return isLate ? refusesLate(to, protocol) : `${node} accepts ${slots} in ${words.named(term)}`;
    case 'Accepted':
      return `${node} learns that ${from} has accepted`;
    case 'Heartbeat':
      return words.isLed ? hears(from, to) : `${node} learns which slots ${from} knows to be chosen`;
    case 'HeartbeatReply':
      return `${node} learns that ${from} is still reachable`;
    case 'Learn':
      return `${node} tells ${from} which values are chosen`;
    case 'Chosen':
      return `${node} learns the chosen ${slots === '' ? 'values' : `values of ${slots}`}`;
    case 'InstallSnapshot':
      return `${node} receives a chunk of ${from}’s snapshot`;
    case 'InstallSnapshotReply':
      return `${node} learns how much of the snapshot ${from} has received`;
    case 'ReadIndex':
      return `${node} sends ${from} a read index`;
    case 'ReadIndexReply':
      return `${node} gets its read index`;
    default:
      return `${node} processes it`;
  }
}

/** Describes the rejection of a message from an older term or ballot. */
function refusesLate({ id, term }: Receiver, protocol: string): string {
  return `${id} rejects it: it ${hasBallots(protocol) ? 'has promised' : 'is already in'} ${wordsOf(protocol).named(term)}`;
}

function answersCandidate({ from, term, body }: MessageDetail, to: Receiver): string {
  if (term === to.term && to.votedFor !== null && to.votedFor !== from)
    return `${to.id} denies its vote: it has already voted for ${to.votedFor}`;
  const own = { term: lastTerm(to), index: to.lastIndex };
  const others = { term: numberOf(body, 'lastLogTerm') ?? 0, index: numberOf(body, 'lastLogIndex') ?? 0 };
  if (others.term < own.term || (others.term === own.term && others.index < own.index))
    return `${to.id} denies its vote: its log is more up to date than ${from}’s`;
  return `${to.id} votes for ${from}`;
}

function takesEntries(message: MessageDetail, to: Receiver): string {
  const { from, body } = message;
  const before = numberOf(body, 'prevLogIndex') ?? 0;
  if (before > to.lastIndex) return `${to.id} rejects it: it is missing entry ${count(to.lastIndex + 1)}`;
  const runs = entriesOf(message);
  if (runs.length > 0) {
    const what = places(runs, 'entry', 'entries');
    if (runs.some((run) => differs(run, to))) return `${to.id} replaces its conflicting entries with ${what}`;
    const last = runs.at(-1)?.last ?? 0;
    return last <= to.lastIndex ? `${to.id} already has ${what}` : `${to.id} appends ${what}`;
  }
  const commit = Math.min(numberOf(body, 'leaderCommit') ?? 0, to.lastIndex);
  if (commit > to.commit) return `${to.id} learns that entries up to ${count(commit)} are committed`;
  return hears(from, to);
}

function hears(from: string, { id }: Receiver): string {
  return `${id} learns that ${from} is the leader`;
}

/** True if the node has a conflicting entry at one of these indexes. */
function differs({ first, last, term }: EntryRun, { log }: Receiver): boolean {
  return log.some((held) => held.first <= last && held.last >= first && held.term !== term);
}

function lastTerm({ log, snapshot }: Receiver): Term {
  return log.at(-1)?.term ?? snapshot?.term ?? 0;
}

/**
 * Formats a range of log positions: `entry 5`, `entries 5 to 7`. Returns an empty string if there are none.
 */
function places(runs: readonly EntryRun[], one: string, several: string): string {
  const [first, last] = [runs[0]?.first, runs.at(-1)?.last];
  if (first === undefined || last === undefined) return '';
  return first === last ? `${one} ${count(first)}` : `${several} ${count(first)} to ${count(last)}`;
}
