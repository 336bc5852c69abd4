/**
 * The result of checking a whole trace: a verdict and findings for each rule, and the linearizability
 * verdict.
 */
import type { Coverage } from '../../trace/model/coverage/coverage.ts';
import type { EventId, Nanoseconds } from '../../trace/model/events.ts';
import type { GroupTally } from '../../trace/model/groups.ts';
import type { FindingRow } from '../../trace/model/queries/rows.ts';
import type { Finding } from './finding.ts';
import type { ViolationExplanation } from './linearizability/explain.ts';
import type { WitnessReport } from './linearizability/witness.ts';
import type { StaleReadStatistics } from './staleness.ts';
import type { RunSystem } from '../../trace/model/coverage/run-system.ts';
import type { MissingEventsFlag } from '../../trace/model/missing-events.ts';
import type { ChangedRulesField } from '../../trace/model/run-rules.ts';
import type { SuspendedCheck } from './suspended-checks.ts';

/** One of the events that prove a violation. */
export interface EvidenceEvent {
  readonly id: EventId;
  readonly atNs: Nanoseconds;
  /** A one-sentence description of the event. */
  readonly text: string;
}

/** Where a finding came from. The run stores those that a later check cannot find again. */
export type FindingOrigin =
  /** The violation follows from the events, and every check finds it again. */
  | 'trace'
  /** The nodes' disks show it at the end of the run: a state differs from the log, or no disk holds an acknowledged write. */
  | 'disks'
  /** It was found during the run, and the trace lacks the evidence to check it again, as with `--keep windows`. */
  | 'run';

export interface FindingWithEvidence extends FindingRow, Pick<Finding, 'forcedLoss'> {
  /** Descriptions of `events`, omitting any that are not in the trace. */
  readonly evidence: readonly EvidenceEvent[];
  readonly origin: FindingOrigin;
  /** True if the trace's table `finding` has this violation, possibly in other words. */
  readonly isRecorded: boolean;
  /** Set for a linearizability violation that the search of the whole history explained. */
  readonly explanation?: ViolationExplanation;
}

export interface RuleVerdict {
  readonly id: string;
  readonly verdict: 'holds' | 'violated' | 'unknown';
  /**
   * The number of times the rule's condition was checked. A rule that was _not exercised_ has the verdict `holds` and
   * `checked: 0`.
   */
  readonly checked: number;
  /** The number of violations. If there are many, `findings` lists only the first few. */
  readonly violations: number;
  /** The number of distinct writes that were lost. Set only if `acknowledged-never-lost` is violated. */
  readonly lostWrites?: number;
  readonly findings: readonly FindingWithEvidence[];
  /** The reason why the verdict is unknown. */
  readonly reason: string | null;
  /** Set if the reason is that an outside client changed keys, whose later operations were skipped. */
  readonly reasonCode?: 'outside-change';
  /** Set if the verdict is unknown only because the trace's source cannot record the evidence. */
  readonly isBeyondCoverage?: true;
  /** The number of recorded violations that the check examined and did not confirm. Set only if the rule holds. */
  readonly unconfirmed?: number;
}

/** Each key that is not linearizable counts as one violation. */
export interface LinearizabilityVerdict extends Pick<
  RuleVerdict,
  'violations' | 'findings' | 'reasonCode' | 'isBeyondCoverage' | 'unconfirmed'
> {
  readonly verdict: 'linearizable' | 'not-linearizable' | 'unknown';
  /**
   * The model used: `kv` for the lab's own runs, otherwise the model that fits the history. Null if no model
   * fits.
   */
  readonly model: string | null;
  readonly keys: number;
  readonly operations: number;
  readonly ms: number;
  /** The reason why the verdict is unknown. */
  readonly reason: string | null;
  /** The result of checking the history against the order in which the nodes applied it. */
  readonly witness: WitnessReport;
  /** The explanation of the earliest violation. */
  readonly explanation: ViolationExplanation | null;
  /** The invocations and returns that `explanation` cites, in time order. */
  readonly evidence: readonly EvidenceEvent[];
}

/** Includes the findings that only the run could make. Print it through `toRunVerdict`. */
export interface TraceCheckResult extends MissingEventsFlag, ChangedRulesField {
  /** The protocol of the run, which determines the terminology of the violations. */
  readonly protocol: string;
  /** The run's system. Absent for the lab's own nodes and for imports. */
  readonly system?: RunSystem;
  readonly gaps: number;
  /** Present if the run had many Raft groups. Only the selected one is checked again. */
  readonly groups?: GroupTally;
  /** When the run started, in ISO 8601 format. */
  readonly startedAt: string;
  /** What the trace records. A rule that needs evidence that was not recorded gets the verdict `unknown`. */
  readonly coverage: Coverage;
  readonly rules: readonly RuleVerdict[];
  /** The checks that do not apply because of `changedRules`, if there are any. `rules` leaves them out. */
  readonly suspendedChecks?: readonly SuspendedCheck[];
  readonly linearizability: LinearizabilityVerdict;
  /**
   * For reads that allow stale values, how far behind the answers were. Null if there were no such reads, or the
   * statistics were not saved.
   */
  readonly staleness: StaleReadStatistics | null;
  /**
   * True if the trace was recorded with `--keep windows`. The verdicts then come from the check that ran during the
   * run, because the discarded events cannot be checked again.
   */
  readonly isToldLive: boolean;
  /** The number of checked events. */
  readonly events: number;
  /** The time up to which the run was checked. For a live run, this is how far it had been recorded. */
  readonly untilNs: Nanoseconds;
  /** Set if the run was still being recorded. */
  readonly isRecording?: true;
  /** The duration of the check. */
  readonly ms: number;
}

/**
 * The progress of a check. The rules process all events first, then the client history is checked key by key.
 */
export interface CheckProgress {
  readonly phase: 'rules' | 'orders';
  /** The completed fraction of the phase, from 0 to 1. */
  readonly share: number;
}
