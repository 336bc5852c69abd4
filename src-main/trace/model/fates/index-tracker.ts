/**
 * Follows the entries at some log indexes through the events that store, commit, apply and remove them. Pass the events
 * in trace order. Events about other indexes may be left out. This module does no I/O.
 */
import type { LogIndex, NodeId, Term } from '../../../consensus/replica.ts';
import { parseEventId } from '../events.ts';
import type { EventOf, Nanoseconds, TraceEvent } from '../events.ts';
import { findCopiedEntry, findRestoredEntry, type Copy, type FindCarriers } from './entry-copies.ts';
import type { FollowedEntry, IndexHistory } from './index-history.ts';
import { SortedIndexes } from './sorted-indexes.ts';
import type { UnrecordedChanges } from './unrecorded-changes.ts';

export interface TrackerOptions extends UnrecordedChanges {
  /** In Paxos, the number of acceptors that choose a value. */
  readonly acceptQuorum: number;
  readonly findCarriers: FindCarriers;
  readonly formatLabel: (data: string) => string;
}

interface TrackedIndex extends IndexHistory {
  readonly index: LogIndex;
  /** What each node has stored here, in order. */
  readonly copies: Map<NodeId, Copy[]>;
  readonly held: Map<NodeId, FollowedEntry>;
  readonly contents: Map<string, FollowedEntry>;
  /** The acceptances that have reached a disk. */
  readonly accepted: Copy[];
  /** True once a quorum of Paxos acceptors has chosen a value. */
  isChosen: boolean;
  /** The entries that some node has taken for committed. */
  readonly learned: Set<FollowedEntry>;
}

interface TrackedNode {
  commit: LogIndex;
  /** The node holds nothing after this index. */
  last: LogIndex;
  term: Term;
  isLeader: boolean;
  /** The copies that are not yet known to be on disk. */
  unwritten: { readonly at: TrackedIndex; readonly copy: Copy }[];
}

type StoreEvent = EventOf<'append' | 'accept' | 'choose'>;
type Contents = { readonly id?: string; readonly data: string };

export class IndexTracker {
  readonly #indexes: SortedIndexes<TrackedIndex>;
  readonly #nodes = new Map<NodeId, TrackedNode>();
  readonly #options: TrackerOptions;

