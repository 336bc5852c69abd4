import { formatEventId, type EventKind, type TraceEvent } from '../events.ts';
import type { TraceQueryFunction } from './query-function.ts';

const EVENTS_AT_ONCE = 5_000;

/** Loads all events of some kinds, in time order. */
export async function loadEventsOfKinds(
  ask: TraceQueryFunction,
  kinds: readonly EventKind[],
): Promise<TraceEvent[]> {
  const found = new Map<string, TraceEvent>();
  for (let fromNs = 0; ;) {
    const { events } = await ask('events', {
      fromNs,
      toNs: Number.MAX_SAFE_INTEGER,
      limit: EVENTS_AT_ONCE,
      filter: { kinds: [...kinds] },
    });
    const before = found.size;
    for (const { event } of events) found.set(formatEventId(event), event);
    const last = events.at(-1)?.event.atNs;
    if (events.length < EVENTS_AT_ONCE || last === undefined || found.size === before) break;
    fromNs = last;
  }
  return [...found.values()];
}
