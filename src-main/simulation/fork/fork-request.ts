/** How a schedule is forked, and what came of it. */
import type { Nanoseconds } from '../../trace/model/events.ts';
import type { RunHeader } from '../../trace/trace-messages.ts';
import type { Schedule } from '../schedule/schedule.ts';

/** Run the schedule, write its trace, and see that it is the other one up to the moment. */
export interface ForkSimulation {
  kind: 'fork';
  /** The trace of the run that is forked. */
  traceFile: string;
  atNs: Nanoseconds;
  schedule: Schedule;
  header: RunHeader;
  /** Where the new trace goes: into a folder that is there for it alone, and is removed with whatever else is left in it. */
  file: string;
}

export interface ForkedSimulation {
  /** Events up to the moment, the same in both traces. */
  sameEvents: number;
  events: number;
  endedNs: Nanoseconds;
  /** The rule that broke after the moment; null: none did. */
  finding: { rule: string; text: string } | null;
}
