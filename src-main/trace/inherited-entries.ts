/**
 * Reconstructs the logs that a forked run started with, from its `inherited` events. This module does no I/O.
 */
import { KeyValueStore } from '../consensus/kv/store.ts';
import type { Entry } from '../consensus/replica.ts';
import { collectLogEndingAt, expandEntryBatch, LogEntryTree } from './entry-tree.ts';
import type { EventPayload, TraceEvent } from './model/events.ts';
import { parseRecordedCommand, type CommittedPrefix } from './model/commands/parse-recorded-command.ts';

interface ForkInitialKeyValueState {
  /** The key-value state after applying the committed entries. */
  readonly pairs: ReadonlyMap<string, string>;
  /** The operations that were in a log but not committed. They may or may not be committed later. */
  readonly open: readonly Entry[];
}

export class InheritedEntries {
  readonly #tree = new LogEntryTree();
  /**
   * Entries that could not be linked into the tree because they do not match their recorded log hash, for
   * example after redaction.
   */
  readonly #unchained: Entry[] = [];
  /**
   * Values that a Paxos node had accepted before the fork. Earlier log slots may be empty, so no log hash can
   * be computed for these values.
   */
  readonly #accepted: Entry[] = [];
  /**
   * The commit index and log hash at the time the run was forked. Undefined if nothing was committed or the
   * run is not a fork.
   */
  committed: CommittedPrefix | undefined;

  /** Processes the events that describe the start of a forked run, and ignores all others. */
  feed(event: TraceEvent): void {
    if (event.kind === 'inherited') this.add(event);
    if (event.kind !== 'operator') return;
    const command = parseRecordedCommand(event.command);
    if (command?.kind === 'fork') this.committed = command.committed ?? undefined;
  }

  add({ first, term, hash, entries }: Extract<EventPayload, { kind: 'inherited' }>): void {
    if (hash === undefined) this.#accepted.push(...expandEntryBatch(first, term, entries));
    else if (!this.#tree.add({ first, term, hash, entries }))
      this.#unchained.push(...expandEntryBatch(first, term, entries));
  }

  /**
   * Returns the key-value state and the uncommitted operations at the start of the forked run, or undefined
   * if the committed entries cannot be identified.
   *
   * @param sessions True if the state machine used client sessions to skip duplicate operations.
   */
  initialState(committed: CommittedPrefix, sessions: boolean): ForkInitialKeyValueState | undefined {
    const log = this.#committedTo(committed);
    if (log === undefined) return undefined;
    const store = new KeyValueStore(sessions);
    for (const entry of log) store.apply(entry);
    const known = new Set(log);
    const others = [...this.#tree.all(), ...this.#unchained, ...this.#accepted];
    return {
      pairs: store.pairs,
      open: others.filter((entry) => entry.id !== undefined && !known.has(entry)),
    };
  }

  #committedTo({ index, hash }: CommittedPrefix): readonly Entry[] | undefined {
    const tip = this.#tree.find(index, hash);
    if (tip !== undefined) return collectLogEndingAt(tip);
    const log = this.#unchained.filter((entry) => entry.index <= index);
    log.sort((left, right) => left.index - right.index);
    return log.length === index && log.every((entry, at) => entry.index === at + 1) ? log : undefined;
  }
}
