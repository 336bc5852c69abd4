/**
 * Types for the experiment data that the supervisor sends to the UI: available experiments, progress and
 * results.
 */
import type { FigureChoice } from './figure-choice.ts';
import type { RealRun } from './real-run.ts';
import type { MeasuredTime } from '../../text/measured-time.ts';

/** The experiment's name and start time, such as `election-latency/2026-03-01T09-12-44`. */
export type ResultsId = string;
/** The maximum number of trials per grid point (parameter combination). */
export const TRIALS_MAX = 1_000_000;

/** The number of trials per range in a comparison of election timeouts. */
export const TIMEOUT_COMPARISON_TRIALS = 200;

/**
 * A trial that measures a write latency also stores a value of this name: the fraction of its writes that got no
 * answer, which the latency ranks as the slowest.
 */
export const UNANSWERED_SHARE = 'unansweredShare';

/** The same for a read latency. */
export const UNANSWERED_READ_SHARE = 'unansweredReadShare';

/** A trial that measures outages or the clients' operations stores a 1 under this name if it ends during an outage. */
export const ENDS_IN_OUTAGE = 'endsInOutage';

/** Such a trial, and one that measures a failover, stores a 1 under both names if it ends without a quorum. */
export const ENDS_WITHOUT_QUORUM = 'endsWithoutQuorum';

/** It also stores a 1 under this name if enough nodes were running, but cut links kept them from forming a quorum. */
export const ENDS_PARTITIONED = 'endsPartitioned';

/** It also stores a 1 under this name if the `groups` of that partition omit a node. */
export const ENDS_WITH_OMITTED_NODE = 'endsWithOmittedNode';

export type TrialEngine = 'simulation' | 'process';
export type ParameterValue = string | number | boolean;

/** The installed program, such as etcd, that ran a trial. */
interface TrialSystem {
  readonly id: string;
  readonly version: string;
}

/**
 * Names the distinct systems with their versions, such as `etcd 3.5.16`. A missing entry stands for the lab's
 * own nodes.
 */
export function formatSystems(systems: readonly (TrialSystem | null | undefined)[]): string {
  const names = systems.map((system) => (system ? `${system.id} ${system.version}` : "the lab's nodes"));
  return [...new Set(names)].join(', ');
}

export interface MeasureTitleAndUnit {
  readonly id: string;
  readonly title: string;
  /** One of `ms`, `count`, `bytes`, `per second` and `%`. */
  readonly unit: string;
  /** For a latency: the operations that it describes. */
  readonly latency?: { readonly of: 'write' | 'read' };
}

/** The maximum length, in characters, of an experiment file submitted from the UI. */
export const EXPERIMENT_FILE_CHARS_MAX = 100 * 1024;

/** Describes a built-in or user-supplied experiment. */
export interface ExperimentSummary {
  readonly name: string;
  readonly title: string;
  readonly description: string;
  readonly engine: TrialEngine;
  /** The engines that can run it on the lab's own nodes, or on the systems that its grid compares. */
  readonly engines: readonly TrialEngine[];
  /** The id of the system that its file names, by default the lab's own nodes. Null if its grid compares systems. */
  readonly system: string | null;
  /** The number of grid points (parameter combinations) for each supported engine. */
  readonly points: Readonly<Partial<Record<TrialEngine, number>>>;
  /** Every grid point, with the engines that can run it. */
  readonly grid: readonly (Pick<GridPointResults, 'point' | 'labels'> & {
    readonly engines: readonly TrialEngine[];
  })[];
  /** The maximum number of trials per grid point (parameter combination). */
  readonly trials: number;
  /** The quantiles over the trials that it reports, in percent. */
  readonly quantiles: readonly number[];
  readonly measures: readonly MeasureTitleAndUnit[];
  readonly isOwn: boolean;
  /** The error that prevents the experiment from running, with line and column. Null if it is valid. */
  readonly flaw: string | null;
}

/** An experiment, and the options that override its file. */
export interface ExperimentSelection {
  readonly name: string;
  readonly engine: TrialEngine;
  /** The indexes of the grid points to run. Default: all. */
  readonly points?: readonly number[] | undefined;
  /** The id of the system that runs every grid point. */
  readonly system?: string | undefined;
  /** The measures to leave out. The first measure is always kept. */
  readonly without?: readonly string[] | undefined;
}

/** Says whether the systems of an {@link ExperimentSelection} can run it. */
export interface ExperimentPreview {
  /** Why it cannot run, or null if it can. */
  readonly refusal: string | null;
  /** The measures that cause the refusal, if the experiment can run without them. */
  readonly unobservable: readonly string[];
  /** Sentences about the systems, their profiles, and the options that they do not run with. */
  readonly notes: readonly string[];
}

