/**
 * Tracks which value each node holds where one ballot has proposed several values for a slot. That happens only if a
 * proposer reuses a ballot after a restart. Events name a value by its slot and its first ballot, so the versions of
 * such a value are followed through the messages that carry them. A correct run leaves this tracker empty.
 */
import { getBallotProposer } from '../../consensus/paxos/ballots.ts';
import type { LogIndex, NodeId, Term } from '../../consensus/replica.ts';
import { splitEventId, type EventHeader, type MessageId } from '../../trace/model/events.ts';
import { isSameEntry, type CreatedEntry, type CreatedEntryStore } from './created-entries.ts';
import type { NodeStateTracker } from './known-nodes.ts';
import type { PayloadOf, RuleHandlers } from './rule-handlers.ts';

/** Numbers the values with the same slot and first ballot, starting at 0. Undefined if the events do not show which. */
export type Version = number | undefined;

interface ReusedBallot {
  readonly slot: LogIndex;
  readonly term: Term;
  /** The versions that each node has held, in order, each with the incarnation that stored it. */
  readonly held: Map<NodeId, { readonly version: Version; readonly incarnation: number }[]>;
  /** The nodes whose log has a version at present. */
  readonly holders: Set<NodeId>;
  isCommitted: boolean;
}

/** The senders of the promises that a node has received for its latest ballot. */
interface Promisers {
  readonly ballot: Term;
  readonly nodes: Set<NodeId>;
}

export class ValueVersionTracker {
  readonly #cluster: NodeStateTracker;
  readonly #created: CreatedEntryStore;
  readonly #reused = new Map<LogIndex, ReusedBallot[]>();
  readonly #lastMessages = new Map<NodeId, MessageId>();
  readonly #promisers = new Map<NodeId, Promisers>();

  /** Both arguments must receive each event before this tracker does. */
  constructor(cluster: NodeStateTracker, created: CreatedEntryStore) {
    this.#cluster = cluster;
    this.#created = created;
  }

