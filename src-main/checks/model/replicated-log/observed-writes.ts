import type { LogIndex, OperationId, Term } from '../../../consensus/replica.ts';
import type { EventHeader } from '../../../trace/model/events.ts';
import { toEventRef, type EventRef } from '../finding.ts';
import type { TrackedNodeState } from '../known-nodes.ts';
import { NO_ENTRY, UNKNOWN_TERM } from '../log-runs.ts';
import { nameOperation } from '../name-entry.ts';
import { BoundedRecentEntriesMap } from '../recent-map.ts';
import type { InvariantRule, PayloadOf, RuleContext, RuleHandlers } from '../rule.ts';

interface EntryPosition {
  readonly index: LogIndex;
  readonly term: Term;
  /** The event that recorded the entry's contents. */
  readonly by: EventRef;
}

interface Write {
  readonly operation: OperationId;
  /** The entries that name the operation. There are several if it was proposed again. */
  readonly entries: EntryPosition[];
  acknowledged?: { readonly at: EventRef; readonly index: LogIndex | undefined };
}

/**
 * Checks `acknowledged-never-lost` for Raft logs that are inferred from messages. A reply may name no index,
 * and may precede the inferred commit, so each write is matched with its entry by the operation's id, at the
 * end of the run. A write is lost if the most up-to-date log lacks it. In a correct run, that log contains
 * every committed entry (Raft §5.4.1); after a loss, it is the log that the cluster continues with.
 */
export class NoLostObservedWritesRule implements InvariantRule {
  readonly id = 'acknowledged-never-lost';
  readonly usesClientEvents = true;
  checked = 0;
  lostWrites = 0;
  readonly #watch: RuleContext;
  readonly #writes = new BoundedRecentEntriesMap<OperationId, Write>((old) => this.#judge(old));
  /** The reads in flight. */
  readonly #reads = new Set<OperationId>();

  constructor(watch: RuleContext) {
    this.#watch = watch;
  }

  readonly on: RuleHandlers = {
    append: (event, at) => this.#noteEntries(event, at),
    revealed: (event, at) => this.#noteEntries(event, at),
    invoke: ({ call, operation }) => {
      if (call === 'get') this.#reads.add(operation);
    },
    complete: ({ operation, outcome, index }, at) => {
      if (!this.#reads.delete(operation) && outcome === 'ok')
        this.#getWrite(operation).acknowledged = { at: toEventRef(at), index };
    },
  };

  finish(): void {
    for (const write of this.#writes.values()) this.#judge(write);
  }

  #getWrite(operation: OperationId): Write {
    const write = this.#writes.get(operation) ?? { operation, entries: [] };
    this.#writes.set(operation, write);
    return write;
  }

  #noteEntries({ first, term, entries }: PayloadOf<'append' | 'revealed'>, at: EventHeader): void {
    if (entries === undefined) return;
    const by = toEventRef(at);
    for (const [offset, { id }] of entries.entries()) {
      if (id === undefined) continue;
      const write = this.#getWrite(id);
      // A further entry after the acknowledgement is an outside client's copy, which must not hide a loss.
      if (write.acknowledged === undefined || write.entries.length === 0)
        write.entries.push({ index: first + offset, term, by });
    }
  }

  #judge({ operation, entries, acknowledged }: Write): void {
    // A gap has already made the verdict unknown.
    if (acknowledged === undefined || this.#watch.hasGaps) return;
    const candidates = entries.filter(({ index }) => index === (acknowledged.index ?? index));
    const newest = this.#findMostUpToDateNode();
    const [entry] = candidates;
    if (entry === undefined || newest === undefined) {
      this.#watch.markUnknown(this.id, `no recorded message carried the entry of operation ${operation}`);
      return;
    }
    this.checked++;
    if (candidates.some((candidate) => this.#holds(newest, candidate))) return;
    this.lostWrites++;
    const { index, term, by } = entry;
    const found = newest.log.termAt(index);
    const instead =
      found === NO_ENTRY
        ? `ends at entry ${newest.log.lastIndex}`
        : `has an entry of ${found === UNKNOWN_TERM ? 'a later term' : `term ${found}`} there`;
    const sentence = `Operation ${nameOperation(this.#watch, operation, index)} was acknowledged as entry ${index} of term ${term}, but the most up-to-date log, on ${newest.id}, ${instead}`;
    const { roleSince = acknowledged.at } = newest;
    const last = roleSince.atNs > acknowledged.at.atNs ? roleSince : acknowledged.at;
    this.#watch.findings.report(this.id, sentence, last, [by, acknowledged.at]);
  }

  #holds({ log }: TrackedNodeState, { index, term }: EntryPosition): boolean {
    const found = log.termAt(index);
    if (found !== UNKNOWN_TERM) return found === term;
    // A snapshot covers the index. It contains the entry unless a later term committed over it.
    return !this.#watch.sequence.conflicts.some(
      (conflict) => conflict.index <= index && conflict.term <= term && term < conflict.otherTerm,
    );
  }

  /** Compares the logs as a voter does. Of equal logs, it returns the leader's. */
  #findMostUpToDateNode(): TrackedNodeState | undefined {
    const lastTerm = ({ log }: TrackedNodeState): Term => log.termAt(log.lastIndex);
    return [...this.#watch.cluster.nodes]
      .filter(({ known }) => known)
      .sort(
        (a, b) =>
          lastTerm(b) - lastTerm(a) ||
          b.log.lastIndex - a.log.lastIndex ||
          Number(b.role === 'leader') - Number(a.role === 'leader'),
      )[0];
  }
}
