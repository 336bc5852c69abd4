/** Measures each phase of one failover, with the same boundaries as the table `election` of a trace. */
import type { NodeId, Term } from '../../consensus/replica.ts';
import type { Nanoseconds, TraceEvent } from '../../trace/model/events.ts';
import type { ElectionRow } from '../../trace/model/queries/rows.ts';
import { toMeasuredValue, type MeasuredValue } from './measured-value.ts';

export const NO_FAILOVER = {
  leaderless: null,
  election: null,
  detection: null,
  campaign: null,
  firstCommit: null,
  splitVotes: null,
  termsWithoutLeader: null,
} as const satisfies Record<string, MeasuredValue>;

export interface Failover {
  readonly fromNs: Nanoseconds;
  readonly toNs: Nanoseconds | null;
  /** Its elections, in order. Only the winner of the last one can have committed. */
  readonly elections: readonly ElectionRow[];
  /** The term of the lost leader. */
  readonly lostTerm: Term;
}

interface Candidacy {
  readonly node: NodeId;
  readonly term: Term;
  readonly atNs: Nanoseconds;
}

export class FailoverMeter {
  readonly #candidacies: Candidacy[] = [];
  readonly #preVotesNs: Nanoseconds[] = [];
  readonly #won = new Set<Term>();

  feed(event: TraceEvent): void {
    if (event.kind !== 'role') return;
    const { source: node, term, atNs } = event;
    if (event.to === 'leader') this.#won.add(term);
    if (event.to === 'candidate') this.#candidacies.push({ node, term, atNs });
    if (event.to === 'pre-candidate') this.#preVotesNs.push(atNs);
  }

  /** A phase that had begun but not ended at `endNs` is a lower bound. */
  measure(failover: Failover, endNs: Nanoseconds): Record<keyof typeof NO_FAILOVER, MeasuredValue> {
    const { fromNs, toNs, elections, lostTerm } = failover;
    const leaderless = toMeasuredValue((toNs ?? endNs) - fromNs, toNs === null);
    const [first] = elections;
    if (first === undefined && toNs !== null) return { ...NO_FAILOVER, leaderless };
    const { term = Infinity, electedNs = endNs } = first ?? {};
    const isOpen = first === undefined;
    const candidacyNs = this.#candidacies.find(({ atNs }) => atNs >= fromNs)?.atNs ?? Infinity;
    const preVoteNs = this.#preVotesNs.find((atNs) => atNs >= fromNs) ?? Infinity;
    const noticedNs =
      first?.startedNs === fromNs
        ? fromNs + Math.round(first.detectionMs * 1e6)
        : Math.min(candidacyNs, preVoteNs, electedNs);
    // Only a winner shows which pre-vote led to the election.
    const isNoticed = !isOpen || (candidacyNs < Infinity && candidacyNs <= preVoteNs);
    const campaignNs = electedNs - (isOpen ? candidacyNs : noticedNs);
    const hasNoCommit = isOpen || (toNs === electedNs && first.firstCommitMs === null);
    const terms = this.#countCandidates(lostTerm, term, electedNs);
    const toCount = (count: number): MeasuredValue => (isOpen ? { atLeast: count } : count);
    return {
      leaderless,
      election: toMeasuredValue(electedNs - fromNs, isOpen),
      detection: toMeasuredValue(noticedNs - fromNs, !isNoticed),
      campaign: campaignNs < 0 ? null : toMeasuredValue(campaignNs, isOpen),
      firstCommit: hasNoCommit ? null : toMeasuredValue((toNs ?? endNs) - electedNs, toNs === null),
      splitVotes: toCount(terms.filter((candidates) => candidates > 1).length),
      termsWithoutLeader: toCount(terms.length),
    };
  }

  /**
   * Returns the number of candidates in each term strictly between two terms that had no winner. An isolated node can
   * reach such a term long after `untilNs`.
   */
  #countCandidates(from: Term, to: Term, untilNs: Nanoseconds): number[] {
    const lost = this.#candidacies.filter(
      ({ term, atNs }) => from < term && term < to && atNs <= untilNs && !this.#won.has(term),
    );
    return [...Map.groupBy(lost, ({ term }) => term).values()].map(
      (candidacies) => new Set(candidacies.map(({ node }) => node)).size,
    );
  }
}
