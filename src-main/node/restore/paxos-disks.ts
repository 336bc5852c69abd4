/**
 * Reconstructs the disks of Paxos nodes from a trace. A value is identified by its slot and ballot, and its
 * content is recorded by the node that first proposed it. Writes that were not yet durable are discarded,
 * because they were never acknowledged.
 */
import { extendChainHash, EMPTY_LOG_HASH } from '../../consensus/chain-hash.ts';
import { getBallotProposer } from '../../consensus/paxos/ballots.ts';
import { toSlotRanges } from '../../consensus/paxos/messages.ts';
import type { Configuration, Entry, LogIndex, NodeId, StorageRow, Term } from '../../consensus/replica.ts';
import { expandEntryBatch, type HashedEntry } from '../../trace/entry-tree.ts';
import type { EventKind, TraceEvent } from '../../trace/model/events.ts';
import { PAXOS_VOCABULARY } from '../../trace/model/protocols/protocol-vocabulary.ts';
import type { NodeState } from '../../trace/model/state/state.ts';
import { AcceptorDiskReconstructor, type HighestBallotBySnapshot } from './acceptor-disk.ts';
import {
  requireStorageId,
  createMissingEntryError,
  NODE_STATUS_AFTER_RESTORE,
  type ClusterDiskReconstructor,
  type ReconstructedNode,
} from './reconstructed-node.ts';
import { getLogPosition } from './raft-disks.ts';
import type { RestoredNode } from './restore-messages.ts';

export const PAXOS_DISK_EVENT_KINDS: ReadonlySet<EventKind> = new Set<EventKind>([
  'inherited',
  'node-started',
  'accept',
  'choose',
  'truncate',
  'commit',
  'snapshot',
  'compact',
  'persist-begun',
  'persist-completed',
]);

/** The event kinds needed for basic Paxos, including those that record per-slot promises. */
export const BASIC_PAXOS_DISK_EVENT_KINDS: ReadonlySet<EventKind> = new Set<EventKind>([
  ...PAXOS_DISK_EVENT_KINDS,
  'vote',
  'ballot',
]);

/**
 * Reconstructs the disks of all Paxos nodes. Pass it every event whose kind is in `PAXOS_DISK_EVENT_KINDS` (or
 * `BASIC_PAXOS_DISK_EVENT_KINDS`), up to the time at which the run is forked.
 */
export class PaxosClusterDiskReconstructor implements ClusterDiskReconstructor {
  readonly #disks = new Map<NodeId, AcceptorDiskReconstructor>();
  readonly #ballots: HighestBallotBySnapshot = new Map();
  /** All values proposed for each slot. */
  readonly #values: (readonly Entry[] | undefined)[] = [];
  /**
   * For each slot, the ballot in which the chosen value was first proposed. That ballot identifies the value.
   */
  readonly #chosen: Term[] = [];
  /**
   * The chosen entries of the first node that was reconstructed. The logs of other nodes reuse these entries
   * as far as they agree with them.
   */
  readonly #chain: HashedEntry[] = [];

  readonly #promisesBySlot: boolean;

  /**
   * @param written The nodes' initial states, if this run was forked from another run.
   * @param promisesBySlot True for basic Paxos, which has one promise per slot. Otherwise, one promise covers
   *   the whole log.
   */
  constructor(written: ReadonlyMap<NodeId, RestoredNode>, promisesBySlot = false) {
    this.#promisesBySlot = promisesBySlot;
    for (const facts of written.values())
      this.#disks.set(facts.id, new AcceptorDiskReconstructor(this.#ballots, promisesBySlot, facts));
  }

  feed(event: TraceEvent): void {
    if (event.kind === 'inherited' || event.kind === 'accept') this.#learnValues(event);
    if (event.kind === 'inherited') {
      if (event.hash !== undefined) this.#choose(event.first, event.last, () => event.term);
      return;
    }
    const disk = this.#diskOf(event.source);
    disk.feed(event);
    if (event.kind === 'commit') this.#choose(event.from + 1, event.to, (slot) => disk.termAt(slot));
  }

  of(node: NodeState, configuration: Configuration): ReconstructedNode {
    const { id, status, role, commit } = node;
    const disk = this.#diskOf(id);
    const { slots, start, snapshot } = disk.contents;
    // Treat the entries in the snapshot as applied, even if the node had not yet loaded it into its state
    // machine.
    const applied = Math.max(node.applied, snapshot?.index ?? 0);
    const log = this.#logOf(id, disk, applied);
    const facts: RestoredNode = {
      id,
      status: NODE_STATUS_AFTER_RESTORE[status],
      role,
      storageId: requireStorageId(node),
      configuration,
      term: disk.promise,
      votedFor: getBallotProposer(disk.promise),
      lastIndex: Math.max(start, slots.length - 1),
      lastHash: log.at(-1)?.hash ?? EMPTY_LOG_HASH,
      compacted: start,
      snapshot: snapshot?.index ?? null,
      applied,
      appliedHash: log[applied - 1]?.hash ?? EMPTY_LOG_HASH,
      commit,
      acceptor: disk.facts,
    };
    return this.#nodeWith(facts, disk, log);
  }

  asWritten(facts: RestoredNode): ReconstructedNode {
    const disk = this.#diskOf(facts.id);
    return this.#nodeWith(facts, disk, this.#logOf(facts.id, disk, facts.applied));
  }

  committedTo({ index }: { readonly index: LogIndex }): readonly HashedEntry[] {
    return this.#chainOf('The cluster', (slot) => this.#chosen[slot], index);
  }

