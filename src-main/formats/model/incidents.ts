/** The summary of a run and its incidents, as the window shows it and `quorum-lab report --json` prints it. */
import type { Backlog } from '../../trace/model/load/backlog.ts';
import type { NodeId } from '../../consensus/replica.ts';
import type { MeasureCertainty } from '../../trace/model/coverage/certainty.ts';
import type { EventId, Nanoseconds } from '../../trace/model/events.ts';
import type { Fate, WriteFate } from '../../trace/model/fates/write-fate.ts';
import type { FaultRow } from '../../trace/model/queries/rows.ts';
import type { CatchUp } from '../../trace/model/queries/run-metrics.ts';
import type { SourceLine } from '../../trace/model/source-lines.ts';
import type { Cause, IncidentClaim, IncidentKind, LostMajority, RemedyId } from './diagnosis.ts';
import type { DescribedSlowdown, WriteEffect } from './slowdowns.ts';
import type { Story, UserNote } from './story.ts';
import type { WarningAccount } from './warning-account.ts';
import type { ChangedRulesField } from '../../trace/model/run-rules.ts';

export interface IncidentEvidence {
  readonly id: EventId;
  readonly atNs: Nanoseconds;
  readonly time: string;
  readonly text: string;
  /** The log lines that the event was read or inferred from. */
  readonly sourceLines: readonly SourceLine[];
  /** Says what the list leaves out after this event. */
  readonly omitted?: string;
}

/** `no` needs a recording of the end of the run. The end of a log shows nothing, so it gives `unknown`. */
export type Recovered = 'yes' | 'no' | 'unknown';

/** The short texts of an incident's row in a table. */
interface IncidentRow {
  /** Such as `05:46:19`. For server logs this is UTC, which the text does not say. */
  readonly when: string;
  /**
   * How long the cluster had no working leader, such as `at least 6.0 s`, `none seen for 30.0 s` or `unknown`. Empty
   * if no such time is claimed.
   */
  readonly noLeader: string;
  /** Like `noLeader`, but including the time in which writes stalled. */
  readonly outage: string;
  /** One sentence, such as `n1 stalled, and n2 took over.` */
  readonly what: string;
  /** The last sentence of `what`, if it says what held the election up. */
  readonly election?: string;
  /** The sentence that follows `what`, such as `Writes were 28 times slower for 12.0 s.` It may be empty. */
  readonly writes: string;
}

/** An outage with the faults that caused it, trouble without an election, or simultaneous faults. */
export interface Incident {
  /** The position among all incidents of the run, starting at 1. */
  readonly number: number;
  readonly kind: IncidentKind;
  /** What happened, in time order. */
  readonly claims: readonly IncidentClaim[];
  /** What began it, and then what prolonged it. Never empty. */
  readonly causes: readonly Cause[];
  /**
   * All causes in a few words. `isRepetition` is true if `row.what` already says as much.
   * `isInjected` is set if the lab did it all on request, so that the title needs no evidence and no certainty.
   */
  readonly why: Pick<Cause, 'title' | 'certainty'> & {
    readonly isRepetition: boolean;
    readonly isInjected?: true;
  };
  /** Set if too many nodes were down. */
  readonly lostMajority: LostMajority | null;
  /** The remedies for nodes that failed after the outage had ended, and so are not among its causes. */
  readonly laterRemedies?: readonly RemedyId[];
  /** Whether the cluster recovered from this incident. */
  readonly recovered: Recovered;
  /** The short texts of its row in a table. */
  readonly row: IncidentRow;
  /** True for injected faults that showed no effect. They are named in `quietFaults`. */
  readonly isQuiet: boolean;
  /** The rank of its largest slowdown among those of the run, starting at 1. Null if it has none. */
  readonly slowdownRank: number | null;
  readonly title: string;
  readonly atNs: Nanoseconds;
  /** When a leader could commit again or, if none was lost, when the trouble ended. Null if the trace does not show that. */
  readonly toNs: Nanoseconds | null;
  /** False if the source has no timestamps, so that `atNs` gives only the order. */
  readonly isTimed: boolean;
  /** The start in ISO 8601 format, for a run from server logs. */
  readonly utc: string | null;
  /** The start for display. It, `title` and the next four fields are text for people. */
  readonly time: string;
  readonly duration: string;
  readonly cause: string;
  readonly recovery: string;
  readonly effect: string;
  /** Null if no leader was lost. */
  readonly lostLeader: NodeId | null;
  /**
   * The total time without a working leader, or null if no leader was lost. `ms` is null if it is unknown. An outage
   * that has not ended is `at-least`.
   */
  readonly leaderless: { readonly ms: number | null; readonly certainty: MeasureCertainty } | null;
  /** Like `leaderless`, but including the time in which writes stalled. Null if the incident is no outage. */
  readonly outage: Incident['leaderless'];
  readonly faults: readonly (Pick<FaultRow, 'id' | 'type' | 'targets' | 'fromNs' | 'toNs'> & {
    readonly inferred: boolean;
    readonly effect: WriteEffect;
  })[];
  /** The operations that were in flight during the incident, or null if they are unknown. */
  readonly clients: {
    readonly acknowledged: number;
    readonly failed: number;
    readonly unknown: number;
    /** The longest time in which clients waited and no operation was acknowledged. */
    readonly longestWaitMs: number | null;
  } | null;
  /** Empty if the run has too many incidents for this one to be described in detail. */
  readonly evidence: readonly IncidentEvidence[];
}

