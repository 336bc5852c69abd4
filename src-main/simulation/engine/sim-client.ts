import type { NodeId, OperationId } from '../../consensus/replica.ts';
import type { OperationCompletion } from '../../node/client/operation.ts';
import type { ClientSession } from '../../node/client/session.ts';
import type { ClientCall } from '../../node/node-messages.ts';
import type { ClientPlan, NodeResolver, PlannedCall } from '../schedule/schedule.ts';
import type { VirtualTimeline } from './timeline.ts';
import type { Triggers } from './triggers.ts';

interface SimClientEnvironment {
  readonly timeline: VirtualTimeline;
  readonly triggers: Triggers;
  readonly resolve: NodeResolver;
}

/** A simulated client that makes its planned calls one after another. */
export class SimClient {
  readonly id: string;
  readonly #calls: Iterator<PlannedCall>;
  readonly #session: ClientSession;
  readonly #world: SimClientEnvironment;
  #isStopped = false;
  /** The value that the client last read or wrote for each key. */
  readonly #known = new Map<string, string | null>();

  /** @param session A session that no other client uses. */
  constructor({ id, calls }: ClientPlan, session: ClientSession, world: SimClientEnvironment) {
    this.id = id;
    this.#calls = calls[Symbol.iterator]();
    this.#session = session;
    this.#world = world;
  }

  start(): void {
    const { value: planned, done } = this.#calls.next() as IteratorResult<PlannedCall, undefined>;
    if (done === true) return;
    const { timeline, triggers } = this.#world;
    const { afterNs, when } = planned;
    const call = (origin?: NodeId): void => this.#call(planned, origin);
    timeline.after(afterNs, when === undefined ? call : () => triggers.wait(when, call));
  }

  stop(): void {
    this.#isStopped = true;
  }

  #call(planned: PlannedCall, origin: NodeId | undefined): void {
    if (this.#isStopped) return;
    const id = `${this.id}/${planned.number}`;
    const { node } = planned;
    const asked = node === undefined ? undefined : { node: this.#world.resolve(node, origin) };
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
