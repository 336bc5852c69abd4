/** Computes vector clocks for the events of a trace (Fidge, Mattern). */
import type { EventId, SourceId, TraceEvent } from '../../trace/model/events.ts';
import { formatEventId } from '../../trace/model/events.ts';

type VectorClock = ReadonlyMap<SourceId, number>;

/**
 * The number of recent events whose vector clocks are kept, in case a later event names one of them as its
 * cause. If the cause is older than that, the causal link is lost.
 */
const CAUSES_MAX = 200_000;

export class VectorClocks {
  readonly #now = new Map<SourceId, Map<SourceId, number>>();
  /** The vector clocks of the events that may cause an event in another process. */
  readonly #causes = new Map<EventId, VectorClock>();

  /** Advances the source's clock and returns it. Events must be passed in order. */
  next(event: TraceEvent): VectorClock {
    const { source, cause } = event;
    let clock = this.#now.get(source);
    if (clock === undefined) this.#now.set(source, (clock = new Map()));
    const before = cause === undefined ? undefined : this.#causes.get(cause);
    if (before !== undefined && !cause?.startsWith(`${source}/`)) {
      for (const [other, time] of before) if (time > (clock.get(other) ?? 0)) clock.set(other, time);
    }
    clock.set(source, (clock.get(source) ?? 0) + 1);
    if (mayCause(event)) this.#remember(formatEventId(event), new Map(clock));
    return clock;
  }

  #remember(id: EventId, clock: VectorClock): void {
    this.#causes.set(id, clock);
    if (this.#causes.size <= CAUSES_MAX) return;
    const oldest = this.#causes.keys().next();
    if (!oldest.done) this.#causes.delete(oldest.value);
  }
}

/** True if an event in another process may name this event as its cause. */
function mayCause({ kind }: TraceEvent): boolean {
  return kind === 'send' || kind === 'invoke' || kind === 'operator' || kind === 'answer';
}
