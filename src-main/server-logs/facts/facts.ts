/**
 * The consensus facts that can be extracted from a server's log line, such as a vote or a role change.
 * Members are identified as they are in the line: by id, address or name. The types are the same for all
 * supported systems.
 */
import type { VoteLogComparison } from '../../consensus/reasons.ts';
import type { LogIndex, Role, Term } from '../../consensus/replica.ts';
import type { LoggedSettings, ServerWarningKind } from '../../trace/model/events.ts';

/** A member's id, address or name, as it appears in a line. */
export type MemberRef = string;

/** The index and term of the last entry in a Raft log. */
export interface LastLogPosition {
  readonly index: LogIndex;
  readonly term: Term;
}

export interface LoggedMembers {
  readonly voters: readonly MemberRef[];
  readonly outgoing: readonly MemberRef[];
  readonly learners: readonly MemberRef[];
  readonly learnersNext: readonly MemberRef[];
  readonly autoLeave: boolean;
}

export type LogFact =
  /** This member wrote the log. */
  | { readonly kind: 'self'; readonly member: MemberRef }
  /**
   * The other facts of the line concern only this Raft group, in which the server's replica is `member`. Once a
   * group has been chosen, this becomes a `self` fact.
   */
  | { readonly kind: 'replica'; readonly group: string; readonly member: MemberRef }
  /** This member did not write the log. */
  | { readonly kind: 'other'; readonly member: MemberRef }
  /** The server discovered this member. The first member that a process discovers is itself. */
  | { readonly kind: 'joined'; readonly member: MemberRef }
  /** All these references identify one member. `called` is its human-readable name. */
  | { readonly kind: 'alias'; readonly refs: readonly MemberRef[]; readonly called?: string }
  | { readonly kind: 'version'; readonly system: string; readonly version: string }
  | { readonly kind: 'settings'; readonly settings: LoggedSettings }
  /** The ID of the cluster in which the server starts, or the URLs that it advertises to its peers. */
  | { readonly kind: 'identity'; readonly cluster?: string; readonly peerUrls?: readonly string[] }
  /** The process has started, but has not created its Raft node yet. */
  | { readonly kind: 'begin' }
  /** The Raft node starts with this state. */
  | {
      readonly kind: 'start';
      readonly term: Term | undefined;
      readonly applied: LogIndex | undefined;
      readonly last: LastLogPosition | undefined;
    }
  /** The process received a signal and is shutting down gracefully. With `seal`, Vault may keep running. */
  | { readonly kind: 'stop'; readonly signal: string; readonly seal?: 'begun' | 'done' }
  /**
   * A role change. `term` is undefined if the line does not give it. `mayBePre` means that the candidacy may
   * be only a pre-vote; a `preVotes` fact, or a later line with the same role, shows whether it was.
   */
  | {
      readonly kind: 'role';
      readonly to: Role;
      readonly term: Term | undefined;
      readonly mayBePre?: true;
    }
  /**
   * The line reveals the server's current term, or that it is leader, without reporting a change.
   * `outrankedBy` is a member that sent it a higher term in a message that is not specific to leaders.
   */
  | {
      readonly kind: 'status';
      readonly term?: Term | undefined;
      readonly isLeader?: true;
      /** Set if only a leader logs the line, but may still do so for this long after it has stepped down. */
      readonly ledWithinMs?: number;
      /** True if the line reports the end of the server's leadership, possibly some time later. */
      readonly hasLostLeadership?: true;
      readonly outrankedBy?: MemberRef;
      /** The number of votes with which the server won its election. */
      readonly quorum?: number | undefined;
    }
  /** The server uses pre-votes before it starts an election. */
  | { readonly kind: 'preVotes' }
  /**
   * The reason for the next role change. Member references in the text are enclosed in braces. `isAlone`
   * means that the leader was running but could not reach a quorum. `isFallback` means that an earlier line
   * may have given the real reason. `stepsDown` means that the leader steps down at this line, which
   * `isAlone` implies.
   */
  | {
      readonly kind: 'because';
      readonly reason: string;
      readonly term?: Term;
      readonly isAlone?: true;
      readonly isFallback?: true;
      readonly stepsDown?: true;
      /** True if the reason is that another member has a higher term. */
      readonly isOutranked?: true;
      /** The leader that asked this server to take over. */
      readonly transferredBy?: MemberRef;
    }
  | {
      readonly kind: 'ask';
      readonly pre: boolean;
      readonly to: MemberRef;
      readonly term: Term;
      readonly last: LastLogPosition | undefined;
    }
  /** This member replies to a candidate. `reason` is a clause that explains the vote. */
  | {
      readonly kind: 'cast';
      readonly pre: boolean;
      readonly candidate: MemberRef;
      readonly term: Term | undefined;
      readonly granted: boolean;
      readonly reason: string;
      /** The last entry of the candidate, if the line gives it. */
      readonly last?: LastLogPosition | undefined;
      /** Set if the vote was not granted, and the candidate's log is behind. */
      readonly behind?: VoteLogComparison;
      /** By default, `log-behind` if `behind` is set. */
      readonly reasonCode?: 'log-behind' | 'ignored';
      /** Set if the voter has a leader. etcd does not name it, but gives the voter's term and its vote in that term. */
      readonly lease?: { readonly term?: Term; readonly votedFor?: MemberRef };
    }
  /** This member, a candidate, received a vote reply. This includes its own vote. */
  | {
      readonly kind: 'answer';
      readonly pre: boolean;
      readonly voter: MemberRef;
      readonly term: Term;
      readonly granted: boolean;
    }
  /**
   * The leader that this member follows, or undefined if it lost its leader. `term` is undefined if the line
   * does not give it. `isHearsay` means that it learned the leader from other members, possibly for a term
   * that it has not entered.
   */
  | {
      readonly kind: 'leader';
      readonly leader: MemberRef | undefined;
      readonly term: Term | undefined;
      readonly isHearsay?: true;
      /** True if the member refused a vote because of this leader, so it had recently heard from the leader. */
      readonly isCurrent?: true;
      /** True if the line may be from etcd 3.2 or earlier, which names any sender of a higher term as leader. */
      readonly mayBeSender?: true;
      /** The leader that it had until now, if the line names one, and the term of that leader. */
      readonly former?: { readonly member: MemberRef; readonly term: Term | undefined };
    }
  /** This leader is replicating entries to `follower`. */
  | { readonly kind: 'follower'; readonly follower: MemberRef }
  | { readonly kind: 'members'; readonly members: LoggedMembers }
  | {
      readonly kind: 'link';
      readonly peer: MemberRef;
      readonly isUp: boolean;
      readonly reason: string;
      /** Set if a link that is up is reported at level WARN. It usually takes level INFO. */
      readonly isWarning?: true;
    }
  | {
      readonly kind: 'snapshot';
      readonly stage: 'saved' | 'sending' | 'sent' | 'installed';
      readonly index: LogIndex;
      readonly term: Term | undefined;
      readonly peer?: MemberRef;
    }
  | {
      readonly kind: 'transfer';
      readonly stage: 'started' | 'ended';
      readonly to: MemberRef;
      readonly reason: string;
    }
  | WarningFact;

