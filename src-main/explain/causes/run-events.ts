/** Loads the events of a whole run that both its incidents and their causes are found in. */
import type { EventId, EventKind, TraceEvent } from '../../trace/model/events.ts';
import type { EventFilter, QueryResult } from '../../trace/model/queries/queries.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import type { EventDetail } from '../../trace/model/queries/rows.ts';
import { getWarningInterval, type ServerWarning } from '../../trace/model/server-warnings.ts';
import type { TimeInterval } from '../../trace/model/time-intervals.ts';

export type LoadedEvent = Pick<EventDetail, 'id' | 'event'>;

export interface RunEvents {
  /** Each burst of warnings, with the interval that it covers. */
  readonly warnings: readonly (ServerWarning & TimeInterval & { readonly id: EventId })[];
  readonly exits: readonly Extract<TraceEvent, { kind: 'process-exited' }>[];
}

const PAGE_ROWS = 5_000;
const loaded = new WeakMap<object, Promise<RunEvents>>();

/** @param run The events are loaded only once for each such object. */
export function loadRunEvents(ask: TraceQueryFunction, run: object): Promise<RunEvents> {
  const events = loaded.get(run) ?? loadWarningsAndExits(ask);
  loaded.set(run, events);
  return events;
}

/** The results of `loadSharedEvents` for each run, by the parameters of their query. */
const shared = new WeakMap<object, Map<string, Promise<QueryResult<'events'>>>>();

/** Makes a query that all incidents of a run share. It is sent only once for each `run` object. */
export function loadSharedEvents(
  ask: TraceQueryFunction,
  run: object,
  filter: EventFilter,
  limit: number,
): Promise<QueryResult<'events'>> {
  const results = shared.get(run) ?? new Map<string, Promise<QueryResult<'events'>>>();
  const key = JSON.stringify([filter, limit]);
  const result =
    results.get(key) ?? ask('events', { fromNs: 0, toNs: Number.MAX_SAFE_INTEGER, limit, filter });
  shared.set(run, results.set(key, result));
  return result;
}

/** Returns all events of some kinds in order, or undefined if they do not fit in one page. */
export async function loadIfFew(
  ask: TraceQueryFunction,
  run: object,
  kinds: EventKind[],
): Promise<readonly LoadedEvent[] | undefined> {
  if ((await loadSharedEvents(ask, run, { kinds }, 1)).total > PAGE_ROWS) return undefined;
  const { events, total } = await loadSharedEvents(ask, run, { kinds }, PAGE_ROWS);
  // A live run may have grown between the two queries.
  return total > PAGE_ROWS ? undefined : events;
}

async function loadWarningsAndExits(ask: TraceQueryFunction): Promise<RunEvents> {
  const events = await loadInPages(ask, ['complaint', 'process-exited']);
  return {
    warnings: events.flatMap(({ id, event }) =>
      event.kind === 'complaint' ? { ...event, ...getWarningInterval(event), id } : [],
    ),
    exits: events.flatMap(({ event }) => (event.kind === 'process-exited' ? event : [])),
  };
}

/** Returns the events from the start of the run, in order. It may exceed `limit` by less than a page. */
export async function loadInPages(
  ask: TraceQueryFunction,
  kinds: EventKind[],
  { limit = Infinity, toNs = Number.MAX_SAFE_INTEGER }: { limit?: number; toNs?: number | undefined } = {},
): Promise<LoadedEvent[]> {
  const found = new Map<EventId, LoadedEvent>();
  for (let fromNs = 0, isFull = true; isFull && found.size < limit;) {
    const { events } = await ask('events', { fromNs, toNs, limit: PAGE_ROWS, filter: { kinds } });
    for (const { id, event } of events) found.set(id, { id, event });
    isFull = events.length === PAGE_ROWS;
    fromNs = Math.max(events.at(-1)?.event.atNs ?? 0, fromNs + 1);
  }
  return [...found.values()];
}
