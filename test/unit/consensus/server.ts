/**
 * An in-memory server: a replica with a disk, a state machine and snapshots. It models which state survives a
 * crash, and performs the effects of each step in the order that the replica contract requires. The test
 * decides when a write or a state machine job completes, unless `prompt` is set.
 */
import type { ReplicaConfig } from '../../../src-main/consensus/protocol-definition.ts';
import type { ReplicaStatus, InspectableReplica } from '../../../src-main/consensus/status.ts';
import type {
  Configuration,
  ReplicaEffects,
  Entry,
  ReplicaInput,
  LogIndex,
  StateMachineResponse,
  StateMachineRequest,
  Message,
  Milliseconds,
  NodeId,
  PersistRequest,
  ReadId,
  StorageRow,
  SnapshotMetadata,
  StorageId,
} from '../../../src-main/consensus/replica.ts';

/** A pending write and the actions that wait for it. */
export interface Write {
  readonly persist: PersistRequest;
  readonly waiting: (() => void)[];
}

/** A replicated state machine whose state is the list of applied commands. */
interface Machine {
  applied: LogIndex;
  commands: readonly string[];
}

/**
 * The server's environment. It provides the clock and the network, and observes everything that the server
 * does.
 */
export interface ServerEnvironment {
  readonly now: Milliseconds;
  stepped(server: Server, input: ReplicaInput, before: ReplicaStatus, effects: ReplicaEffects): void;
  send(message: Message): void;
  applying(server: Server, entry: Entry): void;
  /** Called after the state machine has restored the snapshot at `index`. */
  restored(server: Server, index: LogIndex): void;
  durable(server: Server, write: Write): void;
  served(server: Server, id: ReadId, atIndex: LogIndex): void;
}

/** The startup state of a replica, independent of its protocol and options. */
export type ReplicaStartupState = Omit<ReplicaConfig<unknown, never>, 'options' | 'bug'>;

interface ServerSetup {
  readonly id: NodeId;
  readonly configuration: Configuration;
  readonly random: () => number;
  readonly storageId?: StorageId;
  /** Creates the replica from its startup state. */
  readonly create: (found: ReplicaStartupState) => InspectableReplica;
  readonly rows?: readonly StorageRow[];
}

const IMAGES_KEPT = 2;

export class Server {
  readonly id: NodeId;
  readonly disk = new Map<string, StorageRow>();
  readonly images = new Map<LogIndex, Uint8Array>();
  machine: Machine = { applied: 0, commands: [] };
  storageId: StorageId | undefined;
  /** Undefined while the server is down. */
  replica: InspectableReplica | undefined;
  writes: Write[] = [];
  /** Pending state machine requests. */
  jobs: (() => StateMachineResponse)[] = [];
  /** If true, writes and jobs complete immediately. */
  prompt = false;

  readonly #world: ServerEnvironment;
  readonly #setup: ServerSetup;
  #reads: { id: ReadId; atIndex: LogIndex }[] = [];

  constructor(world: ServerEnvironment, setup: ServerSetup) {
    this.#world = world;
    this.#setup = setup;
    this.id = setup.id;
    this.storageId = setup.storageId;
    for (const row of setup.rows ?? []) this.disk.set(nameOf(row), row);
  }

  start(): void {
    if (this.replica !== undefined) return;
    const { id, configuration, create, random } = this.#setup;
    const mark = this.disk.get('snapshot/0')?.value as SnapshotMetadata | undefined;
    if (mark !== undefined && mark.index > this.machine.applied) this.#restore(mark.index);
    this.replica = create({
      id,
      configuration,
      random,
      rows: [...this.disk.values()],
      applied: this.machine.applied,
      now: this.#world.now,
      ...(this.storageId === undefined ? undefined : { storageId: this.storageId }),
    });
  }

  /** Crashes the server. Pending writes and jobs are lost, along with the actions that wait for them. */
  crash(): void {
    this.replica = undefined;
    this.writes = [];
    this.jobs = [];
    this.#reads = [];
  }

  /** Crashes the server and replaces its disk with an empty one. */
  wipe(storageId: StorageId | undefined): void {
    this.crash();
    this.disk.clear();
    this.images.clear();
    this.machine = { applied: 0, commands: [] };
    this.storageId = storageId;
  }

