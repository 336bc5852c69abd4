/**
 * Reconstructs the disk of one Paxos node from its trace events. An accepted value or a promise is included
 * only if its disk write had completed. The protocol's `persistence.ts` defines what is written when.
 */
import { isDeepStrictEqual } from 'node:util';
import type { ChainHash, LogIndex, Term } from '../../consensus/replica.ts';
import type { SameTermEntryRange } from '../../consensus/status.ts';
import type { TraceEvent, EventOf } from '../../trace/model/events.ts';
import type { RestoredAcceptorState, RestoredNode, SlotPromise } from './restore-messages.ts';

/**
 * Identifies the value in a slot. `term` is the ballot in which the value was first proposed, which
 * identifies the value within that slot. `ballot` is the ballot in which this node accepted the value.
 */
interface SlotValue {
  readonly term: Term;
  readonly ballot: Term;
}

interface AcceptorDiskContents {
  /** Indexed by slot. Slots up to `start` have been compacted, but their values are still tracked here. */
  slots: (SlotValue | undefined)[];
  start: LogIndex;
  /**
   * The last slot of the chosen prefix of the log, as stored in row `chosen/0`. Null if that row does not
   * exist.
   */
  chosenTo: LogIndex | null;
  snapshot: { readonly index: LogIndex; readonly ballot: Term } | null;
  /**
   * The per-slot promises of basic Paxos. Once a slot is chosen, its promise is deleted the next time that
   * any slot is written.
   */
  promises: Map<LogIndex, Term>;
}

type Change = (contents: AcceptorDiskContents) => void;

/**
 * For each snapshot, the highest ballot in which any of its slots was accepted, keyed by `node/index`. A node
 * that installs a snapshot takes this value from the sender.
 */
export type HighestBallotBySnapshot = Map<string, Term>;

export class AcceptorDiskReconstructor {
  readonly #ballots: HighestBallotBySnapshot;
  #disk: AcceptorDiskContents = { slots: [], start: 0, chosenTo: null, snapshot: null, promises: new Map() };
  /** The contents that the disk will have once all pending writes have completed. */
  #memory: AcceptorDiskContents = copyOf(this.#disk);
  #asked: Change[] = [];
  #writing: Change[] = [];
  /** The last slot of the log's chosen prefix, and the cumulative hash of the log up to that slot. */
  #chosen: { index: LogIndex; hash: ChainHash } = { index: 0, hash: 0 };
  /** The number of the replica step in which a slot was last written. */
  #step = -1;
  readonly #promisesBySlot: boolean;
  /** The highest durable promise. */
  promise: Term = 0;

