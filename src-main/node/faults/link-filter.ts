import type { NodeId } from '../../consensus/replica.ts';
import type { EventId, FaultId, MessageId, Nanoseconds } from '../../trace/model/events.ts';
import type { MessageFault, FaultOf } from '../../trace/model/faults/fault.ts';
import type { MessageEnvelope } from '../host/ports.ts';
import type { HeldMessageAction } from '../node-messages.ts';
import type { LinkFilterEnvironment } from './link-filter-environment.ts';
import { DelayQueue, DrainingDelayQueue, RateLimitQueue, type LinkQueue } from './link-queues.ts';

/** An active link fault and the id under which it is recorded. */
export interface ActiveLinkFault {
  readonly id: FaultId;
  readonly fault: MessageFault;
}

type Acting<T extends MessageFault['type']> = { readonly id: FaultId; readonly fault: FaultOf<T> };
type Deliver = (envelope: MessageEnvelope) => void;

/** A copy of a message that has arrived and is waiting to be delivered. */
interface WaitingMessage {
  readonly envelope: MessageEnvelope;
  readonly deliver: Deliver;
}

const NONE: readonly never[] = [];

/**
 * Once a rate-limit queue reaches this length, the messages that were already released are pruned from it.
 */
const LINE_LENGTH = 256;

/** A message that is waiting in a delay or rate-limit queue. */
interface DelayedMessage extends WaitingMessage {
  isOut: boolean;
}

export interface HeldEnvelope extends WaitingMessage {
  readonly id: MessageId;
  readonly fault: FaultId;
  readonly sinceNs: Nanoseconds;
}

/**
 * Applies network faults to the messages that arrive on one link. Faults apply in this order:
 *
 * - `partition` and `loss` drop the message.
 * - `replay` and `duplicate` copy it. A replayed copy is not duplicated again.
 * - `rate` and then `delay` hold it back without reordering.
 * - `reorder` delays it and lets other messages overtake it.
 * - Just before delivery, `partition` is checked again, followed by `clog` and `hold`.
 *
 * Delays are measured from the send time, so the observed delay matches the requested one regardless of
 * loopback latency. The message waits in the receiving process, so it can still be delivered after its sender
 * has died.
 */
export class LinkFaultFilter {
  readonly #link: string;
  readonly #world: LinkFilterEnvironment;
  readonly #streams = new Map<string, () => number>();
  #faults: readonly ActiveLinkFault[] = [];
  #partitions: readonly Acting<'partition'>[] = [];
  #losses: readonly Acting<'loss'>[] = [];
  #replays: readonly Acting<'replay'>[] = [];
  #duplicates: readonly Acting<'duplicate'>[] = [];
  #reorders: readonly Acting<'reorder'>[] = [];
  #clogs: readonly Acting<'clog'>[] = [];
  #holds: readonly Acting<'hold'>[] = [];
  readonly #lanes = new Map<FaultId, LinkQueue>();
  #draining: LinkQueue[] = [];
  /** The number of messages, including duplicates, that are currently being delayed. */
  #inFlight = 0;
  /** The messages queued by each rate limit. They are released when the limit ends. */
  readonly #slowed = new Map<FaultId, DelayedMessage[]>();
  readonly #clogged = new Map<FaultId, WaitingMessage[]>();
  #held: HeldEnvelope[] = [];

  constructor(from: NodeId, to: NodeId, world: LinkFilterEnvironment) {
    this.#link = `${from}>${to}`;
    this.#world = world;
  }

  /** True if no fault is active and no message is delayed, so messages can bypass this filter. */
  get idle(): boolean {
    return this.#faults.length === 0 && this.#inFlight === 0;
  }

  /** The held messages, oldest first. */
  get held(): readonly HeldEnvelope[] {
    return this.#held;
  }