  step(input: ReplicaInput): void {
    const { replica } = this;
    if (replica === undefined) return;
    const before = replica.status;
    const effects = replica.step(input, this.#world.now);
    this.#world.stepped(this, input, before, effects);
    this.#obey(effects);
  }

  /**
   * Completes the oldest `count` writes together, runs the actions that waited for them, and then notifies
   * the replica of each write.
   */
  finishWrites(count: number): void {
    const done = this.writes.splice(0, count);
    for (const { persist } of done) this.#write(persist);
    for (const write of done) {
      this.#world.durable(this, write);
      for (const action of write.waiting) action();
    }
    for (const { persist } of done) this.step({ kind: 'persisted', id: persist.id });
  }

  finishJobs(count: number): void {
    for (const job of this.jobs.splice(0, count)) this.step({ kind: 'machine', answer: job() });
  }

  #obey(effects: ReplicaEffects): void {
    const { persist, send, sendAfterPersist, apply, reads, machine } = effects;
    for (const message of send) this.#world.send(message);
    if (persist !== undefined) this.writes.push({ persist, waiting: [] });
    this.#afterWrites(() => {
      for (const message of sendAfterPersist) this.#world.send(message);
    });
    this.#reads.push(...reads);
    for (const entry of apply) this.#apply(entry);
    for (const request of machine) this.#ask(request);
    this.#serveReads();
    const last = apply.at(-1);
    if (last !== undefined) this.step({ kind: 'applied', index: last.index });
    if (!this.prompt) return;
    this.finishWrites(this.writes.length);
    this.finishJobs(this.jobs.length);
  }

  #afterWrites(action: () => void): void {
    const last = this.writes.at(-1);
    if (last === undefined) action();
    else last.waiting.push(action);
  }

  #apply(entry: Entry): void {
    this.#world.applying(this, entry);
    const { commands } = this.machine;
    this.machine = {
      applied: entry.index,
      commands: entry.kind === 'command' ? [...commands, entry.data] : commands,
    };
  }

  #serveReads(): void {
    const due = this.#reads.filter(({ atIndex }) => atIndex <= this.machine.applied);
    if (due.length === 0) return;
    this.#reads = this.#reads.filter(({ atIndex }) => atIndex > this.machine.applied);
    for (const { id, atIndex } of due) this.#world.served(this, id, atIndex);
  }

  #ask(request: StateMachineRequest): void {
    const { index } = request;
    switch (request.kind) {
      case 'save-snapshot': {
        const image = new TextEncoder().encode(JSON.stringify(this.machine));
        this.jobs.push(() => {
          this.#keep(index, image);
          return { kind: 'snapshot-saved', index, bytes: image.length };
        });
        return;
      }
      case 'read-chunk':
        this.jobs.push(() => this.#chunk(index, request.offset, request.bytesMax, request.peer));
        return;
      case 'keep-snapshot':
        this.jobs.push(() => {
          this.#keep(index, joined(request.parts));
          return { kind: 'snapshot-kept', index };
        });
        return;
      case 'restore-snapshot':
        this.#afterWrites(() => {
          this.#restore(index);
          this.#world.restored(this, index);
          this.jobs.push(() => ({ kind: 'snapshot-restored', index }));
        });
    }
  }

  #keep(index: LogIndex, image: Uint8Array): void {
    this.images.set(index, image);
    const old = [...this.images.keys()].sort((left, right) => right - left).slice(IMAGES_KEPT);
    for (const each of old) this.images.delete(each);
  }

  #chunk(index: LogIndex, offset: number, bytesMax: number, peer: NodeId): StateMachineResponse {
    const image = this.images.get(index);
    if (image === undefined) return { kind: 'chunk-gone', index, peer };
    const data = image.slice(offset, offset + bytesMax);
    return { kind: 'chunk', index, offset, peer, data, total: image.length };
  }

  #restore(index: LogIndex): void {
    const image = this.images.get(index);
    if (image === undefined) throw new Error(`${this.id} has no snapshot at entry ${index}`);
    this.machine = JSON.parse(new TextDecoder().decode(image)) as Machine;
  }

  #write(persist: PersistRequest): void {
    for (const { space, from, to } of persist.deletes) {
      for (let key = from; key <= to; key++) this.disk.delete(`${space}/${key}`);
    }
    for (const row of persist.puts) this.disk.set(nameOf(row), row);
  }
}

function nameOf({ space, key }: StorageRow): string {
  return `${space}/${key}`;
}

function joined(parts: readonly Uint8Array[]): Uint8Array {
  const whole = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}
