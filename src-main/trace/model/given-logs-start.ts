/**
 * A run with given logs begins with a history that builds them. Its results start where that history ends, and only
 * the safety checks cover all of it.
 */
import type { Term } from '../../consensus/replica.ts';
import { parseRecordedCommand } from './commands/parse-recorded-command.ts';
import type { Nanoseconds, TraceEvent } from './events.ts';

export interface GivenLogsStart {
  /** The term of each entry, for each node from n1. */
  readonly logs: readonly (readonly Term[])[];
  /** Null until the history has ended. */
  readonly builtNs: Nanoseconds | null;
}

/** Returns whether an event marks the start or the end of the history, or undefined if it marks neither. */
export function getHistoryBoundary(event: TraceEvent): 'start' | 'end' | undefined {
  const kind = event.kind === 'operator' ? parseRecordedCommand(event.command)?.kind : undefined;
  return kind === 'build-logs' ? 'start' : kind === 'logs-built' ? 'end' : undefined;
}

/** Returns the time from which faults and elections are results of the run. It is Infinity until the history has ended. */
export function getResultsStartNs(start: GivenLogsStart | undefined): Nanoseconds {
  return start === undefined ? -Infinity : (start.builtNs ?? Infinity);
}

/** Leaves out the faults of the history. The first step can have the same time as its end. */
export function omitHistoryFaults<Fault extends { readonly fromNs: Nanoseconds }>(
  faults: readonly Fault[],
  start: GivenLogsStart | undefined,
): Fault[] {
  return faults.filter(({ fromNs }) => fromNs >= getResultsStartNs(start));
}
