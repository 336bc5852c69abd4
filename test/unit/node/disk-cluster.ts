/**
 * Three replicas in one process, connected by an in-memory network. Each uses the real host, log store and
 * state machine, with real files.
 */
import { cpSync, mkdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import { createVoterConfiguration } from '../../../src-main/consensus/configuration.ts';
import { RAFT_DEFAULTS } from '../../../src-main/consensus/raft/options.ts';
import { createRaft, type RaftReplica } from '../../../src-main/consensus/raft/replica.ts';
import type { NodeId } from '../../../src-main/consensus/replica.ts';
import { InjectedDiskFaults } from '../../../src-main/node/disk/disk-faults.ts';
import { KeyValueStateMachine } from '../../../src-main/node/disk/key-value-machine.ts';
import { LogStore } from '../../../src-main/node/disk/log-store.ts';
import { applyPowerLoss, type PowerLossResult } from '../../../src-main/node/disk/power-loss.ts';
import { ReplicaRunner } from '../../../src-main/node/host/host.ts';
import type {
  ClientReply,
  MessageEnvelope,
  Network,
  PackedMessage,
  TraceEventRecorder,
} from '../../../src-main/node/host/ports.ts';
import { createSeededRandom } from '../../../src-main/node/random.ts';
import type { EventHeader } from '../../../src-main/trace/model/events.ts';
import type { Fault } from '../../../src-main/trace/model/faults/fault.ts';
import { FakeClock } from './fake-ports.ts';

const IDS = ['n1', 'n2', 'n3'] as const;
const OPTIONS = { ...RAFT_DEFAULTS, electionTimeoutMs: { min: 150, max: 300 }, heartbeatMs: 50 };
const STEPS_MAX = 20_000;

class PowerLost extends Error {}

interface Life {
  readonly host: ReplicaRunner;
  readonly replica: RaftReplica;
  readonly log: LogStore;
  readonly machine: KeyValueStateMachine;
  readonly clock: FakeClock;
  readonly faults: InjectedDiskFaults;
  soonSeen: number;
}

export class DiskCluster {
  /** The log index of each acknowledged write, by operation id. */
  readonly acknowledged = new Map<string, number>();
  readonly #folder: string;
  readonly #random: () => number;
  readonly #lives = new Map<NodeId, Life>();
  readonly #incarnations = new Map<NodeId, number>();
  readonly #snapshotEvery: number;
  #network: { to: NodeId; envelope: MessageEnvelope }[] = [];
  #now = 0;
  #asked = 0;
  #faultsMade = 0;

  constructor(folder: string, seed: number, snapshotEvery = 0) {
    this.#folder = folder;
    this.#random = createSeededRandom(seed);
    this.#snapshotEvery = snapshotEvery;
    for (const id of IDS) this.start(id);
  }

  get ids(): readonly NodeId[] {
    return IDS;
  }

  isUp(id: NodeId): boolean {
    return this.#lives.has(id);
  }

  get leader(): NodeId | undefined {
    let leader: NodeId | undefined;
    let term = -1;
    for (const [id, { replica }] of this.#lives) {
      const { role, term: its } = replica.status;
      if (role === 'leader' && its > term) [leader, term] = [id, its];
    }
    return leader;
  }

  folderOf(id: NodeId): string {
    return path.join(this.#folder, id, String(this.#incarnations.get(id) ?? 0));
  }

  /**
   * Starts a node.
   * @throws If the node rejects its disk.
   */
  start(id: NodeId): void {
    const incarnation = this.#incarnations.get(id) ?? 0;
    this.#incarnations.set(id, incarnation);
    const faults = new InjectedDiskFaults();
    const folder = this.folderOf(id);
    mkdirSync(folder, { recursive: true });
    const log = new LogStore({
      folder,
      storageId: id,
      protocol: 'raft',
      node: id,
      mayBeEmpty: incarnation === 0,
      witness: this.#witness(id),
      faults,
      die: () => {
        throw new PowerLost();
      },
    });
    const machine = new KeyValueStateMachine({ folder, sessions: true, log });
    const clock = new FakeClock();
    clock.ms = this.#now;
    const replica = createRaft({
      id,
      configuration: createVoterConfiguration([...IDS]),
      storageId: id,
      options: {
        ...OPTIONS,
        snapshotEveryEntries: this.#snapshotEvery,
        snapshotKeepEntries: this.#snapshotEvery,
      },
      rows: log.rows,
      applied: machine.applied,
      random: this.#random,
      now: this.#now,
    });
    const host = new ReplicaRunner({
      replica,
      clock,
      disk: log,
      network: this.#networkOf(),
      recorder: recorderOf(id, incarnation),
      machine,
    });
    this.#lives.set(id, { host, replica, log, machine, clock, faults, soonSeen: 0 });
    host.start();
  }

  inject(id: NodeId, ...faults: Fault[]): void {
    this.#lives.get(id)?.faults.set(faults.map((fault) => ({ id: `f${++this.#faultsMade}`, fault })));
  }

  /** Sends node `id` a put for a new key. */
  put(id: NodeId): void {
    const operation = `c1/${++this.#asked}`;
    const data = JSON.stringify({
      op: 'put',
      key: `k${this.#asked}`,
      value: 'v'.repeat(20 + (this.#asked % 400)),
    });
    this.#lives.get(id)?.host.request({ operation, data, read: 'log', client: { gone: false } });
  }

  /** Runs the cluster until `enough` returns true. The nodes occasionally save their state machines. */
  runUntil(enough: () => boolean): void {
    for (let step = 0; !enough(); step++) {
      if (step > STEPS_MAX) throw new Error('the cluster did not reach the expected state');
      this.#step();
    }
  }

  /** Modifies a node's disk as a power loss would. */
  cutDisk(id: NodeId, kept: number): PowerLossResult | undefined {
    return applyPowerLoss(this.folderOf(id), kept, this.#witness(id));
  }

  /**
   * Returns the acknowledged operations that are missing from the log or state machine of any running node.
   */
  lost(): string[] {
    const lost: string[] = [];
    for (const [operation, index] of this.acknowledged) {
      const key = `k${operation.slice('c1/'.length)}`;
      for (const { replica, machine } of this.#lives.values()) {
        const { start, lastIndex } = replica.log;
        const inLog =
          index <= lastIndex && (index <= start.index || replica.log.entryAt(index).id === operation);
        if (!inLog || machine.read(JSON.stringify({ op: 'get', key })).value === null) {
          lost.push(operation);
          break;
        }
      }
    }
    return lost;
  }

  /** Runs the cluster until every node is up and has applied every entry. */
  settle(): void {
    const [any] = this.acknowledged.keys();
    if (any === undefined && this.leader === undefined) this.runUntil(() => this.leader !== undefined);
    this.runUntil(() => {
      const states = [...this.#lives.values()].map(({ replica }) => replica.status);
      const [first] = states;
      return (
        this.leader !== undefined &&
        states.length === IDS.length &&
        states.every(
          ({ lastIndex, appliedIndex, lastHash, term }) =>
            appliedIndex === lastIndex && lastHash === first?.lastHash && term === first.term,
        )
      );
    });
  }

  close(): void {
    for (const id of Array.from(this.#lives.keys())) this.#bury(id);
  }

  #step(): void {
    const messages = this.#network;
    this.#network = [];
    for (const { to, envelope } of messages) this.#lives.get(to)?.host.arrive(envelope);
    const ready = [...this.#lives].filter(([, life]) => life.clock.soonAsked > life.soonSeen);
    if (messages.length === 0 && ready.length === 0) this.#letTimePass();
    else for (const [id] of ready) this.#turn(id);
    if (this.#random() < 0.02) for (const { machine } of this.#lives.values()) machine.store();
  }

  #letTimePass(): void {
    const alarms = [...this.#lives].flatMap(([id, { clock }]) =>
      clock.alarmAt === undefined ? [] : [{ id, at: clock.alarmAt }],
    );
    alarms.sort((left, right) => left.at - right.at);
    const [next] = alarms;
    if (next === undefined) throw new Error('no messages or timers are pending');
    this.#now = Math.max(this.#now, next.at);
    for (const { clock } of this.#lives.values()) clock.ms = this.#now;
    this.#turn(next.id);
  }

  #turn(id: NodeId): void {
    const life = this.#lives.get(id);
    if (life === undefined) return;
    life.soonSeen = life.clock.soonAsked;
    try {
      life.host.turn();
    } catch (error) {
      if (!(error instanceof PowerLost)) throw error;
      this.#bury(id);
    }
  }

  /** Simulates a kill by copying the node's files before anything is closed. */
  #bury(id: NodeId): void {
    const life = this.#lives.get(id);
    this.#lives.delete(id);
    const from = this.folderOf(id);
    this.#incarnations.set(id, (this.#incarnations.get(id) ?? 0) + 1);
    cpSync(from, this.folderOf(id), { recursive: true });
    life?.machine.abandon();
    life?.log.abandon();
    rmSync(from, { recursive: true, force: true });
  }

  #witness(id: NodeId): string {
    return path.join(this.#folder, 'witness', id);
  }

  #networkOf(): Network {
    return {
      pack: (): PackedMessage => ({ bytes: 100 }),
      send: (_parcel, envelope) => {
        this.#network.push({ to: envelope.message.to, envelope });
        return undefined;
      },
      answer: (_client, { operation, outcome, index }: ClientReply) => {
        if (outcome === 'ok' && index !== null) this.acknowledged.set(operation, index);
      },
      flush: () => undefined,
    };
  }
}

function recorderOf(source: NodeId, incarnation: number): TraceEventRecorder {
  let seq = 0;
  return {
    record: (_payload, step): EventHeader => ({
      source,
      incarnation: incarnation + 1,
      seq: ++seq,
      atNs: 0,
      step,
    }),
    flush: () => undefined,
    now: () => 0,
  };
}