  constructor(indexes: Iterable<LogIndex>, options: TrackerOptions) {
    this.#options = options;
    this.#indexes = new SortedIndexes(indexes, (index) => ({
      index,
      entries: [],
      committed: [],
      copies: new Map(),
      held: new Map(),
      contents: new Map(),
      accepted: [],
      isChosen: false,
      learned: new Set(),
    }));
  }

  /** Processes all events, and returns the history of each index. */
  follow(events: readonly TraceEvent[]): Map<LogIndex, IndexHistory> {
    // A real system can reveal the contents of an entry after a node has stored it.
    for (const event of events) this.#addContents(event);
    for (const event of events) this.#feed(event);
    return new Map(this.#indexes.between(0, Infinity).map((at) => [at.index, at]));
  }

  #addContents(event: TraceEvent): void {
    if (!('entries' in event) || event.entries === undefined) return;
    const { first, last, term, entries, atNs } = event;
    for (const at of this.#indexes.between(first, last)) {
      const contents = entries[at.index - first];
      if (contents) this.#create(at, term, contents, event.kind === 'inherited' ? null : event.source, atNs);
    }
  }

  /** Returns the entry with these contents, which is added if it is new. */
  #create(
    at: TrackedIndex,
    term: Term,
    contents: Contents,
    creator: NodeId | null,
    atNs: Nanoseconds,
  ): FollowedEntry {
    const known = at.contents.get(identify(term, contents));
    if (known !== undefined) return known;
    const entry = addEntry(at, term, atNs);
    entry.value.createdBy = creator;
    entry.value.operation = contents.id ?? null;
    entry.value.label = this.#options.formatLabel(contents.data);
    at.contents.set(identify(term, contents), entry);
    return entry;
  }

  #feed(event: TraceEvent): void {
    switch (event.kind) {
      case 'append':
        this.#dropFrom(event.last + 1, event);
        this.#store(event);
        break;
      case 'accept':
        this.#store(event);
        break;
      case 'choose':
        if (this.#options.fillsGaps && event.peer === undefined)
          this.#fillGaps(event.first, event.last, event);
        this.#store(event);
        break;
      case 'truncate':
        this.#dropFrom(event.first, event);
        break;
      case 'commit':
        if (this.#options.fillsGaps) this.#fillGaps(event.from + 1, event.to, event);
        this.#commitUpTo(event.to, event);
        break;
      case 'apply':
        this.#apply(event);
        break;
      case 'persist-completed':
        this.#persist(event);
        break;
      case 'snapshot':
        if (event.stage === 'installed') this.#install(event);
        if (this.#options.dropsTail) this.#dropTail(event);
        break;
      case 'term':
        this.#nodeOf(event.source).term = event.to;
        break;
      case 'role':
        this.#nodeOf(event.source).isLeader = event.to === 'leader';
        break;
      case 'node-started':
        this.#restart(event);
        break;
      default:
    }
  }

  #store(event: StoreEvent): void {
    const { source: node, incarnation, seq, first, last, term, atNs, kind } = event;
    const ballot = kind === 'append' ? term : event.ballot;
    const tracked = this.#nodeOf(node);
    tracked.last = Math.max(tracked.last, last);
    for (const at of this.#indexes.between(first, last)) {
      const contents = kind === 'choose' ? undefined : event.entries?.[at.index - first];
      const entry =
        (contents && at.contents.get(identify(term, contents))) ??
        selectEntry(at, term, atNs, () => findCopiedEntry(at.copies, event, this.#options.findCarriers));
      const copy = {
        node,
        incarnation,
        seq,
        entry,
        ballot,
        isAcceptance: kind === 'accept',
        isDurable: false,
      };
      addCopy(at, copy, atNs);
      tracked.unwritten.push({ at, copy });
      if (kind === 'choose') markLearned(at, entry, atNs);
    }
  }

  #dropFrom(first: LogIndex, { source, atNs }: TraceEvent): void {
    const node = this.#nodeOf(source);
    for (const at of this.#indexes.between(first, node.last)) drop(at, source, atNs);
    node.last = Math.min(node.last, first - 1);
  }

  #dropTail(event: EventOf<'snapshot'>): void {
    const { isLeader, commit } = this.#nodeOf(event.source);
    if (!isLeader) this.#dropFrom(Math.max(event.index, commit) + 1, event);
  }

  /** A node that learns of a choice without a peer must have the value, so any slot that it lacks was a gap. */
  #fillGaps(first: LogIndex, last: LogIndex, { source: node, incarnation, seq, atNs }: TraceEvent): void {
    const { term } = this.#nodeOf(node);
    for (const at of this.#indexes.between(first, last)) {
      if (at.held.has(node)) continue;
      const entry = this.#create(at, term, { data: '' }, node, atNs);
      addCopy(
        at,
        { node, incarnation, seq, entry, ballot: term, isAcceptance: false, isDurable: false },
        atNs,
      );
    }
  }

  #commitUpTo(to: LogIndex, { source, atNs }: TraceEvent): void {
    const node = this.#nodeOf(source);
    for (const at of this.#indexes.between(node.commit + 1, to)) {
      const entry = at.held.get(source);
      if (entry !== undefined) markLearned(at, entry, atNs);
    }
    node.commit = to;
  }

  #apply({ source, from, to, skipped, atNs }: EventOf<'apply'>): void {
    for (const at of this.#indexes.between(from, to)) {
      const entry = at.held.get(source);
      if (entry === undefined || entry.appliedNs !== null) continue;
      entry.appliedNs = atNs;
      entry.isRepeated = skipped?.includes(at.index) === true;
    }
  }

  /** The event's cause is the start of the disk write, which contains what was stored before it. */
  #persist({ source, cause, seq, atNs }: EventOf<'persist-completed'>): void {
    const node = this.#nodeOf(source);
    const begun = parseEventId(cause ?? '')?.seq ?? seq;
    for (const { at, copy } of node.unwritten) if (copy.seq < begun) this.#markDurable(at, copy, atNs);
    node.unwritten = node.unwritten.filter(({ copy }) => !copy.isDurable);
  }

  /** A value is chosen once a quorum has it on disk in one ballot, even if no node knows (Paxos Made Simple §2.2). */
  #markDurable(at: TrackedIndex, copy: Copy, atNs: Nanoseconds): void {
    copy.isDurable = true;
    if (!copy.isAcceptance) return;
    at.accepted.push(copy);
    const same = at.accepted.filter(({ entry, ballot }) => entry === copy.entry && ballot === copy.ballot);
    if (new Set(same.map(({ node }) => node)).size < this.#options.acceptQuorum) return;
    at.isChosen = true;
    markCommitted(at, copy.entry, atNs);
  }

  #install(event: EventOf<'snapshot'>): void {
    const { source, index, peer, atNs } = event;
    for (const at of this.#indexes.between(1, index)) holdInSnapshot(at, source, peer ?? source, atNs);
    if (event.keepsBehind !== true) this.#dropFrom(index + 1, event);
    const node = this.#nodeOf(source);
    node.commit = Math.max(node.commit, index);
    node.last = Math.max(node.last, index);
  }

  /** Replaces what the node had with what it found on its disk. */
  #restart(event: EventOf<'node-started'>): void {
    const { source, incarnation, seq, log, applied, snapshot, untold, atNs } = event;
    if (untold?.includes('disk') === true || untold?.includes('log') === true) return;
    const { unwritten } = this.#nodeOf(source);
    this.#nodes.delete(source);
    this.#nodeOf(source).term = event.term;
    for (const at of this.#indexes.between(1, Infinity)) {
      const range = log.find(({ first, last }) => first <= at.index && at.index <= last);
      if (range === undefined) {
        if (at.index <= Math.max(applied, snapshot?.index ?? 0)) holdInSnapshot(at, source, source, atNs);
        else drop(at, source, atNs);
        continue;
      }
      const { term, ballot = term } = range;
      const entry = selectEntry(at, term, atNs, () => findRestoredEntry(at.copies.get(source), term, ballot));
      addCopy(
        at,
        { node: source, incarnation, seq, entry, ballot, isAcceptance: false, isDurable: true },
        atNs,
      );
    }
    // A write can reach the disk just before the crash that keeps its completion from being recorded.
    for (const { at, copy } of unwritten) {
      const found = at.copies.get(source)?.at(-1);
      if (found?.incarnation === incarnation && found.entry === copy.entry && found.ballot === copy.ballot)
        this.#markDurable(at, copy, atNs);
    }
    this.#commitUpTo(applied, event);
  }

  #nodeOf(id: NodeId): TrackedNode {
    const node = this.#nodes.get(id) ?? {
      commit: 0,
      last: Infinity,
      term: 0,
      isLeader: false,
      unwritten: [],
    };
    this.#nodes.set(id, node);
    return node;
  }
}

