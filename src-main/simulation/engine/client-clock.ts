import type { Milliseconds } from '../../consensus/replica.ts';
import type { ClientClock } from '../../node/client/ports.ts';
import type { VirtualTimeline } from './timeline.ts';

/** The clients' view of virtual time. Faults on the nodes' clocks do not affect it. */
export class VirtualClientClock implements ClientClock {
  readonly #timeline: VirtualTimeline;

  constructor(timeline: VirtualTimeline) {
    this.#timeline = timeline;
  }

  now(): Milliseconds {
    return this.#timeline.nowNs / 1e6;
  }

  after(ms: Milliseconds, task: () => void): void {
    this.#timeline.after(ms * 1e6, task);
  }

  soon(task: () => void): void {
    this.#timeline.after(0, task);
  }
}
