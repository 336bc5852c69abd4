import type { Message, NodeId, Term } from '../../consensus/replica.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import type { LinkQuality } from '../schedule/schedule.ts';
import type { RandomStream, RandomStreams } from './streams.ts';
import type { SimulationTask, VirtualTimeline } from './timeline.ts';
import { getClientLatencyMs, getNodeLatencyMs, type Zones } from '../../trace/model/zones.ts';

const STRAGGLER_TIMES = 10;

/** A directed link. It decides how long each message takes and whether it arrives. */
export class SimulatedLink {
  /** The one-way latency between the zones at the link's ends. Unless it is 0, it replaces the usual delay. */
  readonly zoneLatencyNs: Nanoseconds;
  readonly #timeline: VirtualTimeline;
  readonly #random: RandomStream;
  readonly #quality: LinkQuality;
  readonly #termsByType = new Map<string, Term>();
  #calm = false;
  /** The time at which the connection was last reset. The reason for the reset is stored in `#brokenBy`. */
  #brokenNs: Nanoseconds = -1;
  #brokenBy = '';
  /**
   * The latest scheduled arrival time. Later messages never arrive before it, which keeps the link FIFO. Only
   * stragglers (messages picked at random for a long delay) arrive out of order.
   */
  #lastNs: Nanoseconds = 0;

  constructor(timeline: VirtualTimeline, random: RandomStream, usual: LinkQuality, zoneLatencyNs = 0) {
    this.zoneLatencyNs = zoneLatencyNs;
    this.#timeline = timeline;
    this.#random = random;
    this.#quality =
      zoneLatencyNs === 0 ? usual : { ...usual, delayNs: { min: zoneLatencyNs, max: zoneLatencyNs } };
  }

  /**
   * The time by which all messages in flight will have arrived, except those picked at random for a long
   * delay.
   */
  get lastNs(): Nanoseconds {
    return this.#lastNs;
  }

  /** Drops all messages in flight. */
  reset(reason: string): void {
    this.#brokenNs = this.#timeline.nowNs;
    this.#brokenBy = reason;
  }

  /** Returns the reason if a message sent at `sentNs` was lost in a reset, and otherwise undefined. */
  lostWith(sentNs: Nanoseconds): string | undefined {
    return sentNs <= this.#brokenNs ? this.#brokenBy : undefined;
  }

  /** Turns off random message loss, duplication and long delays. */
  calm(): void {
    this.#calm = true;
  }

  /**
   * Schedules `arrive` for the message's arrival, or twice if it is duplicated. Returns the reason if the
   * message is dropped.
   */
  carry(arrive: SimulationTask): string | undefined {
    const random = this.#random;
    const { delayNs, loss, duplicate, straggle } = this.#quality;
    if (loss > 0 && !this.#calm && random() < loss) return 'lost in transit';
    let delay = delayNs.min + random() * (delayNs.max - delayNs.min);
    if (straggle > 0 && !this.#calm && random() < straggle) {
      delay = this.#drawLateDelay(delay);
      this.#timeline.after(delay, arrive);
    } else {
      this.#lastNs = Math.max(this.#lastNs, Math.round(this.#timeline.nowNs + delay));
      this.#timeline.at(this.#lastNs, arrive);
    }
    if (duplicate > 0 && !this.#calm && random() < duplicate)
      this.#timeline.after(this.#drawLateDelay(delay), arrive);
    return undefined;
  }

  /** Schedules the late copies of a message, if it is the first of its type and term on this link. */
  echo({ type, term }: Message, arrive: SimulationTask): void {
    const { echoes = 0, delayNs } = this.#quality;
    if (echoes === 0 || this.#calm || this.#termsByType.get(type) === term) return;
    this.#termsByType.set(type, term);
    for (let copy = 0; copy < echoes; copy++) this.#timeline.after(this.#drawLateDelay(delayNs.max), arrive);
  }

  #drawLateDelay(usualNs: Nanoseconds): Nanoseconds {
    const { lateNs } = this.#quality;
    const random = this.#random();
    if (lateNs === undefined) return usualNs * (1 + random * (STRAGGLER_TIMES - 1));
    return usualNs + lateNs.min * (lateNs.max / lateNs.min) ** random;
  }
}

/** All links of a run, each created on first use. */
export class SimulatedLinks {
  readonly #timeline: VirtualTimeline;
  readonly #streams: RandomStreams;
  readonly #between: LinkQuality;
  readonly #ofClients: LinkQuality;
  readonly #zones: Zones | undefined;
  readonly #links = new Map<string, SimulatedLink>();
  #calm = false;

  constructor(
    timeline: VirtualTimeline,
    streams: RandomStreams,
    between: LinkQuality,
    ofClients: LinkQuality,
    zones?: Zones,
  ) {
    this.#timeline = timeline;
    this.#streams = streams;
    this.#between = between;
    this.#ofClients = ofClients;
    this.#zones = zones;
  }

  get nowNs(): Nanoseconds {
    return this.#timeline.nowNs;
  }

  calm(): void {
    this.#calm = true;
    for (const link of this.#links.values()) link.calm();
  }

  between(from: NodeId, to: NodeId): SimulatedLink {
    return this.#link(`${from} ${to}`, this.#between, getNodeLatencyMs(this.#zones, from, to));
  }

  /**
   * Returns the link from a client to a node, or back. Faults do not affect these links.
   *
   * @param node Which of the two ends is the node.
   */
  ofClient(from: string, to: string, node?: NodeId): SimulatedLink {
    const latencyMs = node === undefined ? 0 : getClientLatencyMs(this.#zones, node);
    return this.#link(`client ${from} ${to}`, this.#ofClients, latencyMs);
  }

  #link(name: string, usual: LinkQuality, zoneLatencyMs: number): SimulatedLink {
    let link = this.#links.get(name);
    if (link === undefined) {
      link = new SimulatedLink(
        this.#timeline,
        this.#streams.of(`link ${name}`),
        usual,
        Math.round(zoneLatencyMs * 1e6),
      );
      if (this.#calm) link.calm();
      this.#links.set(name, link);
    }
    return link;
  }
}
