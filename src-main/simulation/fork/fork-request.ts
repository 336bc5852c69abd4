/** The request to fork a simulated run, and its result. */
import type { Nanoseconds } from '../../trace/model/events.ts';
import type { RunHeader } from '../../trace/trace-messages.ts';
import type { Schedule } from '../schedule/schedule.ts';

/**
 * A request to simulate a forked schedule, write its trace, and verify that the trace matches the original
 * run up to the time of the fork.
 */
export interface SimulationForkRequest {
  kind: 'fork';
  /** The trace of the original run. */
  traceFile: string;
  atNs: Nanoseconds;
  schedule: Schedule;
  header: RunHeader;
  /**
   * The path of the new trace. It must be in a dedicated folder, which is later removed with any leftover
   * files.
   */
  file: string;
}

export interface SimulationForkResult {
  /** The number of events up to the fork point, which are the same in both traces. */
  sameEvents: number;
  events: number;
  endedNs: Nanoseconds;
  /** The rule violation after the fork point, or null if there was none. */
  finding: { rule: string; text: string } | null;
}
