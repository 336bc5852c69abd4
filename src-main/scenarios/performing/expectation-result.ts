/** The result of evaluating an expectation. */
export interface ExpectationResult {
  text: string;
  met: boolean;
  measured: string;
  /** The step that contains the expectation. Absent for the scenario's top-level expectations. */
  step?: number;
  /** Set if the run was stopped before the expectation could be evaluated. `met` is then false. */
  judged?: false;
  /** Set if the lab cannot observe what the expectation is about in this system. `met` is then true. */
  skipped?: true;
  /** The time since the start of the run at which the expectation failed, or at which that of a step was met. */
  atMs?: number;
}

/** Whether an expectation was met, and what was observed. */
export type Measurement = Pick<ExpectationResult, 'met' | 'measured'>;

export const MEMORY_NOT_MEASURED = 'memory was not measured';

/** True if the expectation counts as met only because the lab could not observe its subject. */
export function isSkipped({ skipped, measured }: ExpectationResult): boolean {
  return skipped === true || measured === MEMORY_NOT_MEASURED;
}
