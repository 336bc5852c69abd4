/** Maintains the `entry` table: which entries were in each node's log, and for how long. */
import type { LogIndex, NodeId, Term } from '../../consensus/replica.ts';
import type { EventKind, Nanoseconds, TraceEvent } from '../model/events.ts';
import type { LogTermRange } from '../model/state/state.ts';
import { getDiscardedRangeEndNs } from '../reader/discarded-range.ts';
import { readEventsOfKinds } from '../reader/rows.ts';
import type { SqliteDatabase, SqliteStatement } from '../sqlite.ts';
import { BatchedInsert } from './batched-insert.ts';

interface StoredRange {
  key: number;
  first: number;
  last: number;
  term: number;
  ballot: number | null;
  hash: number | null;
  from_ns: number;
  commands: string | null;
}

type LogEvent = Extract<
  TraceEvent,
  { kind: 'append' | 'accept' | 'choose' | 'truncate' | 'compact' | 'snapshot' | 'node-started' }
>;

const LOG_KINDS: ReadonlySet<EventKind> = new Set<EventKind>([
  'append',
  'accept',
  'choose',
  'truncate',
  'compact',
  'snapshot',
  'node-started',
]);

/**
 * When the table is rebuilt, events are read in time ranges of this length, because all events of a long run
 * would not fit in memory.
 */
const SLICE_NS = 20_000_000_000;

const COLUMNS = ['node', 'first', 'last', 'term', 'ballot', 'hash', 'from_ns', 'to_ns', 'commands'];

export class EntryTableWriter {
  readonly #database: SqliteDatabase;
  readonly #lastIndex = new Map<NodeId, LogIndex>();
  /** The time of each node's latest log event. */
  readonly #newestNs = new Map<NodeId, Nanoseconds>();
  /** True if one of a node's events arrived out of order. */
  #stale = false;
  /** Flush it before reading the table. */
  readonly #insert: BatchedInsert;
  readonly #from: SqliteStatement;
  readonly #upTo: SqliteStatement;
  readonly #held: SqliteStatement;
  readonly #end: SqliteStatement;
  readonly #shorten: SqliteStatement;
  readonly #startLater: SqliteStatement;

