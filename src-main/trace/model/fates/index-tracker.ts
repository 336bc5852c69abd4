/**
 * Follows the entries at some log indexes through the events that append, store, commit, apply and remove them. Pass the events
 * in trace order. Events about other indexes may be left out. This module does no I/O.
 */
import type { LogIndex, NodeId, Term } from '../../../consensus/replica.ts';
import { parseEventId } from '../events.ts';
import type { EventOf, Nanoseconds, TraceEvent } from '../events.ts';
import type { QuorumRule, Voters } from '../quorums.ts';
import { findCopiedEntry, findRestoredEntry, type Copy, type FindCarriers } from './entry-copies.ts';
import type { FollowedEntry, IndexHistory } from './index-history.ts';
import { LeaderTracker } from './leader-tracker.ts';
import { SortedIndexes } from './sorted-indexes.ts';
import {
  addCopy,
  addEntry,
  createTrackedIndex,
  drop,
  holdInSnapshot,
  markDurable,
  markLearned,
  selectEntry,
  writeToDisk,
  type CommitQuorum,
  type TrackedIndex,
} from './tracked-index.ts';

interface TrackerOptions {
  /** The voters until a leader is elected. */
  readonly voters: Voters;
  readonly commitRule: QuorumRule;
  readonly hasBallots: boolean;
  /** If the trace does not record every disk write, a copy counts as stored as soon as it is seen. */
  readonly recordsSyncs: boolean;
  readonly findCarriers: FindCarriers;
  readonly formatLabel: (data: string) => string;
}

interface TrackedNode {
  commit: LogIndex;
  compacted: LogIndex;
  /** The node holds nothing after this index. */
  last: LogIndex;
  isRunning: boolean;
  /** True from the start of a wipe until the process has exited. */
  isBeingWiped: boolean;
  /** The changes that are not yet known to be on disk, in order. */
  unwritten: LogChange[];
}

/** In its event `seq`, a node got `entry`, or dropped what it had. */
interface LogChange {
  readonly at: TrackedIndex;
  readonly seq: number;
  readonly entry?: FollowedEntry | undefined;
  readonly copy?: Copy;
}

type AppendEvent = EventOf<'append' | 'accept' | 'choose'>;
type Contents = { readonly id?: string; readonly data: string };

export class IndexTracker {
  readonly #indexes: SortedIndexes<TrackedIndex>;
  readonly #nodes = new Map<NodeId, TrackedNode>();
  readonly #leaders: LeaderTracker;
  readonly #options: TrackerOptions;

  constructor(indexes: Iterable<LogIndex>, options: TrackerOptions) {
    this.#options = options;
    this.#leaders = new LeaderTracker(options.voters);
    this.#indexes = new SortedIndexes(indexes, createTrackedIndex);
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
    this.#leaders.feed(event);
    switch (event.kind) {
      case 'append':
        this.#dropFrom(event.last + 1, event);
        this.#append(event);
        break;
      case 'accept':
      case 'choose':
        this.#append(event);
        break;
      case 'truncate':
        this.#dropFrom(event.first, event);
        break;
      case 'commit':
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
        break;
      case 'compact':
        this.#compact(event);
        break;
      case 'fault-started':
        if (event.type === 'wiped-disk') for (const node of event.targets) this.#wipe(node, event.atNs);
        break;
      case 'process-exited':
        this.#exit(event);
        break;
      case 'node-started':
        this.#restart(event);
        break;
      default:
    }
  }

