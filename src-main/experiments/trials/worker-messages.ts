import type { Experiment } from './experiment.ts';
import type { TrialResult } from './trial.ts';

/** The initial data passed to a worker thread. */
export interface TrialWorkerData {
  readonly experiment: Experiment;
  /** The folder for traces. */
  readonly folder: string;
  /**
   * The folder for temporary files. The code that starts the worker thread is responsible for removing it.
   */
  readonly scratch: string;
}

/**
 * A batch of trials for a worker thread to run, all at the same grid point. If `record` is true, each trial
 * writes a trace.
 */
export interface TrialBatch {
  readonly point: number;
  readonly numbers: readonly number[];
  readonly record: boolean;
}

/** A worker thread's reply with the results of one batch. */
export interface TrialBatchResult {
  readonly results: readonly TrialResult[];
}
