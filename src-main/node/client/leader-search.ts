import type { Milliseconds } from '../../consensus/replica.ts';
import type { NodeConnection } from './node-connection.ts';
import type { NodeConnectionPool } from './node-connection-pool.ts';
import type { ClientOperation } from './operation.ts';
import type { ClientClock } from './ports.ts';

interface OperationSender {
  /**
   * Sends the operation to the node. The operation then waits for that node's reply and is not sent elsewhere
   * in the meantime.
   */
  ask(operation: ClientOperation, node: NodeConnection): void;
  /** Sends the operation to the node without waiting for a reply. */
  send(operation: ClientOperation, node: NodeConnection): void;
}

/** The delay between two attempts to find the leader. */
const probeMs = { min: 10, max: 50 };

/**
 * Tracks the leader on behalf of the clients. While no leader is known, operations are parked (queued) here.
 * One of them is sent to each node in turn to find the leader, and the rest wait for the result.
 */
export class LeaderSearch {
  readonly #clock: ClientClock;
  readonly #ring: NodeConnectionPool;
  readonly #random: () => number;
  readonly #asking: OperationSender;
  #leader: NodeConnection | undefined;
  #parked: ClientOperation[] = [];
  #isProbing = false;
  #over = false;

  /** `random` returns a uniform number in [0, 1). */
  constructor(clock: ClientClock, ring: NodeConnectionPool, random: () => number, asking: OperationSender) {
    this.#clock = clock;
    this.#ring = ring;
    this.#random = random;
    this.#asking = asking;
  }

  get leader(): NodeConnection | undefined {
    return this.#leader;
  }

  /** Queues the operation until a leader is found. */
  park(operation: ClientOperation): void {
    operation.hops = 0;
    operation.waiting = false;
    this.#parked.push(operation);
    this.#schedule(operation.attempts === 0 ? 0 : this.#pause());
  }

  /**
   * Sets the leader and sends it all queued operations, except those that the leader has already been sent
   * and may still answer.
   */
  found(node: NodeConnection): void {
    this.#leader = node;
    if (this.#parked.length === 0) return;
    const parked = this.#parked;
    this.#parked = [];
    for (const operation of parked) {
      if (operation.ended) continue;
      if (node.waitsFor(operation)) {
        operation.asked = node.id;
        operation.waiting = true;
      } else this.#asking.ask(operation, node);
    }
  }

  /** Reports that the node is not the leader or is unreachable. */
  lost(node: NodeConnection): void {
    if (this.#leader === node) this.#leader = undefined;
  }

  /** Restarts the search for the leader immediately. Called when a node has just become reachable. */
  wake(): void {
    this.#schedule(0);
  }

  dropEnded(): void {
    this.#parked = this.#parked.filter(({ ended }) => !ended);
  }

  end(): void {
    this.#over = true;
  }

  #pause(): Milliseconds {
    return probeMs.min + this.#random() * (probeMs.max - probeMs.min);
  }

  #schedule(afterMs: Milliseconds): void {
    if (this.#parked.length === 0 || this.#isProbing || this.#over) return;
    this.#isProbing = true;
    this.#clock.after(afterMs, () => {
      this.#isProbing = false;
      if (!this.#over) this.#askNext();
    });
  }

  /**
   * Sends a queued operation to the next node to see whether it is the leader. If that node has been
   * unresponsive, the search does not wait for its reply, because it may be down.
   */
  #askNext(): void {
    const node = this.#ring.nextOpen();
    const operation = node === undefined ? undefined : this.#parked.shift();
    if (node !== undefined && operation !== undefined) {
      if (!node.silent) this.#asking.ask(operation, node);
      else {
        this.#parked.push(operation);
        if (node.mayResend(operation)) this.#asking.send(operation, node);
      }
    }
    this.#schedule(this.#pause());
  }
}
