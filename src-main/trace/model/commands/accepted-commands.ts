/** Reads the commands of a recorded run from its events. */
import type { EventOf, TraceEvent } from '../events.ts';

/** Returns the user's commands, except those that were rejected. */
export function listAcceptedCommands(events: readonly TraceEvent[]): EventOf<'operator'>[] {
  const asked: EventOf<'operator'>[] = [];
  for (const event of events) {
    if (event.kind !== 'operator' || event.source !== 'lab') continue;
    if (event.refused === undefined) {
      asked.push(event);
      continue;
    }
    // A rejected command is recorded twice: when it is issued and when it is rejected.
    const text = JSON.stringify(event.command);
    const at = asked.findLastIndex(({ command }) => JSON.stringify(command) === text);
    if (at >= 0) asked.splice(at, 1);
  }
  return asked;
}

/**
 * Sorts role changes first among events with the same timestamp. In virtual time, a command that waited for a
 * leader has the same timestamp as the election, and the trace, which breaks ties by source name, could list
 * the command first.
 */
export function sortRoleChangesFirst(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const rank = ({ kind }: TraceEvent): number => (kind === 'role' ? 0 : 1);
  return events.toSorted((a, b) => a.atNs - b.atNs || rank(a) - rank(b));
}