/** Describes one run of an experiment. */
export interface ExperimentRunSummary {
  readonly id: ResultsId;
  readonly title: string;
  /** In a list: the settings in which it differs from other results with the same title. Absent if there are none. */
  readonly distinction?: string;
  readonly engine: TrialEngine;
  /** The systems that ran, such as `etcd 3.5.16`. Absent if only the lab's own nodes ran. */
  readonly systems?: string;
  /** An ISO 8601 timestamp. */
  readonly startedAt: string;
  /**
   * `running` also covers experiments that another Quorum Lab process is running. `refused` means that the
   * results file cannot be read; see `error`.
   */
  readonly state: 'running' | 'interrupted' | 'complete' | 'refused';
  /** Set if other code made the trials, so that the experiment cannot be resumed. */
  readonly isFromOtherCode?: true;
  readonly done: number;
  /** The total number of trials, or null if trials continue until the results are precise enough. */
  readonly wanted: number | null;
  readonly bytes: number;
  readonly error: string | null;
}

/** The experiment that this Quorum Lab instance is currently running. */
export interface RunningExperiment {
  readonly id: ResultsId;
  readonly done: number;
  /**
   * The planned number of trials. It can grow if the experiment runs until its results are precise enough.
   */
  readonly wanted: number;
  /** Null until the first trial has finished. */
  readonly secondsLeft: number | null;
  readonly stopping: boolean;
}

/** A 95% confidence interval. An end is null (open) if too few trials ran, or too many timed out, to bound it. */
export interface ConfidenceInterval {
  readonly from: number | null;
  readonly to: number | null;
}

/** Formats an interval, such as `3 to 5`, or `at least 3` if its upper end is open. */
export function formatConfidenceInterval(
  { from, to }: ConfidenceInterval,
  format: (value: number) => string,
): string {
  if (from === null) return to === null ? 'unknown' : `at most ${format(to)}`;
  return to === null ? `at least ${format(from)}` : `${format(from)} to ${format(to)}`;
}

export const OPEN_INTERVAL_NOTE = 'An interval has an open end if too few trials ran, or too many timed out.';

/**
 * A statistical comparison of the values at one grid point (parameter combination) with those at the
 * reference grid point. The p-values assume independent samples. Simulated samples are not independent,
 * because every grid point uses the same seeds, so the evidence may be stronger than a p-value suggests.
 */
export interface StatisticalComparison {
  /**
   * The medians of this configuration and of the reference. Null if too many trials timed out to determine the
   * median.
   */
  readonly median: number | null;
  readonly referenceMedian: number | null;
  /**
   * The probability that a random trial of this configuration has a larger value than one of the reference, with ties
   * counting half. 0.5 means no difference.
   */
  readonly larger: number;
  /** The p-value of the Mann–Whitney test, or of Gehan's test if a trial timed out. */
  readonly largerP: number;
  /** The largest distance between the two cumulative distributions, from 0 to 1, on the range that both observed. */
  readonly distance: number;
  /** The p-value of the Kolmogorov–Smirnov test. */
  readonly distanceP: number;
}

/**
 * Statistics for one measure at one grid point. A statistic is null if no trial produced a value, or if too
 * many trials timed out to determine it.
 */
export interface MeasureStatistics {
  /** The number of trials that have a value or a lower bound of this measure. */
  readonly trials: number;
  /** The number of those that have only a lower bound. */
  readonly censored: number;
  /** A lower bound of each quantile, of `max` and of `mean`, if those trials leave it null. Absent if there are none. */
  readonly atLeast?: Readonly<Record<string, number>>;
  /** The requested quantiles, keyed `p10`, `p50` and so on. */
  readonly quantiles: Readonly<Record<string, number | null>>;
  /** The 95% confidence interval of each quantile. A bound is null if there are too few trials. */
  readonly intervals: Readonly<Record<string, ConfidenceInterval>>;
  readonly max: number | null;
  readonly mean: number | null;
  /**
   * For a measure such as `leaderChanges`, `unavailable` or `lostWrites`, the number of trials with a value above 0.
   */
  readonly affected?: number;
  /** Only for a latency: the mean fraction of a trial's writes, or reads, that got no answer. Null if it is unknown. */
  readonly unansweredShare?: number | null;
  /** Set if the median trial's latency has a material wait for a free client. The two parts add up to that latency. */
  readonly latencyParts?: { readonly queuedMs: number; readonly answerMs: number };
  /** Present even if the quantiles do not include p50. */
  readonly median: number | null;
  /** The 95% confidence interval of the median. */
  readonly medianFrom: number | null;
  readonly medianTo: number | null;
  /**
   * The tests against the reference configuration. Null for the reference itself, if either configuration has no
   * values, or if the experiment is not complete.
   */
  readonly comparison: StatisticalComparison | null;
}

