/**
 * Messages between the supervisor process and the child process that forks simulated runs (sent with
 * `serialization: 'advanced'`).
 */
import type { SimulationForkResult, SimulationForkRequest } from '../../simulation/fork/fork-request.ts';
import type { RunHeader } from '../../trace/trace-messages.ts';
import type { ScenarioResult } from '../evaluate-scenario.ts';
import type { SimulatedForkCommand } from '../virtual-run.ts';
import type { SimulateRequest } from './simulate-from-start.ts';

/**
 * A request to replay the scenario stored in the run header, apply the fork, and verify that the new trace
 * matches the original up to the fork point.
 */
export interface ForkScenarioRequest {
  kind: 'fork-scenario';
  /** The trace of the run to fork. */
  traceFile: string;
  fork: SimulatedForkCommand;
  /** The duration limit of the original run. */
  forMs?: number;
  header: RunHeader;
  /**
   * The path of the new trace. Its folder is temporary and is removed afterwards with any other files in it.
   */
  file: string;
}

/** A request to repeat a run with many Raft groups, and to record `group` this time. */
export interface SelectGroupRequest extends Omit<ForkScenarioRequest, 'kind' | 'fork'> {
  kind: 'select-group';
  group: number;
}

export interface ForkScenarioResult {
  /** The number of events before the fork, which are identical in both traces. */
  sameEvents: number;
  result: ScenarioResult;
}

/**
 * A request to the child process that runs and forks simulations. Each child process handles exactly one
 * request.
 */
export type ForkWorkerRequest =
  | SimulationForkRequest
  | ForkScenarioRequest
  | SimulateRequest
  | SelectGroupRequest;
export type ForkWorkerReply =
  | { kind: 'forked'; result: SimulationForkResult }
  | { kind: 'scenario-forked'; result: ForkScenarioResult }
  | { kind: 'simulated'; result: ScenarioResult | null }
  | { kind: 'progress'; share: number }
  /** The progress of a simulation whose length is not known in advance. */
  | { kind: 'status'; text: string }
  | { kind: 'refused'; error: string; isMismatch: boolean };
