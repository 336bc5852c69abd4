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
  /** For a failed expectation, the time of the failure since the start of the run. */
  atMs?: number;
}

export const MEMORY_NOT_MEASURED = 'memory was not measured';

/** True if the expectation counts as met only because the lab could not observe its subject. */
export function isSkipped({ skipped, measured }: ExpectationResult): boolean {
  return skipped === true || measured === MEMORY_NOT_MEASURED;
}