  /**
   * Replaces the active faults. If a fault has ended, the messages that it held back or rate-limited are
   * delivered in order, unless a partition drops them. Messages under a `delay` fault keep their scheduled
   * delivery time.
   */
  set(faults: readonly ActiveLinkFault[]): void {
    // Return early if this link's faults are unchanged. That is the usual case, because most changes affect
    // other links.
    const isSame = ({ id }: ActiveLinkFault, at: number): boolean => this.#faults[at]?.id === id;
    if (faults.length === this.#faults.length && faults.every(isSame)) return;
    const over = this.#faults.filter(({ id }) => !faults.some((fault) => fault.id === id));
    this.#faults = faults;
    this.#partitions = this.#of('partition');
    this.#losses = this.#of('loss');
    this.#replays = this.#of('replay');
    this.#duplicates = this.#of('duplicate');
    this.#reorders = this.#of('reorder');
    this.#clogs = this.#of('clog');
    this.#holds = this.#of('hold');
    for (const { id } of over) this.#end(id);
    this.#openLanes();
  }

  admit(envelope: MessageEnvelope, deliver: Deliver): void {
    if (this.#dropIfFaulted(envelope)) return;
    for (const { fault } of this.#replays) {
      if (!copies(fault, envelope) || !this.#chance('replay', fault.share)) continue;
      const againNs = this.#world.nowNs() + fault.afterMs * 1e6;
      this.#world.at(againNs, () => this.#copy(envelope, deliver, againNs));
    }
    const cameNs = envelope.sentNs === 0 ? this.#world.nowNs() : envelope.sentNs;
    this.#queue(envelope, deliver, cameNs);
    for (const { fault } of this.#duplicates)
      if (copies(fault, envelope) && this.#chance('duplicate', fault.share))
        this.#copy(envelope, deliver, cameNs);
  }

  /** Releases a held message. Returns false if this filter does not hold it. */
  release(
    held: HeldEnvelope,
    how: HeldMessageAction,
    cause: EventId | undefined,
    whyDropped = `dropped manually while held (${held.fault})`,
  ): boolean {
    if (!this.#held.includes(held)) return false;
    if (how !== 'twice') this.#held = this.#held.filter((other) => other !== held);
    const { id, envelope, deliver } = held;
    this.#world.record({ kind: 'release', message: id, how }, cause);
    if (how === 'drop') this.#drop(envelope, whyDropped);
    else deliver(envelope);
    return true;
  }

  #dropIfFaulted(envelope: MessageEnvelope): boolean {
    const [partition] = this.#partitions;
    if (partition !== undefined) {
      this.#drop(envelope, formatDropReason(partition));
      return true;
    }
    for (const loss of this.#losses) {
      if (!appliesTo(loss.fault, envelope) || !this.#chance('loss', loss.fault.share)) continue;
      this.#drop(envelope, formatDropReason(loss));
      return true;
    }
    return false;
  }

  /** Records and queues an extra copy of a message. */
  #copy(envelope: MessageEnvelope, deliver: Deliver, cameNs: Nanoseconds): void {
    const { from, type } = envelope.message;
    this.#world.record({ kind: 'arrive', message: messageId(envelope), from, type });
    this.#queue(envelope, deliver, cameNs);
  }

  /**
   * Queues a copy of a message. `cameNs` is when it was sent, so time already spent in transit counts towards
   * its delay.
   */
  #queue(envelope: MessageEnvelope, deliver: Deliver, cameNs: Nanoseconds): void {
    const nowNs = this.#world.nowNs();
    let leavesNs = cameNs;
    let inOrder = false;
    const slowed: DelayedMessage = { envelope, deliver, isOut: false };
    for (const lane of this.#draining) {
      if (!appliesTo(lane, envelope)) continue;
      leavesNs = lane.leave(leavesNs, envelope.bytes);
      inOrder = true;
    }
    for (const [id, lane] of this.#lanes) {
      if (!appliesTo(lane, envelope)) continue;
      leavesNs = lane.leave(leavesNs, envelope.bytes);
      inOrder = true;
      this.#enqueue(this.#slowed.get(id), slowed);
    }
    for (const { fault } of this.#reorders)
      if (appliesTo(fault, envelope) && this.#chance('reorder', fault.share)) leavesNs += fault.byMs * 1e6;
    if (leavesNs <= nowNs && !(inOrder && this.#inFlight > 0)) {
      slowed.isOut = true;
      this.#pass(envelope, deliver);
      return;
    }
    this.#inFlight++;
    this.#world.at(leavesNs, () => this.#leaveLane(slowed));
  }

  /**
   * Adds a message to a rate-limit queue, and occasionally prunes the messages that were already released.
   */
  #enqueue(line: DelayedMessage[] | undefined, slowed: DelayedMessage): void {
    if (line === undefined) return;
    if (line.length >= LINE_LENGTH && line[0]?.isOut === true) {
      const first = line.findIndex(({ isOut }) => !isOut);
      line.splice(0, first === -1 ? line.length : first);
    }
    line.push(slowed);
  }

  #leaveLane(slowed: DelayedMessage): void {
    if (slowed.isOut) return;
    slowed.isOut = true;
    this.#inFlight--;
    this.#pass(slowed.envelope, slowed.deliver);
  }

  #pass(envelope: MessageEnvelope, deliver: Deliver): void {
    const [partition] = this.#partitions;
    if (partition !== undefined) {
      this.#drop(envelope, formatDropReason(partition));
      return;
    }
    for (const { id, fault } of this.#clogs) {
      if (!appliesTo(fault, envelope)) continue;
      const waiting = this.#clogged.get(id);
      if (waiting === undefined) this.#clogged.set(id, [{ envelope, deliver }]);
      else waiting.push({ envelope, deliver });
      return;
    }
    for (const { id, fault } of this.#holds) {
      if (!appliesTo(fault, envelope)) continue;
      this.#hold(envelope, deliver, id);
      return;
    }
    deliver(envelope);
  }

  #hold(envelope: MessageEnvelope, deliver: Deliver, fault: FaultId): void {
    const { from, type, term } = envelope.message;
    const id = messageId(envelope);
    // Read the clock once: Step orders the messages by `sinceNs`, and the window by the time of the event.
    const sinceNs = this.#world.nowNs();
    this.#held.push({ id, fault, envelope, deliver, sinceNs });
    this.#world.record({ kind: 'hold', message: id, from, type, term, fault }, undefined, sinceNs);
  }

  #end(id: FaultId): void {
    const lane = this.#lanes.get(id);
    const slowed = this.#slowed.get(id);
    this.#lanes.delete(id);
    this.#slowed.delete(id);
    if (lane !== undefined && slowed === undefined) this.#draining.push(new DrainingDelayQueue(lane));
    for (const one of slowed ?? []) this.#leaveLane(one);
    const clogged = this.#clogged.get(id) ?? [];
    this.#clogged.delete(id);
    for (const { envelope, deliver } of clogged) this.#pass(envelope, deliver);
    const [partition] = this.#partitions;
    for (const held of this.#held.filter(({ fault }) => fault === id))
      if (partition === undefined) this.release(held, 'deliver', undefined);
      else this.release(held, 'drop', undefined, formatDropReason(partition));
  }

  /**
   * Updates the queues that implement rate limits and delays. A message passes the rate limit first, because
   * that is the link's bottleneck, and then the delay.
   */
  #openLanes(): void {
    const nowNs = this.#world.nowNs();
    this.#draining = this.#draining.filter(({ lastNs }) => lastNs > nowNs);
    for (const { id, fault } of this.#of('rate'))
      if (!this.#lanes.has(id)) {
        this.#lanes.set(id, new RateLimitQueue(fault));
        this.#slowed.set(id, []);
      }
    const delays = this.#of('delay').map(({ id, fault }) => {
      const lane = this.#lanes.get(id) ?? new DelayQueue(fault, this.#stream('delay'));
      this.#lanes.delete(id);
      return [id, lane] as const;
    });
    for (const [id, lane] of delays) this.#lanes.set(id, lane);
  }

  #of<T extends MessageFault['type']>(type: T): readonly Acting<T>[] {
    // Return a shared empty list if no fault has this type. That is the common case, and it avoids an
    // allocation.
    if (!this.#faults.some(({ fault }) => fault.type === type)) return NONE;
    return this.#faults.filter((acting): acting is Acting<T> => acting.fault.type === type);
  }

  #drop(envelope: MessageEnvelope, reason: string): void {
    const id = messageId(envelope);
    this.#world.record({ kind: 'drop', message: id, reason }, id);
  }

