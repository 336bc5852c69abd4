/**
 * What one line of a server's log tells of consensus, in the lab's words. Members stand as the line names them: an id, an address or a name.
 * Pure types: whoever reads logs of a live member takes the same.
 */
import type { ComparedLogs } from '../../../consensus/reasons.ts';
import type { LogIndex, Role, Term } from '../../../consensus/replica.ts';
import type { Complaint } from '../../model/events.ts';

/** A member as a line names it. */
export type MemberRef = string;

/** Where a log ended when somebody spoke of it. */
export interface LogEnd {
  readonly index: LogIndex;
  readonly term: Term;
}

export interface ToldMembers {
  readonly voters: readonly MemberRef[];
  readonly outgoing: readonly MemberRef[];
  readonly learners: readonly MemberRef[];
  readonly learnersNext: readonly MemberRef[];
  readonly autoLeave: boolean;
}

export type Fact =
  /** The log is that of this member. */
  | { readonly kind: 'self'; readonly member: MemberRef }
  /** The log is that of another one. */
  | { readonly kind: 'other'; readonly member: MemberRef }
  /** The server learns that this member is there. The first of whom a process learns is itself. */
  | { readonly kind: 'joined'; readonly member: MemberRef }
  /** What all of these name is one member. `called`: as people name it. */
  | { readonly kind: 'alias'; readonly refs: readonly MemberRef[]; readonly called?: string }
  | { readonly kind: 'version'; readonly system: string; readonly version: string }
  /** The process begins, and its replica is not there yet. */
  | { readonly kind: 'begin' }
  /** The replica comes up with this. */
  | {
      readonly kind: 'start';
      readonly term: Term | undefined;
      readonly applied: LogIndex | undefined;
      readonly last: LogEnd | undefined;
    }
  /** The process is asked to end, and does so in order. */
  | { readonly kind: 'stop'; readonly signal: string }
  /**
   * `term`: undefined where the line does not say it. `mayBePre`: it may only be asking whether it could win, which a line of `preVotes`, or a later
   * one of the same role, then shows.
   */
  | {
      readonly kind: 'role';
      readonly to: Role;
      readonly term: Term | undefined;
      readonly mayBePre?: true;
    }
  /** This server asks for pre-votes before it stands for election. */
  | { readonly kind: 'preVotes' }
  /**
   * Why the next change of role comes. In this and every other reason a member stands in braces. `isAlone`: this leader heard of no quorum, so it ran
   * and was cut off.
   */
  | { readonly kind: 'because'; readonly reason: string; readonly term?: Term; readonly isAlone?: true }
  | {
      readonly kind: 'ask';
      readonly pre: boolean;
      readonly to: MemberRef;
      readonly term: Term;
      readonly last: LogEnd | undefined;
    }
  /** This member answers a candidate. `reason` goes on from "because". */
  | {
      readonly kind: 'cast';
      readonly pre: boolean;
      readonly candidate: MemberRef;
      readonly term: Term | undefined;
      readonly granted: boolean;
      readonly reason: string;
      /** Set if the vote was refused because the candidate's log is behind. */
      readonly behind?: ComparedLogs;
    }
  /** This member, a candidate, has an answer; its own vote too. */
  | {
      readonly kind: 'answer';
      readonly pre: boolean;
      readonly voter: MemberRef;
      readonly term: Term;
      readonly granted: boolean;
    }
  /**
   * Whom this member follows, undefined: nobody any more; `term`: undefined where the line does not say it. `isHearsay`: others told it who leads,
   * maybe in a term that it has not entered.
   */
  | {
      readonly kind: 'leader';
      readonly leader: MemberRef | undefined;
      readonly term: Term | undefined;
      readonly isHearsay?: true;
    }
  /** The other takes entries from this leader. */
  | { readonly kind: 'follower'; readonly follower: MemberRef }
  | { readonly kind: 'members'; readonly members: ToldMembers }
  | { readonly kind: 'link'; readonly peer: MemberRef; readonly isUp: boolean; readonly reason: string }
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
  /** `tookMs`: undefined where the line does not say how long. */
  | { readonly kind: 'complaint'; readonly about: Complaint; readonly tookMs: number | undefined };