  /** Resumes from the rows that an earlier recorder left in the same file. */
  constructor(database: SqliteDatabase) {
    this.#database = database;
    this.#insert = new BatchedInsert(database, 'entry', COLUMNS);
    this.#from = database.prepare(
      `SELECT key, first, last, term, ballot, hash, from_ns, commands FROM entry INDEXED BY entry_open
      WHERE node = ? AND last >= ? AND to_ns IS NULL
        AND first >= coalesce((SELECT max(first) FROM entry WHERE node = ? AND first <= ? AND to_ns IS NULL), 0)`,
    );
    this.#upTo = database.prepare(
      `SELECT key, first, last, term, ballot, hash, from_ns, commands FROM entry INDEXED BY entry_open
      WHERE node = ? AND first <= ? AND to_ns IS NULL`,
    );
    this.#held = database.prepare(
      `SELECT min(first) AS first, max(last) AS last FROM entry INDEXED BY entry_open
      WHERE node = ? AND to_ns IS NULL`,
    );
    this.#end = database.prepare('UPDATE entry SET to_ns = ? WHERE key = ?');
    this.#shorten = database.prepare('UPDATE entry SET last = ?, hash = NULL, commands = ? WHERE key = ?');
    this.#startLater = database.prepare('UPDATE entry SET first = ?, commands = ? WHERE key = ?');
    const last = database.prepare(
      'SELECT node, max(last) AS last FROM entry WHERE to_ns IS NULL GROUP BY node',
    );
    for (const row of last.iterate() as Iterable<{ node: string; last: number }>) {
      this.#lastIndex.set(row.node, row.last);
    }
    const recorded = database.prepare(
      `SELECT source, at_ns AS atNs FROM event WHERE kind IN (${[...LOG_KINDS].map((kind) => `'${kind}'`).join(', ')}) ORDER BY key`,
    );
    for (const { source, atNs } of recorded.iterate() as Iterable<{ source: string; atNs: number }>) {
      if (atNs < (this.#newestNs.get(source) ?? 0)) this.#stale = true;
      else this.#newestNs.set(source, atNs);
    }
  }

  feed(event: LogEvent): void {
    const { source, atNs } = event;
    if (atNs < (this.#newestNs.get(source) ?? 0)) this.#stale = true;
    else this.#newestNs.set(source, atNs);
    switch (event.kind) {
      case 'append':
        this.#append(event);
        break;
      case 'accept':
      case 'choose': {
        const { first, last, term, ballot, entries } = { entries: undefined, ...event };
        this.#write(source, { first, last, term, ballot }, atNs, entries);
        break;
      }
      case 'truncate':
        this.#cut(source, event.first, atNs);
        break;
      case 'compact':
        this.#compact(source, event.to, atNs);
        break;
      case 'snapshot':
        // A snapshot from the leader replaces the whole log.
        if (event.stage !== 'installed') break;
        if (event.keepsBehind === true) {
          this.#compact(source, event.index, atNs);
          this.#lastIndex.set(source, Math.max(event.index, this.#lastIndex.get(source) ?? 0));
          break;
        }
        this.#compact(source, this.#lastIndex.get(source) ?? 0, atNs);
        this.#lastIndex.set(source, event.index);
        break;
      case 'node-started':
        this.#start(event);
        break;
    }
  }

  flush(): void {
    this.#insert.flush();
  }

  /**
   * If an event arrived out of order, rebuilds the table before the trace is closed. The rebuild needs every
   * event, so it is skipped if any have been discarded.
   */
  finish(): void {
    this.flush();
    if (this.#stale && getDiscardedRangeEndNs(this.#database) === 0) this.rewrite();
  }

  /** Rebuilds all rows from the recorded events. */
  rewrite(): void {
    this.#database.exec('DELETE FROM entry');
    this.#lastIndex.clear();
    this.#newestNs.clear();
    const endNs = this.#database.prepare('SELECT max(at_ns) FROM event').pluck().get() as Nanoseconds;
    for (let fromNs = 0; fromNs <= endNs; fromNs += SLICE_NS) {
      const events = [...readEventsOfKinds(this.#database, LOG_KINDS, fromNs, fromNs + SLICE_NS)];
      for (const event of events) this.feed(event as LogEvent);
    }
    this.flush();
    this.#stale = false;
  }

  #append(event: Extract<TraceEvent, { kind: 'append' }>): void {
    const { source, first, last, term, hash, atNs, entries } = event;
    this.#cut(source, first, atNs);
    const commands = entries === undefined ? null : JSON.stringify(entries.map((entry) => entry.data));
    this.#insert.add(source, first, last, term, null, hash, atNs, null, commands);
    this.#lastIndex.set(source, last);
  }

  /**
   * Reconciles the rows with the log that a restarted node loaded from disk. Appends that were not durable
   * are lost, and removals that were not durable are undone.
   */
  #start(event: Extract<TraceEvent, { kind: 'node-started' }>): void {
    const { source, lastIndex, atNs, log, snapshot } = event;
    if (log.some(({ ballot }) => ballot !== undefined)) return this.#startWithHoles(event);
    this.#cut(source, lastIndex + 1, atNs);
    this.#compact(source, log[0] === undefined ? (snapshot?.index ?? 0) : log[0].first - 1, atNs);
    this.flush();
    const held = this.#held.get(source) as { first: number | null; last: number | null };
    const heldFirst = held.first ?? Infinity;
    const heldLast = held.last ?? 0;
    for (const { first, last, term } of log) {
      this.#found(source, first, Math.min(last, heldFirst - 1), term, atNs);
      if (held.last !== null) this.#found(source, Math.max(first, heldLast + 1), last, term, atNs);
    }
    this.#lastIndex.set(source, lastIndex);
  }

  #found(node: NodeId, first: LogIndex, last: LogIndex, term: Term, atNs: Nanoseconds): void {
    if (first <= last) this.#insert.add(node, first, last, term, null, null, atNs, null, null);
  }

  /**
   * Reconciles the rows with the Paxos log that a restarted node loaded from disk. If a slot is now empty,
   * its value was lost. If a slot has a different ballot, the last disk write did not finish.
   */
  #startWithHoles({ source, lastIndex, atNs, log }: Extract<TraceEvent, { kind: 'node-started' }>): void {
    let from = 1;
    for (const { first, last, term, ballot = term } of log) {
      if (first > from) this.#takeOut(source, from, first - 1, atNs);
      this.#write(source, { first, last, term, ballot }, atNs);
      from = last + 1;
    }
    this.#takeOut(source, from, Number.MAX_SAFE_INTEGER, atNs);
    this.#lastIndex.set(source, lastIndex);
  }

  /** Overwrites the entries in the given range and leaves all others unchanged. */
  #write(
    node: NodeId,
    { first, last, term, ballot }: Required<LogTermRange>,
    atNs: Nanoseconds,
    entries?: readonly { readonly data: string }[],
  ): void {
    const lastIndex = this.#lastIndex.get(node) ?? 0;
    let from = first;
    if (first <= lastIndex) {
      const held = this.#overlapping(node, first, last);
      for (const range of held) {
        if (range.term === term && range.ballot === ballot) {
          // The node already holds the value in this range and has only now learned that it is chosen, so
          // keep the existing row.
          if (range.first > from)
            this.#write(node, { first: from, last: range.first - 1, term, ballot }, atNs);
          from = range.last + 1;
        } else this.#split(node, range, Math.max(from, range.first), Math.min(last, range.last), atNs);
      }
    }
    const commands =
      entries === undefined ? null : JSON.stringify(entries.slice(from - first).map(({ data }) => data));
    if (from <= last) this.#insert.add(node, from, last, term, ballot, null, atNs, null, commands);
    this.#lastIndex.set(node, Math.max(last, lastIndex));
  }

  #takeOut(node: NodeId, first: LogIndex, last: LogIndex, atNs: Nanoseconds): void {
    for (const range of this.#overlapping(node, first, last))
      this.#split(node, range, Math.max(first, range.first), Math.min(last, range.last), atNs);
  }

  /**
   * Returns the rows for the entries that the node still holds and that overlap `first..last`, in index
   * order.
   */
  #overlapping(node: NodeId, first: LogIndex, last: LogIndex): StoredRange[] {
    this.flush();
    const ranges = this.#from.all(node, first, node, first) as StoredRange[];
    return ranges.filter((range) => range.first <= last).sort((a, b) => a.first - b.first);
  }

  /**
   * Marks the entries from `first` to `last` as removed, splitting the row so that the entries before and
   * after them remain.
   */
  #split(node: NodeId, range: StoredRange, first: LogIndex, last: LogIndex, atNs: Nanoseconds): void {
    const { key, term, ballot, hash, from_ns: fromNs } = range;
    const commands = range.commands === null ? undefined : (JSON.parse(range.commands) as string[]);
    const part = (from: LogIndex, to: LogIndex): string | null =>
      json(commands?.slice(from - range.first, to - range.first + 1));
    if (first === range.first && last === range.last) {
      this.#end.run(atNs, key);
      return;
    }
    this.#insert.add(node, first, last, term, ballot, null, fromNs, atNs, part(first, last));
    if (first === range.first) {
      this.#startLater.run(last + 1, part(last + 1, range.last), key);
      return;
    }
    if (last < range.last) {
      const behind = part(last + 1, range.last);
      this.#insert.add(node, last + 1, range.last, term, ballot, hash, fromNs, null, behind);
    }
    this.#shorten.run(first - 1, part(range.first, first - 1), key);
  }

  /** Marks the entries up to index `to` as removed, because a snapshot has replaced them. */
  #compact(node: NodeId, to: LogIndex, atNs: Nanoseconds): void {
    if (to === 0) return;
    this.flush();
    for (const range of this.#upTo.all(node, to) as StoredRange[]) {
      if (range.last <= to) {
        this.#end.run(atNs, range.key);
        continue;
      }
      const commands = range.commands === null ? null : (JSON.parse(range.commands) as string[]);
      const gone = to - range.first + 1;
      this.#startLater.run(to + 1, json(commands?.slice(gone)), range.key);
      const { first, term, ballot, from_ns } = range;
      this.#insert.add(node, first, to, term, ballot, null, from_ns, atNs, json(commands?.slice(0, gone)));
    }
  }

  #cut(node: NodeId, first: LogIndex, atNs: Nanoseconds): void {
    if (first > (this.#lastIndex.get(node) ?? 0)) return;
    this.flush();
    for (const range of this.#from.all(node, first, node, first) as StoredRange[]) {
      if (range.first >= first) {
        this.#end.run(atNs, range.key);
        continue;
      }
      const commands = range.commands === null ? null : (JSON.parse(range.commands) as string[]);
      const kept = first - range.first;
      this.#shorten.run(first - 1, json(commands?.slice(0, kept)), range.key);
      const { last, term, ballot, hash, from_ns } = range;
      this.#insert.add(node, first, last, term, ballot, hash, from_ns, atNs, json(commands?.slice(kept)));
    }
    this.#lastIndex.set(node, first - 1);
  }
}

function json(commands: string[] | undefined): string | null {
  return commands === undefined ? null : JSON.stringify(commands);
}