function identify(term: Term, { id, data }: Contents): string {
  return JSON.stringify([term, id, data]);
}

function addEntry(at: TrackedIndex, term: Term, storedNs: Nanoseconds): FollowedEntry {
  const entry: FollowedEntry = {
    value: { index: at.index, term, createdBy: null, operation: null, label: null },
    storedNs,
    holders: new Set(),
    droppedBy: new Map(),
    mostHolders: 0,
    committedNs: null,
    appliedNs: null,
    isRepeated: false,
    overwrittenBy: null,
  };
  at.entries.push(entry);
  return entry;
}

/** Returns the entry with this term. `resolve` decides if there are several, which only a faulty node can cause. */
function selectEntry(
  at: TrackedIndex,
  term: Term,
  atNs: Nanoseconds,
  resolve: () => FollowedEntry | undefined,
): FollowedEntry {
  const [first, second] = at.entries.filter(({ value }) => value.term === term);
  return (second && resolve()) ?? first ?? addEntry(at, term, atNs);
}

function addCopy(at: TrackedIndex, copy: Copy, atNs: Nanoseconds): void {
  at.copies.set(copy.node, [...(at.copies.get(copy.node) ?? []), copy]);
  hold(at, copy.node, copy.entry, atNs);
}

function hold(at: TrackedIndex, node: NodeId, entry: FollowedEntry, atNs: Nanoseconds): void {
  if (at.held.get(node) === entry) return;
  drop(at, node, atNs);
  for (const other of at.entries) if (other.droppedBy.get(node) === atNs) other.overwrittenBy = entry;
  at.held.set(node, entry);
  entry.holders.add(node);
  entry.droppedBy.delete(node);
  entry.mostHolders = Math.max(entry.mostHolders, entry.holders.size);
}

/** A snapshot contains what the node that took it had committed. */
function holdInSnapshot(at: TrackedIndex, node: NodeId, taker: NodeId, atNs: Nanoseconds): void {
  const own = at.held.get(taker);
  const entry = own !== undefined && at.learned.has(own) ? own : at.committed.at(-1);
  if (entry === undefined) drop(at, node, atNs);
  else hold(at, node, entry, atNs);
}

function drop({ held }: TrackedIndex, node: NodeId, atNs: Nanoseconds): void {
  held.get(node)?.holders.delete(node);
  held.get(node)?.droppedBy.set(node, atNs);
  held.delete(node);
}

/** A faulty Paxos node that learns another value than the chosen one does not make that value chosen. */
function markLearned(at: TrackedIndex, entry: FollowedEntry, atNs: Nanoseconds): void {
  at.learned.add(entry);
  if (!at.isChosen) markCommitted(at, entry, atNs);
}

function markCommitted({ committed }: TrackedIndex, entry: FollowedEntry, atNs: Nanoseconds): void {
  if (entry.committedNs !== null) return;
  entry.committedNs = atNs;
  committed.push(entry);
}
