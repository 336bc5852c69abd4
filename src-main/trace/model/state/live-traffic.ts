import type { Nanoseconds, TraceEvent } from '../events.ts';
import type { MessageRow, OperationRow } from '../queries/rows.ts';
import type { LiveSnapshot } from './live-snapshot.ts';
import { MessageSampler } from './message-sampler.ts';

const MESSAGE_PERIOD_NS = 1e9;
const OPERATION_PERIOD_NS = 2e9;
/** How long a sample stays in the snapshots, which is long enough for its animation to finish. */
const KEPT_NS = 2.5e9;
const MESSAGES_MAX = 200;
const OPERATIONS_MAX = 8;

/** Returns what is known about a message now. Its fate changes when the receiver's events are read. */
type ReadMessage = () => MessageRow | undefined;

/** Keeps a sample of the latest messages and client operations, which the Cluster view animates. */
export class LiveTraffic {
  readonly #sampler = new MessageSampler(MESSAGE_PERIOD_NS);
  #messages: ReadMessage[] = [];
  #operations: OperationRow[] = [];
  #sampled = { period: -Infinity, client: '' };

  message(read: ReadMessage): void {
    const row = read();
    if (row === undefined || !this.#sampler.picks(row)) return;
    this.#messages.push(read);
    if (this.#messages.length > 2 * MESSAGES_MAX) this.#messages = this.#messages.slice(-MESSAGES_MAX);
  }

  operationEvent(event: Extract<TraceEvent, { kind: 'invoke' | 'request' | 'complete' }>): void {
    if (event.kind === 'invoke') {
      if (!this.#picks(event.client, event.atNs)) return;
      const { operation: id, client, call, key, value = null, atNs: invokedNs } = event;
      const open = { completedNs: null, index: null, node: null, result: null, error: null };
      const dueNs = invokedNs - (event.waitedNs ?? 0);
      this.#operations.push({ id, client, call, key, value, dueNs, invokedNs, outcome: 'open', ...open });
      if (this.#operations.length > OPERATIONS_MAX) this.#operations.shift();
      return;
    }
    const row = this.#operations.find(({ id }) => id === event.operation);
    if (row === undefined) return;
    if (event.kind === 'request') {
      if (row.completedNs === null) row.node = event.source;
      return;
    }
    row.completedNs = event.atNs;
    row.outcome = event.outcome;
    row.index = event.index ?? null;
    row.node = event.node ?? null;
    row.result = event.value ?? null;
    row.error = event.error ?? null;
  }

  /** Returns the samples that are recent at `atNs`, and drops the others. */
  snapshot(atNs: Nanoseconds): LiveSnapshot['traffic'] {
    const sinceNs = atNs - KEPT_NS;
    this.#messages = this.#messages.filter((read) => (read()?.sentNs ?? 0) > sinceNs).slice(-MESSAGES_MAX);
    this.#operations = this.#operations.filter(({ completedNs }) => (completedNs ?? Infinity) > sinceNs);
    return {
      messages: this.#messages.flatMap((read) => read() ?? []),
      operations: this.#operations.map((row) => ({ ...row })),
    };
  }

  /**
   * Picks every operation from the console, and one operation of the workload per period. It prefers the same
   * client each time, because different clients may use different nodes.
   */
  #picks(client: string, atNs: Nanoseconds): boolean {
    if (client === 'console') return true;
    const periods = atNs / OPERATION_PERIOD_NS;
    const elapsed = periods - this.#sampled.period;
    if (elapsed < (client === this.#sampled.client ? 1 : 1.25)) return false;
    this.#sampled = { period: Math.floor(periods), client };
    return true;
  }
}
