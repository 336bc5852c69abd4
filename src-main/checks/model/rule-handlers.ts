/** The event handlers of rules and of the state trackers that rules share. */
import type { EventHeader, EventKind, EventPayload, EventProvenance } from '../../trace/model/events.ts';

export type PayloadOf<K extends EventKind> = Extract<EventPayload, { readonly kind: K }> & EventProvenance;

/**
 * Event handlers by event kind. The payload and the header are separate arguments because, in a simulation,
 * merging them would take longer than most rules do.
 */
export type RuleHandlers = { readonly [K in EventKind]?: (event: PayloadOf<K>, at: EventHeader) => void };

export type Handler = (event: EventPayload, at: EventHeader) => void;

/** Groups the handlers by event kind. */
export function groupHandlers(all: readonly RuleHandlers[]): Map<EventKind, Handler[]> {
  const table = new Map<EventKind, Handler[]>();
  for (const on of all) {
    for (const kind of Object.keys(on) as EventKind[]) {
      // The cast is safe because each handler only receives events of its own kind.
      const handler = on[kind] as Handler | undefined;
      if (handler === undefined) continue;
      const handlers = table.get(kind);
      if (handlers === undefined) table.set(kind, [handler]);
      else handlers.push(handler);
    }
  }
  return table;
}
