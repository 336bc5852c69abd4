/** The result of `quorum-lab plan`: which timers and cluster size to choose, and what each choice costs. */
import type { PlanRequest, PlanSystem, PlanTimers, PlanZone, ZoneRoundTrip } from './plan-request.ts';

/** An estimate that is only known to lie between two bounds. A `max` of null means no upper bound is known. */
export interface PlanRange {
  readonly min: number;
  readonly max: number | null;
}

/** Quantiles of the simulated failover time. A quantile is null if it falls among trials that timed out. */
export interface FailoverQuantiles {
  readonly p50: number | null;
  readonly p99: number | null;
}

/** The effect of one stall of the leader's disk. */
interface StallEffect {
  /** The probability that the stall causes an election, from 0 to 1. */
  readonly electionProbability: number;
}

/** The predictions for one cluster size and one timer setting. */
export interface PlanRow {
  readonly members: number;
  /** The nodes in each zone. */
  readonly zones: readonly PlanZone[];
  /** False for the layout that the plan adds for comparison. */
  readonly isGivenLayout: boolean;
  readonly timers: PlanTimers;
  /** True for the system's default timers. */
  readonly isDefault: boolean;
  /** True for timers from the request. */
  readonly isRequested: boolean;
  /** The command-line flags or the configuration line that sets these timers. */
  readonly flags: string;
  /**
   * The time from the crash of the leader until a new leader commits, if each node is equally likely to be
   * the leader. Both quantiles are null if the cluster cannot survive the crash or was not simulated.
   */
  readonly failoverMs: FailoverQuantiles;
  /** The median failover time, by the zone of the leader that crashed. */
  readonly failoverP50MsByZone: Readonly<Record<string, number | null>>;
  /** The number of simulated crashes behind `failoverMs`. */
  readonly trials: number;
  /** The median write latency that a client sees, by the zone of the leader. */
  readonly writeMs: Readonly<Record<string, number>>;
  /**
   * For etcd, the elections that slow fsyncs cause in 30 days. Null if the rate is unknown, and `assumptions` then
   * says why.
   */
  readonly needlessElectionsPerMonth: PlanRange | null;
  /**
   * For the other systems, the seconds in 30 days for which slow fsyncs stall writes. A `max` of null means that the
   * scrape gives no upper bound.
   */
  readonly writeStallSecondsPerMonth: PlanRange | null;
  /** Null without `--stall`. */
  readonly stall: StallEffect | null;
  /** The zones whose loss leaves no majority. */
  readonly fatalZones: readonly string[];
  /** Why these timers must not be used on this network, as sentences. A row with a problem is never recommended. */
  readonly problems: readonly string[];
}

/** The recommended timers, as the operator enters them. */
export interface PlanSetting {
  /** The command-line flags, or the block of the configuration file. */
  readonly text: string;
  /** Where the text belongs and how to apply it, as sentences. */
  readonly instructions: string;
}

export interface PlanRecommendation {
  /** An index into the plan's `rows`, or null if no row is usable. */
  readonly row: number | null;
  /** What to read first: that the cluster is outside the measured range, and each need that no setting meets. */
  readonly caveats: readonly string[];
  /** What to change, as sentences. */
  readonly decision: string;
  /** Null if no row is usable. */
  readonly setting: PlanSetting | null;
  /** The failover, the writes, the leases and the tolerated failures, before and after the change. */
  readonly effects: readonly string[];
  /** Why this row was chosen, or why none was, as sentences. */
  readonly explanation: string;
  /** The caveats, the decision, the effects and the explanation as one text. */
  readonly reason: string;
}

/** How far the model was from the real system when both were measured. */
export interface PlanModelError {
  /** The real system that was measured. For Vault, it is Nomad. */
  readonly measuredOn: Exclude<PlanSystem, 'vault'>;
  /** The largest cluster, the longest round trip and the slowest disk that were measured. */
  readonly range: { readonly members: number; readonly roundTripMs: number; readonly fsyncMs: number };
  /** The error, as sentences. */
  readonly summary: string;
  /** One sentence for each comparison. */
  readonly comparisons: readonly string[];
}

/** An ordinary experiment file that measures the plan's predictions, in the simulation or on a real system. */
export interface PlanExperiment {
  /** A file name without a folder. */
  readonly file: string;
  readonly text: string;
}

export interface Plan {
  readonly system: PlanSystem;
  /** The round-trip times that were used, including those taken from a scrape and the defaults. */
  readonly roundTrips: readonly ZoneRoundTrip[];
  /** The clients' zone, or null if the clients are assumed to be in the leader's zone. */
  readonly clientsIn: string | null;
  /** The length of the stall that the request asks about, or null. */
  readonly stallMs: number | null;
  /** Every compared setting. */
  readonly rows: readonly PlanRow[];
  readonly recommendation: PlanRecommendation;
  /** Weaknesses of the layout or the input, as sentences. */
  readonly warnings: readonly string[];
  /** What the numbers mean and what they rest on, as sentences. */
  readonly assumptions: readonly string[];
  readonly modelError: PlanModelError;
  readonly experiments: readonly PlanExperiment[];
}

/** Why a request has no plan, as sentences. `field` is null if the cause is not in one field of the request. */
export interface PlanProblem {
  readonly field: keyof PlanRequest | null;
  readonly text: string;
}

/** The number of simulated trials that are complete, and their total number. */
export interface PlanProgress {
  readonly done: number;
  readonly wanted: number;
}
