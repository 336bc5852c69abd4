/**
 * Step mode, in which a real or simulated run advances one message at a time. All clocks are frozen, and each
 * message is held until it is delivered.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeId } from '../consensus/replica.ts';
import type { MemberLinks } from '../systems/member.ts';
import type { EventId, FaultId } from '../trace/model/events.ts';
import { excludeLinksWithHoldFault } from '../trace/model/faults/conflicts.ts';
import type { Fault, InjectedFault } from '../trace/model/faults/fault.ts';
import { listAllLinks, listLinksBetween } from '../trace/model/faults/links.ts';
import { UNRESPONSIVE_NODE_MESSAGE } from './acknowledgements.ts';
import type { LoadGeneratorSupervisor } from './load-supervisor.ts';
import { RequestRejectedError } from '../trace/model/commands/rejected-error.ts';
import { readAwakeMs } from '../runtime/sleep/awake-clock.ts';

const POLL_MS = 5;

export interface SteppedNode {
  readonly id: NodeId;
  readonly links: Pick<MemberLinks, 'heldSinceNs' | 'release'>;
}

interface SteppedNodes {
  readonly present: readonly SteppedNode[];
}

/** The faults of an engine. A simulated engine answers synchronously. */
interface StepModeFaults {
  readonly acting: readonly InjectedFault[];
  /** Starts all of the faults or none. A fault on a node that is down takes effect when the node starts. */
  injectAll(faults: readonly Fault[], cause?: EventId): Promise<FaultId[]> | FaultId[];
  /** Ends those of the faults that are still active, at the same time. */
  endThose(ids: readonly FaultId[], cause?: EventId): Promise<void> | void;
}

export class MessageStepModeController {
  readonly #nodes: SteppedNodes;
  readonly #faults: StepModeFaults;
  readonly #clients: Pick<LoadGeneratorSupervisor, 'setClockFrozen'> | undefined;
  /** The `clock-freeze` and `hold` faults that implement step mode. */
  #ids: FaultId[] = [];

  /** @param clients If given, the clients' clock is frozen too. */
  constructor(
    nodes: SteppedNodes,
    faults: StepModeFaults,
    clients?: Pick<LoadGeneratorSupervisor, 'setClockFrozen'>,
  ) {
    this.#nodes = nodes;
    this.#faults = faults;
    this.#clients = clients;
  }

  /** True while at least one of the step mode's faults is active. */
  get on(): boolean {
    return this.#faults.acting.some(({ id }) => this.#ids.includes(id));
  }

  /**
   * Freezes all clocks and holds all messages that no other fault blocks. Step mode also applies to nodes
   * that are down or that join later.
   */
  async begin(cause?: EventId): Promise<void> {
    if (this.on) throw new RequestRejectedError('already-stepping', 'The cluster is already in step mode.');
    const nodes = this.#nodes.present.map(({ id }) => id);
    this.#ids = await this.#faults.injectAll(this.#stopping(nodes, listAllLinks(nodes)), cause);
    this.syncClientClock();
  }

  /**
   * Freezes the clients' clock if step mode is on, and resumes it otherwise. An explicit sync is needed
   * because the user can also leave step mode by ending, one by one, the faults that implement it.
   */
  syncClientClock(): void {
    this.#clients?.setClockFrozen(this.on);
  }

  /** Like {@link begin}, but first ends any clock faults that would conflict with freezing the clocks. */
  async freeze(cause?: EventId): Promise<void> {
    for (const { id, fault } of this.#faults.acting)
      if (fault.type === 'clock-drift' || fault.type === 'clock-strobe')
        await this.#faults.endThose([id], cause);
    await this.begin(cause);
  }

  /** Delivers the held messages and resumes the clocks. */
  async end(cause?: EventId): Promise<void> {
    if (!this.on) throw new RequestRejectedError('not-stepping', 'The cluster is not in step mode.');
    await this.#faults.endThose(this.#ids, cause);
    this.#ids = [];
  }

  /** Extends step mode to a node that has joined but not started yet. */
  async include(id: NodeId, cause?: EventId): Promise<void> {
    if (!this.on) return;
    const others = this.#nodes.present.map((node) => node.id).filter((other) => other !== id);
    const links = [...listLinksBetween([id], others), ...listLinksBetween(others, [id])];
    this.#ids.push(...(await this.#faults.injectAll(this.#stopping([id], links), cause)));
  }

  /**
   * Delivers the oldest held message in the cluster and returns its receiver. Throws {@link RequestRejectedError} if no
   * message is held.
   */
  async step(cause: EventId): Promise<NodeId> {
    const next = await this.#findReceiver();
    if (next === undefined)
      throw new RequestRejectedError('too-few-held-messages', 'There are no held messages.');
    const released = await next.links.release('next', 'deliver', cause);
    if (released !== 1)
      throw new RequestRejectedError('node-unresponsive', `${next.id} did not release its held message.`);
    return next.id;
  }

  /**
   * If step mode is on and no message is held, lets the clocks run until one is, for at most `msMax`. Returns
   * whether the clocks ran. Use it for a system whose timers cannot be fired on request.
   */
  async runUntilMessage(msMax: number, cause: EventId): Promise<boolean> {
    if (!this.on || (await this.#findReceiver()) !== undefined) return false;
    const frozen = this.#faults.acting.filter(
      ({ id, fault }) => this.#ids.includes(id) && fault.type === 'clock-freeze',
    );
    await this.#faults.endThose(
      frozen.map(({ id }) => id),
      cause,
    );
    const untilMs = readAwakeMs() + msMax;
    try {
      while (this.on && readAwakeMs() < untilMs && (await this.#findReceiver()) === undefined)
        await sleep(POLL_MS);
    } finally {
      if (this.on)
        this.#ids.push(
          ...(await this.#faults.injectAll(
            frozen.map(({ fault }) => fault),
            cause,
          )),
        );
    }
    return true;
  }

  /** Returns the receiver of the oldest held message. */
  async #findReceiver(): Promise<SteppedNode | undefined> {
    const waiting = await Promise.all(
      this.#nodes.present.map(async (node) => {
        const sinceNs = await node.links.heldSinceNs();
        if (sinceNs === undefined)
          throw new RequestRejectedError(
            'node-unresponsive',
            `Cannot determine the next message without ${node.id}: ${UNRESPONSIVE_NODE_MESSAGE}.`,
          );
        return { node, sinceNs };
      }),
    );
    const next = waiting.reduce((oldest, one) => (one.sinceNs < oldest.sinceNs ? one : oldest));
    return next.sinceNs === Infinity ? undefined : next.node;
  }

  #stopping(nodes: readonly NodeId[], links: readonly string[]): Fault[] {
    const { acting } = this.#faults;
    const frozen = acting.flatMap(({ fault }) => (fault.type === 'clock-freeze' ? [fault.node] : []));
    const free = excludeLinksWithHoldFault(links, acting);
    return [
      ...nodes.flatMap((node): Fault[] => (frozen.includes(node) ? [] : [{ type: 'clock-freeze', node }])),
      ...(free.length === 0 ? [] : [{ type: 'hold', links: free } as const]),
    ];
  }
}
