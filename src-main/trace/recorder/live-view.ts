/**
 * Tracks what the live UI shows in addition to the cluster state: message rates, traffic, notable events and
 * operations.
 */
import type { Nanoseconds, TraceEvent } from '../model/events.ts';
import { formatEventId } from '../model/events.ts';
import { createEventDescriber } from '../wording/describe.ts';
import { summarizeOperations } from '../model/queries/latency.ts';
import { NOTABLE_EVENT_KINDS, isNotable } from '../model/notable.ts';
import type { LiveSnapshot } from '../model/state/live-snapshot.ts';
import type { OperationBucket } from '../model/queries/timeline-rows.ts';
import type { EventDetail } from '../model/queries/rows.ts';
import { LiveTraffic } from '../model/state/live-traffic.ts';
import { WaitCounter } from '../model/state/wait-counter.ts';
import { convertToMessageRow } from './tracked-message.ts';
import type { TrackedMessage } from './tracked-message.ts';
import type { RecordingListener } from './recording.ts';

const RATE_SLOT_NS = 100_000_000;
const RATE_SLOTS = 10;
const NOTABLE_MAX = 50;
/**
 * The list of notable events keeps only a few of each of these kinds, so that a long livelock or a busy outside
 * client does not push all other events out of it.
 */
const FREQUENT_KINDS: readonly string[] = ['ballot', 'outside-request'];
const FREQUENT_MAX = 10;
const BUCKET_NS = 250_000_000;
const BUCKETS = 120;
const LATENESS_NS = 5_000_000_000;
const LATENESS_MAX = 5_000;

interface Bucket {
  invoked: number;
  failed: number;
  unknown: number;
  latenciesNs: number[];
  /**
   * The cached summary of the bucket. It is recomputed only when the bucket changes, because sorting 30 s of
   * latencies for every UI update would take CPU time from the cluster.
   */
  summary: OperationBucket | undefined;
}

export class LiveActivityTracker implements RecordingListener {
  readonly #describe: (event: TraceEvent) => string;
  /** The number of messages delivered on each directed link, per 100 ms time bucket. */
  readonly #links = new Map<string, { from: string; to: string; slots: Map<number, number> }>();
  readonly #traffic = new LiveTraffic();
  #notable: EventDetail[] = [];
  readonly #waits = new WaitCounter();
  readonly #buckets = new Map<number, Bucket>();
  readonly #dueNs = new Map<string, Nanoseconds>();
  #lateness: { atNs: Nanoseconds; lateNs: Nanoseconds }[] = [];

  /**
   * Creates an empty view.
   *
   * @param protocol The consensus protocol, which determines the wording of event descriptions.
   */
  constructor(protocol: string) {
    this.#describe = createEventDescriber(protocol);
  }

  event(event: TraceEvent): void {
    this.#waits.feed(event);
    switch (event.kind) {
      case 'deliver':
        this.#delivered(event.from, event.source, event.atNs);
        return;
      case 'invoke':
        this.#bucket(event.atNs).invoked++;
        this.#dueNs.set(event.operation, event.atNs - (event.waitedNs ?? 0));
        this.#traffic.operationEvent(event);
        return;
      case 'request':
        this.#traffic.operationEvent(event);
        return;
      case 'complete':
        this.#completed(event);
        this.#traffic.operationEvent(event);
        return;
      case 'timer-fired':
        this.#fired(event.atNs, event.lateNs);
        return;
      default:
        if (NOTABLE_EVENT_KINDS.has(event.kind)) this.#note(event);
    }
  }

  message(copy: TrackedMessage): void {
    this.#traffic.message(() => convertToMessageRow(copy));
  }

