/**
 * Machine-readable codes for the reasons that replicas give for their actions. The `reason` field is
 * human-readable text that may be reworded at any time, so metrics, exercise graders and views test
 * `reasonCode` instead. Codes are stored in traces: never rename one. Add a code here before you write code
 * that depends on a reason.
 */
export const REASON_CODES = [
  /** In a `role` event: the node started an election because its election timer fired. */
  'election-timeout',
  /** In a `role` event from server logs: the leader logged that it stepped down for lack of a quorum. */
  'no-quorum',
  /** In a `role` event from server logs: the node logged that it received a higher term. */
  'higher-term',
  /**
   * In a `refuse` event: a vote was denied because the candidate's log is less up to date than the voter's
   * (Raft §5.4.1).
   */
  'log-behind',
  /** In a `refuse` event: a changed `vote` rule denied a vote that the standard rule grants. */
  'changed-rule',
  /** In a `refuse` event from server logs: the voter sent no reply, because its leader's lease had not expired. */
  'ignored',
  /** In an `answer` event: the client's request was rejected because another node is the leader. */
  'other-leader',
  /**
   * In a `ballot` event: no acceptor reported a value, so the proposer proposed its own (Paxos Made Simple
   * §2.2).
   */
  'own-value',
  /** In a `vote` event of basic Paxos: an Accept or a chosen value raised the promise, so no Promise is sent. */
  'no-prepare',
  /** In a `role` or `refuse` event: the node stepped down or did not campaign, because of `diskStallTimeoutMs`. */
  'disk-stalled',
  /** In a `role` event: the node woke from quiescence without a leader, and started an election. */
  'woke',
] as const;

export type ReasonCode = (typeof REASON_CODES)[number];

/** The last log entries of the candidate and of the voter, which the voter compared to decide its vote. */
export interface VoteLogComparison {
  readonly candidate: { readonly index: number; readonly term: number };
  readonly voter: { readonly index: number; readonly term: number };
}

/** The machine-readable fields that accompany the human-readable reason for a replica's action. */
export interface MachineReadableReason {
  readonly reasonCode?: ReasonCode;
  /** The log positions that the voter compared. Present only if that comparison denied the vote. */
  readonly logs?: VoteLogComparison;
}

/** The reason for a replica's action, as human-readable text plus optional machine-readable fields. */
export interface TransitionReason extends MachineReadableReason {
  readonly reason: string;
}

/** Wraps a plain-text reason in a {@link TransitionReason} object. An object is returned unchanged. */
export function normalizeReason(reason: string | TransitionReason): TransitionReason {
  return typeof reason === 'string' ? { reason } : reason;
}
