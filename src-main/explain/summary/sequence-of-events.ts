/** Puts the sentences about the events of an incident in time order. */
import type { Incident } from '../../formats/model/incidents.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';

export interface TimedSentence {
  /** When the event happened. Infinity for a sentence about the end of the run. */
  readonly atNs: Nanoseconds;
  readonly text: string;
}

/**
 * Returns the two parts of one sequence: `cause` ends with the last thing that went wrong, and `recovery` has the
 * rest. Sentences with the same time keep their order.
 */
export function toSequenceOfEvents(
  setbacks: readonly TimedSentence[],
  recoveries: readonly TimedSentence[],
): Pick<Incident, 'cause' | 'recovery'> {
  const all = [...setbacks, ...recoveries].sort((a, b) => a.atNs - b.atNs || 0);
  const length = all.findLastIndex((sentence) => setbacks.includes(sentence)) + 1;
  // Faults of one kind, or of the same logged second, can have the same sentence.
  const join = (part: readonly TimedSentence[]): string =>
    [...new Set(part.map(({ text }) => text))].join(' ');
  return { cause: join(all.slice(0, length)), recovery: join(all.slice(length)) };
}
