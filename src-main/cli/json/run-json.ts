/** The JSON output of the commands that run a cluster. */
import type { TriedRuns } from '../../api/rule-answer.ts';
import type { HarmKind } from '../../checks/model/harms.ts';
import type { LostCampaign } from '../../explain/elections/load-lost-campaigns.ts';
import type { FateFields } from '../../formats/model/incidents.ts';
import type { StageResult } from '../../lab/programs/run-stages.ts';
import type { ScenarioEngine, ScenarioResult } from '../../scenarios/evaluate-scenario.ts';

export interface RunJson extends ScenarioResult, Partial<FateFields> {
  /** In the simulation: a hash of the run's events, for checking that two runs were identical. */
  readonly hash?: string;
  /** Only with [given logs](given-logs.md): the elections that a step started and that were not won. */
  readonly lostCampaigns?: readonly LostCampaign[];
}

export interface StagesJson {
  /** True if every requested stage passed. */
  readonly ok: boolean;
  /** The number of stages that passed. */
  readonly passed: number;
  /** The violations of all stages that ran. */
  readonly findings: ScenarioResult['findings'];
  /** The rules of the last stage that ran. */
  readonly rules: ScenarioResult['rules'];
  /** Each requested stage, with the fields of its last run. A stage that did not run has `ok: false`, `runs: 0`, and empty `findings` and `rules`. */
  readonly stages: readonly StageResult[];
}

export interface SimulationReport {
  /** The violations, sorted by seed. */
  readonly violations: readonly ScheduleViolation[];
  /** The number of schedules that ran. The command stops at the 20th violation, or at the first if a bug is planted. */
  readonly schedules: number;
  /** Summed over all threads. */
  readonly schedulesPerSecond: number;
  /** The number of delivered messages. */
  readonly messages: number;
  /** The elapsed time. */
  readonly wallSeconds: number;
  /** A SHA-256 hash over every event of every schedule, for checking that two runs were identical. */
  readonly traceHash: string;
  /** Present if `--replay` found no violation in a schedule from another version of Quorum Lab. A sentence that says so. */
  readonly otherVersion?: string;
}

export interface RuleSearchJson {
  readonly protocol: string;
  /** The expression of each rule, by its name. */
  readonly rules: Readonly<Record<string, string>>;
  /** Null if no harm was found, which is no proof that there is none. */
  readonly harm: HarmJson | null;
  /** A harm that needs a membership change, if `harm` is null. It does not change the exit code. */
  readonly membershipHarm: HarmJson | null;
  /** The number of `walks`, `scenarios` and `schedules` that ran. */
  readonly tried: TriedRuns;
  /** Other sentences about rules for which no harm was found. */
  readonly remarks: readonly string[];
}

export interface HarmJson {
  readonly kind: HarmKind;
  /** The harm in one sentence. */
  readonly text: string;
  readonly nodes: number;
  /** The number of messages that were delivered up to the harm. */
  readonly messages: number;
  /** Empty if a timeout prevents progress. `difference` is the sentence in which the two rules first decide differently. */
  readonly steps: readonly { readonly text: string; readonly difference: string | null }[];
  /** How the run ends. */
  readonly outcome: string;
  /** How the same steps end with the standard rules. */
  readonly standardOutcome: string;
  /** The path of the file that shows the harm. */
  readonly scenario: string;
  /** What that file is. Only a harm that needs a random schedule has `schedule`. */
  readonly format: 'scenario' | 'schedule';
}

export interface ScheduleViolation {
  readonly seed: number;
  readonly rule: string;
  /** The number of events in `trace`. */
  readonly shrunkEvents: number;
  /** The path of the trace of the minimized fault schedule. The schedule file is saved next to it. */
  readonly trace: string;
  readonly text: string;
}

export interface ForkJson extends Partial<Omit<ScenarioResult, 'trace' | 'findings'>> {
  readonly ok: boolean;
  readonly engine: ScenarioEngine;
  readonly runId: string;
  /** The original run, and the time of the fork. */
  readonly forkedFrom: { readonly runId: string; readonly title: string; readonly atNs: number };
  /** The path of the new trace. */
  readonly trace: string;
  /** Sentences that say which faults and client actions of the original run the fork did not repeat. */
  readonly notRepeated: readonly string[];
  /** Why a simulated fork repeated the recorded actions at their times, instead of the remaining steps. */
  readonly timedBecause?: string;
  /** Sentences that describe state of the original run that was not restored. */
  readonly notRestored: readonly string[];
  /** A sentence that describes what was verified to match the original run. */
  readonly same: string;
  /** For a simulated run: the number of replayed events that matched the original. */
  readonly sameEvents?: number;
  /** Why a simulated run could not be replayed. The fork then runs on real processes instead. */
  readonly replayMismatch?: string;
  /** On real processes: the leader at the time of the fork. */
  readonly leader?: string | null;
  /** On real processes: the highest committed entry at the time of the fork, or null if nothing was committed. */
  readonly committed?: { readonly index: number; readonly hash: number } | null;
  /** On real processes: the nodes whose committed entries were verified to match the original. */
  readonly sameCommitted?: readonly string[];
  /** For a schedule in the simulation: the number of events. */
  readonly events?: number;
  /** For a schedule in the simulation: the length of the run. */
  readonly durationNs?: number;
  /** As for `run`, but the violation of a schedule has only these fields. */
  readonly findings: readonly { readonly rule: string; readonly text: string }[];
}

export interface ScenarioListJson {
  readonly scenarios: readonly {
    readonly name: string;
    readonly title: string;
    readonly description: string;
    /** Present for your own scenarios. */
    readonly isOwn?: boolean;
    /** Why the file is invalid. */
    readonly problem?: string;
  }[];
}

export interface ScenarioTextJson {
  readonly name: string;
  readonly title: string;
  readonly description: string;
  /** The scenario's YAML. */
  readonly text: string;
}
