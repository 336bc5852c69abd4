import type { Milliseconds, NodeId } from '../../consensus/replica.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import type { ClientReadMode } from '../host/ports.ts';
import type { ClientCall } from '../node-messages.ts';
import { OpenLoopScheduler } from './open-loop-scheduler.ts';
import type { LatencyMeter } from './meter.ts';
import { toReadFields, type OperationCompletion, type ClientOperation } from './operation.ts';
import type { ClientClock } from './ports.ts';
import type { CallOptions, ClientSession } from './session.ts';

export interface WorkloadSettings {
  /** The number of clients, each with at most one operation in flight. 0 stops the workload. */
  readonly clients: number;
  /**
   * The total operations per second for an open-loop workload. If absent, each client starts its next
   * operation when the last one completes.
   */
  readonly perSecond?: number | undefined;
  /** The range of a client's random think time before each operation in a closed loop. By default, there is none. */
  readonly pauseMs?: { readonly min: Milliseconds; readonly max: Milliseconds } | undefined;
  readonly keys: number;
  /** The length of each written value. A value always contains the operation id, which makes it unique. */
  readonly valueBytes: number;
  /** The fraction of operations that are reads, from 0 to 1. */
  readonly readRatio: number;
  /** The mode of the reads. Defaults to that of the session. */
  readonly read?: ClientReadMode | undefined;
  /** With `leader`, each operation goes to {@link Workload.leader} while that is known. */
  readonly sendTo?: 'any' | 'leader' | undefined;
}

/** Generates a workload's calls, for a system that needs other calls than the default puts and gets. */
export interface CallSource {
  /** Returns the next call of a client, counted from 1, and the node to send it to. */
  next(client: number, settings: WorkloadSettings): { call: ClientCall; node: NodeId | undefined };
  completed(call: ClientCall, completion: OperationCompletion): void;
  /** The keys to read at the end of the run. */
  readonly writtenKeys: readonly string[];
  /** Notes that a user or a scenario step writes a key. */
  noteWrite(key: string): void;
}

interface WorkloadOptions {
  readonly calls?: CallSource | undefined;
  /**
   * The first operation number. It is set after a restart of the load generator, so that operation ids are
   * not reused. Defaults to 1.
   */
  readonly firstNumber?: number;
  /** Returns a random one of about `keys` keys. By default, the keys are `k0`, `k1` and so on. */
  readonly drawKey?: ((keys: number) => string) | undefined;
}

/**
 * How long a client waits after a failed operation. Without this pause, operations that fail immediately
 * would cause a busy loop.
 */
const pauseAfterFailureMs = 20;

/**
 * A set of clients that read and write random keys, each with one operation at a time. Its settings can
 * change while it runs.
 */
export class Workload {
  readonly #session: Pick<ClientSession, 'call'>;
  readonly #clock: ClientClock;
  readonly #random: () => number;
  readonly #firstNumber: number;
  readonly #drawKey: (keys: number) => string;
  readonly #calls: CallSource | undefined;
  #shape: WorkloadSettings = { clients: 0, keys: 1, valueBytes: 0, readRatio: 0 };
  /**
   * The number of operations started by client n, at index n - 1. It is kept while the client is idle, so
   * that ids never repeat.
   */
  readonly #begun: number[] = [];
  /** True at index n - 1 if client n has an operation in flight or is waiting to start the next one. */
  readonly #busy: boolean[] = [];
  /** The clients that are in their think time. A timer cannot be cancelled, so a new set invalidates the timers. */
  #pausing = new Set<number>();
  #arrivals: OpenLoopScheduler | undefined;
  /** If set, receives the outcome and latency of each operation. */
  meter: LatencyMeter | undefined;
  /** The leader as the lab has observed it. It is set only for systems that do not redirect their clients. */
  leader: NodeId | undefined;

  /** `random` returns a uniform number in [0, 1). */
  constructor(
    session: Pick<ClientSession, 'call'>,
    clock: ClientClock,
    random: () => number,
    { firstNumber = 1, calls, drawKey }: WorkloadOptions = {},
  ) {
    this.#session = session;
    this.#clock = clock;
    this.#random = random;
    this.#firstNumber = firstNumber;
    this.#drawKey = drawKey ?? ((keys) => `k${Math.floor(random() * keys)}`);
    this.#calls = calls;
  }

