/** One decision of basic Paxos, as an exam question gives it. An acceptor is a position in the question, starting at 0. */
import { getQuorumSize, MAJORITY } from '../../trace/model/quorums.ts';

/** The search for a history grows too quickly with more acceptors. */
export const ACCEPTORS_MAX = 7;
export const ACCEPTOR_STEPS_MAX = 50;

/** A whole number. Other ballots may have existed at every whole number between two given ones. */
export type Ballot = number;
/** Lower than every ballot. */
export const NO_BALLOT: Ballot = -1;

export interface Proposal {
  readonly ballot: Ballot;
  readonly value: string;
}

export interface AcceptorState {
  /** Absent if the question does not give it, and `NO_BALLOT` if the acceptor has promised nothing. */
  readonly promised?: Ballot;
  readonly accepted?: Proposal;
  /** True if the question does not give the state, which may then be any. The other fields are absent. */
  readonly isUnknown?: boolean;
}

/** A request that an acceptor granted: an Accept if it has a value, and otherwise a Prepare. */
export interface Step {
  readonly ballot: Ballot;
  readonly value?: string;
}

/** How sentences refer to acceptors and ballots. */
export interface AcceptorLabels {
  readonly names: readonly string[];
  readonly formatBallot: (ballot: Ballot) => string;
}

/** What an acceptor reports with its promise. */
export interface Report {
  readonly acceptor: number;
  readonly accepted: Proposal | undefined;
}

export function countMajority(acceptors: number): number {
  return getQuorumSize(acceptors, MAJORITY);
}

export function getBallot(accepted: Proposal | undefined): Ballot {
  return accepted?.ballot ?? NO_BALLOT;
}

/** Returns a quorum whose reports let a proposer send the value, with the highest report last. */
export function findQuorumFor(value: string, reports: readonly Report[], size: number): Report[] | undefined {
  const sorted = reports.toSorted((a, b) => getBallot(a.accepted) - getBallot(b.accepted));
  for (const highest of sorted.filter(({ accepted }) => (accepted?.value ?? value) === value)) {
    const others = sorted.filter(
      (report) => report !== highest && getBallot(report.accepted) <= getBallot(highest.accepted),
    );
    if (others.length >= size - 1) return [...others.slice(0, size - 1), highest];
  }
  return undefined;
}
