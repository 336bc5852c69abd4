/** IPC messages between the supervisor and the child process that runs experiments or reads their results. */
import type { ClaimListItem } from '../model/claim.ts';
import type { FigureChoice } from '../model/figure-choice.ts';
import type { PlanRequest } from '../model/plan-request.ts';
import type { Plan, PlanProblem, PlanProgress } from '../model/plan.ts';
import type {
  ExperimentOrigin,
  ExperimentPreview,
  ExperimentSelection,
  ExperimentSummary,
  GridPointTrials,
  ResultsId,
  ExperimentResults,
  ExperimentRunSummary,
  ElectionTimeoutRange,
  TrialEngine,
} from '../model/results.ts';
import type { WhatIfRequest } from '../what-if/plan-experiment.ts';
import type { SavedWhatIf } from '../what-if/saved-what-ifs.ts';

/** The parameters and the result type of each query. */
export interface ResultsQueries {
  /** Lists the built-in experiments, followed by the user's. */
  experiments: { params: object; answer: ExperimentSummary[] };
  /** Stores a user's experiment file and adds it to the list. */
  keep: { params: { file: string; text: string }; answer: ExperimentSummary };
  /** Generates and stores an experiment that compares election timeout ranges. */
  compareTimeouts: { params: { ranges: readonly ElectionTimeoutRange[] }; answer: ExperimentSummary };
  /** Checks a selection against its systems, without running it. */
  preview: { params: ExperimentSelection; answer: ExperimentPreview };
  /** Lists all results, newest first. */
  results: { params: object; answer: ExperimentRunSummary[] };
  /**
   * Returns an experiment's statistics. `reference` is the grid point that the others are compared with, by
   * default the first.
   */
  outcome: { params: { id: ResultsId; reference?: number | undefined }; answer: ExperimentResults };
  trials: { params: { id: ResultsId; measures: readonly string[] }; answer: GridPointTrials[] };
  saveFigureChoice: { params: { id: ResultsId; choice: FigureChoice }; answer: unknown };
  origin: { params: { id: ResultsId }; answer: ExperimentOrigin | null };
  claims: { params: object; answer: ClaimListItem[] };
  /** Returns the path of a trial's trace. A simulated trial without a trace is run again to record one. */
  trace: { params: { id: ResultsId; point: number; trial: number }; answer: string };
}
export type ResultsQueryName = keyof ResultsQueries;

/**
 * What to run: an experiment by name, interrupted results to resume, or claims by id. Claims are simulated
 * where possible, and an empty list means all claims.
 */
export type ExperimentRequest =
  | (ExperimentSelection & { readonly trials: number })
  | { readonly id: ResultsId }
  | { readonly claims: readonly string[] };

export type MessageToExperimentProcess =
  /** `root` is the root folder of all results. */
  | {
      readonly kind: 'ask';
      readonly id: number;
      readonly root: string;
      readonly question: ResultsQueryName;
      readonly params: object;
    }
  | { readonly kind: 'run'; readonly root: string; readonly order: ExperimentRequest }
  | { readonly kind: 'plan'; readonly request: PlanRequest }
  | { readonly kind: 'what-if'; readonly request: WhatIfRequest }
  /** Stops the experiment. Completed trials are kept. */
  | { readonly kind: 'stop' };

export type MessageFromExperimentProcess =
  | { readonly kind: 'answer'; readonly id: number; readonly answer: unknown }
  | { readonly kind: 'error'; readonly id: number; readonly error: string }
  | { readonly kind: 'begun'; readonly id: ResultsId; readonly engine: TrialEngine }
  | {
      readonly kind: 'progress';
      readonly done: number;
      readonly wanted: number;
      readonly secondsLeft: number;
    }
  | { readonly kind: 'planning'; readonly progress: PlanProgress }
  | { readonly kind: 'planned'; readonly result: { plan: Plan } | { problem: PlanProblem } }
  | { readonly kind: 'compared'; readonly saved: SavedWhatIf }
  | { readonly kind: 'ended' }
  | { readonly kind: 'failed'; readonly error: string };
