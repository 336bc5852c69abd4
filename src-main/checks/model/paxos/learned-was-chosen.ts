import type { LogIndex } from '../../../consensus/replica.ts';
import type { EventHeader } from '../../../trace/model/events.ts';
import { toEventRef, type EventRef } from '../finding.ts';
import { NO_ENTRY } from '../log-runs.ts';
import { requireKnownNode, type RuleHandlers, type InvariantRule, type RuleContext } from '../rule.ts';
import {
  describeUnknownVersion,
  isSameValue,
  nameOtherValue,
  nameValue,
  type AcceptorTracker,
  type SlotValue,
} from './acceptors.ts';

interface Learned extends SlotValue {
  readonly at: EventRef;
}

/**
 * Checks that every value that a node learns was durably accepted by a quorum in one ballot (Paxos Made
 * Simple §2.1). If two values were chosen for a slot, which violates `chosen-once`, a node may learn either.
 */
export class LearnedValueWasChosenRule implements InvariantRule {
  readonly id = 'learned-was-chosen';
  readonly follows: readonly [AcceptorTracker];
  checked = 0;
  readonly #watch: RuleContext;
  #learned: Learned[] = [];

  constructor(watch: RuleContext, acceptors: AcceptorTracker) {
    this.#watch = watch;
    this.follows = [acceptors];
  }

  readonly on: RuleHandlers = {
    commit: ({ from, to }, at) => this.#learn(from + 1, to, at),
    choose: ({ first, last, entries }, at) => {
      // A slot that the node filled itself is reported again in the same step, like any other chosen slot.
      if (entries === undefined) this.#learn(first, last, at);
    },
  };

  settle(): void {
    const learned = this.#learned;
    this.#learned = [];
    for (const each of learned) this.#judge(each);
  }

  #learn(first: LogIndex, last: LogIndex, at: EventHeader): void {
    const node = this.#watch.cluster.node(at.source);
    if (!requireKnownNode(this.#watch, this.id, node)) return;
    const by = toEventRef(at);
    for (let slot = first; slot <= last; slot++) {
      const learned = { ...this.follows[0].identifyValue(node.id, slot, node.log.termAt(slot)), at: by };
      // Defer the check if the value may yet be chosen, because the deciding acceptance may have the same
      // timestamp and be processed later.
      if (!this.#isChosen(learned) && this.follows[0].mayBecomeChosen(learned)) this.#learned.push(learned);
      else this.#judge(learned);
    }
    if (this.#learned.length > 0) this.#watch.settleLater(this);
  }

  #isChosen(learned: Learned): boolean {
    return this.follows[0].choicesFor(learned.slot).some((choice) => isSameValue(choice, learned));
  }

  #judge(learned: Learned): void {
    const { slot, term, at } = learned;
    const [acceptors] = this.follows;
    if (slot <= acceptors.forgottenTo) return;
    this.checked++;
    if (this.#isChosen(learned)) return;
    const { words, hasGaps } = this.#watch;
    if (hasGaps) {
      this.#watch.markUnknown(this.id, `it is unknown which nodes accepted slot ${slot}`);
      return;
    }
    if (
      [learned, ...acceptors.votesFor(slot)].some((each) => each.term === term && each.version === undefined)
    ) {
      this.#watch.markUnknown(this.id, describeUnknownVersion(learned, words));
      return;
    }
    const [choice] = acceptors.choicesFor(slot);
    const instead =
      choice === undefined
        ? 'no quorum had accepted a value for that slot'
        : `${nameOtherValue(choice, learned, this.#watch)} had been chosen`;
    const taken = term === NO_ENTRY ? 'no value' : nameValue(learned, this.#watch);
    const sentence = `${at.source} marked slot ${slot} as chosen with ${taken}, but ${instead}`;
    this.#watch.findings.report(this.id, sentence, at, [choice?.at]);
  }
}
