/** Groups candidacies into rounds, and divides the time of an election among them. This module does no I/O. */
import type { NodeId } from '../../../consensus/replica.ts';
import type { Nanoseconds } from '../events.ts';
import type { TimeInterval } from '../time-intervals.ts';
import type { Attempt } from './attempt-tracker.ts';
import type { Candidacy, ElectionRound, RoundOutcome } from './election-rounds.ts';
import { hasStatus, isChosenByVoters, type JudgedAttempt } from './judge-candidacies.ts';

/** The candidacies of one round, in the order of their starts. */
type Group = readonly JudgedAttempt[];

const DECISIVE: readonly RoundOutcome[] = ['won', 'no-commit', 'pending', 'split'];

/** Returns the candidacy that gives a round its outcome: the one that came closest to winning. */
export function findLeadingCandidacy(candidacies: readonly Candidacy[]): Candidacy {
  const rank = ({ outcome }: Candidacy): number =>
    DECISIVE.includes(outcome) ? DECISIVE.indexOf(outcome) : DECISIVE.length;
  const count = ({ votes }: Candidacy): number => votes.filter(hasStatus('granted')).length;
  const isStale = ({ outcome }: Candidacy): number =>
    Number(outcome === 'log-behind' || outcome === 'no-quorum');
  const compare = (a: Candidacy, b: Candidacy): number =>
    rank(a) - rank(b) ||
    Number(isChosenByVoters(b)) - Number(isChosenByVoters(a)) ||
    isStale(a) - isStale(b) ||
    count(b) - count(a);
  return candidacies.reduce((best, one) => (compare(one, best) < 0 ? one : best));
}

/** True for a round that leaves the timers of a quorum running: that of a cut-off minority, or a refused PreVote. */
export function isFutile({ outcome, pre }: ElectionRound): boolean {
  return outcome === 'no-quorum' || (pre === true && outcome === 'refused');
}

/**
 * Returns the rounds in order. They cover the time from the first round to the end of the interval.
 *
 * @param winner The attempt that ended the failover. Its round is last, because later candidacies delayed nothing.
 */
export function groupRounds(
  all: Group,
  winner: Attempt | undefined,
  { fromNs, toNs }: TimeInterval,
): ElectionRound[] {
  const groups = groupRivals(all);
  // An earlier candidacy belongs to the failover only if it was still exchanging messages.
  const relevant = all.filter(
    ({ attempt }) =>
      attempt === winner ||
      attempt.startedNs >= fromNs ||
      (attempt.settledNs >= fromNs &&
        (attempt.end?.atNs ?? Infinity) > fromNs &&
        listReached(attempt).length > 1),
  );
  const winning = winner && groups.get(winner);
  // The start of each round, or null for a round that takes no time.
  const starts = new Map<Group, Nanoseconds | null>();
  let open: Group | undefined;
  for (const one of relevant) {
    const group = groups.get(one.attempt) ?? [one];
    if (typeof starts.get(group) === 'number') continue;
    const opens = !open || (open !== winning && !runsBeside(one, open));
    starts.delete(group);
    starts.set(group, opens ? Math.max(fromNs, Math.min(one.attempt.startedNs, toNs)) : null);
    if (opens) open = group;
  }
  let endNs = toNs;
  return [...starts]
    .sort(([a], [b]) => Number(a === winning) - Number(b === winning))
    .toReversed()
    .map(([group, startNs]) => {
      const round = toRound(group, startNs ?? endNs, endNs);
      endNs = round.fromNs;
      return round;
    })
    .toReversed();
}

/** Returns the candidate, and the voters that received its request in a term of at most `term`. */
function listReached({ node, exchanges }: Attempt, term = Infinity): NodeId[] {
  const reached = [...exchanges.values()].filter(
    ({ voterTerm }) => voterTerm !== undefined && voterTerm <= term,
  );
  return [node, ...reached.map(({ voter }) => voter)];
}

function shareVoter(one: Attempt, other: Attempt, term?: number): boolean {
  const reached = listReached(one, term);
  return listReached(other, term).some((node) => reached.includes(node));
}

/** Maps each attempt to its round. Pre-candidates do not compete, because a voter may support all of them. */
function groupRivals(all: Group): Map<Attempt, Group> {
  const groups = new Map<Attempt, Group>();
  for (const peers of Map.groupBy(all, ({ attempt }) => (attempt.isPre ? attempt : attempt.term)).values())
    for (const one of peers) {
      const rivals = peers.filter(({ attempt }) => shareVoter(one.attempt, attempt, attempt.term));
      const joined = new Set(rivals.flatMap((rival) => groups.get(rival.attempt) ?? rival));
      const group = peers.filter((peer) => joined.has(peer));
      for (const { attempt } of group) groups.set(attempt, group);
    }
  return groups;
}

/** True if a candidacy cannot affect the open round, whose candidates are still waiting to win or to try again. */
function runsBeside({ attempt, candidacy: { outcome } }: JudgedAttempt, open: Group): boolean {
  const others = open.map((one) => one.attempt);
  if (attempt.end?.how === 'won' && !attempt.isPre) return false;
  if (others.some(({ node }) => node === attempt.node)) return false;
  if (others.every(({ abandonedNs = Infinity }) => abandonedNs <= attempt.startedNs)) return false;
  if (outcome !== 'won' && listReached(attempt).length === 1) return true;
  const isPassing = ({ isPre, end }: Attempt): boolean =>
    isPre && end?.how === 'won' && end.atNs >= attempt.startedNs;
  if (attempt.isPre && others.some(isPassing)) return true;
  const meets = others.some((other) => shareVoter(attempt, other));
  if (!meets) return outcome === 'no-quorum';
  const isOvertaken = others.some(({ term, isPre }) => !isPre && term >= attempt.term);
  return isOvertaken && (attempt.isPre || outcome === 'preempted');
}

function toRound(group: Group, fromNs: Nanoseconds, toNs: Nanoseconds): ElectionRound {
  const [{ attempt }] = group as [JudgedAttempt];
  const { term, isPre } = attempt;
  const candidacies = group.map(({ candidacy }) => candidacy);
  return {
    term,
    ...(isPre && { pre: true }),
    fromNs,
    toNs,
    settledNs: Math.min(toNs, Math.max(fromNs, ...group.map((one) => one.attempt.settledNs))),
    ms: (toNs - fromNs) / 1e6,
    outcome: findLeadingCandidacy(candidacies).outcome,
    candidates: candidacies.map(({ node }) => node),
    candidacies,
  };
}
