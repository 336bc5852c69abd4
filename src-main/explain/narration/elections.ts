/** Narrates the elections of Raft and Multi-Paxos, and the end of a leadership. */
import type { NodeId, Term } from '../../consensus/replica.ts';
import type { EventOf } from '../../trace/model/events.ts';
import { hasBallots } from '../../trace/model/protocols/protocols.ts';
import { countQuorum, formsQuorum, readQuorums, type Voters } from '../../trace/model/quorums.ts';
import { loadDecidingVoters } from './counts.ts';
import {
  formatNodes,
  formatReason,
  joinSentences,
  loadEvents,
  quoteReason,
  type Happening,
  type NarratedCount,
  type NarrationSource,
} from './happening.ts';
import { describeRefusals, loadRefusals, quoteRefusals } from './refusals.ts';
import { canReachQuorum, isCutOff } from './standing.ts';
import { formatWrites } from './writes.ts';

type RoleEvent = EventOf<'role'>;

const VOTE_REQUESTS = ['RequestVote', 'Prepare'];

export async function loadElectionHappenings(source: NarrationSource): Promise<Happening[]> {
  const roles = await loadEvents(source, { kinds: ['role'], notable: true });
  const wonAt = roles.findLastIndex(({ to }) => to === 'leader');
  const happenings = await Promise.all([
    loadWin(source, roles.slice(0, wonAt + 1)),
    loadCandidacy(source, roles.slice(wonAt + 1).filter(isCandidacy), roles),
  ]);
  return [findStepDown(roles), ...happenings].filter((happening) => happening !== null);
}

function isCandidacy({ to }: RoleEvent): boolean {
  return to === 'candidate' || to === 'pre-candidate';
}

/** Returns the term that a candidate or pre-candidate asks for. */
function getWantedTerm({ to, term }: RoleEvent): Term {
  return to === 'pre-candidate' ? term + 1 : term;
}

/** True if an election timeout started the candidacy, or the PreVote that led to it. */
function hasTimedOut(candidacy: RoleEvent, roles: readonly RoleEvent[]): boolean {
  if (candidacy.reasonCode === 'election-timeout') return true;
  if (candidacy.from !== 'pre-candidate' || candidacy.to !== 'candidate') return false;
  const before = roles
    .slice(0, roles.indexOf(candidacy))
    .findLast(({ source }) => source === candidacy.source);
  return before?.reasonCode === 'election-timeout';
}

/** @param candidacies Those since the latest win. */
async function loadCandidacy(
  source: NarrationSource,
  candidacies: readonly RoleEvent[],
  roles: readonly RoleEvent[],
): Promise<Happening | null> {
  const { words, state, info } = source;
  const leader = state.nodes.find((node) => node.role === 'leader' && canReachQuorum(node, state, info));
  // Nodes that are cut off from a working leader time out again and again, which is news only once.
  const isFutile = ({ source: node }: RoleEvent): boolean =>
    leader !== undefined && isCutOff(leader.id, node, state);
  const [first] = candidacies;
  const latest = candidacies.at(-1);
  if (first === undefined || latest === undefined) return null;
  const term = getWantedTerm(latest);
  const isPre = latest.to === 'pre-candidate';
  const rivals = isPre ? [latest] : candidacies.filter((one) => one.to === 'candidate' && one.term === term);
  const candidates = rivals.map((one) => one.source);
  const fromNs = rivals[0]?.atNs ?? latest.atNs;
  const [votes, allRefusals] = await Promise.all([
    loadVotes(source, isPre ? latest.source : null, term, fromNs),
    loadRefusals(source, isPre ? ['PreVote'] : VOTE_REQUESTS, fromNs),
  ]);
  // A vote for a rival already explains the refusal.
  const refusals = allRefusals.filter(
    (one) =>
      one.term === term && candidates.includes(one.peer) && !votes.some(({ voter }) => voter === one.source),
  );
  const timedOut = rivals.every((one) => hasTimedOut(one, roles)) ? ' timed out and' : '';
  const request = isPaxos(source)
    ? `prepared ${words.named(term)}`
    : `asked for ${isPre ? 'pre-votes for' : 'votes in'} ${words.named(term)}`;
  const brief = `${formatNodes(candidates)}${timedOut} ${request}.`;
  const polls = await Promise.all(
    rivals.map(async (one) => ({ candidate: one.source, voters: await loadDecidingVoters(source, one) })),
  );
  const counts = polls.map((poll) => countVotes(source, poll, votes));
  const reasons = quoteRefusals(refusals);
  const text = joinSentences(
    brief,
    describeVotes(counts, isPre ? 'agreed' : isPaxos(source) ? 'promised' : null),
    describeRefusals(reasons, isPaxos(source) ? 'rejected it' : 'refused'),
    isSplit(source, votes, polls) && 'The vote was split.',
  );
  const faultNs = Math.max(0, ...state.faults.map(({ startedNs }) => startedNs));
  const firstFutile = isFutile(latest) && candidacies.find((one) => one.atNs >= faultNs && isFutile(one));
  const atNs = firstFutile
    ? firstFutile.atNs
    : Math.max(...[latest, ...votes, ...refusals].map((one) => one.atNs));
  return { topic: 'candidacy', subject: term, atNs, text, brief, counts, reasons, openSinceNs: first.atNs };
}

function isPaxos({ info }: NarrationSource): boolean {
  return hasBallots(info.protocol);
}

interface CastVote {
  readonly voter: NodeId;
  readonly candidate: NodeId;
  readonly atNs: number;
}

