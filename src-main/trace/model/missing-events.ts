/** Marks an answer that comes from a trace that lacks the end of its run. */
export interface MissingEventsFlag {
  /**
   * Set if [events are missing](troubleshooting.md#events-are-missing-from-the-end-of-this-trace), because the
   * recording was interrupted or copied.
   */
  readonly isMissingEvents?: true;
}

export const MISSING_EVENTS_NOTE =
  'Events are missing from the end of this trace, because its recording did not finish. To recover them, open the original file on the machine that recorded it.';

/** The reason why a rule without a violation is unknown in such a trace. */
export const MISSING_EVENTS_REASON = 'events are missing from the end of the trace';

export function pickMissingEventsFlag({ isMissingEvents }: MissingEventsFlag): MissingEventsFlag {
  return isMissingEvents ? { isMissingEvents } : {};
}