  #append(event: AppendEvent): void {
    const { source: node, incarnation, seq, first, last, term, atNs, kind } = event;
    const ballot = kind === 'append' ? term : event.ballot;
    const tracked = this.#nodeOf(node);
    tracked.last = Math.max(tracked.last, last);
    for (const at of this.#indexes.between(first, last)) {
      const contents = event.entries?.[at.index - first];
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
      this.#queue(event, { at, seq, entry, copy });
      if (kind === 'choose') markLearned(at, entry, atNs);
    }
  }

  #dropFrom(first: LogIndex, event: TraceEvent): void {
    const { source, seq, atNs } = event;
    const node = this.#nodeOf(source);
    for (const at of this.#indexes.between(first, node.last)) {
      if (at.held.has(source)) this.#queue(event, { at, seq });
      drop(at, source, atNs);
    }
    node.last = Math.min(node.last, first - 1);
  }

  #queue({ source, atNs }: TraceEvent, change: LogChange): void {
    this.#nodeOf(source).unwritten.push(change);
    if (!this.#options.recordsSyncs) writeToDisk(change.at, source, change.entry, this.#quorum, atNs);
  }

  /** For a change that is on the node's disk already. */
  #syncDisk(at: TrackedIndex, node: NodeId, atNs: Nanoseconds): void {
    writeToDisk(at, node, at.held.get(node), this.#quorum, atNs);
  }

  get #quorum(): CommitQuorum {
    return { voters: this.#leaders.voters, rule: this.#options.commitRule };
  }

  #commitUpTo(to: LogIndex, { source, atNs }: TraceEvent): void {
    const node = this.#nodeOf(source);
    const isFollower = !this.#options.hasBallots && this.#leaders.isFollower(source);
    for (const at of this.#indexes.between(node.commit + 1, to)) {
      const entry = at.held.get(source);
      if (entry === undefined) continue;
      at.committedBy.set(source, entry);
      // In Raft, a follower that takes another entry for the committed one does not commit it. Only a leader can.
      if (isFollower && at.committed.length > 0) at.learned.add(entry);
      else markLearned(at, entry, atNs);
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

  /** The event's cause is the start of the disk write, which contains the changes before it. */
  #persist({ source, cause, seq, atNs }: EventOf<'persist-completed'>): void {
    const node = this.#nodeOf(source);
    const begun = parseEventId(cause ?? '')?.seq ?? seq;
    const written = node.unwritten.filter((change) => change.seq < begun);
    node.unwritten = node.unwritten.filter((change) => change.seq >= begun);
    // The write is atomic, so only the last change at each index reaches the disk.
    for (const [at, entry] of new Map(written.map((change) => [change.at, change.entry])))
      writeToDisk(at, source, entry, this.#quorum, atNs);
    for (const { at, copy } of written) if (copy !== undefined) markDurable(at, copy, this.#quorum, atNs);
  }

  #compact({ source, to, atNs }: EventOf<'compact'>): void {
    const node = this.#nodeOf(source);
    for (const at of this.#indexes.between(node.compacted + 1, to))
      if (at.committedBy.has(source)) {
        holdInSnapshot(at, source, source, atNs);
        this.#syncDisk(at, source, atNs);
      }
    node.compacted = to;
  }

  #install(event: EventOf<'snapshot'>): void {
    const { source, seq, index, peer, atNs } = event;
    const node = this.#nodeOf(source);
    const pending = new Set(node.unwritten.map(({ at }) => at));
    for (const at of this.#indexes.between(1, index)) {
      holdInSnapshot(at, source, peer ?? source, atNs);
      // A node installs a snapshot once it is on disk. An earlier write to the log can still complete.
      this.#syncDisk(at, source, atNs);
      if (pending.has(at)) this.#queue(event, { at, seq, entry: at.held.get(source) });
    }
    if (event.keepsBehind !== true) this.#dropFrom(index + 1, event);
    node.commit = Math.max(node.commit, index);
    node.last = Math.max(node.last, index);
  }

  /** A real process can keep working for a moment after the fault has started. Its disk is wiped when it has exited. */
  #wipe(id: NodeId, atNs: Nanoseconds): void {
    const node = this.#nodeOf(id);
    node.isBeingWiped = node.isRunning;
    if (node.isRunning) return;
    this.#nodes.delete(id);
    for (const at of this.#indexes.between(1, Infinity)) {
      drop(at, id, atNs);
      this.#syncDisk(at, id, atNs);
    }
  }

  #exit({ node: id, atNs }: EventOf<'process-exited'>): void {
    const node = this.#nodeOf(id);
    node.isRunning = false;
    if (node.isBeingWiped) this.#wipe(id, atNs);
  }

  /** Replaces what the node had with what it found on its disk. */
  #restart(event: EventOf<'node-started'>): void {
    const { source, incarnation, seq, log, applied, snapshot, untold, atNs } = event;
    this.#nodeOf(source).isRunning = true;
    if (untold?.includes('disk') === true || untold?.includes('log') === true) return;
    const { unwritten } = this.#nodeOf(source);
    this.#nodes.delete(source);
    this.#nodeOf(source).isRunning = true;
    for (const at of this.#indexes.between(1, Infinity)) {
      const range = log.find(({ first, last }) => first <= at.index && at.index <= last);
      if (range === undefined) {
        if (at.index <= Math.max(applied, snapshot?.index ?? 0)) holdInSnapshot(at, source, source, atNs);
        else drop(at, source, atNs);
        this.#syncDisk(at, source, atNs);
        continue;
      }
      const { term, ballot = term } = range;
      const entry = selectEntry(at, term, atNs, () => findRestoredEntry(at.copies.get(source), term, ballot));
      addCopy(
        at,
        { node: source, incarnation, seq, entry, ballot, isAcceptance: false, isDurable: true },
        atNs,
      );
      this.#syncDisk(at, source, atNs);
    }
    // A write can reach the disk just before the crash that keeps its completion from being recorded.
    for (const { at, copy } of unwritten) {
      const found = at.copies.get(source)?.at(-1);
      if (found?.incarnation === incarnation && found.entry === copy?.entry && found.ballot === copy.ballot)
        markDurable(at, copy, this.#quorum, atNs);
    }
    this.#commitUpTo(applied, event);
  }

  #nodeOf(id: NodeId): TrackedNode {
    const node = this.#nodes.get(id) ?? {
      commit: 0,
      compacted: 0,
      last: Infinity,
      isRunning: false,
      isBeingWiped: false,
      unwritten: [],
    };
    this.#nodes.set(id, node);
    return node;
  }
}

function identify(term: Term, { id, data }: Contents): string {
  return JSON.stringify([term, id, data]);
}
