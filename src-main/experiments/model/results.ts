/**
 * Types for the experiment data that the lab sends to windows: available experiments, progress and results.
 */

/** The experiment's name and start time, such as `election-latency/2026-03-01T09-12-44`. */
export type ResultsId = string;
/** The maximum number of trials per grid point. */
export const TRIALS_MAX = 1_000_000;

export type TrialEngine = 'simulation' | 'process';
export type ParameterValue = string | number | boolean;

export interface MeasureSummary {
  readonly id: string;
  readonly title: string;
  /** One of `ms`, `count`, `bytes` and `per second`. */
  readonly unit: string;
}

/** The maximum length of an experiment file sent by a window. */
export const EXPERIMENT_CHARS_MAX = 100 * 1024;

/** Describes a built-in or user-supplied experiment. */
export interface ExperimentSummary {
  readonly name: string;
  readonly title: string;
  readonly description: string;
  readonly engine: TrialEngine;
  readonly engines: readonly TrialEngine[];
  /** The number of grid points for each supported engine. */
  readonly points: Readonly<Partial<Record<TrialEngine, number>>>;
  /** The maximum number of trials per grid point. */
  readonly trials: number;
  readonly measures: readonly MeasureSummary[];
  readonly isOwn: boolean;
  /** The error that prevents the experiment from running, with line and column. Null if it is valid. */
  readonly flaw: string | null;
}

/** Describes one run of an experiment. */
export interface ResultsSummary {
  readonly id: ResultsId;
  readonly title: string;
  readonly engine: TrialEngine;
  /** An ISO 8601 timestamp. */
  readonly startedAt: string;
  /**
   * `running` means running in this or another lab process. `refused` means that the file cannot be read; see
   * `error`.
   */
  readonly state: 'running' | 'interrupted' | 'complete' | 'refused';
  readonly done: number;
  /** The total number of trials, or null if a stopping rule decides it. */
  readonly wanted: number | null;
  readonly bytes: number;
  readonly error: string | null;
}

/** The experiment that this lab is currently running. */
export interface RunningExperiment {
  readonly id: ResultsId;
  readonly done: number;
  /** The total number of trials. It can grow if the experiment has a stopping rule. */
  readonly wanted: number;
  /** Null until the first trial has finished. */
  readonly secondsLeft: number | null;
  readonly stopping: boolean;
}

/** A 95% confidence interval. A bound is null if it is beyond all observed values. */
export interface ConfidenceInterval {
  readonly from: number | null;
  readonly to: number | null;
}

/**
 * Compares the values at one grid point with those at the reference point. Each p-value assumes independent
 * samples. In the simulation it is an upper bound, because trial n uses the same seed at every point.
 */
export interface Comparison {
  /** The median at this point and at the reference point. Null if it falls among trials that timed out. */
  readonly median: number | null;
  readonly referenceMedian: number | null;
  /**
   * The probability that a random trial here has a larger value than one at the reference point, with ties
   * counting half. 0.5 means no difference.
   */
  readonly larger: number;
  /** The p-value of the Mann–Whitney test. */
  readonly largerP: number;
  /** The largest distance between the two cumulative distributions, from 0 to 1. */
  readonly distance: number;
  /** The p-value of the Kolmogorov–Smirnov test. */
  readonly distanceP: number;
}

/**
 * Statistics for one measure at one grid point. A value is null if it falls among trials that timed out or if
 * no trial produced one.
 */
export interface MeasureStatistics {
  /** The requested quantiles, keyed `p10`, `p50` and so on. */
  readonly quantiles: Readonly<Record<string, number | null>>;
  /** The confidence interval of each quantile. */
  readonly intervals: Readonly<Record<string, ConfidenceInterval>>;
  readonly max: number | null;
  readonly mean: number | null;
  /** The 95% confidence interval of the median. */
  readonly medianFrom: number | null;
  readonly medianTo: number | null;
  /** Null at the reference point, if either point has no values, or until the experiment is complete. */
  readonly comparison: Comparison | null;
}

/** Machine noise during trials on real processes, as medians over the trials. */
export interface NoiseMetrics {
  readonly timerLateMsP50: number | null;
  readonly timerLateMsP99: number | null;
  readonly timerLateMsMax: number | null;
  readonly timerLateShare: number | null;
  /** The median fsync time of the nodes' logs. */
  readonly syncMsP50: number | null;
  readonly stolen: number | null;
  readonly busy: number | null;
  /** A warning if the noise makes the results unreliable. */
  readonly warning: string | null;
}

/**
 * The name of the rate that holds the closed-form prediction of `splitVoteRate`, and the assumptions behind
 * it.
 */
export const EXPECTED_SPLIT_RATE = {
  rate: 'splitVoteRateExpected',
  assumes:
    'predicted by the closed-form model, which assumes a first election in which all timers start together, every vote request takes the same time, and any running server can win',
} as const;

/** A distribution described by some of its quantiles. */
export interface QuantileCurve {
  readonly quantiles: readonly { readonly share: number; readonly value: number }[];
  readonly min: number;
  readonly max: number;
}

/** The results of the trials at one grid point. */
export interface PointOutcome {
  /** The index of the grid point, starting at 0. */
  readonly point: number;
  readonly labels: Readonly<Record<string, ParameterValue>>;
  readonly trials: number;
  readonly censored: number;
  readonly censoredAt: number | null;
  readonly failed: number;
  readonly failure: string | null;
  readonly figures: Readonly<Record<string, MeasureStatistics>>;
  /** Named rates, such as the fraction of trials with a split vote, and their predicted values. */
  readonly rates: Readonly<Record<string, number>>;
  /**
   * The relative precision that the stopping rule required for the median, if the trial limit was reached
   * first. Otherwise null.
   */
  readonly medianNotWithin: number | null;
  readonly ksDistance: number | null;
  readonly noise: NoiseMetrics | null;
  readonly published: QuantileCurve | null;
}

export interface ResultsOutcome extends ResultsSummary {
  readonly description: string;
  readonly seed: number;
  /** The requested quantiles, in percent. */
  readonly quantiles: readonly number[];
  /** The first one is the primary measure. */
  readonly measures: readonly MeasureSummary[];
  /** The grid points that have trials. */
  readonly points: readonly PointOutcome[];
  /** The index of the point that the others are compared with. Null if there is only one point. */
  readonly reference: number | null;
  readonly published: { readonly title: string; readonly source: string } | null;
  /** The path of the results file on the lab's machine, for use with other tools. */
  readonly file: string;
}

/** The trials of one grid point as parallel arrays: index k in each array refers to the same trial. */
export interface PointTrials {
  readonly point: number;
  /** The trial numbers, starting at 1. */
  readonly trials: readonly number[];
  /** The values, keyed by measure. Null if the trial produced none. */
  readonly values: Readonly<Record<string, readonly (number | null)[]>>;
  /** The indexes of trials that timed out, whose value for the first measure is a lower bound. */
  readonly open: readonly number[];
  /** The indexes of trials whose traces were kept. */
  readonly recorded: readonly number[];
  /** The total number of trials, which can exceed the number listed. */
  readonly total: number;
}

/** The range from which election timeouts are picked uniformly at random. */
export interface TimeoutRange {
  readonly minMs: number;
  readonly maxMs: number;
}
/** The limits on the election timeouts that can be compared. */
export const TIMEOUT_MS = { min: 2, max: 10_000 } as const;

/** Latency curves from a publication, for comparison with measured results. */
export interface PublishedCurves {
  readonly name: string;
  readonly title: string;
  readonly source: string;
  readonly licence: string;
  readonly curves: readonly (QuantileCurve & { readonly name: string })[];
}
