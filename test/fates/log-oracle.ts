/**
 * Finds the fates of writes by watching the logs, commit indexes and disk writes of simulated nodes. It uses neither
 * the trace nor the code that derives fates from it.
 */
import { KeyValueStore } from '../../src-main/consensus/kv/store.ts';
import type { SlotLog } from '../../src-main/consensus/paxos/slots.ts';
import { getProtocol, type ProtocolId } from '../../src-main/consensus/protocols.ts';
import type { RaftLog } from '../../src-main/consensus/raft/log.ts';
import type {
  Configuration,
  Entry,
  PersistRequest,
  Replica,
  ReplicaTransition,
} from '../../src-main/consensus/replica.ts';
import type { InspectableReplica } from '../../src-main/consensus/status.ts';
import { SimNode } from '../../src-main/simulation/engine/sim-node.ts';
import { VirtualTimeline } from '../../src-main/simulation/engine/timeline.ts';
import type { Fate } from '../../src-main/trace/model/fates/write-fate.ts';

type WatchedReplica = InspectableReplica & { log: SlotLog | RaftLog };

/** Equal entries are represented by one object. */
interface Value {
  readonly index: number;
  readonly id: string | undefined;
  readonly firstSeenNs: number;
  committedNs?: number;
}

interface Acceptance {
  readonly value: Value;
  readonly ballot: number;
  /** The disk write that contains it. */
  readonly write: number;
}

/** What a node's log and snapshot had from a time on. */
interface Contents {
  readonly atNs: number;
  readonly node: string;
  readonly values: ReadonlySet<Value>;
}

/** The disks that had an entry when one more got it, and the leader's configuration at that time. */
export interface Spread {
  readonly disks: readonly string[];
  readonly configuration: Configuration;
}

const LOG_CHANGES = new Set(['append', 'accept', 'choose', 'truncate', 'commit', 'snapshot']);

/** A node compacts its log or installs a snapshot only when the snapshot is on its disk. */
function isSnapshotChange(change: ReplicaTransition): boolean {
  return change.kind === 'compact' || (change.kind === 'snapshot' && change.stage === 'installed');
}

export class LogOracle {
  /** The contents of each node's memory after each change. */
  readonly changes: Contents[] = [];
  /** The same for the disks. */
  readonly #diskChanges: (Contents & Pick<Spread, 'configuration'>)[] = [];
  /** When each operation first changed its key. If nodes have diverged, the first to apply an entry decides. */
  readonly effects = new Map<string, number>();
  readonly #values = new Map<string, Value>();
  readonly #byId = new Map<string, Value>();
  readonly #committed: Value[] = [];
  /** For the hash of each committed log, its last value and the hash before it. Snapshots are read from these. */
  readonly #chain = new Map<number, { value: Value; previous: number }>();
  readonly #acceptors = new Map<Value, Map<number, Set<string>>>();
  readonly #chosenSlots = new Set<number>();
  readonly #unwritten = new Map<string, Acceptance[]>();
  readonly #quorum: number;
  #readNs = () => 0;
  readonly #running = new Map<string, WatchedReplica>();
  #configuration: Configuration | undefined;

  /** @param quorum The number of Paxos acceptors that choose a value. */
  constructor(quorum: number) {
    this.#quorum = quorum;
  }