  /** The total number of operations started by all clients. */
  get begun(): number {
    return this.#begun.reduce((sum, begun) => sum + begun, 0);
  }

  /** The number of the highest client that has started an operation. */
  get highestClient(): number {
    return this.#begun.length;
  }

  /**
   * Changes the workload settings. Calls that were due under the old settings but have not started are
   * cancelled, and so are the pauses in progress if the think time changes.
   */
  set(shape: WorkloadSettings): void {
    const { pauseMs } = this.#shape;
    if (pauseMs?.min !== shape.pauseMs?.min || pauseMs?.max !== shape.pauseMs?.max) {
      for (const client of this.#pausing) this.#busy[client - 1] = false;
      this.#pausing = new Set();
    }
    this.#shape = shape;
    for (const client of this.#arrivals?.end() ?? []) this.#busy[client - 1] = false;
    this.#arrivals = shape.perSecond === undefined ? undefined : this.#plan(shape.perSecond);
    for (let client = 1; client <= shape.clients; client++) {
      if (this.#busy[client - 1] !== true) this.#next(client);
    }
  }

  #plan(perSecond: number): OpenLoopScheduler {
    const clock = {
      nowNs: () => Math.round(this.#clock.now() * 1e6),
      at: (dueNs: Nanoseconds, task: () => void) => this.#clock.after(dueNs / 1e6 - this.#clock.now(), task),
    };
    return new OpenLoopScheduler(perSecond, this.#random, clock, (client, waitedNs) =>
      this.#call(client, waitedNs),
    );
  }

  #next(client: number): void {
    const { pauseMs } = this.#shape;
    if (pauseMs === undefined || this.#arrivals !== undefined) {
      this.#begin(client);
      return;
    }
    this.#busy[client - 1] = true;
    const pausing = this.#pausing.add(client);
    this.#clock.after(pauseMs.min + this.#random() * (pauseMs.max - pauseMs.min), () => {
      if (pausing !== this.#pausing) return;
      pausing.delete(client);
      this.#begin(client);
    });
  }

  /**
   * Starts the client's next operation under the current settings, or retires the client if it is no longer
   * needed.
   */
  #begin(client: number): void {
    const isWanted = client <= this.#shape.clients;
    this.#busy[client - 1] = isWanted;
    if (!isWanted) return;
    if (this.#arrivals === undefined) this.#call(client);
    else this.#arrivals.join(client);
  }

  #call(client: number, waitedNs?: Nanoseconds): void {
    const begun = (this.#begun[client - 1] ?? 0) + 1;
    this.#begun[client - 1] = begun;
    const id = `c${client}/${this.#firstNumber + begun - 1}`;
    const ended = ({ call, invokedMs }: ClientOperation, completion: OperationCompletion): void => {
      const { outcome } = completion;
      this.#calls?.completed(call, completion);
      this.meter?.note(outcome, this.#clock.now() - invokedMs + (waitedNs ?? 0) / 1e6);
      if (outcome === 'ok') this.#next(client);
      else this.#clock.after(pauseAfterFailureMs, () => this.#next(client));
    };
    const options: CallOptions = waitedNs === undefined ? {} : { waitedNs };
    // Followers serve reads too, so without writes nothing redirects the clients to the leader.
    if (this.#shape.readRatio === 1) options.followsLeader = true;
    const next = this.#calls?.next(client, this.#shape);
    const call = next?.node === undefined ? this.#generateCall(id) : next.call;
    // A stale read needs no leader, so it reaches a leader that is cut off even after the writes have moved on.
    if (call.call === 'get' && call.stale === true && this.#shape.sendTo !== 'leader')
      options.isBalanced = true;
    const node = (this.#shape.sendTo === 'leader' ? this.leader : undefined) ?? next?.node;
    this.#session.call(id, call, ended, node === undefined ? options : { ...options, node });
  }

  #generateCall(id: string): ClientCall {
    const { keys, valueBytes, readRatio, read } = this.#shape;
    const key = this.#drawKey(keys);
    if (readRatio > 0 && this.#random() < readRatio) return { call: 'get', key, ...toReadFields(read) };
    return { call: 'put', key, value: id.padEnd(valueBytes, '.') };
  }
}
