/** What the lab tells windows of experiments: which there are, how far each has come, and what came out. */

/** `election-latency/2026-03-01T09-12-44`: the experiment's name and when it was begun. */
export type ResultsId = string;
/** One point has no more. */
export const TRIALS_MAX = 1_000_000;

export type TrialEngine = 'simulation' | 'process';
export type ParameterValue = string | number | boolean;

export interface MeasureSummary {
  readonly id: string;
  readonly title: string;
  /** `ms`, `count`, `bytes`, `a second`. */
  readonly unit: string;
}

/** The longest experiment file that a window sends. */
export const EXPERIMENT_CHARS_MAX = 100 * 1024;

/** An experiment that comes with the lab, or one's own. */
export interface ExperimentSummary {
  readonly name: string;
  readonly title: string;
  readonly description: string;
  readonly engine: TrialEngine;
  readonly engines: readonly TrialEngine[];
  /** How many it has on each of its engines. */
  readonly points: Readonly<Partial<Record<TrialEngine, number>>>;
  /** At each point, at the most. */
  readonly trials: number;
  readonly measures: readonly MeasureSummary[];
  readonly isOwn: boolean;
  /** Why it cannot be run, with line and column; null where nothing is wrong. */
  readonly flaw: string | null;
}

/** One time that an experiment was run. */
export interface ResultsSummary {
  readonly id: ResultsId;
  readonly title: string;
  readonly engine: TrialEngine;
  /** ISO 8601. */
  readonly startedAt: string;
  /** running: by this lab or another; refused: the file cannot be read, see `error`. */
  readonly state: 'running' | 'interrupted' | 'complete' | 'refused';
  readonly done: number;
  /** Null where it depends on what comes out. */
  readonly wanted: number | null;
  readonly bytes: number;
  readonly error: string | null;
}

/** The experiment that this lab runs. */
export interface RunningExperiment {
  readonly id: ResultsId;
  readonly done: number;
  /** With a rule to stop by it grows. */
  readonly wanted: number;
  /** Null before the first trial is done. */
  readonly secondsLeft: number | null;
  readonly stopping: boolean;
}

/** Between which a figure lies with 95 % confidence; null: beyond all that was seen. */
export interface FigureInterval {
  readonly from: number | null;
  readonly to: number | null;
}

/**
 * How the values at one point differ from those at the reference point. Each `p`: how often chance alone makes two independent samples of one
 * distribution differ so much; an upper bound in the simulation, where the same trial of every point has the same seed.
 */
export interface Comparison {
  /** The median here and at the reference point; null if it falls on trials that were given up. */
  readonly median: number | null;
  readonly referenceMedian: number | null;
  /** How likely a trial here has the larger value of two, one from each point, ties counting half: 0.5 is no difference. */
  readonly larger: number;
  /** By the test of Mann and Whitney. */
  readonly largerP: number;
  /** The largest distance between the two distribution functions, 0 to 1. */
  readonly distance: number;
  /** By the test of Kolmogorov and Smirnov. */
  readonly distanceP: number;
}

/** The figures of one measure at one point; null: unknown, because it falls on trials that were given up, or none showed it. */
export interface MeasureFigures {
  /** `p10`, `p50`… as asked for. */
  readonly quantiles: Readonly<Record<string, number | null>>;
  /** One for each of them. */
  readonly intervals: Readonly<Record<string, FigureInterval>>;
  readonly max: number | null;
  readonly mean: number | null;
  /** Where the median lies, with 95 % confidence. */
  readonly medianFrom: number | null;
  readonly medianTo: number | null;
  /** Null at the reference point itself, if one of the two has no values, and until the experiment is complete. */
  readonly comparison: Comparison | null;
}

/** What the machine did to trials on processes: medians over them. */
export interface NoiseFigures {
  readonly timerLateMsP50: number | null;
  readonly timerLateMsP99: number | null;
  readonly timerLateMsMax: number | null;
  readonly timerLateShare: number | null;
  /** How long a sync of a node's log took. */
  readonly syncMsP50: number | null;
  readonly stolen: number | null;
  readonly busy: number | null;
  /** A sentence where it spoils the figures. */
  readonly warning: string | null;
}

/** Among the rates: what the closed form says of the counted `splitVoteRate`. */
export const SPLITS_EXPECTED = {
  rate: 'splitVoteRateExpected',
  assumes:
    'expected by the closed form, for a first election in which all timers begin at once, every request for votes takes equally long, and whoever is up may win',
} as const;

/** A distribution of which some quantiles are known. */
export interface KnownCurve {
  readonly quantiles: readonly { readonly share: number; readonly value: number }[];
  readonly min: number;
  readonly max: number;
}

/** A point of an experiment's grid, and what its trials showed. */
export interface PointOutcome {
  /** A point of the experiment, from 0. */
  readonly point: number;
  readonly labels: Readonly<Record<string, ParameterValue>>;
  readonly trials: number;
  readonly censored: number;
  readonly censoredAt: number | null;
  readonly failed: number;
  readonly failure: string | null;
  readonly figures: Readonly<Record<string, MeasureFigures>>;
  /** Shares of trials in which something was counted, by their names, and what is expected of them. */
  readonly rates: Readonly<Record<string, number>>;
  /** The median was to be known to within this share of itself, and the most trials that were allowed did not do; null where they did, or no rule said so. */
  readonly medianNotWithin: number | null;
  readonly ksDistance: number | null;
  readonly noise: NoiseFigures | null;
  readonly published: KnownCurve | null;
}

export interface ResultsOutcome extends ResultsSummary {
  readonly description: string;
  readonly seed: number;
  /** In per cent. */
  readonly quantiles: readonly number[];
  /** The first one is what the experiment is about. */
  readonly measures: readonly MeasureSummary[];
  /** Points that have trials. */
  readonly points: readonly PointOutcome[];
  /** The point that the others are compared with; null where there is no other. */
  readonly reference: number | null;
  readonly published: { readonly title: string; readonly source: string } | null;
  /** The results file on the lab's machine, for other tools. */
  readonly file: string;
}

/** The trials of a point, side by side: position k of every list is one trial. */
export interface PointTrials {
  readonly point: number;
  /** From 1. */
  readonly trials: readonly number[];
  /** By measure; null: it showed nothing of it. */
  readonly values: Readonly<Record<string, readonly (number | null)[]>>;
  /** Positions at which the first measure is at least its value, because the trial was given up. */
  readonly open: readonly number[];
  /** Positions of trials whose traces were kept. */
  readonly recorded: readonly number[];
  /** How many there are; more than are listed where a point has very many. */
  readonly total: number;
}

/** How long a server waits for a leader before it stands for election: uniformly between these. */
export interface TimeoutRange {
  readonly minMs: number;
  readonly maxMs: number;
}
/** The shortest and the longest that can be compared. */
export const TIMEOUT_MS = { min: 2, max: 10_000 } as const;

/** Curves that others have published. */
export interface PublishedCurves {
  readonly name: string;
  readonly title: string;
  readonly source: string;
  readonly licence: string;
  readonly curves: readonly (KnownCurve & { readonly name: string })[];
}
