/** The changes that can happen at one log index: a node appends, stores, drops or commits an entry. */
import type { LogIndex, NodeId, Term } from '../../../consensus/replica.ts';
import type { Nanoseconds } from '../events.ts';
import { countQuorum, formsQuorum, type QuorumCount, type QuorumRule, type Voters } from '../quorums.ts';
import type { Copy } from './entry-copies.ts';
import type { FollowedEntry, IndexHistory } from './index-history.ts';

/** What decides, at one time, whether the copies of an entry are enough to commit it. */
export interface CommitQuorum {
  readonly voters: Voters;
  readonly rule: QuorumRule;
}

export interface TrackedIndex extends IndexHistory {
  readonly index: LogIndex;
  /** What each node has appended here, in order. */
  readonly copies: Map<NodeId, Copy[]>;
  /** What each node's log or snapshot has. Its disk lags behind until its pending writes complete. */
  readonly held: Map<NodeId, FollowedEntry>;
  readonly onDisk: Map<NodeId, FollowedEntry>;
  /** The entries whose contents are recorded, by term and contents. */
  readonly contents: Map<string, FollowedEntry>;
  /** The acceptances that have reached a disk. */
  readonly accepted: Copy[];
  /** True once a quorum of Paxos acceptors has chosen a value. */
  isChosen: boolean;
  /** The entries that some node has taken for committed. */
  readonly learned: Set<FollowedEntry>;
  /** What each node held when it committed the index. Under a Paxos bug, a later Accept can overwrite that in its log. */
  readonly committedBy: Map<NodeId, FollowedEntry>;
}

export function createTrackedIndex(index: LogIndex): TrackedIndex {
  return {
    index,
    entries: [],
    committed: [],
    copies: new Map(),
    held: new Map(),
    onDisk: new Map(),
    contents: new Map(),
    accepted: [],
    isChosen: false,
    learned: new Set(),
    committedBy: new Map(),
  };
}

export function addEntry(at: TrackedIndex, term: Term, appendedNs: Nanoseconds): FollowedEntry {
  const entry: FollowedEntry = {
    value: { index: at.index, term, createdBy: null, operation: null, label: null },
    appendedNs,
    storedNs: null,
    holders: new Set(),
    droppedBy: new Map(),
    storedOn: new Set(),
    mostDisks: 0,
    mostVoters: null,
    committedNs: null,
    appliedNs: null,
    isRepeated: false,
    overwrittenBy: null,
  };
  at.entries.push(entry);
  return entry;
}

/** Returns the entry with this term. `resolve` decides if there are several, which only a faulty node can cause. */
export function selectEntry(
  at: TrackedIndex,
  term: Term,
  atNs: Nanoseconds,
  resolve: () => FollowedEntry | undefined,
): FollowedEntry {
  const [first, second] = at.entries.filter(({ value }) => value.term === term);
  return (second && resolve()) ?? first ?? addEntry(at, term, atNs);
}

export function addCopy(at: TrackedIndex, copy: Copy, atNs: Nanoseconds): void {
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
  if (at.onDisk.get(node) !== entry) entry.storedOn.delete(node);
}

/** Sets what the node's disk has at the index. */
export function writeToDisk(
  { onDisk }: TrackedIndex,
  node: NodeId,
  entry: FollowedEntry | undefined,
  { voters, rule }: CommitQuorum,
  atNs: Nanoseconds,
): void {
  if (entry === undefined) onDisk.delete(node);
  if (entry === undefined || onDisk.get(node) === entry) return;
  onDisk.set(node, entry);
  entry.storedOn.add(node);
  entry.storedNs ??= atNs;
  entry.mostDisks = Math.max(entry.mostDisks, [...onDisk.values()].filter((one) => one === entry).length);
  const count = countQuorum(voters, rule, (voter) => onDisk.get(voter) === entry);
  if (entry.mostVoters === null || isCloserToQuorum(count, entry.mostVoters)) entry.mostVoters = count;
}

function isCloserToQuorum(count: QuorumCount, other: QuorumCount): boolean {
  const countVoters = ({ sets }: QuorumCount): number => new Set(sets.flatMap(({ counted }) => counted)).size;
  return count.isQuorum === other.isQuorum ? countVoters(count) > countVoters(other) : count.isQuorum;
}

/** A snapshot contains what the node that took it had committed. */
export function holdInSnapshot(at: TrackedIndex, node: NodeId, taker: NodeId, atNs: Nanoseconds): void {
  const own = at.committedBy.get(taker) ?? at.held.get(taker);
  const entry = own !== undefined && at.learned.has(own) ? own : at.committed.at(-1);
  if (entry === undefined) drop(at, node, atNs);
  else {
    hold(at, node, entry, atNs);
    at.committedBy.set(node, entry);
  }
}

export function drop({ held }: TrackedIndex, node: NodeId, atNs: Nanoseconds): void {
  held.get(node)?.holders.delete(node);
  held.get(node)?.droppedBy.set(node, atNs);
  held.delete(node);
}

/** A faulty Paxos node that learns another value than the chosen one does not make that value chosen. */
export function markLearned(at: TrackedIndex, entry: FollowedEntry, atNs: Nanoseconds): void {
  at.learned.add(entry);
  if (!at.isChosen) markCommitted(at, entry, atNs);
}

/** A value is chosen once a quorum has it on disk in one ballot, even if no node knows (Paxos Made Simple §2.2). */
export function markDurable(
  at: TrackedIndex,
  copy: Copy,
  { voters, rule }: CommitQuorum,
  atNs: Nanoseconds,
): void {
  copy.isDurable = true;
  if (!copy.isAcceptance) return;
  at.accepted.push(copy);
  const same = at.accepted.filter(({ entry, ballot }) => entry === copy.entry && ballot === copy.ballot);
  if (!formsQuorum(voters, rule, (voter) => same.some(({ node }) => node === voter))) return;
  at.isChosen = true;
  markCommitted(at, copy.entry, atNs);
}

function markCommitted({ committed }: TrackedIndex, entry: FollowedEntry, atNs: Nanoseconds): void {
  if (entry.committedNs !== null) return;
  entry.committedNs = atNs;
  committed.push(entry);
}
