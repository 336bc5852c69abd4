import type { EventHeader } from '../../../trace/model/events.ts';
import type { LogIndex, OperationId } from '../../../consensus/replica.ts';
import { toEventRef } from '../finding.ts';
import type { EventRef } from '../finding.ts';
import type { ForcedCluster } from '../forced-clusters.ts';
import { NO_ENTRY, UNKNOWN_TERM } from '../log-runs.ts';
import { formatAside, nameEntry, nameEntryAt, nameOperation } from '../name-entry.ts';
import { BoundedRecentEntriesMap } from '../recent-map.ts';
import type { PayloadOf, RuleHandlers, InvariantRule, RuleContext } from '../rule.ts';
import { describeForcedLosses, LISTED_LOSSES_MAX } from './forced-losses.ts';

interface Acknowledgement {
  readonly operation: OperationId;
  readonly index: LogIndex;
  readonly at: EventRef;
  /** True if the operation was found at this index in the committed sequence. */
  found: boolean;
  /** True once the client has received the acknowledgement. */
  isReceived?: true;
  /** Other operations that were acknowledged at the same index. */
  rivals?: OperationId[];
}

/** What shows that an acknowledged write was lost. */
interface Loss {
  /** The rest of a sentence that starts with the acknowledgement, from its first space or comma. */
  readonly ending: string;
  readonly events: readonly (EventRef | undefined)[];
}

/**
 * Checks that every acknowledged write is in the committed sequence at the acknowledged index, compacted or
 * not, and that nothing else was ever committed there. Evaluated at the end of the run.
 */
export class NoLostWritesRule implements InvariantRule {
  readonly id = 'acknowledged-never-lost';
  readonly usesClientEvents = true;
  checked = 0;
  readonly #watch: RuleContext;
  readonly #acknowledged = new BoundedRecentEntriesMap<LogIndex, Acknowledgement>((old) => this.#judge(old));
  #fresh: Acknowledgement[] = [];
  /** The reads in flight. */
  readonly #reads = new Set<OperationId>();
  readonly #lost = new Set<OperationId>();
  /** For each forced new cluster, the acknowledgements that clients received for the entries that it discarded. */
  readonly #discarded = new Map<ForcedCluster, Map<OperationId, EventRef>>();

  constructor(watch: RuleContext) {
    this.#watch = watch;
  }

