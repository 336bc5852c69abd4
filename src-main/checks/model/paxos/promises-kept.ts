import type { LogIndex, NodeId, Term } from '../../../consensus/replica.ts';
import { toEventRef, type EventRef } from '../finding.ts';
import { BoundedRecentEntriesMap } from '../recent-map.ts';
import type { RuleHandlers, InvariantRule, RuleContext } from '../rule.ts';
import { nameValue, type AcceptorTracker } from './acceptors.ts';

/** The message types whose sender has promised to reject lower ballots. */
const BINDING: ReadonlySet<string> = new Set(['Prepare', 'Promise', 'Accepted', 'HeartbeatReply']);

interface Promised {
  readonly ballot: Term;
  readonly type: string;
  readonly by: EventRef;
}

/** Returns the slot that a {@link BINDING} message applies to, or 0 for all slots. */
type SlotOf = (body: object) => LogIndex;

const ALL_SLOTS: SlotOf = () => 0;

/** Returns the slot of a promise in basic Paxos, where each slot has its own promises. */
export const getPromiseSlot: SlotOf = (body) => {
  const { from, slots } = body as { readonly from?: LogIndex; readonly slots?: readonly [[LogIndex]] };
  return from ?? slots?.[0][0] ?? 0;
};

/**
 * Checks that a node never accepts a ballot lower than one for which it sent a Prepare, Promise, Accepted or
 * heartbeat reply. This applies across restarts and disk replacements, because other nodes rely on those
 * messages (tlaplus/Examples, `Voting.tla`, VoteFor; `Paxos.tla`, Phase2b).
 */
export class PromisesKeptRule implements InvariantRule {
  readonly id = 'promises-kept';
  readonly follows: readonly [AcceptorTracker];
  checked = 0;
  readonly #watch: RuleContext;
  readonly #slotOf: SlotOf;
  readonly #promised = new Map<NodeId, BoundedRecentEntriesMap<LogIndex, Promised>>();

  constructor(watch: RuleContext, acceptors: AcceptorTracker, slotOf = ALL_SLOTS) {
    this.#watch = watch;
    this.#slotOf = slotOf;
    this.follows = [acceptors];
  }

  readonly on: RuleHandlers = {
    send: ({ type, term: ballot, body }, at) => {
      if (!BINDING.has(type)) return;
      let promised = this.#promised.get(at.source);
      if (promised === undefined) {
        promised = new BoundedRecentEntriesMap();
        this.#promised.set(at.source, promised);
      }
      const slot = this.#slotOf(body);
      if (ballot > (promised.get(slot)?.ballot ?? 0))
        promised.set(slot, { ballot, type, by: toEventRef(at) });
    },
    'persist-completed': (_event, at) => {
      const promised = this.#promised.get(at.source);
      if (promised === undefined) return;
      for (const accepted of this.follows[0].fresh) {
        const { slot, ballot } = accepted;
        this.checked++;
        const bound = promised.get(this.#slotOf({ from: slot }));
        if (bound === undefined || ballot >= bound.ballot) continue;
        const { named } = this.#watch.words;
        const sentence = `${at.source} accepted ${nameValue(accepted, this.#watch)} for slot ${slot} in ${named(ballot)} after it had sent ${bound.type} for the higher ${named(bound.ballot)}`;
        this.#watch.findings.report(this.id, sentence, at, [bound.by]);
      }
    },
  };
}
