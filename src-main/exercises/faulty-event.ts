/**
 * Finds the first event that breaks a rule in a run with a planted bug, so that a student's submission can be
 * checked.
 */
import { formatEventId, type EventId, type Nanoseconds, type TraceEvent } from '../trace/model/events.ts';
import { formatTimestamp } from '../text/time-format.ts';
import { toEventPattern } from './earlier-copies.ts';
import type { EventPattern } from './faulty-event-schema.ts';
import type { Exercise } from './exercise-fields.ts';

interface Found {
  readonly event: EventId;
  readonly atNs: Nanoseconds;
  /**
   * The event that the node was handling when it misbehaved, such as a message delivery. The student may also
   * submit any other event that this event triggered.
   */
  readonly of: EventId;
}

export class FirstRuleBreakingEventFinder {
  /**
   * One search for each of the exercise's planted bugs. All searches run at once, because the faulty event
   * occurs during setup, before the trace records which bug was selected.
   */
  readonly #searches: { readonly wanted: EventPattern | undefined; found?: Found }[];

  constructor({ bugs = [] }: Pick<Exercise, 'bugs'>) {
    this.#searches = bugs.map(({ culprit }) => ({ wanted: toEventPattern(culprit) }));
  }

  take(event: TraceEvent): void {
    for (const search of this.#searches)
      if (search.wanted !== undefined && matchesPattern(search.wanted, event))
        search.found ??= foundIn(event);
  }

  /**
   * Returns the first incorrect event caused by a bug, or undefined if it has not occurred yet.
   *
   * @param drawn The bug's position in the exercise's list, starting at 1.
   */
  of(drawn: number): Found | undefined {
    return this.#searches[drawn - 1]?.found;
  }
}

/** The number of wrong picks after which the feedback gives the time of the faulty event. */
const PICKS_BEFORE_TIME = 3;

/**
 * Explains where the faulty event is, seen from an event that the student picked by mistake. The finding's
 * events and their causes do not always include it, so the clue names its node and the direction in time.
 *
 * @param picks The number of events that the student has submitted, including this one.
 */
export function describeWrongPick(picked: string, culprit: Found, picks: number): string {
  const [node, incarnation, seq] = culprit.event.split('/');
  const [pickedNode, pickedIncarnation, pickedSeq] = picked.split('/');
  const order = Number(incarnation) - Number(pickedIncarnation) || Number(seq) - Number(pickedSeq);
  const clue =
    node === pickedNode
      ? `${node} is the right node, but it first broke a rule ${order < 0 ? 'earlier' : 'later'}.`
      : `The first rule was broken elsewhere. Look at what ${node} did.`;
  const time = picks < PICKS_BEFORE_TIME ? '' : ` Look at ${formatTimestamp(culprit.atNs, 3)}.`;
  return `Not this event. ${clue}${time}`;
}

function matchesPattern({ node, event: kind, where = {} }: EventPattern, event: TraceEvent): boolean {
  if (event.source !== node || event.kind !== kind) return false;
  return Object.entries(where).every(([name, value]) => Reflect.get(event, name) === value);
}

function foundIn(event: TraceEvent): Found {
  return { event: formatEventId(event), atNs: event.atNs, of: getTriggeringEventId(event) };
}

/**
 * Returns the id of the event in the same process that triggered the given event, such as a message delivery,
 * a timer or a command. Returns the given event's id if there is no such trigger.
 */
export function getTriggeringEventId(event: TraceEvent): EventId {
  const own = `${event.source}/${event.incarnation}/`;
  return event.cause?.startsWith(own) === true ? event.cause : formatEventId(event);
}
