/** Decides which waiting writes show an outage in a protocol without a leader. This module does no I/O. */
import type { NodeId, OperationId } from '../../../consensus/replica.ts';
import type { QuorumMembers } from '../elections/commit-ability.ts';
import { readTimers, type RunTimers } from '../faults/delay-estimates.ts';
import { estimateFaultDelay } from '../faults/estimate-fault-delay.ts';
import { QuorumModel, type Delay } from '../faults/quorum-model.ts';
import type { ActiveEffect } from './delay-allowance.ts';
import { STALL_NS_MIN } from './normal-latency.ts';

/** A write that waits at a node that faults have cut off is only its client's wait, if another node could commit. */
export class WaitingProposers {
  readonly #options: object;
  readonly #timers: RunTimers;
  /** The node that last received each write in flight. */
  readonly #receivers = new Map<OperationId, NodeId>();
  /** The nodes that are much further from a quorum than another node is. */
  #cutOff: readonly NodeId[] = [];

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

  update(faults: readonly ActiveEffect[], { voters, absent }: QuorumMembers): void {
    const delays = faults.flatMap((fault) => this.#toDelay(fault));
    const model = new QuorumModel(voters, this.#options, absent);
    const getNs = (node: NodeId): number => model.proposalAt(node)(delays, 'worstNs');
    const bestNs = Math.min(...model.members.map(getNs));
    this.#cutOff = model.members.filter((node) => getNs(node) > bestNs + STALL_NS_MIN);
  }

  /** True if any of the writes waits for the cluster. One that no node has received may wait for a node that is cut off. */
  hasClusterWait(writes: Iterable<OperationId>): boolean {
    for (const write of writes) {
      const node = this.#receivers.get(write);
      if (node === undefined ? this.#cutOff.length === 0 : !this.#cutOff.includes(node)) return true;
    }
    return false;
  }

  #toDelay(effect: ActiveEffect): Delay[] {
    const { part, messages, targets } = effect;
    const { usualNs, worstNs = usualNs } = estimateFaultDelay(effect, this.#timers, 0);
    return part === undefined ? [] : [{ fault: { targets }, part, messages, usualNs, worstNs }];
  }
}
