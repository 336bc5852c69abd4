/** Says what the timeouts of a changed rule did to a run. */
import { formatMilliseconds, formatDuration } from '../../text/time-format.ts';
import { pluralize } from '../../text/words.ts';
import type { TraceEvent } from '../../trace/model/events.ts';

/** Returns every election timeout that a node recorded, in milliseconds and in ascending order. */
export function listElectionTimeouts(events: readonly TraceEvent[]): number[] {
  return events
    .flatMap((event) => (event.kind === 'timer-armed' && event.timer === 'election' ? event.timeoutMs : []))
    .sort((a, b) => a - b);
}

/** Counts the elections and the leaders after the last crash, or in the whole run. */
export function countElections(events: readonly TraceEvent[]): {
  elections: number;
  leaders: number;
  spanNs: number;
} {
  const fromNs =
    events.findLast((event) => event.kind === 'process-exited' && event.reason === 'killed')?.atNs ?? 0;
  const roles = events.flatMap((event) => (event.kind === 'role' && event.atNs >= fromNs ? event.to : []));
  return {
    elections: roles.filter((role) => role === 'candidate').length,
    leaders: roles.filter((role) => role === 'leader').length,
    spanNs: (events.at(-1)?.atNs ?? fromNs) - fromNs,
  };
}

export function describeElections(events: readonly TraceEvent[]): string {
  const { elections, leaders, spanNs } = countElections(events);
  const timeouts = listElectionTimeouts(events);
  const [least, most] = [timeouts[0] ?? 0, timeouts.at(-1) ?? 0].map((ms) => formatMilliseconds(ms));
  const range = least === most ? `every timeout was ${least}` : `the timeouts were from ${least} to ${most}`;
  return `In ${formatDuration(spanNs)}, ${range}, and ${pluralize(elections, 'election')} produced ${leaders === 0 ? 'no leader' : pluralize(leaders, 'leader')}.`;
}