  readonly on: RuleHandlers = {
    deliver: ({ type, message, from, term }, { source }) => {
      this.#lastMessages.set(source, message);
      if (type !== 'Promise') return;
      const known = this.#promisers.get(source);
      if (known !== undefined && known.ballot >= term) known.nodes.add(from);
      else this.#promisers.set(source, { ballot: term, nodes: new Set([from]) });
    },
    accept: (event, at) => {
      if (event.entries !== undefined && this.#created.isReused(event.term)) this.#addReuses(event, at);
      this.#store(event, at, (reused) => this.#findAccepted(reused, event, at.source));
    },
    choose: (event, at) => this.#store(event, at, (reused) => findLearned(reused, event, at.source)),
    commit: ({ from, to }, { source }) => {
      for (const reused of this.#listReuses(from + 1, to)) {
        if (reused.isCommitted || !reused.holders.has(source)) continue;
        reused.isCommitted = true;
        this.#created.selectEntry(reused.slot, reused.term, this.entryOf(source, reused.slot, reused.term));
      }
    },
    'node-started': (_event, at) => {
      this.#promisers.delete(at.source);
      for (const reused of [...this.#reused.values()].flat()) this.#restart(reused, at);
    },
  };

  /** Returns the version that the node last stored of the value that ballot `term` first proposed for the slot. */
  versionOf(node: NodeId, slot: LogIndex, term: Term): Version {
    const reused = this.#reused.get(slot)?.find((each) => each.term === term);
    return reused === undefined ? 0 : getVersion(reused, node);
  }

  /** True if ballot `term` has proposed several values for the slot. */
  isFollowing(slot: LogIndex, term: Term): boolean {
    return this.#reused.get(slot)?.some((each) => each.term === term) === true;
  }

  /** Like {@link versionOf}, but returns the contents. */
  entryOf(node: NodeId, slot: LogIndex, term: Term): CreatedEntry | undefined {
    const version = this.versionOf(node, slot, term);
    return version === undefined ? undefined : this.#created.listEntries(slot, term)[version];
  }

  #listReuses(first: LogIndex, last: LogIndex): ReusedBallot[] {
    const found: ReusedBallot[] = [];
    if (this.#reused.size === 0) return found;
    for (let slot = first; slot <= last; slot++) found.push(...(this.#reused.get(slot) ?? []));
    return found;
  }

  /** Starts to follow each slot that gets its second version. Until now, every node had the first. */
  #addReuses({ first, last, term }: PayloadOf<'accept'>, at: EventHeader): void {
    for (let slot = first; slot <= last; slot++) {
      const known = this.#reused.get(slot) ?? [];
      if (known.some((each) => each.term === term) || this.#created.listEntries(slot, term).length < 2)
        continue;
      const reused: ReusedBallot = { slot, term, held: new Map(), holders: new Set(), isCommitted: false };
      for (const { id, log, commit } of this.#cluster.nodes) {
        if (id === at.source || !log.holds(slot, term)) continue;
        hold(reused, { source: id, incarnation: 0 }, 0);
        reused.isCommitted ||= commit >= slot;
      }
      this.#reused.set(slot, [...known, reused]);
    }
  }

  #store(
    { first, last, term }: PayloadOf<'accept' | 'choose'>,
    at: EventHeader,
    findVersion: (reused: ReusedBallot) => Version,
  ): void {
    for (const reused of this.#listReuses(first, last)) {
      if (reused.term === term) hold(reused, at, findVersion(reused));
      else reused.holders.delete(at.source);
    }
  }

  #findAccepted(
    reused: ReusedBallot,
    { first, ballot, entries }: PayloadOf<'accept'>,
    node: NodeId,
  ): Version {
    const entry = entries?.[reused.slot - first];
    if (entry !== undefined)
      return this.#created
        .listEntries(reused.slot, reused.term)
        .findIndex((each) => isSameEntry(each, entry));
    if (getBallotProposer(ballot) === node) {
      // The proposer adopts its own value, or one that a promise reported.
      const reporters = [node, ...(this.#promisers.get(node)?.nodes ?? [])];
      const history = reporters.flatMap((id) => reused.held.get(id) ?? []);
      return getOnly(history.map(({ version }) => version));
    }
    const message = this.#lastMessages.get(node);
    if (message === undefined) return undefined;
    const [sender, incarnation] = splitEventId(message);
    return getVersion(reused, sender, incarnation);
  }

  /** The disk can have any version that the node stored, because the last write may have been lost. */
  #restart(reused: ReusedBallot, at: EventHeader): void {
    const versions = reused.held.get(at.source)?.map(({ version }) => version) ?? [0];
    if (this.#cluster.node(at.source).log.termAt(reused.slot) === reused.term)
      hold(reused, at, getOnly(versions));
    else reused.holders.delete(at.source);
  }
}

/** A learner keeps its own version unless the peer accepted the value in a later ballot, which the event does not show. */
function findLearned(
  reused: ReusedBallot,
  { peer, term, ballot }: PayloadOf<'choose'>,
  node: NodeId,
): Version {
  const own = getVersion(reused, node);
  if (peer === undefined) return own;
  if (!reused.holders.has(node)) return getVersion(reused, peer);
  return ballot === term ? own : getOnly([own, getVersion(reused, peer)]);
}

function hold(
  { held, holders }: ReusedBallot,
  { source, incarnation }: Pick<EventHeader, 'source' | 'incarnation'>,
  version: Version,
): void {
  held.set(source, [...(held.get(source) ?? []), { version, incarnation }]);
  holders.add(source);
}

/** Returns the version that the node last stored, up to an incarnation. Before the reuse, that was the first version. */
function getVersion({ held }: ReusedBallot, node: NodeId, incarnation = Infinity): Version {
  const last = held.get(node)?.findLast((each) => each.incarnation <= incarnation);
  return last === undefined ? 0 : last.version;
}

function getOnly(versions: readonly Version[]): Version {
  return new Set(versions).size === 1 ? versions[0] : undefined;
}