  /** Watches every node of the protocol that starts from now on, until the returned function is called. */
  watch(protocolId: ProtocolId): () => void {
    const protocol = getProtocol(protocolId);
    const [timeline, store, node] = [VirtualTimeline.prototype, KeyValueStore.prototype, SimNode.prototype];
    const [wipe, create, at, apply] = [
      Reflect.get(node, 'wipe'),
      Reflect.get(protocol, 'create'),
      Reflect.get(timeline, 'at'),
      Reflect.get(store, 'apply'),
    ];
    const useClock = (clock: VirtualTimeline) => (this.#readNs = () => clock.nowNs);
    const noteEffect = (id: string) => this.effects.has(id) || this.effects.set(id, this.#readNs());
    const seen = new Set<string>();
    timeline.at = function (atNs, task) {
      useClock(this);
      at.call(this, atNs, task);
    };
    store.apply = function (entry) {
      const applied = apply.call(this, entry);
      const isFirst = seen.size < seen.add(`${entry.index} ${entry.id}`).size;
      if (isFirst && entry.id !== undefined && applied.result.ok && !applied.repeated) noteEffect(entry.id);
      return applied;
    };
    const noteWipe = (id: string) => {
      this.changes.push({ atNs: this.#readNs(), node: id, values: new Set() });
      this.#noteDisk(id, []);
      this.#unwritten.delete(id);
    };
    node.wipe = function () {
      wipe.call(this);
      noteWipe(this.id);
    };
    Object.assign(protocol, {
      create: (config: Parameters<typeof create>[0]) => this.#watchNode(config.id, create(config)),
    });
    return () => {
      Object.assign(protocol, { create });
      timeline.at = at;
      store.apply = apply;
      node.wipe = wipe;
    };
  }

  /** Returns a function that gives the fate of a write at that time, and the nodes that have any attempt of it. */
  at(atNs: number): (id: string, isAcknowledged: boolean) => { fate: Fate; nodes: string[] } {
    const logs = new Map(this.changes.filter((one) => one.atNs <= atNs).map((one) => [one.node, one.values]));
    const committed = this.#committed.filter(({ committedNs }) => committedNs! <= atNs);
    const seen = Map.groupBy(this.#values.values(), (value) =>
      value.firstSeenNs <= atNs ? value.id : undefined,
    );
    const holders = (value: Value) =>
      [...logs].flatMap(([node, values]) => (values.has(value) ? [node] : []));
    const isDisplaced = (value: Value) =>
      committed.some(
        (other, order) =>
          other.index === value.index && other.id !== value.id && order > committed.indexOf(value),
      );
    const stored = new Set(this.#diskChanges.flatMap((one) => (one.atNs <= atNs ? [...one.values] : [])));
    return (id, isAcknowledged) => {
      const attempts = seen.get(id) ?? [];
      const held = attempts.filter((value) => holders(value).length > 0);
      const intact = held.filter((value) => !isDisplaced(value));
      const isLost =
        attempts.some((value) => committed.includes(value)) || (isAcknowledged && intact.length === 0);
      const nodes = held.flatMap(holders);
      if (intact.some((value) => committed.includes(value))) return { fate: 'committed', nodes };
      if (isLost) return { fate: 'lost', nodes };
      if (held.length > 0) return { fate: 'pending', nodes };
      return { fate: attempts.some((value) => stored.has(value)) ? 'removed' : 'not-stored', nodes };
    };
  }

  /** Returns how an entry spread over the disks up to that time, and the disks that have it then. */
  followDisks(
    { index, id, term }: Pick<Entry, 'index' | 'id' | 'term'>,
    atNs: number,
  ): { spreads: Spread[]; disks: string[] } {
    const entry = this.#byId.get(`${index} ${term} ${id}`)!;
    const disks = new Set<string>();
    const spreads: Spread[] = [];
    for (const { node, values, configuration, atNs: changedNs } of this.#diskChanges) {
      if (changedNs > atNs) break;
      if (!values.has(entry)) disks.delete(node);
      else if (!disks.has(node)) spreads.push({ disks: [...disks.add(node)], configuration });
    }
    return { spreads, disks: [...disks] };
  }

  #watchNode<R extends Replica>(node: string, replica: R): R {
    const watched = replica as R & WatchedReplica;
    const { log } = watched;
    // A write may have reached the disk just before the crash.
    for (const one of this.#unwritten.get(node) ?? []) {
      const slot = (log as SlotLog).at(one.value.index);
      if (slot?.ballot === one.ballot && this.#valueOf(slot.entry) === one.value) this.#count(node, one);
    }
    const unwritten: Acceptance[] = [];
    this.#unwritten.set(node, unwritten);
    this.#running.set(node, watched);
    this.#configuration ??= watched.status.configuration.configuration;
    let commitIndex = this.#look(node, watched, 0);
    const disk = new Map([...this.changes.at(-1)!.values].map((value) => [value.index, value]));
    this.#noteDisk(node, disk.values());
    const writes: PersistRequest[] = [];
    const step = replica.step.bind(replica);
    replica.step = (input, now) => {
      while (input.kind === 'persisted' && unwritten[0] !== undefined && unwritten[0].write <= input.id)
        this.#count(node, unwritten.shift()!);
      while (input.kind === 'persisted' && writes[0] !== undefined && writes[0].id <= input.id) {
        this.#write(disk, writes.shift()!, log.start.index);
        this.#noteDisk(node, disk.values());
      }
      const effects = step(input, now);
      if (effects.persist) writes.push(effects.persist);
      this.#followLeader(watched);
      for (const change of effects.transitions) {
        if (change.kind !== 'accept') continue;
        for (let slot = change.first; slot <= change.last; slot++)
          unwritten.push({
            value: this.#valueOf(log.entryAt(slot)),
            ballot: change.ballot,
            write: effects.persist!.id,
          });
      }
      if (effects.transitions.some(({ kind }) => LOG_CHANGES.has(kind)))
        commitIndex = this.#look(node, watched, commitIndex);
      if (effects.transitions.some(isSnapshotChange)) {
        for (const value of this.#readSnapshot(log)) disk.set(value.index, value);
        this.#noteDisk(node, disk.values());
      }
      return effects;
    };
    return replica;
  }

  /** Applies a write to the log rows of a disk. Rows up to `compacted` have moved to a snapshot. */
  #write(disk: Map<number, Value>, { deletes, puts }: PersistRequest, compacted: number): void {
    for (const { space, from, to } of deletes)
      if (space === 'log')
        for (let index = Math.max(from, compacted + 1); index <= to; index++) disk.delete(index);
    for (const { space, key: index, value } of puts)
      if (space === 'log' && index > compacted)
        disk.set(index, this.#valueOf({ ...(value as Entry), index }));
  }

  /** The writes of one instant are one atomic batch. */
  #noteDisk(node: string, values: Iterable<Value>): void {
    const atNs = this.#readNs();
    const last = this.#diskChanges.at(-1);
    const isBatch = last?.node === node && last.atNs === atNs;
    const configuration = isBatch ? this.#diskChanges.pop()!.configuration : this.#configuration!;
    this.#diskChanges.push({ atNs, node, values: new Set(values), configuration });
  }

  #followLeader({ status }: WatchedReplica): void {
    if (status.role !== 'leader') return;
    const others = [...this.#running.values()].map((other) => other.status);
    if (!others.some(({ role, term }) => role === 'leader' && term > status.term))
      this.#configuration = status.configuration.configuration;
  }

  *#readSnapshot({ start }: WatchedReplica['log']): Generator<Value> {
    for (let link = this.#chain.get(start.hash); link; link = this.#chain.get(link.previous))
      yield link.value;
  }

  /** Reads the node's whole log, and returns its commit index. */
  #look(node: string, { log, status }: WatchedReplica, committedBefore: number): number {
    const values = new Set(this.#readSnapshot(log));
    for (let index = log.start.index + 1; index <= log.lastIndex; index++) {
      const slot = 'at' in log ? log.at(index) : { entry: log.entryAt(index), chosen: false };
      if (slot === undefined) continue;
      const value = this.#valueOf(slot.entry);
      values.add(value);
      const isNew = index > committedBefore && index <= status.commitIndex;
      if (isNew) this.#chain.set(log.hashAt(index), { value, previous: log.hashAt(index - 1) });
      const isLearned = isNew || (slot.chosen && index > status.commitIndex);
      // Once a quorum has chosen a value, only another quorum can choose a second one.
      const isSettled = this.#chosenSlots.has(index);
      // In Raft, only a leader can commit a second entry at an index.
      const isOverruled =
        !('at' in log) && status.role !== 'leader' && this.#committed.some((other) => other.index === index);
      if (isLearned && !isSettled && !isOverruled) this.#commit(value);
    }
    this.changes.push({ atNs: this.#readNs(), node, values });
    return status.commitIndex;
  }

  #count(node: string, { value, ballot }: Acceptance): void {
    const ballots = this.#acceptors.get(value) ?? new Map<number, Set<string>>();
    const nodes = (ballots.get(ballot) ?? new Set()).add(node);
    this.#acceptors.set(value, ballots.set(ballot, nodes));
    if (nodes.size < this.#quorum) return;
    this.#chosenSlots.add(value.index);
    this.#commit(value);
  }

  #commit(value: Value): void {
    if (value.committedNs !== undefined) return;
    value.committedNs = this.#readNs();
    this.#committed.push(value);
  }

  #valueOf({ index, term, id, data }: Entry): Value {
    const key = `${index} ${term} ${id} ${data}`;
    const value = this.#values.get(key) ?? { index, id, firstSeenNs: this.#readNs() };
    this.#values.set(key, value);
    this.#byId.set(`${index} ${term} ${id}`, value);
    return value;
  }
}
