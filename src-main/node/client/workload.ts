import type { Milliseconds } from '../../consensus/replica.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import type { ClientCall } from '../node-messages.ts';
import { DueCalls } from './due-calls.ts';
import type { Meter } from './meter.ts';
import type { Completion, Operation } from './operation.ts';
import type { ClientClock } from './ports.ts';
import type { ClientSession } from './session.ts';

export interface WorkloadShape {
  /** Each has one operation under way at most. 0 ends the workload. */
  readonly clients: number;
  /** Open loop: so many operations are due a second, over all clients. Absent: each client calls again when it was answered. */
  readonly perSecond?: number | undefined;
  readonly keys: number;
  /** Length of a written value; never shorter than the operation's id, which makes every value unique. */
  readonly valueBytes: number;
  /** Share of reads, 0..1. */
  readonly readRatio: number;
}

export interface WorkloadHabits {
  /** Operations are numbered from here on, so that a load process started again repeats no id; 1 unless said. */
  readonly firstNumber?: number;
  /** In a closed loop, how long a client rests before its next call; absent: not at all. */
  readonly restMs?: () => Milliseconds;
}

/** A failed call comes back at once, so a client waits before its next one instead of spinning. */
const pauseAfterFailureMs = 20;

/** N clients that write (and read) random keys, one operation at a time each. The shape can change while it runs. */
export class Workload {
  readonly #session: ClientSession;
  readonly #clock: ClientClock;
  readonly #random: () => number;
  readonly #firstNumber: number;
  readonly #restMs: (() => Milliseconds) | undefined;
  #shape: WorkloadShape = { clients: 0, keys: 1, valueBytes: 0, readRatio: 0 };
  /** Operations begun by client n (at n - 1). Kept when the client rests, so that ids never repeat. */
  readonly #begun: number[] = [];
  /** Whether client n (at n - 1) has an operation under way, rests before its next one, or waits until one is due. */
  readonly #busy: boolean[] = [];
  #arrivals: DueCalls | undefined;
  /** Watches how operations end, while there is one. */
  meter: Meter | undefined;

  /** `random` is uniform in [0, 1). */
  constructor(
    session: ClientSession,
    clock: ClientClock,
    random: () => number,
    { firstNumber = 1, restMs }: WorkloadHabits = {},
  ) {
    this.#session = session;
    this.#clock = clock;
    this.#random = random;
    this.#firstNumber = firstNumber;
    this.#restMs = restMs;
  }

  /** Operations begun by all clients together. */
  get begun(): number {
    return this.#begun.reduce((sum, begun) => sum + begun, 0);
  }

  /** Calls that were due by the shape before and have not begun are off. */
  set(shape: WorkloadShape): void {
    this.#shape = shape;
    for (const client of this.#arrivals?.end() ?? []) this.#busy[client - 1] = false;
    this.#arrivals = shape.perSecond === undefined ? undefined : this.#plan(shape.perSecond);
    for (let client = 1; client <= shape.clients; client++) {
      if (this.#busy[client - 1] !== true) this.#next(client);
    }
  }

  #plan(perSecond: number): DueCalls {
    const clock = {
      nowNs: () => Math.round(this.#clock.now() * 1e6),
      at: (dueNs: Nanoseconds, task: () => void) => this.#clock.after(dueNs / 1e6 - this.#clock.now(), task),
    };
    return new DueCalls(perSecond, this.#random, clock, (client, waitedNs) => this.#call(client, waitedNs));
  }

  #next(client: number): void {
    if (this.#restMs === undefined || this.#arrivals !== undefined) {
      this.#begin(client);
      return;
    }
    this.#busy[client - 1] = true;
    this.#clock.after(this.#restMs(), () => this.#begin(client));
  }

  /** The client goes on as the workload wants it now, or has no more to do. */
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
    const ended = ({ invokedMs }: Operation, { outcome }: Completion): void => {
      this.meter?.note(outcome, this.#clock.now() - invokedMs + (waitedNs ?? 0) / 1e6);
      if (outcome === 'ok') this.#next(client);
      else this.#clock.after(pauseAfterFailureMs, () => this.#next(client));
    };
    this.#session.call(id, this.#draw(id), ended, waitedNs === undefined ? {} : { waitedNs });
  }

  #draw(id: string): ClientCall {
    const { keys, valueBytes, readRatio } = this.#shape;
    const key = `k${Math.floor(this.#random() * keys)}`;
    if (readRatio > 0 && this.#random() < readRatio) return { call: 'get', key };
    return { call: 'put', key, value: id.padEnd(valueBytes, '.') };
  }
}
