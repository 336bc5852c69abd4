/** What the lab claims about an incident, and its causes. Every sentence of a summary is printed from these. */
import type { NodeId, Term } from '../../consensus/replica.ts';
import type { LeaderLoss } from '../../trace/model/elections/leader-loss.ts';
import type { EventId, FaultId, Nanoseconds, ServerWarningKind } from '../../trace/model/events.ts';
import type { FaultRow } from '../../trace/model/queries/rows.ts';
import type { LoggedOutage } from '../../trace/model/faults/inferred.ts';
import type { SourceLine } from '../../trace/model/source-lines.ts';
import type { Voters } from '../../trace/model/quorums.ts';

export type ClaimCertainty = 'logged' | 'likely';

interface During {
  readonly fromNs: Nanoseconds;
  /** Null if the trace shows no end. */
  readonly toNs: Nanoseconds | null;
}

export type FaultTiming = 'trigger' | 'meanwhile' | 'earlier';

/** Something that was logged `times` times, with the longest duration and the first error of those lines. */
interface Repeated extends During {
  readonly times: number;
  readonly worstNs?: Nanoseconds;
  readonly error?: string;
}

type ClaimedFact =
  | ({
      /** `node` ceased to lead at `atNs`. `how` says how. */
      readonly type: 'leader-lost';
      readonly atNs: Nanoseconds;
    } & LeaderLoss)
  | {
      /** `node` became leader at `atNs` or, if this is only `likely`, by then. */
      readonly type: 'leader-elected';
      readonly node: NodeId;
      readonly atNs: Nanoseconds;
      readonly term: Term | null;
      /** Set if an operator forced the node to form a new cluster. */
      readonly forced?: true;
      /** Set if the node committed nothing as the leader, so that the failover continued. */
      readonly uncommitted?: true;
    }
  | {
      /** The node became leader at `atNs`, and the trace shows neither its loss nor a later leader. */
      readonly type: 'last-leader';
      readonly node: NodeId;
      readonly atNs: Nanoseconds;
    }
  | ({
      /** No leader could commit at any time in this interval. The outage may have been longer. */
      readonly type: 'leaderless';
    } & During)
  | ({
      /** Writes waited for much longer than normal, and none was committed. `node` is the leader, if there was one. */
      readonly type: 'writes-stalled';
      readonly node: NodeId | null;
    } & During)
  | ({
      /** The trace shows no leader in this interval. Nodes whose logs are missing may have had one. */
      readonly type: 'no-leader-seen';
    } & During)
  | ({
      /** `node` was down, paused or stalled. `how` says which. */
      readonly type: 'node-down';
      readonly node: NodeId;
      /** `went-down`: the logs do not show whether it crashed or was stopped. */
      readonly how: 'crashed' | 'killed' | 'stopped' | 'went-down' | 'stalled' | 'paused' | LoggedOutage;
      /** Set if the outage was noticed only at `fromNs`, and began at an unknown earlier time. */
      readonly beganEarlier?: true;
      /** Set if the log ends in a shutdown or an undated fatal error, so that the outage began after `fromNs`. */
      readonly beganLater?: true;
      /** Set if no start is logged, so that the node may have been running again before `toNs`. */
      readonly endedEarlier?: true;
      /** `trigger`: the fault began when the leader was lost. `earlier`: it was already active then. */
      readonly timing: FaultTiming;
      readonly error?: string;
    } & During)
  | ({
      /** Any other fault, such as a partition, and any fault that began before the incident. */
      readonly type: 'fault-active';
      readonly faultType: string;
      readonly title: string;
      readonly targets: FaultRow['targets'];
      readonly parameters: FaultRow['parameters'];
      /** Set if the fault waited for a write that never came, so that it had no effect. */
      readonly isPending?: true;
      readonly timing: FaultTiming;
    } & During)
  | ({
      /** This was logged `times` times for `node`, with the first `error`. */
      readonly type: 'space-alarm' | 'slow-syncs' | 'crash-loop' | 'cannot-catch-up' | 'failed-elections';
      /** Null if the logs do not name the node. */
      readonly node: NodeId | null;
    } & Repeated)
  | ({
      /** The node logged that it no longer had a leader. `leader`, if it is known, may still have led the others. */
      readonly type: 'lost-contact';
      readonly node: NodeId;
      readonly leader: NodeId | null;
    } & Repeated)
  | ({
      /** `node` logged another warning `times` times, with the first `error`. */
      readonly type: 'warnings';
      readonly node: NodeId;
      /** The [kind of warning](trace-format.md#kinds-of-warning). */
      readonly about: ServerWarningKind;
      readonly peer?: NodeId;
      /** For `warnings`, set if the log ends in this warning, which has no time. */
      readonly beganLater?: true;
    } & Repeated);

