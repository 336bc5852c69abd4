import type { LogIndex, Term } from '../../../consensus/replica.ts';
import type { EventHeader } from '../../../trace/model/events.ts';
import { isSameEntry, type CreatedEntry } from '../created-entries.ts';
import { toEventRef, type EventRef } from '../finding.ts';
import { formatAside, nameEntry, nameEntryAt } from '../name-entry.ts';
import { BoundedRecentEntriesMap } from '../recent-map.ts';
import type { RuleHandlers, PayloadOf, InvariantRule, RuleContext } from '../rule.ts';

interface Proposed {
  readonly ballot: Term;
  readonly term: Term;
  /** The contents of the entry, if they were recorded. */
  content: CreatedEntry | undefined;
  readonly by: EventRef;
}

/**
 * Checks that at most one value is proposed for a slot in each ballot, even if the proposer restarts
 * (tlaplus/Examples, `Voting.tla`, OneValuePerBallot).
 */
export class OneValuePerBallotRule implements InvariantRule {
  readonly id = 'one-value-a-ballot';
  checked = 0;
  readonly #watch: RuleContext;
  readonly #slots = new BoundedRecentEntriesMap<LogIndex, Proposed[]>();

  constructor(watch: RuleContext) {
    this.#watch = watch;
  }

  readonly on: RuleHandlers = { accept: (event, at) => this.#accept(event, at) };

  #accept({ first, last, term, ballot, entries }: PayloadOf<'accept'>, at: EventHeader): void {
    const by = toEventRef(at);
    for (let slot = first; slot <= last; slot++) {
      const proposed = { ballot, term, content: entries?.[slot - first], by };
      const known = this.#slots.get(slot);
      if (known === undefined) this.#slots.set(slot, [proposed]);
      else this.#compare(slot, known, proposed);
    }
  }

  #compare(slot: LogIndex, known: Proposed[], proposed: Proposed): void {
    const { ballot, term, content, by } = proposed;
    const before = known.find((each) => each.ballot === ballot);
    if (before === undefined) {
      known.push(proposed);
      return;
    }
    this.checked++;
    const isSame = before.term === term && isSameContent(before.content, content);
    before.content ??= content;
    if (isSame) return;
    const both = [before, proposed];
    const [one, other] = both.map((each) => this.#nameCommand(slot, each));
    const names =
      one !== undefined && other !== undefined && one !== other
        ? [one, other]
        : both.map((each) => this.#nameOrigin(each) + formatAside(this.#nameCommand(slot, each)));
    const sentence = `Two values were proposed for slot ${slot} in ${this.#watch.words.named(ballot)}: ${names.join(' and ')}`;
    this.#watch.findings.report(this.id, sentence, by, [before.by]);
  }

  #nameCommand(slot: LogIndex, { term, content }: Proposed): string | undefined {
    return content === undefined ? nameEntryAt(this.#watch, slot, term) : nameEntry(content);
  }

  #nameOrigin({ term, content }: Proposed): string {
    return content?.id === undefined
      ? `the value from ${this.#watch.words.named(term)}`
      : `operation ${content.id}`;
  }
}

function isSameContent(one: CreatedEntry | undefined, other: CreatedEntry | undefined): boolean {
  return one === undefined || other === undefined || isSameEntry(one, other);
}
