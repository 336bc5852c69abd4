import type { RuleHandlers, InvariantRule, RuleContext } from '../rule.ts';
import {
  mayBeSameValue,
  nameOtherValue,
  nameValue,
  type AcceptorTracker,
  type ChosenValue,
} from './acceptors.ts';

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

  #judge(choice: ChosenValue): void {
    this.checked++;
    const { slot, term, ballot, at } = choice;
    const { words, findings, created, hasGaps } = this.#watch;
    const [first] = this.follows[0].choicesFor(slot);
    if (first !== undefined && !mayBeSameValue(first, choice)) {
      const sentence = `Two values were chosen for slot ${slot}: ${nameValue(first, this.#watch)} in ${words.named(first.ballot)}, and ${nameOtherValue(choice, first, this.#watch)} in ${words.named(ballot)}`;
      findings.report(this.id, sentence, at, [first.at]);
    } else if (created.listEntries(slot, term).length === 0) {
      if (hasGaps) this.#watch.markUnknown(this.id, `the proposer of the value in slot ${slot} is unknown`);
      else findings.report(this.id, `The value chosen for slot ${slot} was never proposed`, at, []);
    }
  }
}
