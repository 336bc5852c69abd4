import type { LogIndex, Term } from '../../../consensus/replica.ts';
import type { EventHeader } from '../../../trace/model/events.ts';
import { toEventRef, type EventRef } from '../finding.ts';
import { NO_ENTRY } from '../log-runs.ts';
import { requireKnownNode, type RuleHandlers, type InvariantRule, type RuleContext } from '../rule.ts';
import type { AcceptorTracker } from './acceptors.ts';

interface Learned {
  readonly slot: LogIndex;
  readonly term: Term;
  readonly at: EventRef;
}

/**
 * Checks that every value that a node learns was durably accepted by a quorum in one ballot (Paxos Made
 * Simple §2.1).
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
    choose: ({ first, last }, at) => this.#learn(first, last, at),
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
      const learned = { slot, term: node.log.termAt(slot), at: by };
      // Defer the check if the slot is not chosen yet, because the deciding acceptance may have the same
      // timestamp and be processed later.
      if (this.follows[0].choiceOf(slot) === undefined) this.#learned.push(learned);
      else this.#judge(learned);
    }
    if (this.#learned.length > 0) this.#watch.settleLater(this);
  }

  #judge({ slot, term, at }: Learned): void {
    const [acceptors] = this.follows;
    if (slot <= acceptors.forgottenTo) return;
    this.checked++;
    const choice = acceptors.choiceOf(slot);
    if (choice?.term === term) return;
    if (this.#watch.hasGaps) {
      this.#watch.markUnknown(this.id, `it is unknown which nodes accepted slot ${slot}`);
      return;
    }
    const { named } = this.#watch.words;
    const instead =
      choice === undefined
        ? 'no quorum had accepted a value for that slot'
        : `the value from ${named(choice.term)} had been chosen`;
    const taken = term === NO_ENTRY ? 'no value' : `the value from ${named(term)}`;
    const sentence = `${at.source} marked slot ${slot} as chosen with ${taken}, but ${instead}`;
    this.#watch.findings.report(this.id, sentence, at, [choice?.at]);
  }
}