  /**
   * Returns the current data for the UI, and drops data that has become too old.
   *
   * @param reachedNs The time up to which the processes' event files have been read. Rates are computed at
   *   this time rather than at `atNs` (the latest event), which stops advancing while no node is running.
   *   Otherwise the rates would never fall to zero.
   */
  snapshot(
    atNs: Nanoseconds,
    reachedNs: Nanoseconds,
  ): Pick<LiveSnapshot, 'links' | 'traffic' | 'notable' | 'waits' | 'operations' | 'timerLatenessMsMax'> {
    const nowNs = Math.max(atNs, reachedNs);
    this.#lateness = this.#lateness.filter((one) => one.atNs > atNs - LATENESS_NS);
    let latestNs: Nanoseconds | null = null;
    for (const { lateNs } of this.#lateness) latestNs = Math.max(latestNs ?? 0, lateNs);
    return {
      links: this.#rates(nowNs),
      traffic: this.#traffic.snapshot(atNs),
      notable: [...this.#notable],
      waits: this.#waits.waits,
      operations: this.#operationBuckets(nowNs),
      timerLatenessMsMax: latestNs === null ? null : latestNs / 1e6,
    };
  }

  #delivered(from: string, to: string, atNs: Nanoseconds): void {
    const key = `${from} ${to}`;
    let link = this.#links.get(key);
    if (link === undefined) {
      link = { from, to, slots: new Map() };
      this.#links.set(key, link);
    }
    const slot = Math.floor(atNs / RATE_SLOT_NS);
    link.slots.set(slot, (link.slots.get(slot) ?? 0) + 1);
    if (link.slots.size > 4 * RATE_SLOTS) forgetBelow(link.slots, slot - RATE_SLOTS);
  }

  #fired(atNs: Nanoseconds, lateNs: Nanoseconds): void {
    this.#lateness.push({ atNs, lateNs });
    if (this.#lateness.length > LATENESS_MAX)
      this.#lateness = this.#lateness.filter((one) => one.atNs > atNs - LATENESS_NS);
  }

  /**
   * Computes message rates from the time buckets that have already ended. Including the current, partly
   * filled bucket would understate the rates by up to 10%.
   */
  #rates(nowNs: Nanoseconds): LiveSnapshot['links'] {
    const filling = Math.floor(nowNs / RATE_SLOT_NS);
    const rates: LiveSnapshot['links'] = [];
    for (const { from, to, slots } of this.#links.values()) {
      forgetBelow(slots, filling - RATE_SLOTS);
      let perSecond = 0;
      for (const [slot, count] of slots) if (slot < filling) perSecond += count;
      rates.push({ from, to, perSecond });
    }
    return rates;
  }

  #completed(event: Extract<TraceEvent, { kind: 'complete' }>): void {
    const bucket = this.#bucket(event.atNs);
    const dueNs = this.#dueNs.get(event.operation);
    this.#dueNs.delete(event.operation);
    if (event.outcome === 'fail') bucket.failed++;
    else if (event.outcome === 'unknown') bucket.unknown++;
    else bucket.latenciesNs.push(event.atNs - (dueNs ?? event.atNs));
  }

  /** Returns the bucket for a timestamp, and invalidates its cached summary. */
  #bucket(atNs: Nanoseconds): Bucket {
    const slot = Math.floor(atNs / BUCKET_NS);
    let bucket = this.#buckets.get(slot);
    if (bucket === undefined) {
      bucket = { invoked: 0, failed: 0, unknown: 0, latenciesNs: [], summary: undefined };
      this.#buckets.set(slot, bucket);
      if (this.#buckets.size > 2 * BUCKETS) forgetBelow(this.#buckets, slot - BUCKETS);
    }
    bucket.summary = undefined;
    return bucket;
  }

  #operationBuckets(atNs: Nanoseconds): OperationBucket[] {
    const newest = Math.floor(atNs / BUCKET_NS);
    const oldest = Math.max(0, newest - BUCKETS + 1);
    forgetBelow(this.#buckets, oldest);
    const buckets: OperationBucket[] = [];
    for (let slot = oldest; slot <= newest; slot++) {
      const bucket = this.#buckets.get(slot) ?? this.#bucket(slot * BUCKET_NS);
      const { invoked, failed, unknown, latenciesNs } = bucket;
      const span = { fromNs: slot * BUCKET_NS, toNs: (slot + 1) * BUCKET_NS };
      buckets.push((bucket.summary ??= summarizeOperations(span, { invoked, failed, unknown }, latenciesNs)));
    }
    return buckets;
  }

  #note(event: TraceEvent): void {
    if (!isNotable(event)) return;
    // The start of a fault can be an echo, and its end still needs its name.
    const text = this.#describe(event);
    if (isEcho(event, this.#notable)) return;
    this.#notable.push({ id: formatEventId(event), event, text });
    const same = FREQUENT_KINDS.includes(event.kind)
      ? this.#notable.filter((one) => one.event.kind === event.kind)
      : [];
    if (same.length > FREQUENT_MAX) this.#notable = this.#notable.filter((one) => one !== same[0]);
    if (this.#notable.length > NOTABLE_MAX) this.#notable.shift();
  }
}

/** True if another node has already reported the same configuration event. */
function isEcho(event: TraceEvent, earlier: readonly EventDetail[]): boolean {
  if (event.kind !== 'configuration') return false;
  return earlier.some(
    ({ event: known }) =>
      known.kind === 'configuration' && known.stage === event.stage && known.index === event.index,
  );
}

function forgetBelow(slots: Map<number, unknown>, oldest: number): void {
  for (const slot of slots.keys()) if (slot < oldest) slots.delete(slot);
}