/** A fact with the events that support it. Without such events, nothing is claimed. */
export type IncidentClaim = ClaimedFact & {
  /** `logged`: a log line or a recorded event states the claim. `likely`: it was inferred from such evidence. */
  readonly certainty: ClaimCertainty;
  /** The ids of the events that support the claim. */
  readonly evidence: readonly EventId[];
};

export type ClaimOf<Type extends IncidentClaim['type']> = IncidentClaim & { readonly type: Type };

/** Returns the claims of the given types, in their order. */
export function selectClaims<Type extends IncidentClaim['type']>(
  claims: readonly IncidentClaim[],
  ...types: Type[]
): ClaimOf<Type>[] {
  return claims.filter((claim): claim is ClaimOf<Type> => (types as string[]).includes(claim.type));
}

export type IncidentKind =
  /**
   * The loss of a leader, until a leader can commit again. It includes the faults that began with it or before it
   * ended. A new leader that is lost within a second can be part of the same incident.
   */
  | 'leader-lost'
  /** Elections or requests keep failing, and the trace shows no leader. */
  | 'no-leader'
  /** Writes stall although no leader is lost. Outages that are less than a second apart form one incident. */
  | 'writes-stalled'
  /** The database is full, until the alarm is disarmed. */
  | 'space-alarm'
  /** A node logs slow disk syncs. */
  | 'slow-syncs'
  /** A node crashes repeatedly, soon after it starts. */
  | 'crash-loop'
  /** Snapshot transfers to a node keep failing. */
  | 'cannot-catch-up'
  /**
   * Any other fault or series of warnings, such as the restart of a follower. Faults that begin within 100 ms of each
   * other (1 s in server logs) form one incident.
   */
  | 'fault';

/** An incident before it is diagnosed and put into words. */
export interface ClaimedIncident {
  readonly kind: IncidentKind;
  readonly atNs: Nanoseconds;
  /** Null if it had not ended by the end of the trace. */
  readonly toNs: Nanoseconds | null;
  readonly claims: readonly IncidentClaim[];
  /** The faults that began when the leader was lost. */
  readonly triggers: readonly FaultRow[];
  /** All faults that began in this incident, including the triggers, in time order. */
  readonly faults: readonly FaultRow[];
}

export const CAUSE_KINDS = [
  /** A slow sync was in progress on the leader, or on the followers that it needed for a quorum. */
  'slow-disk',
  /** Late heartbeats or a defragmentation on the leader, or a leader that stalled and then continued. */
  'overloaded',
  /** Connections between running nodes timed out or had no route, or a node lost most of its running peers. */
  'network',
  /** A shutdown, a fatal error, a crash or refused connections. The node does not have to start again. */
  'restart',
  /** A kill by the kernel, or a fatal error of the runtime. */
  'out-of-memory',
  /** A write that failed on a full disk, an almost full TiKV store, or the space alarm of etcd. */
  'out-of-space',
  /** A clock fault or, in server logs, a CockroachDB node that exited because of its clock offset. */
  'clock',
  /** The leader transferred its leadership. */
  'transfer',
  /** A cluster ID or version mismatch, a TLS error, an unlisted node, or a start as a new etcd cluster. */
  'misconfiguration',
  /** A node raised its term while the leader had a quorum, and then deposed the leader. */
  'disruptive-member',
  /** An unreadable or missing WAL, snapshot or database, data that differs, or the corruption alarm of etcd. */
  'damaged-data',
  /** An etcd follower has a higher revision than its leader, or a majority restarted empty. */
  'diverged-data',
  /** An address that the machine does not have, or that differs from the one in the member list of etcd. */
  'address-changed',
  /** A node logged its own removal, or the peers of a leader logged its removal. */
  'removed-member',
  /** Any other fatal error before a start is complete, such as a port that is in use. */
  'failed-start',
  /** Vault was sealed without a shutdown, failed to unseal, or stayed sealed for a minute after a restart. */
  'sealed',
  /** A Consul, Nomad or Vault server repeatedly could not store or restore a snapshot. */
  'failed-restore',
  /** Split votes, preempted ballots or other failed rounds that no fault explains. Never from server logs. */
  'failed-rounds',
  /** The evidence fits no other kind. */
  'unknown',
] as const;
export type CauseKind = (typeof CAUSE_KINDS)[number];