  readonly on: RuleHandlers = {
    invoke: (event) => {
      if (event.call === 'get') this.#reads.add(event.operation);
    },
    answer: (event, at) => {
      if (event.outcome === 'ok' && !this.#reads.has(event.operation)) this.#note(event, at);
    },
    complete: (event, at) => {
      if (this.#reads.delete(event.operation) || event.outcome !== 'ok') return;
      const forced = this.#watch.forced.findChangeAfter(event);
      if (forced !== undefined) {
        this.#discarded.get(forced)?.set(event.operation, toEventRef(at));
        return;
      }
      this.#note(event, at);
      const known = this.#acknowledged.get(event.index ?? 0);
      if (known?.operation === event.operation) known.isReceived = true;
    },
  };

  /**
   * The number of distinct writes that were lost, which can differ from the number of violations. The count is
   * final only after `finish`.
   */
  get lostWrites(): number {
    return this.#lost.size;
  }

  settle(): void {
    const fresh = this.#fresh;
    this.#fresh = [];
    for (const acknowledged of fresh) {
      const { index, operation } = acknowledged;
      const term = this.#watch.sequence.termAt(index);
      acknowledged.found = term > 0 && this.#watch.created.entryAt(index, term)?.id === operation;
    }
  }

  finish(): void {
    for (const acknowledged of this.#acknowledged.values()) this.#judge(acknowledged);
    for (const [forced, received] of this.#discarded) this.#reportForcedLosses(forced, received);
  }

  /** Checks the discarded entries against the old cluster, so that a write that Raft itself lost is reported as such. */
  rollBack(forced: ForcedCluster): void {
    const received = new Map<OperationId, EventRef>();
    this.#discarded.set(forced, received);
    for (const acknowledged of this.#acknowledged.values()) {
      if (acknowledged.index <= forced.keptIndex) continue;
      this.#judge(acknowledged);
      if (acknowledged.isReceived === true) received.set(acknowledged.operation, acknowledged.at);
    }
    this.#acknowledged.deleteWhere(({ index }) => index > forced.keptIndex);
    if (!forced.isFullyKnown)
      this.#watch.markUnknown(this.id, 'some entries that the forced new cluster discarded are unknown');
  }

  #reportForcedLosses(forced: ForcedCluster, received: ReadonlyMap<OperationId, EventRef>): void {
    const lost = [...forced.writes].filter(([id]) => received.has(id) && !this.#lost.has(id));
    if (lost.length === 0) return;
    this.checked++;
    for (const [id] of lost) this.#lost.add(id);
    const writes = lost.map(([, write]) => write);
    const loss = { node: forced.at.source, writes: writes.length, isLowerBound: !forced.isFullyKnown };
    const sentence = describeForcedLosses(forced, writes, loss);
    const evidence = lost.slice(0, LISTED_LOSSES_MAX).map(([id]) => received.get(id));
    this.#watch.findings.report(this.id, sentence, forced.at, evidence, loss);
  }

  #note({ operation, index, read }: PayloadOf<'answer' | 'complete'>, at: EventHeader): void {
    // Skip replies that have a `read` mode, because those reads were served without a log entry.
    if (index === undefined || read !== undefined) return;
    const known = this.#acknowledged.get(index);
    if (known !== undefined) {
      // Each acknowledgement is seen twice: in the node's `answer` event and later in the client's `complete`
      // event.
      if (known.operation === operation || known.rivals?.includes(operation) === true) return;
      (known.rivals ??= []).push(operation);
      this.checked++;
      const both = [known.operation, operation].map((one) => nameOperation(this.#watch, one, index));
      const sentence = `Operations ${both.join(' and ')} were both acknowledged at ${this.#watch.words.entry} ${index}`;
      this.#watch.findings.report(this.id, sentence, at, [known.at]);
      return;
    }
    const acknowledged = { operation, index, at: toEventRef(at), found: false };
    this.#acknowledged.set(index, acknowledged);
    this.#fresh.push(acknowledged);
    this.#watch.settleLater(this);
  }

  #judge(acknowledged: Acknowledgement): void {
    this.checked++;
    const loss = this.#findLoss(acknowledged);
    const hasRivals = acknowledged.rivals !== undefined;
    // If a rival replaced this write, the loss was reported when the rival was acknowledged.
    if (loss !== undefined && !hasRivals) this.#report(loss, acknowledged);
    if (loss !== undefined || hasRivals) this.#noteLost(acknowledged, loss !== undefined);
  }

  /**
   * Records the lost writes. If several writes were acknowledged at one index, all are lost except the one
   * that the logs now hold there.
   */
  #noteLost({ operation, index, rivals = [] }: Acknowledgement, isBroken: boolean): void {
    const { cluster, created } = this.#watch;
    const terms = [...cluster.nodes].filter(({ known }) => known).map(({ log }) => log.termAt(index));
    const held = terms.filter((term) => term > 0);
    const holders = (term: number): number => held.filter((other) => other === term).length;
    const [term] = held.toSorted((a, b) => holders(b) - holders(a) || b - a);
    let kept: OperationId | undefined;
    if (term !== undefined) kept = created.entryAt(index, term)?.id;
    // The entry was compacted, so its contents are unknown. Assume that the last acknowledged write survived
    // if the first one was overwritten, and otherwise that the first one did.
    else if (terms.includes(UNKNOWN_TERM)) kept = isBroken ? rivals.at(-1) : operation;
    for (const one of [operation, ...rivals]) if (one !== kept) this.#lost.add(one);
  }

  #findLoss(acknowledged: Acknowledgement): Loss | undefined {
    const { index, found } = acknowledged;
    const { sequence, words } = this.#watch;
    const { entry, committed } = words;
    const term = sequence.termAt(index);
    if (term === NO_ENTRY) {
      if (this.#watch.hasGaps || sequence.hasMissed)
        return this.#doubt(`it is unknown whether ${entry} ${index} was ${committed}`);
      const ending = `, but no ${entry} after ${sequence.lastIndex} was ever ${committed}`;
      return { ending, events: [sequence.committedBy(sequence.lastIndex)] };
    }
    const other = sequence.findConflictAt(index);
    if (other !== undefined) {
      const value = formatAside(nameEntryAt(this.#watch, index, other.term, other.by.source));
      const ending = `, but ${other.by.source} ${words.learned} a different ${words.value}${value} there, from ${words.named(other.term)} instead of ${words.named(term)}`;
      return { ending, events: [sequence.committedBy(index), other.by] };
    }
    return found ? this.#findOnNoNode(index, term) : this.#compareCommitted(acknowledged, term);
  }

  /** Compares the operation with the committed entry at the acknowledged index. */
  #compareCommitted({ operation, index }: Acknowledgement, term: number): Loss | undefined {
    const { sequence, created, words } = this.#watch;
    const creation = term === UNKNOWN_TERM ? undefined : created.creationOf(index, term);
    if (creation === undefined) return this.#doubt(`the operation at ${words.entry} ${index} is unknown`);
    const entry = creation.entries[index - creation.first];
    const id = entry?.id;
    if (id === operation) return this.#findOnNoNode(index, term);
    if (created.listEntries(index, term).some((entry) => entry.id === operation))
      return this.#doubt(`${words.named(term)} has two values for ${words.entry} ${index}`);
    const actual = id === undefined ? `an internal ${words.value}` : `operation ${id}`;
    const ending = `, but ${actual}${formatAside(nameEntry(entry))} from ${words.named(term)} was ${words.committed} there`;
    return { ending, events: [creation.by, sequence.committedBy(index)] };
  }

  /** Finds a committed write that no node has any more. The evidence shows what each disk holds instead. */
  #findOnNoNode(index: LogIndex, term: number): Loss | undefined {
    const { hasGaps, cluster, sequence, words } = this.#watch;
    if (hasGaps) return undefined;
    const disks: (EventRef | undefined)[] = [];
    for (const node of cluster.nodes) {
      if (!node.known || node.log.holds(index, term) || node.disk.holds(index, term)) return undefined;
      disks.push(node.syncedBy);
    }
    const ending = ` in ${words.named(term)}, but no node has it at the end of the run`;
    return { ending, events: [sequence.committedBy(index), ...disks] };
  }

  #doubt(reason: string): undefined {
    this.#watch.markUnknown(this.id, reason);
    return undefined;
  }

  /** Reports a finding at the latest of the acknowledgement and the events that contradict it. */
  #report({ ending, events }: Loss, { operation, index, at }: Acknowledgement): void {
    const sentence = `Operation ${nameOperation(this.#watch, operation, index)} was acknowledged at ${this.#watch.words.entry} ${index}${ending}`;
    const others = events.filter((event) => event !== undefined).toSorted((a, b) => a.atNs - b.atNs);
    const last = others[others.length - 1];
    if (last === undefined || last.atNs < at.atNs) this.#watch.findings.report(this.id, sentence, at, others);
    else this.#watch.findings.report(this.id, sentence, last, [at, ...others]);
  }
}