  #chance(type: MessageFault['type'], share: number): boolean {
    return this.#stream(type)() < share;
  }

  /**
   * Returns the random number generator for a fault type. Each type has a separate generator, so that one
   * fault does not affect another's random choices.
   */
  #stream(type: MessageFault['type']): () => number {
    let stream = this.#streams.get(type);
    if (stream === undefined) {
      stream = this.#world.random(`${type} ${this.#link}`);
      this.#streams.set(type, stream);
    }
    return stream;
  }
}

function appliesTo(
  { messages }: { readonly messages?: readonly string[] | undefined },
  { message }: MessageEnvelope,
): boolean {
  return messages === undefined || messages.includes(message.type);
}

function copies(fault: FaultOf<'replay' | 'duplicate'>, envelope: MessageEnvelope): boolean {
  return (
    appliesTo(fault, envelope) && (fault.messages !== undefined || envelope.isCopiedOnlyIfNamed !== true)
  );
}

/** Returns the reason to record for a message that this fault drops. */
export function formatDropReason({
  id,
  fault,
}: {
  readonly id: string;
  readonly fault: { readonly type: string };
}): string {
  return `${fault.type} (${id})`;
}

function messageId({ incarnation, seq, message }: MessageEnvelope): MessageId {
  return `${message.from}/${incarnation}/${seq}`;
}
