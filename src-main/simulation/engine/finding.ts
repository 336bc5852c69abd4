import type { EventId, Nanoseconds } from '../../trace/model/events.ts';

/** A rule violation in a simulated run. */
export interface SimulationViolation {
  readonly rule: string;
  readonly atNs: Nanoseconds;
  readonly text: string;
  /** The events that show the violation. */
  readonly events: readonly EventId[];
}
