/** Lets a schedule's actions and client calls wait for an event, so that they hit a node at a particular step. */
import type { NodeId } from '../../consensus/replica.ts';
import type { EventHeader, EventPayload, Nanoseconds } from '../../trace/model/events.ts';
import type { Trigger, TriggerEvent } from '../schedule/schedule.ts';
import type { VirtualTimeline } from './timeline.ts';

interface Waiter {
  readonly afterNs: Nanoseconds;
  readonly untilNs: Nanoseconds;
  readonly task: (node: NodeId) => void;
}

export class Triggers {
  readonly #timeline: VirtualTimeline;
  readonly #waiters = new Map<TriggerEvent, Waiter[]>();
  /** The nodes that believe that they lead, in the order of their elections. */
  readonly #leaders = new Set<NodeId>();

  constructor(timeline: VirtualTimeline) {
    this.#timeline = timeline;
  }

  /** Runs `task` once, after the trigger's event and delay. It receives the node on which the event happened. */
  wait({ event, withinNs = Infinity, afterNs }: Trigger, task: Waiter['task']): void {
    const waiters = this.#waiters.get(event) ?? [];
    waiters.push({ afterNs, untilNs: this.#timeline.nowNs + withinNs, task });
    this.#waiters.set(event, waiters);
  }

  feed(event: EventPayload, { source }: EventHeader): void {
    const leaders = this.#leaders;
    if (event.kind === 'role' && event.to === 'leader') leaders.add(source);
    else if (event.kind === 'role') leaders.delete(source);
    else if (event.kind === 'process-exited') leaders.delete(event.node);
    if (this.#waiters.size === 0) return;
    const name = nameEvent(event, source);
    this.#fire(name, source);
    if (leaders.size < 2) return;
    const [oldest = source] = leaders;
    if (name === 'elected') this.#fire('replaced', oldest);
    else if (event.kind === 'complete' && event.index !== undefined && event.node !== oldest)
      this.#fire('outdated', oldest);
  }

  #fire(event: TriggerEvent | undefined, node: NodeId): void {
    const waiters = event && this.#waiters.get(event);
    if (event === undefined || waiters === undefined) return;
    this.#waiters.delete(event);
    for (const { afterNs, untilNs, task } of waiters)
      if (this.#timeline.nowNs < untilNs) this.#timeline.after(afterNs, () => task(node));
  }
}

/** Basic Paxos has no roles, so the stages of a ballot stand for a candidacy and its success. */
function nameEvent(event: EventPayload, node: NodeId): TriggerEvent | undefined {
  switch (event.kind) {
    case 'role':
      if (event.to === 'leader') return 'elected';
      if (event.from === 'leader') return 'deposed';
      return event.to === 'candidate' ? 'candidacy' : undefined;
    case 'ballot':
      return event.stage === 'proposed' ? 'elected' : event.stage === 'begun' ? 'candidacy' : undefined;
    case 'vote':
      return event.candidate === node || event.reasonCode === 'no-prepare' ? undefined : 'vote';
    case 'append':
    case 'accept':
      return event.entries === undefined ? 'store' : 'proposal';
    case 'commit':
    case 'term':
    case 'truncate':
    case 'configuration':
    case 'snapshot':
    case 'reads':
      return event.kind;
    default:
      return undefined;
  }
}