/**
 * Interference from the host machine, such as late timers, during trials on real processes. Each value is the
 * median over the trials.
 */
export interface MachineNoiseMetrics {
  readonly timerLateMsP50: number | null;
  readonly timerLateMsP99: number | null;
  readonly timerLateMsMax: number | null;
  readonly timerLateShare: number | null;
  /** The median fsync time of the nodes' logs. */
  readonly syncMsP50: number | null;
  readonly stolen: number | null;
  readonly busy: number | null;
  /** The total number of attempts that were discarded because the machine slept. Absent if there were none. */
  readonly repeatsAfterSleep?: number;
  /** A warning if the noise makes the results unreliable. */
  readonly warning: string | null;
}

/**
 * Metadata for the predicted split-vote rate, which is reported next to the measured `splitVoteRate`: its key
 * in the results, and the assumptions behind the prediction.
 */
export const PREDICTED_SPLIT_VOTE_RATE_INFO = {
  rate: 'splitVoteRateExpected',
  assumes:
    'predicted by the closed-form model, which assumes a first election in which all timers start together, every vote request takes the same time, and any running node can win',
} as const;

/** A distribution described by some of its quantiles. */
interface QuantileCurve {
  readonly quantiles: readonly { readonly share: number; readonly value: number }[];
  readonly min: number;
  readonly max: number;
}

/** How the trials of one grid point compare with the expectations of their scenario. */
export interface TrialChecks {
  /** The number of trials with a verdict on safety. */
  readonly checked: number;
  /** The number of checked trials with a violation or a lost write. */
  readonly violated: number;
  /** Each unmet expectation, with the number of trials that missed it, and what the first of them measured. */
  readonly unmet: readonly {
    readonly text: string;
    readonly trials: number;
    readonly firstTrial: number;
    readonly measured: string;
  }[];
}

/** The load of a grid point at which some trials did not sustain their rate. The numbers are those of the median such trial. */
export interface GridPointOverload {
  /** The number of such trials. */
  readonly trials: number;
  readonly perSecond: number;
  readonly reachedPerSecond: number;
  readonly clients: number;
  /** The numbers of operations. */
  readonly due: number;
  readonly sent: number;
}

/** The results of the trials at one grid point (parameter combination). */
export interface GridPointResults extends TrialChecks {
  /** The index of the grid point, starting at 0. */
  readonly point: number;
  readonly labels: Readonly<Record<string, ParameterValue>>;
  /** Absent for the lab's own nodes. */
  readonly system?: TrialSystem;
  /** The rules that the scenario changes, at its start or in a step. Absent if it changes none. */
  readonly changedRules?: readonly { readonly name: string; readonly expression: string }[];
  /** The number of trials that produced a value for the primary measure. */
  readonly trials: number;
  /** The number of trials that timed out or gave only a lower bound of the primary measure. */
  readonly censored: number;
  /** The smallest value, in ms, at which a trial was cut off. */
  readonly censoredAt: number | null;
  /** The number of trials that produced no value for the primary measure. */
  readonly failed: number;
  /** The first failed step or unmet expectation of those trials. Null if they only had nothing to measure. */
  readonly failure: string | null;
  /** Present if trials did not sustain their load. All fields except `trials` describe the median one. */
  readonly overload?: GridPointOverload;
  /** The time that a typical trial measured. Absent if no measure depends on it, and in results of earlier releases. */
  readonly measured?: MeasuredTime;
  readonly figures: Readonly<Record<string, MeasureStatistics>>;
  /** Named rates, such as the fraction of trials with a split vote, and their predicted values. */
  readonly rates: Readonly<Record<string, number>>;
  /**
   * If `atMost` trials were not enough to reach `medianWithin`, that requested precision, such as 0.05. Otherwise
   * null.
   */
  readonly medianNotWithin: number | null;
  /**
   * The Kolmogorov–Smirnov distance between the measured and the published distribution. Only the range that
   * the trials observed is compared. Null if there is no published
   * distribution.
   */
  readonly ksDistance: number | null;
  readonly noise: MachineNoiseMetrics | null;
  readonly published: QuantileCurve | null;
}

/** A built-in file that was changed or removed after the trials ran. */
export interface ChangedFile {
  readonly kind: 'profile' | 'scenario' | 'experiment';
  readonly name: string;
}

/** One difference between the code that made stored trials and this Quorum Lab. */
export interface CorrectionReason {
  readonly code: 'other-version' | 'without-bug' | 'other-definition';
  /** The difference, as a clause. */
  readonly text: string;
  /** The ids of the measures that it affects. Empty if it can affect all measures. */
  readonly measures: readonly string[];
}