/** What became of the writes. With many groups, both fields cover only the group in the trace. */
export interface FateFields {
  /**
   * The first 200 writes made by steps or by hand. With many Raft groups, this and `fateCounts` cover only the group
   * in the trace.
   */
  readonly fates: readonly WriteFate[];
  /**
   * The number of all writes with each fate. `lost` also counts committed writes that were never acknowledged, so it
   * can exceed `operations.lost` and `lostWrites`. Null only while a run under load is live.
   */
  readonly fateCounts: Readonly<Record<Fate, number>> | null;
}

export interface IncidentSummary extends WarningAccount, Story, FateFields, ChangedRulesField {
  /** The result without a full stop, such as `etcd had no leader for 8.2 s, mostly because of a slow disk`. */
  readonly headline: string;
  /** The one sentence below the headline. It usually says how the run ended. */
  readonly outcome: string;
  /** The sentences that follow the outcome. The last ones put the next three fields into words. */
  readonly facts: readonly string[];
  /**
   * The wait for the first leader, if a round of that election failed. Null otherwise, if that wait is an
   * incident, or if no leader was elected.
   */
  readonly firstLeaderWaitMs: number | null;
  /** The catch-up of restarted nodes. */
  readonly catchUps: readonly CatchUp[];
  /** True if the checks prove that no acknowledged write was lost. False does not mean that one was. */
  readonly noWriteLost: boolean;
  /** The sentences that limit or qualify the headline and the outcome, such as those about missing logs. */
  readonly caveats: readonly string[];
  /** The number of acknowledged writes that were lost. Null unless a check has counted at least one. */
  readonly lostWrites: number | null;
  /** The sentences of `summary` that report rule violations and the errors of a user's program. */
  readonly alerts: readonly string[];
  /**
   * Whether the cluster recovered from its incidents. Null if it had none. It is `no` if the logs end after a node's
   * failed start, or while a node runs a cluster of its own, even if the others have a leader. It is never `yes` if
   * cluster ID mismatches continue to the end.
   */
  readonly recovered: Recovered | null;
  /** What the headline and the outcome state in addition to the claims of the incidents, such as the last leader. */
  readonly claims: readonly IncidentClaim[];
  /** The sentences of _About this run_. */
  readonly summary: readonly string[];
  /** The number of incidents, which may exceed the length of the list. */
  readonly incidentCount: number;
  readonly incidents: readonly Incident[];
  /** In time order. */
  readonly slowdowns: readonly DescribedSlowdown[];
  /** Set if operations were queued when a workload ended. */
  readonly backlog?: Backlog;
  /** One line about the faults that showed no effect. Empty if there are none. */
  readonly quietFaults: string;
  /** The sentences of _What could not be known_. */
  readonly unknowns: readonly string[];
  /** The notes that users left, in time order. The window loads them separately. */
  readonly userNotes?: readonly UserNote[];
  /** The name that the sentences use for each node id. The window loads them separately. */
  readonly displayNames?: Readonly<Record<NodeId, string>>;
  /** The verdict as `quorum-lab check` gives it. Null if the trace has not been checked. */
  readonly checks: { readonly ok: boolean; readonly violations: number } | null;
}
