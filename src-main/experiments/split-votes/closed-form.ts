/**
 * A closed-form model of the split-vote rate in a first election (Ongaro, Consensus: Bridging Theory and
 * Practice, §9.2).
 */
import { computeBinomialUpperTail } from '../statistics/binomial.ts';
import { getQuorumSize, MAJORITY } from '../../trace/model/quorums.ts';

export interface FirstElectionParameters {
  readonly servers: number;
  /** The number of nodes that are running. */
  readonly alive: number;
  /** The one-way latency, as a fraction of the width of the election timeout range. */
  readonly latency: number;
}

/**
 * Returns the probability of a split vote, assuming that all timers start together, all messages take the
 * same time, and any server can win. The vote splits if too many servers time out before the first
 * candidate's vote request reaches them, leaving it without a majority. The number of such servers is
 * binomially distributed.
 */
export function computeSplitVoteProbability({ servers, alive, latency }: FirstElectionParameters): number {
  const candidates = alive - getQuorumSize(servers, MAJORITY) + 2;
  return computeBinomialUpperTail(alive, latency, candidates - 1);
}

/**
 * Returns the expected number of terms needed to elect a leader, given the probability of a split vote in
 * each term.
 */
export function computeExpectedTermsToElect(split: number): number {
  return 1 / (1 - split);
}