/** How the code that made stored trials differs from this Quorum Lab. */
export interface Corrections {
  /** The ids of the measures whose definitions have changed. */
  readonly measures: readonly string[];
  /** True if the trials ran without the planted bug of their scenario. */
  readonly ranWithoutBug: boolean;
  /** The first is always `other-version`. */
  readonly reasons: readonly CorrectionReason[];
}

/** What has changed since results were stored. A field is absent if it has nothing to report. */
export interface ResultChanges {
  /** The built-in files that have changed since stored trials ran. Absent if `corrections` is present. */
  readonly changed?: readonly ChangedFile[];
  /** Present if [other code](experiments.md#results-from-other-code) made the trials. */
  readonly corrections?: Corrections;
}

/** Where the trials of a command came from. */
export interface TrialReuse {
  /** The number of trials that were already stored. */
  readonly reused: number;
  /** The number of trials that the command ran. */
  readonly ran: number;
}

/** Something that the simulation leaves out, and that a result depends on. */
export interface StatedLimit {
  readonly id: string;
  readonly text: string;
}

export interface ExperimentResults extends ExperimentRunSummary, ResultChanges {
  readonly description: string;
  readonly seed: number;
  /** The requested quantiles, in percent. */
  readonly quantiles: readonly number[];
  /** The reported measures. The first one is the primary measure. */
  readonly measures: readonly MeasureTitleAndUnit[];
  /** The nouns that the file gives to its parameters and measures. The titles in `measures` already use them. */
  readonly names: Readonly<Record<string, string>>;
  /** The results of each grid point (parameter combination) that has at least one trial. */
  readonly points: readonly GridPointResults[];
  /** What the experiment found, keyed by measure. The first sentence is a violation of safety, or else the main finding. */
  readonly conclusions: Readonly<Record<string, readonly string[]>>;
  /** Says how many trials were checked for safety, and with what result. */
  readonly safety: string;
  /** The sentences of `conclusions` about the lab's own clients, which a figure must show too. */
  readonly clientNotes: Readonly<Record<string, readonly string[]>>;
  /** Keyed by measure. */
  readonly limits: Readonly<Record<string, readonly StatedLimit[]>>;
  /** How to check each measure on real processes. Null if that is impossible, or if the trials were not simulated. */
  readonly realRuns: Readonly<Record<string, RealRun | null>>;
  /** The index of the grid point that the others are compared with. Null if there is only one. */
  readonly reference: number | null;
  readonly published: { readonly title: string; readonly source: string } | null;
  /** The path of the results file on the machine that runs the supervisor, for use with other tools. */
  readonly file: string;
  /** The text of the experiment file when the trials ran. */
  readonly text: string;
  readonly figureChoice: FigureChoice;
}

/** The file in the editor that stored results came from. */
export interface ExperimentOrigin {
  readonly name: string;
  readonly isBuiltIn: boolean;
  /** True if its text differs from the text that ran. */
  readonly isChanged: boolean;
}

/** The trials of one grid point as parallel arrays: index k in each array refers to the same trial. */
export interface GridPointTrials {
  readonly point: number;
  /** The trial numbers, starting at 1. */
  readonly trials: readonly number[];
  /** The values, keyed by measure. Null if the trial produced none. */
  readonly values: Readonly<Record<string, readonly (number | null)[]>>;
  /** The indexes of the values that are only lower bounds, keyed by measure. */
  readonly open: Readonly<Record<string, readonly number[]>>;
  /** The indexes of trials whose traces were kept. */
  readonly recorded: readonly number[];
  /** The total number of trials, which can exceed the number listed. */
  readonly total: number;
}

/** The range from which election timeouts are picked uniformly at random. */
export interface ElectionTimeoutRange {
  readonly minMs: number;
  readonly maxMs: number;
}
/** The smallest and largest election timeouts that a user may enter when comparing timeout ranges. */
export const ELECTION_TIMEOUT_LIMITS_MS = { min: 2, max: 10_000 } as const;

/** Latency curves from a publication, for comparison with measured results. */
export interface PublishedLatencyCurves {
  readonly name: string;
  readonly title: string;
  readonly source: string;
  readonly licence: string;
  readonly curves: readonly (QuantileCurve & { readonly name: string })[];
}

/** Returns the heartbeat interval for a comparison of ranges. They share it, so that only the timeout differs. */
export function getSharedHeartbeatMs(ranges: readonly Pick<ElectionTimeoutRange, 'minMs'>[]): number {
  return Math.min(...ranges.map(({ minMs }) => minMs)) / 2;
}