  /** @param written The node's initial state, if this run was forked from another run. */
  constructor(ballots: HighestBallotBySnapshot, promisesBySlot: boolean, written?: RestoredNode) {
    this.#ballots = ballots;
    this.#promisesBySlot = promisesBySlot;
    if (written?.acceptor === undefined) return;
    const { id, compacted, snapshot, applied, appliedHash, term, acceptor } = written;
    const { runs, chosenTo, snapshotBallot, promises = [] } = acceptor;
    const mark = snapshot === null ? null : { index: snapshot, ballot: snapshotBallot };
    this.#disk = {
      slots: slotsOf(runs),
      start: compacted,
      chosenTo,
      snapshot: mark,
      promises: new Map(promises.map(({ slot, ballot }) => [slot, ballot])),
    };
    this.#memory = copyOf(this.#disk);
    this.#chosen = { index: applied, hash: appliedHash };
    this.promise = term;
    if (mark !== null) ballots.set(`${id}/${mark.index}`, mark.ballot);
  }

  get contents(): AcceptorDiskContents {
    return this.#disk;
  }

  get chosen(): { readonly index: LogIndex; readonly hash: ChainHash } {
    return this.#chosen;
  }

  get facts(): RestoredAcceptorState {
    const { chosenTo, snapshot } = this.#disk;
    const facts = { runs: runsOf(this.#disk), chosenTo, snapshotBallot: snapshot?.ballot ?? 0 };
    return this.#promisesBySlot ? { ...facts, promises: promisesOf(this.#disk) } : facts;
  }

  /** The slots that the node has accepted but not yet written to disk. */
  get unwritten(): LogIndex[] {
    const { slots, start } = this.#memory;
    return [...slots.keys()].filter((slot) => slot > start && slots[slot] !== this.#disk.slots[slot]);
  }

  /** The per-slot promises that the node has made but not yet written to disk. */
  get unwrittenPromises(): SlotPromise[] {
    return promisesOf(this.#memory).filter(({ slot, ballot }) => this.#disk.promises.get(slot) !== ballot);
  }

  /** Returns the ballot that identifies the value in a slot, even if the slot has been compacted. */
  termAt(slot: LogIndex): Term | undefined {
    return this.#memory.slots[slot]?.term;
  }

  feed(event: TraceEvent): void {
    switch (event.kind) {
      case 'node-started':
        this.#start(event);
        break;
      case 'vote':
        if (event.slot !== undefined) this.#promise(event.slot, event.term);
        break;
      case 'ballot':
        if (event.stage === 'begun') this.#promise(event.slot, event.ballot);
        break;
      case 'accept':
      case 'choose':
        // Accepting or learning a value also promises its ballot. All slots in this event have the same ballot.
        for (let slot = event.first; slot <= event.last; slot++) this.#promise(slot, event.ballot);
        this.#hold(event);
        break;
      case 'truncate':
        this.#change(({ slots }) => slots.splice(event.first));
        break;
      case 'commit':
        this.#chosen = { index: event.to, hash: event.hash };
        if (event.step === this.#step) this.#writeChosenPrefix();
        break;
      case 'snapshot':
        if (event.stage === 'saved') this.#save(event);
        else if (event.stage === 'installed') this.#install(event);
        break;
      case 'compact':
        this.#change((contents) => (contents.start = event.to));
        break;
      case 'persist-begun':
        this.#writing = this.#asked;
        this.#asked = [];
        break;
      case 'persist-completed':
        for (const change of this.#writing) change(this.#disk);
        this.#writing = [];
        this.promise = event.term;
        break;
    }
  }

  /**
   * Handles a `node-started` event. The node may have died in the middle of a write, and the state that it
   * found at startup shows whether that write reached the disk.
   */
  #start(event: EventOf<'node-started'>): void {
    const written = copyOf(this.#disk);
    for (const change of this.#writing) change(written);
    // The log found at startup may not reveal whether the interrupted write completed. In that case, assume
    // that it did. At worst this keeps an extra promise, which is safe.
    const found = [written, this.#disk].find((contents) => isAsFound(contents, event));
    this.#disk =
      found ?? asFound(this.#disk, event, this.#ballots.get(`${event.source}/${event.snapshot?.index ?? 0}`));
    this.#memory = copyOf(this.#disk);
    this.#asked = [];
    this.#writing = [];
    this.#step = -1;
    this.#chosen = { index: event.applied, hash: event.hash ?? 0 };
    this.promise = event.term;
  }

  #promise(slot: LogIndex, ballot: Term): void {
    if (!this.#promisesBySlot || ballot <= (this.#memory.promises.get(slot) ?? 0)) return;
    this.#change(({ promises }) => promises.set(slot, ballot));
  }

  #hold({ first, last, term, ballot, step }: EventOf<'accept' | 'choose'>): void {
    const held = { term, ballot };
    const fresh: LogIndex[] = [];
    for (let slot = first; slot <= last; slot++) {
      const known = this.#memory.slots[slot];
      // Nothing is written if the node only learned that a value it already has is chosen.
      if (known?.term !== term || known.ballot !== ballot) fresh.push(slot);
    }
    if (fresh.length === 0) return;
    this.#change(({ slots }) => {
      for (const slot of fresh) slots[slot] = held;
    });
    this.#step = step;
    this.#writeChosenPrefix();
  }

  /**
   * Updates the stored end of the log's chosen prefix. The node writes this value only when it also writes
   * slots.
   */
  #writeChosenPrefix(): void {
    const { index } = this.#chosen;
    this.#change((contents) => {
      contents.chosenTo = index;
      for (const slot of contents.promises.keys()) if (slot <= index) contents.promises.delete(slot);
    });
  }

  #save({ source, index }: EventOf<'snapshot'>): void {
    const { slots, start, snapshot } = this.#memory;
    let ballot = snapshot?.ballot ?? 0;
    for (let slot = start + 1; slot <= index; slot++) ballot = Math.max(ballot, slots[slot]?.ballot ?? 0);
    this.#ballots.set(`${source}/${index}`, ballot);
    this.#change((contents) => (contents.snapshot = { index, ballot }));
  }

  #install({ source, peer = '', index, term, hash }: EventOf<'snapshot'>): void {
    const ballot = this.#ballots.get(`${peer}/${index}`) ?? term;
    const { index: known } = this.#chosen;
    this.#ballots.set(`${source}/${index}`, ballot);
    this.#change((contents) => {
      contents.snapshot = { index, ballot };
      contents.start = index;
      // Forget the values in the slots that the snapshot covers, because the chosen values may differ from
      // those that this node had accepted.
      for (let slot = known + 1; slot <= index && slot < contents.slots.length; slot++)
        contents.slots[slot] = undefined;
    });
    this.#chosen = { index, hash };
  }

  #change(change: Change): void {
    change(this.#memory);
    this.#asked.push(change);
  }
}

