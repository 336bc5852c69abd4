/** An election as a list of rounds. `run --json` prints these types, so their fields and values are stable. */
import type { VoteLogComparison } from '../../../consensus/reasons.ts';
import type { NodeId, Term } from '../../../consensus/replica.ts';
import type { MessageId, Nanoseconds } from '../events.ts';
import type { ElectionRow, FaultRow } from '../queries/rows.ts';
import type { TimeInterval } from '../time-intervals.ts';
import type { VoterSet } from '../quorums.ts';

export type VoteStatus =
  /** The vote reached the candidate during its candidacy. No other status counts towards a quorum. */
  | 'granted'
  /** The voter had a newer log, another candidate or a higher term. Also used if the refusal was lost. */
  | 'refused'
  /** The voter received the request, and did not reply. */
  | 'ignored'
  /** The request was lost, or a fault on the link dropped it. */
  | 'request-lost'
  /** The voter granted its vote, and the reply was lost. */
  | 'reply-lost'
  /** The request or the reply was still in flight when the candidacy ended, as is normal in a winning round. */
  | 'late'
  /** The voter was paused. */
  | 'paused'
  /** The voter was down. */
  | 'down'
  /** A fault cut the link, and no lost message is recorded. */
  | 'unreachable'
  /** The request never left the candidate, which must first write its own vote to disk. */
  | 'not-sent'
  /** The trace ends before the answer. */
  | 'pending'
  /** The trace does not show the request or what became of it. */
  | 'unknown';

/** What became of a candidate's request to one voter. The candidate is one of its own voters. */
export interface Vote {
  readonly voter: NodeId;
  readonly status: VoteStatus;
  /**
   * Why the voter refused, if typed fields show it. `link-cut`: a fault blocked the message. `slow-voter`: a late voter
   * had the request, and had not yet replied. `changed-rule`: a changed rule `vote` refused the candidate's log.
   */
  readonly reasonCode?:
    | 'log-behind'
    | 'changed-rule'
    | 'voted-for-rival'
    | 'higher-term'
    | 'link-cut'
    | 'slow-voter';
  /** Set if the voter refused, and a fault blocked its reply, so that a vote would not have arrived either. */
  readonly isReplyCut?: true;
  /** The recorded reason for a refusal or a loss. It is only quoted. */
  readonly reason?: string;
  /** The candidate that got this vote, if it was cast but did not count for this candidacy. */
  readonly votedFor?: NodeId;
  /** Set if the voter refused, and its log was newer than the candidate's. */
  readonly logs?: VoteLogComparison;
  /** The reply or, if there is none, the request. */
  readonly message?: MessageId;
}

export type RoundOutcome =
  /** The candidate became leader or, in a PreVote, passed. */
  | 'won'
  /** The candidate became leader, but the failover continued because it did not commit. */
  | 'no-commit'
  /** The voters that preferred a rival would have given the candidate a quorum, and no rival had one. */
  | 'split'
  /** Voters had a newer log than the candidate. */
  | 'log-behind'
  /** Too many voters were down, paused or cut off. */
  | 'no-quorum'
  /** Requests or replies were lost. */
  | 'messages-lost'
  /** The candidate gave up before enough votes had arrived. */
  | 'timed-out'
  /** Another node had a higher term or ballot, or won first. */
  | 'preempted'
  /** Voters refused or ignored the request for another reason, such as leader stickiness. */
  | 'refused'
  /** The candidate went down or was paused. */
  | 'interrupted'
  /** The candidate had a quorum and did not become leader. In Multi-Paxos, it must first catch up. */
  | 'unused-quorum'
  /** The round was not over when the trace ended. */
  | 'pending'
  /** The trace does not show why the round failed. */
  | 'unknown';

/** One attempt of one node to be elected, or to pass a PreVote. */
export interface Candidacy {
  readonly node: NodeId;
  /** It can be earlier than the failover. */
  readonly startedNs: Nanoseconds;
  /** What made the node start: its timer, the leader or a command. Absent after a PreVote, or if it is not recorded. */
  readonly trigger?: 'timeout' | 'transfer' | 'operator';
  readonly outcome: RoundOutcome;
  /** The sets of voters in which the candidate needs a quorum: one or, in a joint configuration, the new and the old. */
  readonly quorums: readonly VoterSet[];
  readonly votes: readonly Vote[];
  /** For a winner, the steps of the last vote that it counted. */
  readonly lastVote?: {
    readonly voter: NodeId;
    /** From the start of the candidacy until the request was sent. */
    readonly requestMs: number;
    /** From sending to delivery, for the request plus the reply. */
    readonly transitMs: number;
    /** From the delivery of the request until the reply was sent. */
    readonly replyMs: number;
    /** Set if the candidate or the voter was paused meanwhile. */
    readonly paused?: { readonly node: NodeId };
  };
}

export interface ElectionRound {
  /** For a PreVote, the term that the candidate would enter. */
  readonly term: Term;
  /** Set for a PreVote. */
  readonly pre?: true;
  readonly fromNs: Nanoseconds;
  /** The start of the next round. It equals `fromNs` if the round ran beside another one, and delayed nothing. */
  readonly toNs: Nanoseconds;
  /** When the round's last message was sent or delivered. From then until `toNs`, the nodes wait for a timer. */
  readonly settledNs: Nanoseconds;
  readonly ms: number;
  readonly outcome: RoundOutcome;
  /** The names of the candidates. */
  readonly candidates: readonly NodeId[];
  /** In the order of `candidates`. */
  readonly candidacies: readonly Candidacy[];
}

/**
 * A time in which too few voters were running, or in which the winner could not reach a quorum for its first commit. No
 * round shows it if no node was left to start one.
 */
export interface QuorumGap extends TimeInterval {
  /** The voters that were down or paused in it. Empty if enough were running, but links were cut. */
  readonly nodes: readonly NodeId[];
}

/** `waitMs`, the rounds, `unknownMs` and the election's `firstCommitMs` add up to `ms`. */
export interface ElectionRounds {
  /** Null if no leader has ended the failover yet. */
  readonly election: ElectionRow | null;
  readonly previousLeader: NodeId | null;
  readonly startedNs: Nanoseconds;
  /** The duration of the failover or, if it has not ended, the time until the end of the run. */
  readonly ms: number;
  /** The time before the first round. It can be less than `detectionMs`, which includes failed PreVotes. */
  readonly waitMs: number;
  /** The part of the wait in which the first candidate still heard from the lost leader, which reset its timer. */
  readonly heardMs?: number;
  /** The faults that delayed links or disks when the failover ended. */
  readonly delays?: readonly Pick<FaultRow, 'type' | 'targets' | 'parameters'>[];
  /** Set if followers were asleep at the start, so that their election timers were not running. */
  readonly wasAsleep?: true;
  readonly rounds: readonly ElectionRound[];
  /** They overlap the wait, the rounds and the first commit. Empty if the trace does not record every fault. */
  readonly quorumGaps: readonly QuorumGap[];
  /** The part of the campaign that follows the listed rounds. If none is recorded, it is the whole campaign. */
  readonly unknownMs: number;
  /** The part of `firstCommitMs` in which the leader had no entry to commit. Absent if that is unknown. */
  readonly untilFirstEntryMs?: number;
  /** Why the trace does not show some rounds. */
  readonly missing?: 'not-recorded' | 'too-many';
}
