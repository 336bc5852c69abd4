/** The event handlers of rules and of the state trackers that rules share. */
import type { EventHeader, EventKind, EventPayload, EventProvenance } from '../../trace/model/events.ts';

export type PayloadOf<K extends EventKind> = Extract<EventPayload, { readonly kind: K }> & EventProvenance;

/**
 * Event handlers by event kind. The payload and the header are separate arguments because, in a simulation,
 * merging them would take longer than most rules do.
 */
export type RuleHandlers = { readonly [K in EventKind]?: (event: PayloadOf<K>, at: EventHeader) => void };
