/** Puts the outcome of a round into words. */
import type { NodeId } from '../../consensus/replica.ts';
import { formatDuration } from '../../text/time-format.ts';
import { hasServerClocks, type Coverage } from '../../trace/model/coverage/coverage.ts';
import type { ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import type { Candidacy, ElectionRound, Vote } from '../../trace/model/rounds/election-rounds.ts';
import { findLeadingCandidacy } from '../../trace/model/rounds/group-rounds.ts';
import {
  hasStatus,
  isCutOff,
  isEnough,
  isRefusedOtherwise,
  isUnavailable,
} from '../../trace/model/rounds/judge-candidacies.ts';
import { compareNodeIds } from '../../trace/model/state/reducer.ts';
import { capitalize, formatList, pluralize } from '../wording/format.ts';

/** Returns one line such as `Term 4: n1's log was behind.` */
export function describeRound(round: ElectionRound, words: ProtocolVocabulary): string {
  const name = round.pre ? `PreVote for ${words.named(round.term)}` : capitalize(words.named(round.term));
  return `${name}: ${describeOutcome([round], words)}.`;
}

/** Returns a clause that says how one or more rounds with the same outcome ended. */
export function describeOutcome(rounds: readonly ElectionRound[], words: ProtocolVocabulary): string {
  const leading = rounds.map(({ candidacies }) => findLeadingCandidacy(candidacies));
  const nodes = sortNodes(leading.map(({ node }) => node));
  const names = formatList(nodes);
  const votes = leading.flatMap((candidacy) => candidacy.votes);
  const [first] = rounds as [ElectionRound];
  switch (first.outcome) {
    case 'won':
      return `${names} ${first.pre ? 'passed' : 'won'}${leading.some(hasUnknownCount) ? '' : ` with ${formatVoteCount(first, words)}`}`;
    case 'no-commit':
      return `${names} won, but did not ${words.toCommit}`;
    case 'split':
      return `${formatList(sortNodes(rounds.flatMap(({ candidates }) => candidates)))} split the vote`;
    case 'log-behind':
      return nodes.length === 1 ? `${names}'s log was behind` : `the logs of ${names} were behind`;
    case 'no-quorum': {
      const why = describeUnavailable(votes);
      const wasAtOnce = leading.some((one) => describeUnavailable(one.votes) === why);
      return `${names} could not reach a quorum (${wasAtOnce ? '' : 'at different times, '}${why}${describeShortage(leading, words)})`;
    }
    case 'messages-lost':
      return `${words.vote} requests or replies were lost`;
    case 'timed-out':
      return `${names} started a new round ${describeLateness(votes, words)}`;
    case 'preempted':
      return votes.some(hasStatus('late', 'not-sent')) &&
        !votes.some(({ reasonCode }) => reasonCode === 'higher-term')
        ? `another node overtook ${names} ${describeLateness(votes, words)}`
        : `another node was ahead of ${names}, with a higher ${words.term} or more ${words.votes}`;
    case 'refused':
      if (votes.some(({ reasonCode }) => reasonCode === 'changed-rule'))
        return `the changed rule made ${words.voters} refuse ${names}`;
      return `${words.voters} ${votes.some(hasStatus('refused')) ? 'refused' : 'did not answer'} ${names}`;
    case 'interrupted':
      return `${names} went down or paused before the ${words.votes} arrived`;
    case 'unused-quorum':
      return `${names} had enough ${words.votes}, but did not become leader`;
    case 'pending':
      return `${names} had not won yet`;
    case 'unknown':
      return `${names} did not win, and the trace does not show why`;
  }
}

/** Returns a clause such as `n1 and n2 split the vote in term 1 (2 to 2, with 3 needed)`. */
export function describeSplitVote(round: ElectionRound, words: ProtocolVocabulary): string {
  const candidacies = sortNodes(round.candidates).flatMap((one) =>
    round.candidacies.filter(({ node }) => node === one),
  );
  const [needed, other] = new Set(candidacies.flatMap(({ quorums }) => quorums.map((one) => one.needed)));
  // One number cannot describe the two sets of a joint configuration.
  const isSimple = other === undefined && candidacies.every(({ quorums }) => quorums.length === 1);
  const counts = candidacies.map((one) => countGranted(one)).join(' to ');
  return `${describeOutcome([round], words)} in ${words.named(round.term)} (${counts}${isSimple ? `, with ${needed} needed` : ''})`;
}

export function sortNodes(nodes: readonly NodeId[]): NodeId[] {
  return [...new Set(nodes)].sort(compareNodeIds);
}

function describeUnavailable(votes: readonly Vote[]): string {
  const absent = (['down', 'paused'] as const).flatMap((status) => {
    const nodes = sortNodes(votes.filter(hasStatus(status)).map(({ voter }) => voter));
    return nodes.length === 0 ? [] : `${formatList(nodes)} ${nodes.length === 1 ? 'was' : 'were'} ${status}`;
  });
  const isCut = votes.some(isCutOff);
  return [...(isCut ? ['links were cut'] : []), ...absent].join('; ');
}

/** Returns the size of a quorum that a changed rule gives, which the reader cannot assume to be a majority. */
function findChangedSize({ quorums: [quorum, other] }: Candidacy): number | undefined {
  return quorum?.isChanged && other === undefined ? quorum.needed : undefined;
}

/** Returns an ending such as `, which left 3 votes of the 4 needed`. Empty unless a changed rule gives the size. */
function describeShortage(candidacies: readonly Candidacy[], words: ProtocolVocabulary): string {
  const [needed, ...others] = new Set(candidacies.map(findChangedSize));
  if (needed === undefined || others.length > 0) return '';
  const counts = candidacies.map(({ votes }) => votes.filter((vote) => !isUnavailable(vote)).length);
  const bound = new Set(counts).size > 1 ? 'at most ' : '';
  return `, which left ${bound}${pluralize(Math.max(...counts), words.vote)} of the ${needed} needed`;
}

/** Says where most of the late votes were when their candidacy ended. */
function describeLateness(votes: readonly Vote[], words: ProtocolVocabulary): string {
  const late = votes.filter(hasStatus('late', 'not-sent'));
  const isMost = (test: (vote: Vote) => boolean): boolean => late.filter(test).length > late.length / 2;
  if (isMost(hasStatus('not-sent'))) return `before the candidate's own ${words.vote} was on disk`;
  if (isMost(({ reasonCode }) => reasonCode === 'slow-voter'))
    return `before the ${words.voters} had sent their replies`;
  return `before the ${words.votes} arrived`;
}

function countGranted({ votes }: Candidacy, among?: readonly NodeId[]): number {
  return votes.filter(({ status, voter }) => status === 'granted' && (among?.includes(voter) ?? true)).length;
}

/** A winner stops counting at its quorum. Any other candidate may have received the votes that are unknown. */
function hasUnknownCount(candidacy: Candidacy): boolean {
  const isCounted = candidacy.outcome === 'won' && isEnough(candidacy, hasStatus('granted'));
  return !isCounted && candidacy.votes.some(hasStatus('unknown'));
}

/** Returns `3 votes` or, in a joint configuration, `3 votes (2 new, 2 old)`. */
function formatVoteCount({ candidacies, pre }: ElectionRound, words: ProtocolVocabulary): string {
  const candidacy = findLeadingCandidacy(candidacies);
  const [outgoing, incoming] = candidacy.quorums.map(({ voters }) => countGranted(candidacy, voters));
  const halves = incoming === undefined ? '' : ` (${incoming} new, ${outgoing} old)`;
  const bound = hasUnknownCount(candidacy) ? 'at least ' : '';
  return `${bound}${pluralize(countGranted(candidacy), pre ? 'pre-vote' : words.vote)}${halves}`;
}

/** Returns a few words such as `Split vote, 2 to 2` or `Won with 3 votes`. */
export function formatRoundResult(round: ElectionRound, words: ProtocolVocabulary): string {
  const { outcome, candidacies, pre } = round;
  const count = formatVoteCount(round, words);
  if (outcome === 'split') return `Split vote, ${candidacies.map((one) => countGranted(one)).join(' to ')}`;
  const leading = findLeadingCandidacy(candidacies);
  const of = candidacies.length > 1 ? ` for ${leading.node}` : '';
  if (outcome === 'won' && hasUnknownCount(leading)) return pre ? 'Passed' : `Won by ${leading.node}`;
  if (outcome === 'won' || outcome === 'no-commit') return `${pre ? 'Passed' : 'Won'} with ${count}${of}`;
  const needed = findChangedSize(leading);
  return `${capitalize(count)}${needed === undefined ? '' : ` of the ${needed} needed`}${of}${outcome === 'pending' ? ' so far' : ''}`;
}

/** Returns a sentence that supports a round's result, or an empty string. */
export function describeRoundDetail(
  round: ElectionRound,
  words: ProtocolVocabulary,
  coverage: Coverage,
): string {
  const { outcome, candidacies } = round;
  const leading = findLeadingCandidacy(candidacies);
  const startsNs = candidacies.map(({ startedNs }) => startedNs);
  const spreadNs = Math.max(...startsNs) - Math.min(...startsNs);
  const quoted = leading.votes.find(isRefusedOtherwise);
  const quote = quoted?.reason && `${quoted.voter}: “${quoted.reason}”`;
  if (outcome === 'split' || outcome === 'won') {
    // The clocks of different servers cannot time the starts.
    if (hasServerClocks(coverage)) return quote ?? '';
    if (candidacies.length === 1 || coverage.times === 'none') return '';
    return spreadNs === 0
      ? 'The candidates started at the same time.'
      : `The candidates started ${formatDuration(spreadNs)} apart.`;
  }
  if (outcome === 'pending') return '';
  if (outcome === 'no-quorum') return `No quorum: ${describeUnavailable(leading.votes)}.`;
  if (outcome === 'refused' && quote) return quote;
  const clause = (outcome === 'log-behind' && compareLogs(leading)) || describeOutcome([round], words);
  return `${clause.startsWith(leading.node) ? clause : capitalize(clause)}.`;
}

function compareLogs({ node, votes }: Candidacy): string | undefined {
  const newer = votes.flatMap(({ voter, logs }) =>
    logs ? { voter, own: logs.candidate, theirs: logs.voter } : [],
  );
  if (!newer[0]) return undefined;
  const { voter, own, theirs } = newer[0];
  const field = own.term === theirs.term ? 'index' : 'term';
  const isShared = newer.length > 1 && newer.every((other) => other.theirs[field] === theirs[field]);
  const place = field === 'index' ? 'at' : 'in term';
  return `${node}'s log ends ${place} ${own[field]}, and ${isShared ? 'theirs' : `${voter}'s`} ${place} ${theirs[field]}`;
}
