/**
 * Records what simulated Paxos nodes accept, learn and apply. It reads the values from the nodes' memory, and uses
 * neither the trace nor the checks.
 */
import { KeyValueStore } from '../../src-main/consensus/kv/store.ts';
import type { SlotLog } from '../../src-main/consensus/paxos/slots.ts';
import { getProtocol, type ProtocolId } from '../../src-main/consensus/protocols.ts';
import type { Entry, LogIndex, Replica, Term } from '../../src-main/consensus/replica.ts';

/** For each slot, the distinct texts that were seen there. */
type BySlot = Map<LogIndex, Set<string>>;

interface Acceptance {
  readonly entry: Entry;
  readonly ballot: Term;
  /** The disk write that contains it. */
  readonly write: number;
}

export class WatchedNodes {
  readonly committed: BySlot = new Map();
  /** The key-value state after each slot was applied. */
  readonly states: BySlot = new Map();
  /** The values that a quorum has durably accepted in one ballot. */
  readonly chosen: BySlot = new Map();
  hasLearnedUnchosen = false;
  readonly #acceptors = new Map<string, Set<string>>();
  readonly #unwritten = new Map<string, Acceptance[]>();
  readonly #quorum: number;

  /** @param nodes The size of the cluster. A quorum is a majority. */
  constructor(nodes: number) {
    this.#quorum = Math.floor(nodes / 2) + 1;
  }

  /** Watches every node of the protocol that starts from now on, until the returned function is called. */
  watch(protocolId: ProtocolId): () => void {
    const protocol = getProtocol(protocolId);
    const store = KeyValueStore.prototype;
    const [create, apply] = [Reflect.get(protocol, 'create'), Reflect.get(store, 'apply')];
    const { states } = this;
    Object.assign(protocol, {
      create: (config: Parameters<typeof create>[0]) => this.#watchNode(config.id, create(config)),
    });
    store.apply = function (entry) {
      const applied = apply.call(this, entry);
      addTo(states, entry.index, formatState(this.pairs));
      return applied;
    };
    return () => {
      Object.assign(protocol, { create });
      store.apply = apply;
    };
  }

  #watchNode<R extends Replica>(node: string, replica: R): R {
    const { log } = replica as R & { log: SlotLog };
    // A write may have reached the disk just before the crash.
    for (const one of this.#unwritten.get(node) ?? []) {
      const slot = log.at(one.entry.index);
      if (slot?.ballot === one.ballot && formatValue(slot.entry) === formatValue(one.entry))
        this.#count(node, one);
    }
    // A faulty proposer can overwrite a chosen slot. After a restart, the node takes the new value as committed.
    for (let slot = log.start.index + 1; slot <= log.chosenTo; slot++)
      addTo(this.committed, slot, formatValue(log.entryAt(slot)));
    const unwritten: Acceptance[] = [];
    this.#unwritten.set(node, unwritten);
    const step = replica.step.bind(replica);
    replica.step = (input, now) => {
      while (input.kind === 'persisted' && unwritten[0] !== undefined && unwritten[0].write <= input.id)
        this.#count(node, unwritten.shift()!);
      const effects = step(input, now);
      const read = (first: LogIndex, last: LogIndex): Entry[] =>
        Array.from({ length: last - first + 1 }, (_, at) => log.entryAt(first + at));
      for (const change of effects.transitions) {
        if (change.kind === 'accept')
          for (const entry of read(change.first, change.last))
            unwritten.push({ entry, ballot: change.ballot, write: effects.persist!.id });
        if (change.kind === 'choose') for (const entry of read(change.first, change.last)) this.#learn(entry);
        if (change.kind !== 'commit') continue;
        for (const entry of read(change.from + 1, change.to)) {
          this.#learn(entry);
          addTo(this.committed, entry.index, formatValue(entry));
        }
      }
      return effects;
    };
    return replica;
  }

  #count(node: string, { entry, ballot }: Acceptance): void {
    const value = formatValue(entry);
    if (addTo(this.#acceptors, `${ballot} ${value}`, node).size >= this.#quorum)
      addTo(this.chosen, entry.index, value);
  }

  #learn(entry: Entry): void {
    this.hasLearnedUnchosen ||= this.chosen.get(entry.index)?.has(formatValue(entry)) !== true;
  }
}

function addTo<K>(map: Map<K, Set<string>>, key: K, text: string): Set<string> {
  const texts = map.get(key) ?? new Set();
  map.set(key, texts);
  return texts.add(text);
}

function formatValue({ index, term, kind, data, id }: Entry): string {
  return JSON.stringify({ index, term, kind, data, id });
}

export function formatState(pairs: ReadonlyMap<string, string>): string {
  return JSON.stringify([...pairs].sort(([a], [b]) => (a < b ? -1 : 1)));
}

export function hasDifference(bySlot: BySlot): boolean {
  return [...bySlot.values()].some(({ size }) => size > 1);
}
