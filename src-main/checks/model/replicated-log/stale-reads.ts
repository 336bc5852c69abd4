import type { EventHeader } from '../../../trace/model/events.ts';
import type { LogIndex, OperationId } from '../../../consensus/replica.ts';
import { toEventRef } from '../finding.ts';
import type { EventRef } from '../finding.ts';
import { quoteValue } from '../replayed-values.ts';
import type { KeyValueReplayer } from '../replayed-values.ts';
import type { PayloadOf, RuleHandlers, InvariantRule, RuleContext } from '../rule.ts';
import { StalenessSampler } from '../staleness.ts';

interface Served {
  readonly operation: OperationId;
  readonly key: string;
  readonly index: LogIndex;
  readonly value: string | null;
  readonly node: string | undefined;
  readonly at: EventRef;
}

/**
 * Checks reads that allow stale results. Such a read may miss recent writes, but must return the key's
 * committed value at the index where it was served, because every state results from the same entries in the
 * same order (Raft §5.4.3). Also measures how stale the reads were.
 */
export class StaleReadsRule implements InvariantRule {
  readonly id = 'stale-reads';
  readonly usesClientEvents = true;
  checked = 0;
  readonly log = new StalenessSampler();
  readonly #watch: RuleContext;
  readonly #values: KeyValueReplayer;
  /** The key of each stale read in flight. */
  readonly #keys = new Map<OperationId, string>();
  #served: Served[] = [];

  constructor(watch: RuleContext, values: KeyValueReplayer) {
    this.#watch = watch;
    this.#values = values;
  }

  readonly on: RuleHandlers = {
    invoke: ({ operation, key, stale }) => {
      if (stale === true) this.#keys.set(operation, key);
    },
    answer: ({ read, outcome, index }, { atNs }) => {
      if (read !== 'stale' || outcome !== 'ok' || index === undefined) return;
      const { sequence } = this.#watch;
      const outdatedNs = sequence.committedAfter(index)?.atNs ?? atNs;
      this.log.add(Math.max(0, atNs - outdatedNs), Math.max(0, sequence.lastIndex - index));
    },
    complete: (event, at) => this.#complete(event, at),
  };

  get skipReason(): string | undefined {
    return this.#watch.outside.explainUnchecked('stale');
  }

  settle(): void {
    const served = this.#served;
    this.#served = [];
    for (const { operation, key, index, value, node, at } of served) {
      const expected = this.#values.valueAt(key, index);
      if (expected === undefined) continue;
      this.checked++;
      if (expected === value) continue;
      const by = node === undefined ? '' : ` on ${node}`;
      const { entry, committed } = this.#watch.words;
      const sentence = `Stale read ${operation} of ${key}${by} returned ${quoteValue(value)} at ${entry} ${index}, but the ${committed} state at that point has ${quoteValue(expected)}`;
      this.#watch.findings.report(this.id, sentence, at, [this.#watch.sequence.committedBy(index)]);
    }
  }

  #complete(event: PayloadOf<'complete'>, at: EventHeader): void {
    const { operation, outcome, index, value, node } = event;
    const key = this.#keys.get(operation);
    if (key === undefined) return;
    this.#keys.delete(operation);
    if (outcome !== 'ok' || index === undefined || value === undefined) return;
    if (this.#watch.forced.findChangeAfter(event) !== undefined) return;
    if (this.#watch.outside.findChange(key) !== undefined) return;
    this.#served.push({ operation, key, index, value, node, at: toEventRef(at) });
    this.#watch.settleLater(this);
  }
}