/** One observation in plain words. */
export interface CauseEvidence {
  /** The nodes that made the observation. */
  readonly nodes: readonly NodeId[];
  readonly atNs: Nanoseconds;
  readonly time: string;
  readonly text: string;
  /** Set if the observation is that connections to other nodes failed. */
  readonly connections?: FailedConnections;
  /** Set if this is only the start of an injected fault. */
  readonly isInjection?: true;
  /** The ids of the events. */
  readonly events: readonly EventId[];
  readonly sourceLines: readonly SourceLine[];
}

export interface FailedConnections {
  /** What happened to the connections. */
  readonly how: 'closed' | 'refused' | 'timed-out';
  /** The nodes that could not be reached. */
  readonly peers: readonly NodeId[];
}

type CauseRole =
  /** The incident began because of this cause, together with the others of that role. */
  | 'began'
  /** The outage would have ended sooner without this cause. */
  | 'prolonged'
  /** The evidence also fits this cause instead of an earlier one. */
  | 'alternative';

/** The nodes whose absence alone caused an outage, because they left no quorum. */
export interface LostMajority {
  readonly nodes: readonly NodeId[];
  /** The number of voters. */
  readonly voters: number;
  /** Set if the configuration was joint. */
  readonly joint?: Voters;
  /** How many of `nodes` were paused or stalled, and not down. */
  readonly paused: number;
  /** True if further nodes were down, which made no difference. */
  readonly hasMore: boolean;
}

export type RemedyId =
  | 'etcd-full-database'
  | 'etcd-damaged-data'
  | 'etcd-removed-member'
  | 'etcd-wrong-cluster'
  | 'etcd-changed-address';

export interface Cause {
  readonly role: CauseRole;
  /** The ids of the injected faults that this cause stands for. */
  readonly injected: readonly FaultId[];
  /** For a cause that prolonged an outage, how long it kept every node from being elected. */
  readonly preventedElectionNs?: Nanoseconds;
  readonly kind: CauseKind;
  /** Set for a cause of the kind `failed-rounds` if split votes took most of their time. */
  readonly isSplitVote?: true;
  /** Set for a cause of the kind `transfer` if the leader gave way because it was removed from the voters. */
  readonly isRemoval?: true;
  /** For an `unknown` cause, the node that had no quorum: either its peers were down, or it was cut off from them. */
  readonly withoutQuorum?: NodeId;
  /**
   * For a node that cannot start, join or serve, and for rejected connections, the
   * [kind of warning](trace-format.md#kinds-of-warning) that says why.
   */
  readonly warning?: ServerWarningKind;
  /** The node at fault, or null if the evidence does not single one out. */
  readonly node: NodeId | null;
  /** `unknown` only if the kind is `unknown`. */
  readonly certainty: ClaimCertainty | 'unknown';
  /** Such as `Slow disk on n1`. */
  readonly title: string;
  readonly evidence: readonly CauseEvidence[];
  /**
   * What to check next, without changing anything. For an unknown cause, the log or metric that would decide. It is
   * not displayed for an injected fault.
   */
  readonly check: string;
  /** The id of a [remedy](server-logs.md#remedies), if the lab has one and the logs show no repair. */
  readonly remedy?: RemedyId;
}