  describePendingWrites(nodes: readonly NodeState[]): string[] {
    const lost = nodes.flatMap(({ id, term }) => {
      const { unwritten, unwrittenPromises, promise } = this.#diskOf(id);
      const promised = unwrittenPromises.map(
        ({ slot, ballot }) => `${id}'s promise of ${PAXOS_VOCABULARY.named(ballot)} for slot ${slot}`,
      );
      if (!this.#promisesBySlot && term > promise)
        promised.push(`${id}'s promise of ${PAXOS_VOCABULARY.named(term)}`);
      return [
        ...(unwritten.length === 0
          ? []
          : [`${id}'s acceptance of ${unwritten.length === 1 ? 'slot' : 'slots'} ${rangesText(unwritten)}`]),
        ...promised,
      ];
    });
    if (lost.length === 0) return [];
    return [
      `These writes were in flight and had not been acknowledged, so they are lost: ${lost.join(', ')}.`,
    ];
  }

  #choose(first: LogIndex, last: LogIndex, termAt: (slot: LogIndex) => Term | undefined): void {
    for (let slot = first; slot <= last; slot++) this.#chosen[slot] ??= termAt(slot) ?? 0;
  }

  #diskOf(id: NodeId): AcceptorDiskReconstructor {
    let disk = this.#disks.get(id);
    if (disk === undefined) {
      disk = new AcceptorDiskReconstructor(this.#ballots, this.#promisesBySlot);
      this.#disks.set(id, disk);
    }
    return disk;
  }

  #learnValues({ first, term, entries }: Extract<TraceEvent, { kind: 'inherited' | 'accept' }>): void {
    for (const entry of expandEntryBatch(first, term, entries ?? [])) {
      const known = this.#values[entry.index] ?? [];
      if (!known.some((value) => value.term === term)) this.#values[entry.index] = [...known, entry];
    }
  }

  #nodeWith(
    facts: RestoredNode,
    disk: AcceptorDiskReconstructor,
    log: readonly HashedEntry[],
  ): ReconstructedNode {
    const { id } = facts;
    const { slots, start } = disk.contents;
    const held: (Entry & { readonly ballot: Term })[] = [];
    for (let slot = start + 1; slot < slots.length; slot++) {
      const value = slots[slot];
      if (value !== undefined) held.push({ ...this.#valueOf(id, slot, value.term), ballot: value.ballot });
    }
    return {
      facts,
      log,
      open: held.filter(({ index, term }) => log[index - 1]?.term !== term),
      rows: () => rowsOf(facts, log, held),
    };
  }

  /**
   * Returns the chosen prefix of the node's log, after verifying it against the log hash that the node
   * recorded.
   */
  #logOf(id: NodeId, disk: AcceptorDiskReconstructor, applied: LogIndex): readonly HashedEntry[] {
    const { chosen, contents } = disk;
    const to = Math.max(chosen.index, applied, contents.chosenTo ?? 0);
    const log = this.#chainOf(id, (slot) => disk.termAt(slot) ?? this.#chosen[slot], to);
    if (getLogPosition(log, chosen.index).hash !== chosen.hash)
      throw createMissingEntryError(id, `slot ${chosen.index}`);
    return log;
  }

  #chainOf(id: NodeId, termAt: (slot: LogIndex) => Term | undefined, to: LogIndex): readonly HashedEntry[] {
    const log: HashedEntry[] = [];
    let isShared = true;
    let hash = EMPTY_LOG_HASH;
    for (let slot = 1; slot <= to; slot++) {
      const term = termAt(slot) ?? 0;
      const known = this.#chain[slot - 1];
      isShared &&= known === undefined || known.term === term;
      let entry = isShared ? known : undefined;
      if (entry === undefined) {
        const value = this.#valueOf(id, slot, term);
        entry = { ...value, hash: extendChainHash(hash, value) };
        if (isShared) this.#chain.push(entry);
      }
      log.push(entry);
      ({ hash } = entry);
    }
    return log;
  }

  #valueOf(id: NodeId, slot: LogIndex, term: Term): Entry {
    const value = this.#values[slot]?.find((each) => each.term === term);
    if (value === undefined) throw createMissingEntryError(id, `slot ${slot}`);
    return value;
  }
}

/** Builds the rows described in `consensus/paxos/persistence.ts` and `consensus/basic-paxos/promises.ts`. */
function rowsOf(
  { term, votedFor, compacted, snapshot, configuration, acceptor }: RestoredNode,
  log: readonly HashedEntry[],
  held: readonly (Entry & { readonly ballot: Term })[],
): StorageRow[] {
  const rows: StorageRow[] = [];
  const { chosenTo = null, snapshotBallot: ballot = 0, promises = [] } = acceptor ?? {};
  if (term > 0) rows.push({ space: 'meta', key: 0, value: { term, votedFor } });
  for (const { index, ...value } of held) rows.push({ space: 'log', key: index, value });
  for (const promise of promises)
    rows.push({ space: 'promise', key: promise.slot, value: { ballot: promise.ballot } });
  if (chosenTo !== null) rows.push({ space: 'chosen', key: 0, value: chosenTo });
  if (snapshot === null) return rows;
  const value = {
    ...getLogPosition(log, snapshot),
    configuration,
    ballot,
    start: getLogPosition(log, compacted),
  };
  rows.push({ space: 'snapshot', key: 0, value });
  return rows;
}

function rangesText(slots: readonly LogIndex[]): string {
  return toSlotRanges(slots)
    .map(([first, last]) => (first === last ? String(first) : `${first} to ${last}`))
    .join(', ');
}