/** A candidate, and the voters whose votes it counts. */
interface Poll {
  readonly candidate: NodeId;
  readonly voters: Voters;
}

function countVotes(
  { info }: NarrationSource,
  { candidate, voters }: Poll,
  votes: readonly CastVote[],
): NarratedCount {
  const count = countQuorum(voters, readQuorums(info.options).elect, (node) =>
    votes.some((vote) => vote.voter === node && vote.candidate === candidate),
  );
  return { subject: candidate, ...count };
}

/** A voter does not record a pre-vote, so the pre-votes are those that `preCandidate` has counted. */
async function loadVotes(
  source: NarrationSource,
  preCandidate: NodeId | null,
  term: Term,
  fromNs: number,
): Promise<CastVote[]> {
  if (preCandidate === null) {
    const votes = await loadEvents(source, { kinds: ['vote'], term }, fromNs);
    return votes.map(({ source: voter, candidate, atNs }) => ({ voter, candidate, atNs }));
  }
  const tallies = await loadEvents(source, { kinds: ['tally'], sources: [preCandidate], term }, fromNs);
  return tallies.flatMap(({ voter, granted, atNs }) =>
    granted ? { voter, candidate: preCandidate, atNs } : [],
  );
}

function listOtherVoters({ subject, sets }: NarratedCount): NodeId[] {
  return [...new Set(sets.flatMap(({ counted }) => counted))].filter((voter) => voter !== subject);
}

function describeVotes(counts: readonly NarratedCount[], verb: string | null): string {
  const clauses = counts.flatMap((count) => {
    const voters = listOtherVoters(count);
    if (voters.length === 0) return [];
    return `${formatNodes(voters)} ${verb ?? `voted for ${counts.length === 1 ? 'it' : count.subject}`}`;
  });
  return clauses.length === 0 ? '' : `${clauses.join(', and ')}.`;
}

/** True if every candidate has lost too many votes to its rivals to win. */
function isSplit({ info }: NarrationSource, votes: readonly CastVote[], polls: readonly Poll[]): boolean {
  const canWin = ({ candidate, voters }: Poll): boolean =>
    formsQuorum(voters, readQuorums(info.options).elect, (node) => {
      const cast = votes.filter(({ voter }) => voter === node);
      return cast.length === 0 || cast.some((vote) => vote.candidate === candidate);
    });
  return polls.length > 1 && !polls.some(canWin);
}

/** @param roles The role changes up to the latest win. */
async function loadWin(source: NarrationSource, roles: readonly RoleEvent[]): Promise<Happening | null> {
  const { words } = source;
  const won = roles.at(-1);
  if (won === undefined) return null;
  const { source: leader, term, atNs } = won;
  const candidacy = roles.findLast(
    (one) => one.source === leader && one.to === 'candidate' && one.term === term,
  );
  const fromNs = candidacy?.atNs ?? atNs;
  const [tallies, refusals] = await Promise.all([
    loadEvents(source, { kinds: ['tally'], sources: [leader], term }, fromNs, atNs),
    loadRefusals(source, VOTE_REQUESTS, fromNs, atNs),
  ]);
  const count = countVotes(
    source,
    { candidate: leader, voters: await loadDecidingVoters(source, won) },
    tallies.flatMap(({ voter, granted, pre }) => (granted && !pre ? { voter, candidate: leader, atNs } : [])),
  );
  const voters = listOtherVoters(count);
  const timedOut = candidacy !== undefined && hasTimedOut(candidacy, roles);
  const votes = voters.length === 1 ? `a ${words.vote}` : words.votes;
  const support = voters.length === 0 ? '' : ` with ${votes} from ${formatNodes(voters)}`;
  const became = `became the leader of ${words.named(term)}`;
  const adoption = describeAdoption(source, won);
  const reasons = quoteRefusals(refusals.filter((one) => one.peer === leader && one.term === term));
  const rest = joinSentences(
    describeRefusals(reasons, isPaxos(source) ? 'rejected it' : 'refused'),
    adoption,
  );
  return {
    topic: 'elected',
    subject: term,
    atNs,
    counts: [count],
    reasons,
    text: joinSentences(`${leader}${timedOut ? ' timed out and' : ''} ${became}${support}.`, rest),
    brief: joinSentences(`${leader} ${became}.`, adoption),
    sequel: joinSentences(
      `${leader} ${timedOut ? 'had timed out and ' : ''}won ${words.named(term)}${support}.`,
      rest,
    ),
  };
}

/** Names the writes of earlier ballots that a Multi-Paxos leader has proposed again. */
function describeAdoption({ state, writes }: NarrationSource, { source: leader, term }: RoleEvent): string {
  const log = state.nodes.find(({ id }) => id === leader)?.log ?? [];
  const ranges = log.filter((range) => range.ballot === term && range.term !== term);
  const adopted = writes.filter(({ entry }) =>
    ranges.some(
      (range) => range.term === entry?.term && range.first <= entry.index && entry.index <= range.last,
    ),
  );
  if (adopted.length === 0) return '';
  return `${leader} adopted ${formatWrites(adopted)} from an earlier ballot.`;
}

function findStepDown(roles: readonly RoleEvent[]): Happening | null {
  const event = roles.findLast(({ from, to }) => from === 'leader' && to !== 'leader');
  if (event === undefined) return null;
  const quoted = quoteReason(event);
  const text = `${quoted.node} stepped down: ${formatReason(quoted.reason)}.`;
  return { topic: 'step-down', subject: event.atNs, atNs: event.atNs, text, reasons: [quoted] };
}
