import type { LogIndex, OperationId } from '../../../consensus/replica.ts';
import type { EventHeader } from '../../../trace/model/events.ts';
import { toEventRef } from '../finding.ts';
import type { ForcedCluster } from '../forced-clusters.ts';
import type { EventRef } from '../finding.ts';
import { quoteValue } from '../replayed-values.ts';
import type { KeyValueReplayer } from '../replayed-values.ts';
import { formatAside, nameEntryAt } from '../name-entry.ts';
import type { PayloadOf, RuleHandlers, InvariantRule, RuleContext } from '../rule.ts';

interface InFlightRead {
  readonly key: string;
  readonly stale: boolean;
  /**
   * The highest index acknowledged to any client before the read was invoked. `floorAt` is that
   * acknowledgement.
   */
  readonly floor: LogIndex;
  readonly floorAt: EventRef | undefined;
  readonly invoked: EventRef;
}

interface Served {
  readonly operation: OperationId;
  readonly key: string;
  readonly index: LogIndex;
  readonly value: string | null;
  readonly how: string;
  readonly at: EventRef;
}

/**
 * Checks that a read through the log, by ReadIndex or under a lease is not stale. It must be served at an
 * index no lower than any acknowledged before its invocation, and must return the key's committed value at
 * that index (dissertation §6.4). {@link StaleReadsRule} checks reads that allow stale results.
 */
export class LeaseAndReadIndexRule implements InvariantRule {
  readonly id = 'lease-and-read-index';
  readonly usesClientEvents = true;
  checked = 0;
  readonly #watch: RuleContext;
  readonly #values: KeyValueReplayer;
  readonly #reads = new Map<OperationId, InFlightRead>();
  #served: Served[] = [];
  #floor: LogIndex = 0;
  #floorAt: EventRef | undefined;

  constructor(watch: RuleContext, values: KeyValueReplayer) {
    this.#watch = watch;
    this.#values = values;
  }

  readonly on: RuleHandlers = {
    invoke: (event, at) => {
      if (event.call !== 'get') return;
      const { key, operation, stale = false } = event;
      const invoked = toEventRef(at);
      this.#reads.set(operation, { key, stale, floor: this.#floor, floorAt: this.#floorAt, invoked });
    },
    complete: (event, at) => this.#complete(event, at),
  };

  settle(): void {
    const served = this.#served;
    this.#served = [];
    for (const read of served) this.#compareValue(read);
  }

  rollBack({ keptIndex }: ForcedCluster): void {
    this.#floor = Math.min(this.#floor, keptIndex);
    for (const [operation, read] of this.#reads)
      if (read.floor > keptIndex) this.#reads.set(operation, { ...read, floor: keptIndex });
  }

  #complete(event: PayloadOf<'complete'>, at: EventHeader): void {
    const { operation, index } = event;
    const read = this.#reads.get(operation);
    this.#reads.delete(operation);
    if (index === undefined || read?.stale === true || event.read === 'stale') return;
    if (this.#watch.forced.findChangeAfter(event) !== undefined) return;
    if (read !== undefined && event.outcome === 'ok') this.#compareIndex(event, at, index, read);
    if (index <= this.#floor) return;
    this.#floor = index;
    this.#floorAt = toEventRef(at);
  }

  #compareIndex(event: PayloadOf<'complete'>, at: EventHeader, index: LogIndex, read: InFlightRead): void {
    this.checked++;
    const { operation, value } = event;
    const { floor, floorAt, invoked, key } = read;
    const how = howServed(event);
    if (index < floor) {
      const { entry } = this.#watch.words;
      const missed = formatAside(nameEntryAt(this.#watch, floor, this.#watch.sequence.termAt(floor)));
      const sentence = `Read ${operation} of ${key}, served ${how}, returned the state at ${entry} ${index}, but ${entry} ${floor}${missed} had been acknowledged before the read was invoked`;
      this.#watch.findings.report(this.id, sentence, at, [floorAt, invoked]);
      return;
    }
    if (value === undefined) return;
    this.#served.push({ operation, key, index, value, how, at: toEventRef(at) });
    this.#watch.settleLater(this);
  }

  #compareValue({ operation, key, index, value, how, at }: Served): void {
    const { sequence, words } = this.#watch;
    const expected = this.#values.valueAt(key, index);
    if (expected === undefined || expected === value) return;
    // A read that goes through the log is deduplicated like a write, so a retry returns the original result.
    if (this.#values.isRepeated(operation, index)) return;
    const sentence = `Read ${operation} of ${key}, served ${how}, returned ${quoteValue(value)} at ${words.entry} ${index}, but the ${words.committed} state at that point has ${quoteValue(expected)}`;
    this.#watch.findings.report(this.id, sentence, at, [sequence.committedBy(index)]);
  }
}

function howServed({ read, node }: PayloadOf<'complete'>): string {
  const by = node === undefined ? '' : ` on ${node}`;
  switch (read) {
    case 'lease':
      return `under a lease${by}`;
    case 'read-index':
      // The mode is what the client asked for. It does not show that the node confirmed its leadership.
      return node === undefined ? 'without a log entry' : `by ${node}`;
    default:
      return `through the log${by}`;
  }
}