function copyOf({ slots, promises, ...rest }: AcceptorDiskContents): AcceptorDiskContents {
  return { slots: [...slots], promises: new Map(promises), ...rest };
}

function promisesOf({ promises }: AcceptorDiskContents): SlotPromise[] {
  return [...promises]
    .map(([slot, ballot]) => ({ slot, ballot }))
    .sort((left, right) => left.slot - right.slot);
}

function slotsOf(
  runs: readonly SameTermEntryRange[],
  slots: (SlotValue | undefined)[] = [],
): (SlotValue | undefined)[] {
  for (const { first, last, term, ballot = term } of runs) {
    const held = { term, ballot };
    for (let slot = first; slot <= last; slot++) slots[slot] = held;
  }
  return slots;
}

function runsOf({ slots, start }: AcceptorDiskContents): SameTermEntryRange[] {
  const runs: { first: LogIndex; last: LogIndex; term: Term; ballot: Term }[] = [];
  for (let slot = start + 1; slot < slots.length; slot++) {
    const held = slots[slot];
    if (held === undefined) continue;
    const run = runs[runs.length - 1];
    if (run?.last === slot - 1 && run.term === held.term && run.ballot === held.ballot) run.last = slot;
    else runs.push({ first: slot, last: slot, ...held });
  }
  return runs;
}

function isAsFound(
  contents: AcceptorDiskContents,
  { log, snapshot, term }: EventOf<'node-started'>,
): boolean {
  const { promises } = contents;
  return (
    contents.snapshot?.index === snapshot?.index &&
    [...promises.values()].every((ballot) => ballot <= term) &&
    isDeepStrictEqual(runsOf(contents), log)
  );
}

/**
 * Rebuilds a disk's contents from what the node reported at startup. This is needed if the disk lost
 * acknowledged writes or was replaced. Slots that the node had applied are treated as chosen.
 */
function asFound(
  { slots, promises }: AcceptorDiskContents,
  { log, snapshot, applied, term }: EventOf<'node-started'>,
  ballot: Term | undefined,
): AcceptorDiskContents {
  const index = snapshot?.index ?? 0;
  // The slots covered by a snapshot have no gaps.
  const start = Math.min(index, (log[0]?.first ?? Infinity) - 1);
  return {
    slots: slotsOf(log, slots.slice(0, start + 1)),
    start,
    chosenTo: applied === 0 ? null : applied,
    snapshot: snapshot === undefined ? null : { index, ballot: ballot ?? snapshot.term },
    // At startup, the node found no promise higher than `term`, so drop any higher ones. Keep all other
    // promises, because the trace does not show which of them were lost.
    promises: new Map([...promises].filter(([, promised]) => promised <= term)),
  };
}
