import type { LogIndex, OperationId } from '../../../consensus/replica.ts';
import { toEventRef } from '../finding.ts';
import type { ForcedCluster } from '../forced-clusters.ts';
import type { EventRef } from '../finding.ts';
import { UNKNOWN_TERM } from '../log-runs.ts';
import { nameOperation } from '../name-entry.ts';
import { BoundedRecentEntriesMap } from '../recent-map.ts';
import type { PayloadOf, RuleHandlers, InvariantRule, RuleContext } from '../rule.ts';

interface AppliedRange {
  readonly from: LogIndex;
  readonly to: LogIndex;
  readonly skipped: readonly LogIndex[] | undefined;
  readonly at: EventRef;
}

interface AppliedOperation {
  readonly index: LogIndex;
  readonly at: EventRef;
}

const NONE: readonly LogIndex[] = [];

/**
 * Checks that at most one committed entry of each operation is applied and the others are skipped as
 * duplicates. It also checks that all nodes skip the same entries (dissertation §6.3).
 */
export class ExactlyOnceRule implements InvariantRule {
  readonly id = 'exactly-once';
  checked = 0;
  readonly #watch: RuleContext;
  #ranges: AppliedRange[] = [];
  /** Every entry up to this index has been checked, using the events of the first node that applied it. */
  #lookedAt: LogIndex = 0;
  /**
   * The recently applied operations. The rule assumes that a retry arrives before the original operation is
   * evicted from this map.
   */
  readonly #operations = new BoundedRecentEntriesMap<OperationId, AppliedOperation>();
  /**
   * The indexes of the entries that were skipped as duplicates by the first node to apply them. Every other
   * node must skip them too.
   */
  readonly #skipped: LogIndex[] = [];

  constructor(watch: RuleContext) {
    this.#watch = watch;
  }

  readonly on: RuleHandlers = {
    apply: (event, at) => {
      const { from, to, skipped } = event;
      if (to <= this.#lookedAt && this.#skipped.length === 0 && skipped === undefined) return;
      this.#ranges.push({ from, to, skipped, at: toEventRef(at) });
      this.#watch.settleLater(this);
    },
    restore: (event) => this.#jump(event),
  };

  settle(): void {
    const ranges = this.#ranges;
    this.#ranges = [];
    for (const range of ranges) {
      this.#again(range);
      for (let index = Math.max(range.from, this.#lookedAt + 1); index <= range.to; index++)
        this.#first(index, range);
      this.#lookedAt = Math.max(this.#lookedAt, range.to);
    }
  }

  rollBack({ keptIndex }: ForcedCluster): void {
    this.#lookedAt = Math.min(this.#lookedAt, keptIndex);
    this.#operations.deleteWhere(({ index }) => index > keptIndex);
    while ((this.#skipped.at(-1) ?? 0) > keptIndex) this.#skipped.pop();
  }

  #first(index: LogIndex, { skipped = NONE, at }: AppliedRange): void {
    const id = this.#operationAt(index);
    if (id === undefined) return;
    this.checked++;
    if (skipped.includes(index)) this.#skipped.push(index);
    else this.#applied(id, index, at);
  }

  /**
   * Checks a range of entries that another node has already applied. Only the entries that either node
   * skipped need to be compared.
   */
  #again({ from, to, skipped = NONE, at }: AppliedRange): void {
    for (const index of skipped) if (index <= this.#lookedAt) this.#skippedAlone(index, at);
    for (let place = this.#skipped.length - 1; place >= 0; place--) {
      const index = this.#skipped[place] ?? 0;
      if (index < from) return;
      if (index > to || skipped.includes(index)) continue;
      const id = this.#operationAt(index);
      this.checked++;
      if (id !== undefined) this.#applied(id, index, at);
    }
  }

  #applied(id: OperationId, index: LogIndex, at: EventRef): void {
    const known = this.#operations.get(id);
    if (known === undefined) {
      this.#operations.set(id, { index, at });
      return;
    }
    if (known.index === index) return;
    const { entry } = this.#watch.words;
    const sentence = `Operation ${nameOperation(this.#watch, id, index)} was applied twice: at ${entry} ${known.index}, and again by ${at.source} at ${entry} ${index}`;
    this.#watch.findings.report(this.id, sentence, at, [known.at]);
  }

  #skippedAlone(index: LogIndex, at: EventRef): void {
    const id = this.#operationAt(index);
    const known = id === undefined ? undefined : this.#operations.get(id);
    this.checked++;
    if (id === undefined || known?.index !== index) return;
    const sentence = `${at.source} skipped operation ${nameOperation(this.#watch, id, index)} at ${this.#watch.words.entry} ${index} as a duplicate, but ${known.at.source} applied it there for the first time`;
    this.#watch.findings.report(this.id, sentence, at, [known.at]);
  }

  /**
   * Returns the operation at a committed index. If several leaders created an entry at that index, the one
   * with the committed term is used.
   */
  #operationAt(index: LogIndex): OperationId | undefined {
    const { sequence, created } = this.#watch;
    const term = sequence.termAt(index);
    if (term <= UNKNOWN_TERM) return undefined;
    return created.entryAt(index, term)?.id;
  }

  /**
   * Handles a node that restores a snapshot. If it covers entries that are unknown to the checker, the
   * verdict becomes unknown.
   */
  #jump({ index }: PayloadOf<'restore'>): void {
    if (index > this.#lookedAt && this.#watch.sequence.lastIndex < index)
      this.#watch.markUnknown(
        this.id,
        `the contents of the snapshot restored at ${this.#watch.words.entry} ${index} are unknown`,
      );
  }
}
