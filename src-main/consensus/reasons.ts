/**
 * Reasons that code acts on. `reason` is text for people and may be reworded at any time, so measures, graders and views test `reasonCode`.
 * Codes are stored in traces: never rename one. Add a code here before you write code that depends on a reason.
 */
export const REASON_CODES = [
  /** `role`: the node started an election because its election timer fired. */
  'election-timeout',
  /** `refuse`: a vote was refused because the candidate's log is less up to date than the voter's (Raft §5.4.1). */
  'log-behind',
  /** `answer`: the request was refused because another node is the leader. */
  'other-leader',
  /** `ballot`: no acceptor reported a value, so the proposer proposed its own (Paxos Made Simple §2.2). */
  'own-value',
] as const;

export type ReasonCode = (typeof REASON_CODES)[number];

/** The last entries of the two logs that a voter compared. */
export interface ComparedLogs {
  readonly candidate: { readonly index: number; readonly term: number };
  readonly voter: { readonly index: number; readonly term: number };
}

/** The machine-readable part of a reason. */
export interface ReasonFacts {
  readonly reasonCode?: ReasonCode;
  /** Set with `log-behind`. */
  readonly logs?: ComparedLogs;
}

/** A reason as the fields of a transition or reply. */
export interface Reason extends ReasonFacts {
  readonly reason: string;
}

/** Converts a reason that may be plain text to the fields of a transition or reply. */
export function reasonFields(reason: string | Reason): Reason {
  return typeof reason === 'string' ? { reason } : reason;
}
