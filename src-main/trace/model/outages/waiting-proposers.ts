/** Decides which waiting writes show an outage in a protocol without a leader. This module does no I/O. */
import type { LogIndex, NodeId, OperationId } from '../../../consensus/replica.ts';
import type { QuorumMembers } from '../elections/commit-ability.ts';
import { readTimers, type RunTimers } from '../faults/delay-estimates.ts';
import { estimateFaultDelay } from '../faults/estimate-fault-delay.ts';
import { QuorumModel, type Delay } from '../faults/quorum-model.ts';
import type { ActiveEffect } from './delay-allowance.ts';
import { STALL_NS_MIN } from './normal-latency.ts';

/**
 * A write that waits at a node that faults have cut off is only its client's wait, if another node could commit. So is
 * one at a node that is behind, and that faults keep from learning the chosen values.
 */
export class WaitingProposers {
  readonly #options: object;
  readonly #timers: RunTimers;
  /** The node that last received each write in flight. */
  readonly #receivers = new Map<OperationId, NodeId>();
  /** The nodes that are much further from a quorum than another node is. */
  #cutOff: readonly NodeId[] = [];
  /** The slot up to which each node knows the chosen values. */
  readonly #chosenTo = new Map<NodeId, LogIndex>();
  /** For each node that a fault keeps from learning, the nodes that are not cut off, and whether it can learn from each. */
  #impaired = new Map<NodeId, { readonly peer: NodeId; readonly isHeard: boolean }[]>();

  constructor(options: object) {
    this.#options = options;
    this.#timers = readTimers(options);
  }

  receive(write: OperationId, node: NodeId): void {
    this.#receivers.set(write, node);
  }

  complete(write: OperationId): void {
    this.#receivers.delete(write);
  }

  learn(node: NodeId, chosenTo: LogIndex): void {
    this.#chosenTo.set(node, chosenTo);
  }

  update(faults: readonly ActiveEffect[], { voters, absent }: QuorumMembers): void {
    const delays = faults.flatMap((fault) => this.#toDelay(fault));
    const model = new QuorumModel(voters, this.#options, absent);
    const getNs = (node: NodeId): number => model.proposalAt(node)(delays, 'worstNs');
    const bestNs = Math.min(...model.members.map(getNs));
    this.#cutOff = model.members.filter((node) => getNs(node) > bestNs + STALL_NS_MIN);
    const connected = bestNs === Infinity ? [] : model.members.filter((node) => !this.#cutOff.includes(node));
    this.#impaired = new Map(
      connected.flatMap((node) => {
        const peers = connected.map((peer) => ({
          peer,
          isHeard: model.learning(peer, node)(delays, 'worstNs') <= STALL_NS_MIN,
        }));
        return peers.every(({ isHeard }) => isHeard) ? [] : [[node, peers]];
      }),
    );
  }

  /** True if any of the writes waits for the cluster. One that no node has received may wait for a node that is cut off. */
  hasClusterWait(writes: Iterable<OperationId>): boolean {
    const apart = this.#impaired.size === 0 ? this.#cutOff : [...this.#cutOff, ...this.#listLeftBehind()];
    for (const write of writes) {
      const node = this.#receivers.get(write);
      if (node === undefined ? apart.length === 0 : !apart.includes(node)) return true;
    }
    return false;
  }

  /** Returns the nodes that can learn from none of the nodes that are ahead of them. */
  #listLeftBehind(): NodeId[] {
    const getSlot = (node: NodeId): LogIndex => this.#chosenTo.get(node) ?? 0;
    return [...this.#impaired].flatMap(([node, peers]) => {
      const ahead = peers.filter(({ peer }) => getSlot(peer) > getSlot(node));
      return ahead.length > 0 && !ahead.some(({ isHeard }) => isHeard) ? node : [];
    });
  }

  #toDelay(effect: ActiveEffect): Delay[] {
    const { part, messages, targets } = effect;
    const { usualNs, worstNs = usualNs } = estimateFaultDelay(effect, this.#timers, 0);
    return part === undefined ? [] : [{ fault: { targets }, part, messages, usualNs, worstNs }];
  }
}
