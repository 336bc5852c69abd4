/**
 * Adds nodes to a running cluster and removes them. This manages only the processes, and the configuration
 * decides which nodes are members.
 */
import type { NodeId } from '../consensus/replica.ts';
import type { EventId } from '../trace/model/events.ts';
import { NODES_MAX } from './cluster-config.ts';
import type { ClusterNodes } from './cluster-nodes.ts';
import type { FaultBook } from './fault-book.ts';
import type { Load } from './load.ts';
import { STOP_GRACE_MS, type Member } from './member.ts';
import { Refused } from './refused.ts';
import type { Stepping } from './stepping.ts';

export class Turnover {
  readonly #nodes: ClusterNodes;
  readonly #load: Load;
  readonly #faults: FaultBook;
  readonly #stepping: Stepping;

  constructor(nodes: ClusterNodes, load: Load, faults: FaultBook, stepping: Stepping) {
    this.#nodes = nodes;
    this.#load = load;
    this.#faults = faults;
    this.#stepping = stepping;
  }

  /**
   * Starts a new or previously removed node with an empty disk. If it cannot start, it is removed again and
   * the promise rejects.
   */
  async join(id: NodeId, cause?: EventId): Promise<Member> {
    if (!/^n[1-9]$/.test(id)) throw new Refused(`${id} is not a valid node name. Use n1 to n${NODES_MAX}.`);
    const node = this.#nodes.join(id);
    this.#tellAddresses();
    try {
      await this.#faults.joined(id);
      await this.#stepping.include(id, cause);
      await node.start(cause);
    } catch (error) {
      await this.leave(node, cause);
      throw error;
    }
    return node;
  }

  /** Stops a node gracefully, ends its faults and removes its address. */
  async leave(node: Member, cause?: EventId): Promise<void> {
    await node.remove(STOP_GRACE_MS, cause);
    await this.#faults.forget(node.id, cause);
    this.#nodes.forget(node.id);
    this.#tellAddresses();
  }

  #tellAddresses(): void {
    this.#nodes.tellAddresses();
    this.#load.tellMembers(this.#nodes.addresses);
  }
}
