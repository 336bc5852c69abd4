import type { LogIndex, Term } from '../../../consensus/replica.ts';
import { getBallotProposer } from '../../../consensus/paxos/ballots.ts';
import { toEventRef, type EventRef } from '../finding.ts';
import type { RuleHandlers, InvariantRule, RuleContext } from '../rule.ts';
import {
  mayBeSameValue,
  nameOtherValue,
  nameValue,
  type AcceptorTracker,
  type DurableAcceptance,
} from './acceptors.ts';

interface Proposal {
  readonly first: LogIndex;
  readonly last: LogIndex;
  readonly term: Term;
  readonly ballot: Term;
  readonly at: EventRef;
}

/**
 * Checks that a leader has a quorum of promises and proposes the highest-ballot value that the quorum
 * accepted for the slot. It may choose freely only if there is no such value. The rule uses what the
 * acceptors did, not what they reported (tlaplus/Examples, `Voting.tla`, ShowsSafeAt).
 */
export class SafeValueRule implements InvariantRule {
  readonly id = 'safe-value';
  readonly follows: readonly [AcceptorTracker];
  checked = 0;
  readonly #watch: RuleContext;
  #proposals: Proposal[] = [];

  constructor(watch: RuleContext, acceptors: AcceptorTracker) {
    this.#watch = watch;
    this.follows = [acceptors];
  }

  readonly on: RuleHandlers = {
    accept: ({ first, last, term, ballot }, at) => {
      if (getBallotProposer(ballot) !== at.source) return;
      this.#proposals.push({ first, last, term, ballot, at: toEventRef(at) });
      this.#watch.settleLater(this);
    },
  };

  settle(): void {
    const proposals = this.#proposals;
    this.#proposals = [];
    for (const proposal of proposals) this.#judge(proposal);
  }

  #judge({ first, last, term, ballot, at }: Proposal): void {
    const [acceptors] = this.follows;
    const { named } = this.#watch.words;
    const quorum = acceptors.quorums.get(ballot);
    const needed = acceptors.needed?.prepare;
    if (quorum === undefined || needed === undefined || this.#watch.hasGaps) {
      this.#watch.markUnknown(this.id, `it is unknown which nodes promised ${named(ballot)}`);
      return;
    }
    this.checked += last - first + 1;
    if (quorum.size < needed) {
      const sentence = `${at.source} proposed in ${named(ballot)} with promises from only ${[...quorum].sort().join(', ')}, but a quorum is ${needed} nodes`;
      this.#watch.findings.report(this.id, sentence, at, []);
      return;
    }
    for (let slot = first; slot <= last; slot++) {
      const proposed = acceptors.identifyValue(at.source, slot, term);
      const highest = listHighestBelow(acceptors.votesFor(slot), ballot, quorum);
      const [bound] = highest;
      if (bound === undefined || highest.some((vote) => mayBeSameValue(vote, proposed))) continue;
      const sentence = `${at.source} proposed ${nameValue(proposed, this.#watch)} for slot ${slot} in ${named(ballot)}, but ${bound.node}, a member of its quorum, had accepted ${nameOtherValue(bound, proposed, this.#watch)} in ${named(bound.ballot)}`;
      this.#watch.findings.report(this.id, sentence, at, [bound.at]);
    }
  }
}

/** Returns the quorum's acceptances in its highest ballot below `ballot`. If that ballot was reused, they can differ. */
function listHighestBelow(
  votes: readonly DurableAcceptance[],
  ballot: Term,
  quorum: ReadonlySet<string>,
): DurableAcceptance[] {
  const below = votes.filter((vote) => vote.ballot < ballot && quorum.has(vote.node));
  const highest = Math.max(...below.map((vote) => vote.ballot));
  return below.filter((vote) => vote.ballot === highest);
}
