/** Types for claims and their test results, shared by the window, the lab and the CLI. */
import type { NoiseMetrics } from './results.ts';

/**
 * A claim's verdict. `holds only when`: it holds under the condition in `when`. `waits`: part of it needs a
 * feature that the lab lacks, and the rest is reported. `unknown`: it has not been measured or the data is
 * insufficient, which never counts as a pass.
 */
export type ClaimVerdict = 'holds' | 'does not hold' | 'holds only when' | 'waits' | 'unknown';

/** Introduces the claims wherever they are listed. */
export const CLAIMS_SOURCE =
  'These claims are quoted from an introductory article on Paxos and Raft, not from any vendor’s documentation. Quorum Lab tests each one on its own implementations.';

/** A testable statement from an introductory article on Paxos and Raft. */
export interface Claim {
  /** The name of the claim's file, such as `quorum`. */
  readonly id: string;
  readonly title: string;
  /** The statement, quoted from the article. */
  readonly says: string;
  /** The heading in the article under which the statement appears. */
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
  /** The metric's label, such as `Downtime, median`. */
  readonly text: string;
  /** The grid point, such as `nodes 5`. Empty if there is only one point or the metric covers all of them. */
  readonly at: string;
  /** Null if no trial produced a value, or if the value falls among trials that timed out. */
  readonly value: number | null;
  /** The unit, such as `ms`, `messages` or `%`. Empty for a plain number. */
  readonly unit: string;
  /** The 95% confidence interval. Null if it is unknown. */
  readonly from: number | null;
  readonly to: number | null;
  readonly trials: number;
  readonly engine: 'process' | 'simulation';
  /** The requirement, such as `at most 1500 ms`. Null if the metric is only reported. */
  readonly wanted: string | null;
  readonly met: boolean | null;
  /** Machine noise during the trials. Null in virtual time. */
  readonly noise: NoiseMetrics | null;
  /** A warning if noise makes the value unreliable. */
  readonly warning: string | null;
}

export interface ClaimReport extends Claim {
  readonly verdict: ClaimVerdict;
  /** The condition for `holds only when`, or the reason for `does not hold` and `unknown`. Otherwise null. */
  readonly when: string | null;
  /** A note on where the article is wrong or incomplete, if any. */
  readonly comment: string | null;
  readonly measured: readonly ClaimMetric[];
  /** The command that measures the claim again. */
  readonly command: string;
  /** An ISO 8601 timestamp, or null if the claim has not been measured. */
  readonly measuredAt: string | null;
  /** The paths of the traces that were kept. */
  readonly traces: readonly string[];
}

/** A claim report with extra fields for display. */
export interface ListedClaim extends ClaimReport {
  /** A title for each trace, such as `crash, servers 5, trial 3`. */
  readonly traceTitles: readonly string[];
  /** True if any of the claim's experiments cannot be simulated. */
  readonly needsProcesses: boolean;
}
