import type { EventKind, Nanoseconds, TraceEvent } from '../../trace/model/events.ts';

/**
 * A trial's result for one measure: a value, a lower bound if the trial ended before the measurement was
 * complete, or null if there is no result.
 */
export type MeasuredValue = number | { readonly atLeast: number } | null;

/** Computes measures incrementally from a trial's events, which must be fed in order. */
export interface IncrementalMetricCollector {
  /** The event kinds that must be passed to `feed`. */
  readonly kinds: ReadonlySet<EventKind>;
  /** Set if the collector also needs the events after the trial's last step. */
  readonly needsShutdown?: true;
  feed(event: TraceEvent): void;
  /** Returns the measured values, keyed by measure id. `endNs` is the time at which the trial ended. */
  read(endNs: Nanoseconds): Readonly<Record<string, MeasuredValue>>;
}
