/** The first event that should not have been in a run with a planted bug, and whether somebody pointed at it. */
import { eventId, type EventId, type Nanoseconds, type TraceEvent } from '../trace/model/events.ts';
import { releasedReasonFacts } from '../trace/model/released-reasons.ts';
import type { EventPattern } from './culprit-form.ts';
import type { Exercise } from './exercise.ts';
import { releasedSentence } from './released-sentences.ts';

interface Found {
  readonly event: EventId;
  readonly atNs: Nanoseconds;
  /** What its node did then is one thing, of which every event is as right. */
  readonly of: EventId;
}

/** `reworded`: the event matches a phrase except for the wording of its reason. */
type Match = 'exact' | 'reworded' | undefined;

export class Culprit {
  /** One search per bug: the trace says which bug was drawn only after its events. */
  readonly #searches: { readonly wanted: EventPattern | string; exact?: Found; reworded?: Found }[];

  constructor({ bugs = [] }: Pick<Exercise, 'bugs'>) {
    this.#searches = bugs.map(({ culprit }) => ({ wanted: culprit }));
  }

  take(event: TraceEvent): void {
    for (const search of this.#searches) {
      if (search.exact !== undefined) continue;
      const { wanted } = search;
      const match = typeof wanted === 'string' ? matchPhrase(wanted, event) : matchPattern(wanted, event);
      if (match !== undefined) search[match] ??= foundIn(event);
    }
  }

  /** @param drawn which bug it is, from 1 on */
  of(drawn: number): Found | undefined {
    const search = this.#searches[drawn - 1];
    return search?.exact ?? search?.reworded;
  }
}

function matchPattern({ node, event: kind, where = {} }: EventPattern, event: TraceEvent): Match {
  if (event.source !== node || event.kind !== kind) return undefined;
  return Object.entries(where).every(([name, value]) => Reflect.get(event, name) === value)
    ? 'exact'
    : undefined;
}

function matchPhrase(phrase: string, event: TraceEvent): Match {
  const { head, tail } = releasedSentence(event);
  if (`${head}${tail ?? ''}`.startsWith(phrase)) return 'exact';
  if (tail === undefined || !phrase.startsWith(head)) return undefined;
  // The phrase quotes a reason. If that reason has a code, the event must have the same one.
  const code = releasedReasonFacts(event.kind, event.source, phrase.slice(head.length))?.reasonCode;
  return code === undefined || code === Reflect.get(event, 'reasonCode') ? 'reworded' : undefined;
}

function foundIn(event: TraceEvent): Found {
  return { event: eventId(event), atNs: event.atNs, of: stimulusOf(event) };
}

/** What made its node act, as far as this node knows: the message that it took in, a timer, somebody who asked. */
export function stimulusOf(event: TraceEvent): EventId {
  const own = `${event.source}/${event.incarnation}/`;
  return event.cause?.startsWith(own) === true ? event.cause : eventId(event);
}