/** A symptom that a server or its host logged. */
export interface WarningFact {
  readonly kind: 'complaint';
  readonly about: ServerWarningKind;
  /** The duration that ended when the line was logged. For `clock`, it is the offset. */
  readonly tookMs?: number;
  /** The member that the warning is about. */
  readonly peer?: MemberRef;
  /** True if the line does not prove that `peer` is a member. It may be a client agent or a removed member. */
  readonly mayBeOutsider?: true;
  /** For `peer-timeout`: there was no route to the peer. */
  readonly noRoute?: true;
  /** For `snapshot-failed`: the writer was receiving the snapshot, and not sending it. */
  readonly isReceiver?: true;
  /** For `snapshot-failed`: the receiver could not store or restore the snapshot, or did not know a type in it. */
  readonly restore?: 'failed' | 'unknown-type';
  /** For a TLS error: when the certificate expired, in milliseconds since 1970. */
  readonly expiredAtMs?: number;
  /** For `gossip-key`: the host at the other end, and the end that has no key. */
  readonly remote?: string;
  readonly keyless?: 'self' | 'remote';
  /** The error, as the server worded it. */
  readonly error?: string;
  /** Set if the same line reports the end of the process or of a leadership. */
  readonly ends?: 'process' | 'leadership';
  /** True if the line has no time. It was logged at some time between the previous line and the next. */
  readonly isUntimed?: true;
}

/** Added to the lines that only a leader logs. */
export const IS_LEADER = { kind: 'status', isLeader: true } as const;

/** The warnings that end a process. */
export const ENDING_WARNINGS: ReadonlySet<ServerWarningKind> = new Set<ServerWarningKind>([
  'fatal',
  'out-of-memory',
]);

export function hasWarning(facts: readonly { readonly kind: string }[], about: ServerWarningKind): boolean {
  return facts.some((fact) => 'about' in fact && fact.about === about);
}
