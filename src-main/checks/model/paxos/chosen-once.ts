import type { RuleHandlers, InvariantRule, RuleContext } from '../rule.ts';
import type { AcceptorTracker, ChosenValue } from './acceptors.ts';

/**
 * Checks that at most one value per slot is ever chosen (accepted by a quorum), and that it came from a
 * client or from a leader filling a gap (tlaplus/Examples, `Voting.tla`, VotesSafeImpliesConsistency; Paxos
 * Made Simple §2.1).
 */
export class ChosenOnceRule implements InvariantRule {
  readonly id = 'chosen-once';
  readonly follows: readonly [AcceptorTracker];
  checked = 0;
  readonly #watch: RuleContext;

  constructor(watch: RuleContext, acceptors: AcceptorTracker) {
    this.#watch = watch;
    this.follows = [acceptors];
  }

  readonly on: RuleHandlers = {
    'persist-completed': () => this.#lookAtFresh(),
    'node-started': () => this.#lookAtFresh(),
  };

  #lookAtFresh(): void {
    for (const choice of this.follows[0].choices.splice(0)) this.#judge(choice);
  }

  #judge({ slot, term, ballot, at }: ChosenValue): void {
    this.checked++;
    const first = this.follows[0].choiceOf(slot);
    if (first !== undefined && first.term !== term) {
      const { named } = this.#watch.words;
      const sentence = `Two values were chosen for slot ${slot}: the value from ${named(first.term)} in ${named(first.ballot)}, and the value from ${named(term)} in ${named(ballot)}`;
      this.#watch.findings.report(this.id, sentence, at, [first.at]);
    }
    if (this.#watch.created.entryAt(slot, term) !== undefined) return;
    if (this.#watch.hasGaps)
      this.#watch.markUnknown(this.id, `the proposer of the value in slot ${slot} is unknown`);
    else this.#watch.findings.report(this.id, `The value chosen for slot ${slot} was never proposed`, at, []);
  }
}
