import type { EventOf, UnrecordedChange } from '../events.ts';

/** Returns the event that a node records today for a change that a converted trace lists in `start`. */
export function expandUnrecordedChange(
  { source, incarnation }: EventOf<'node-started'>,
  { kind, atNs, seq, first, last, term }: UnrecordedChange,
): EventOf<'truncate' | 'choose'> {
  // It is sorted between two recorded events.
  const common = { source, incarnation, seq: seq - 0.5, atNs, step: 0, first, last };
  if (kind === 'truncate') return { ...common, kind, reason: '' };
  return { ...common, kind, term, ballot: term, entries: [{ data: '' }] };
}
