import type { OperationId } from '../../consensus/replica.ts';
import type { OperationCompletion } from '../../node/client/operation.ts';
import type { ClientSession } from '../../node/client/session.ts';
import type { ClientCall } from '../../node/node-messages.ts';
import type { ClientPlan, NodeRef, PlannedCall } from '../schedule/schedule.ts';
import type { VirtualTimeline } from './timeline.ts';

/** A simulated client that makes its planned calls one after another. */
export class SimClient {
  readonly #id: string;
  readonly #calls: Iterator<PlannedCall>;
  readonly #session: ClientSession;
  readonly #timeline: VirtualTimeline;
  readonly #resolve: (node: NodeRef) => string;
  /** The value that the client last read or wrote for each key. */
  readonly #known = new Map<string, string | null>();

  /** @param session A session that no other client uses. */
  constructor(
    { id, calls }: ClientPlan,
    session: ClientSession,
    timeline: VirtualTimeline,
    resolve: (node: NodeRef) => string,
  ) {
    this.#id = id;
    this.#calls = calls[Symbol.iterator]();
    this.#session = session;
    this.#timeline = timeline;
    this.#resolve = resolve;
  }

  start(): void {
    const { value: planned, done } = this.#calls.next() as IteratorResult<PlannedCall, undefined>;
    if (done !== true) this.#timeline.after(planned.afterNs, () => this.#call(planned));
  }

  #call(planned: PlannedCall): void {
    const id = `${this.#id}/${planned.number}`;
    const { node } = planned;
    const asked = node === undefined ? undefined : { node: this.#resolve(node) };
    const ended = (_operation: unknown, completion: OperationCompletion): void => {
      this.#learn(planned, completion);
      this.start();
    };
    this.#session.call(id, this.#callOf(planned, id), ended, asked);
  }

  /** Builds a call. A write uses the operation id as its value, which makes every value unique. */
  #callOf({ call, key, read }: PlannedCall, id: OperationId): ClientCall {
    switch (call) {
      case 'put':
        return { call, key, value: id };
      case 'get':
        return read === 'stale' ? { call, key, stale: true } : { call, key, read };
      case 'delete':
        return { call, key };
      case 'cas': {
        const expected = this.#known.get(key);
        return typeof expected === 'string' ? { call, key, value: id, expected } : { call, key, value: id };
      }
    }
  }

  /** Remembers the key's value after a call. A failed compare-and-set also reveals the current value. */
  #learn({ call, key }: PlannedCall, { outcome, value, node }: OperationCompletion): void {
    const revealsValue = outcome === 'ok' || (outcome === 'fail' && call === 'cas' && node !== null);
    if (revealsValue) this.#known.set(key, value);
  }
}
