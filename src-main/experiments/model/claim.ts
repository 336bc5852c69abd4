/**
 * Types for claims (testable statements about Raft and Paxos) and their test results, shared by the UI, the
 * supervisor and the CLI.
 */
import type { MachineNoiseMetrics, ResultChanges } from './results.ts';

/**
 * The result of testing a claim.
 *
 * - `holds only when`: the claim is true only under the condition in the report's `when` field.
 * - `waits`: part of the claim cannot be tested because Quorum Lab lacks a feature. The rest is reported.
 * - `unknown`: the claim has not been measured, or the data is insufficient. This never counts as a pass.
 */
export type ClaimVerdict = 'holds' | 'does not hold' | 'holds only when' | 'waits' | 'unknown';

/** The text shown above every list of claims. */
export const CLAIMS_SOURCE_NOTICE =
  'These are common claims about Raft, Paxos and the systems that use them. They do not come from any vendor’s documentation. Quorum Lab tests each one on its own implementations, and the command line also measures etcd and Consul if they are installed.';

/** A common, testable statement about consensus. */
export interface Claim {
  /** The name of the claim's file, such as `quorum`. */
  readonly id: string;
  readonly title: string;
  /** The statement that is tested. */
  readonly says: string;
  /** The topic of the statement, such as `Failures`. */
  readonly where: string;
  /** A description of how the claim is tested. */
  readonly how: string;
  /**
   * The missing feature that prevents part of the claim from being tested, such as `Paxos`. Null if nothing
   * is missing.
   */
  readonly waitsFor: string | null;
}

export interface ClaimMetric {
  /** The label of the value, such as `Downtime, median`. */
  readonly text: string;
  /**
   * The parameter values at which it was measured, such as `nodes 5`. Empty if the experiment has only one
   * configuration, or the value covers all of them.
   */
  readonly at: string;
  /**
   * Null if no trial produced a value, or if the statistic cannot be determined because too many trials timed
   * out.
   */
  readonly value: number | null;
  /** The unit, such as `ms`, `messages` or `%`. Empty for a plain number. */
  readonly unit: string;
  /** The 95% confidence interval. An end is null if it is open or unknown. */
  readonly from: number | null;
  readonly to: number | null;
  readonly trials: number;
  /** Only for a write latency: the mean fraction of a trial's writes that got no answer. Null if it is unknown. */
  readonly unansweredShare?: number | null;
  readonly engine: 'process' | 'simulation';
  /** The requirement, such as `at most 1500 ms`. Null if the value is only reported. */
  readonly wanted: string | null;
  readonly met: boolean | null;
  /** Interference from the host machine during the trials, such as late timers. Null for simulated trials. */
  readonly noise: MachineNoiseMetrics | null;
  /** A warning if noise makes the value unreliable. */
  readonly warning: string | null;
}

/** The results of a claim's experiments on the installed program of the system that the claim is about. */
export interface RealSystemReport {
  readonly id: string;
  readonly name: string;
  /** Null if the program was not run. */
  readonly version: string | null;
  /** These values are only reported. They do not affect the verdict. */
  readonly measured: readonly ClaimMetric[];
  /** Sentences that explain the values, or say what was not measured and why. */
  readonly notes: readonly string[];
}

export interface ClaimReport extends Claim {
  readonly verdict: ClaimVerdict;
  /**
   * For the verdict `holds only when`, the condition. For `does not hold` and `unknown`, the reason.
   * Otherwise null.
   */
  readonly when: string | null;
  /** A note on where the claim is wrong or incomplete, if any. */
  readonly comment: string | null;
  readonly measured: readonly ClaimMetric[];
  /**
   * The values that were measured on the real program. Absent if the claim is not about a system that the lab can
   * run, or if that system was left out.
   */
  readonly realSystem?: RealSystemReport;
  /** The command that measures the claim again. */
  readonly command: string;
  /** An ISO 8601 timestamp, or null if the claim has not been measured. */
  readonly measuredAt: string | null;
  /** The paths of the traces that were kept. */
  readonly traces: readonly string[];
}

/** A claim report with extra fields for display. */
export interface ClaimListItem extends ClaimReport, ResultChanges {
  /** A title for each trace, such as `crash, servers 5, trial 3`. */
  readonly traceTitles: readonly string[];
  /** True if any of the claim's experiments cannot be simulated. */
  readonly needsProcesses: boolean;
}
