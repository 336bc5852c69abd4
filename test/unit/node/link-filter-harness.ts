/** Runs a node's inbound fault filters in virtual time and records the messages that pass. */
import { InboundFaultFilters } from '../../../src-main/node/faults/inbound-filters.ts';
import type { MessageEnvelope } from '../../../src-main/node/host/ports.ts';
import type { HeldMessageAction, HeldMessageSelector } from '../../../src-main/node/node-messages.ts';
import { createSeededRandom } from '../../../src-main/node/random.ts';
import { deriveProcessSeed } from '../../../src-main/node/stream-seed.ts';
import type { EventPayload } from '../../../src-main/trace/model/events.ts';
import type { InjectedFault, Fault } from '../../../src-main/trace/model/faults/fault.ts';

const MS = 1e6;

interface Arrived {
  readonly id: string;
  readonly from: string;
  readonly type: string;
  readonly atMs: number;
}

interface Task {
  readonly atNs: number;
  readonly run: () => void;
}

export class LinkFilterHarness {
  readonly doors: InboundFaultFilters;
  readonly delivered: Arrived[] = [];
  readonly events: (EventPayload & { readonly cause?: string })[] = [];
  /** The timestamp of the last recorded event. */
  recordedNs = 0;
  /** How far each reading advances the clock. A real clock also moves between two readings. */
  tickNs = 0;
  #nowNs = 0;
  #tasks: Task[] = [];
  #faults: InjectedFault[] = [];
  #seq = 0;
  #faultCount = 0;

  constructor(seed = 1) {
    const nowNs = () => (this.#nowNs += this.tickNs);
    this.doors = new InboundFaultFilters('n1', {
      nowNs,
      at: (atNs, run) => {
        const later = this.#tasks.findIndex((task) => task.atNs > atNs);
        this.#tasks.splice(later === -1 ? this.#tasks.length : later, 0, { atNs, run });
      },
      random: (purpose) => createSeededRandom(deriveProcessSeed(seed, purpose, 0)),
      record: (payload, cause, atNs = nowNs()) => {
        this.recordedNs = atNs;
        this.events.push(cause === undefined ? payload : { ...payload, cause });
      },
    });
  }

  get nowMs(): number {
    return this.#nowNs / MS;
  }

  /** Injects a fault and returns its id. */
  begin(fault: Fault): string {
    const id = `f${++this.#faultCount}`;
    this.#faults = [...this.#faults, { id, fault }];
    this.doors.set(this.#faults);
    return id;
  }

  end(id: string): void {
    this.#faults = this.#faults.filter((fault) => fault.id !== id);
    this.doors.set(this.#faults);
  }

  endAll(): void {
    this.#faults = [];
    this.doors.set([]);
  }

  /** Passes a message to the filters and returns its id. */
  send({ from = 'n2', type = 'AppendEntries', bytes = 100 } = {}): string {
    const seq = ++this.#seq;
    const message = { type, from, to: 'n1', term: 1, body: {} };
    const envelope: MessageEnvelope = { incarnation: 1, seq, message, bytes, sentNs: this.#nowNs };
    const id = `${from}/1/${seq}`;
    this.events.push({ kind: 'arrive', message: id, from, type });
    this.doors.admit(envelope, () => this.delivered.push({ id, from, type, atMs: this.nowMs }));
    return id;
  }

  release(which: HeldMessageSelector, how: HeldMessageAction = 'deliver'): number {
    return this.doors.release(which, how, 'lab/1/7');
  }

  advance(ms: number): void {
    const untilNs = this.#nowNs + ms * MS;
    for (let next = this.#tasks[0]; next !== undefined && next.atNs <= untilNs; next = this.#tasks[0]) {
      this.#tasks.shift();
      this.#nowNs = Math.max(this.#nowNs, next.atNs);
      next.run();
    }
    this.#nowNs = untilNs;
  }

  get order(): string[] {
    return this.delivered.map(({ id }) => id);
  }

  of<K extends EventPayload['kind']>(kind: K): Extract<EventPayload, { kind: K }>[] {
    return this.events.filter((event): event is Extract<EventPayload, { kind: K }> => event.kind === kind);
  }
}

interface SampleStats {
  readonly mean: number;
  readonly deviation: number;
}

export function sampleStats(values: readonly number[]): SampleStats {
  const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
  const squares = values.reduce((sum, value) => sum + (value - mean) ** 2, 0);
  return { mean, deviation: Math.sqrt(squares / values.length) };
}
