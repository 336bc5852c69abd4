/** What the lab and the process that forks a simulated run say to each other (`serialization: 'advanced'`). */
import type { ForkedSimulation, ForkSimulation } from '../../simulation/fork/fork-request.ts';
import type { RunHeader } from '../../trace/trace-messages.ts';
import type { ScenarioResult } from '../judge.ts';
import type { StagedFork } from '../staged-run.ts';
import type { SimulateAnew } from './simulate-anew.ts';

/** Perform the scenario of the header once more, go on otherwise from the moment, and see that the trace is the other one up to there. */
export interface ForkScenario {
  kind: 'fork-scenario';
  /** The trace of the run that is forked. */
  traceFile: string;
  fork: StagedFork;
  /** As the first run was given it. */
  forMs?: number;
  header: RunHeader;
  /** Where the new trace goes: into a folder that is there for it alone, and is removed with whatever else is left in it. */
  file: string;
}

export interface ForkedScenario {
  /** Events up to the moment, the same in both traces. */
  sameEvents: number;
  result: ScenarioResult;
}

/** The only message. */
export type ToForker = ForkSimulation | ForkScenario | SimulateAnew;
export type FromForker =
  | { kind: 'forked'; result: ForkedSimulation }
  | { kind: 'scenario-forked'; result: ForkedScenario }
  | { kind: 'simulated'; result: ScenarioResult | null }
  | { kind: 'refused'; error: string; isMismatch: boolean };
