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
      if (isLate) return `${node} ignores it: it is in ${words.named(to.term)}`;
      return flagOf(body, 'granted')
        ? `${node} has the vote of ${from}`
        : `${node} learns that ${from} refused`;
    case 'AppendEntries':
      return isLate ? refusesLate(to, protocol) : takesEntries(message, to);
    case 'AppendEntriesReply':
      return flagOf(body, 'success')
        ? `${node} learns that ${from} has all up to entry ${count(numberOf(body, 'matchIndex') ?? 0)}`
        : `${node} learns that ${from} refused, and sends earlier entries`;
    case 'TimeoutNow':
      return `${node} stands for election at once`;
    case 'Prepare':
      return isLate ? refusesLate(to, protocol) : `${node} promises ${words.named(term)}`;
    case 'Promise':
      return `${node} has the promise of ${from}`;
    case 'Reject':
      return `${node} learns that ${from} has promised ${words.named(numberOf(body, 'promised') ?? 0)}`;
    case 'Accept':
      return isLate ? refusesLate(to, protocol) : `${node} accepts ${slots} in ${words.named(term)}`;
    case 'Accepted':
      return `${node} learns that ${from} has accepted`;
    case 'Heartbeat':
      return words.isLed ? hears(from, to) : `${node} learns what ${from} knows as chosen`;
    case 'HeartbeatReply':
      return `${node} learns that ${from} still hears it`;
    case 'Learn':
      return `${node} tells ${from} which values are chosen`;
    case 'Chosen':
      return `${node} learns the chosen ${slots === '' ? 'values' : `values of ${slots}`}`;
    case 'InstallSnapshot':
      return `${node} takes a part of the snapshot of ${from}`;
    case 'InstallSnapshotReply':
      return `${node} learns how far ${from} has come with the snapshot`;
    case 'ReadIndex':
      return `${node} tells ${from} how far it may read`;
    case 'ReadIndexReply':
      return `${node} learns how far it may read`;
    default:
      return `${node} takes it in`;
  }
}

/** Describes the rejection of a message from an older term or ballot. */
function refusesLate({ id, term }: Receiver, protocol: string): string {
  return `${id} refuses: it ${hasBallots(protocol) ? 'has promised' : 'is in'} ${wordsOf(protocol).named(term)}`;
}

function answersCandidate({ from, term, body }: MessageDetail, to: Receiver): string {
  if (term === to.term && to.votedFor !== null && to.votedFor !== from)
    return `${to.id} refuses: it has voted for ${to.votedFor}`;
  const own = { term: lastTerm(to), index: to.lastIndex };
  const others = { term: numberOf(body, 'lastLogTerm') ?? 0, index: numberOf(body, 'lastLogIndex') ?? 0 };
  if (others.term < own.term || (others.term === own.term && others.index < own.index))
    return `${to.id} refuses: its log is newer than ${from}’s was`;
  return `${to.id} votes for ${from}`;
}

function takesEntries(message: MessageDetail, to: Receiver): string {
  const { from, body } = message;
  const before = numberOf(body, 'prevLogIndex') ?? 0;
  if (before > to.lastIndex) return `${to.id} refuses: it lacks entry ${count(to.lastIndex + 1)}`;
  const runs = entriesOf(message);
  if (runs.length > 0) {
    const what = places(runs, 'entry', 'entries');
    if (runs.some((run) => differs(run, to))) return `${to.id} replaces what it has with ${what}`;
    const last = runs.at(-1)?.last ?? 0;
    return last <= to.lastIndex ? `${to.id} has ${what} already` : `${to.id} appends ${what}`;
  }
  const commit = Math.min(numberOf(body, 'leaderCommit') ?? 0, to.lastIndex);
  if (commit > to.commit) return `${to.id} learns that all up to entry ${count(commit)} is committed`;
  return hears(from, to);
}

function hears(from: string, { id }: Receiver): string {
  return `${id} hears that ${from} leads`;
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
