/** Decides whether the states of acceptors are possible, what is chosen, and what the next proposer must send. */
import { countMajority, getBallot, type AcceptorState, type Proposal } from './acceptors.ts';
import { listProposals, searchBallots, type PastBallot } from './search-ballots.ts';

/** A reason why states are impossible, with the acceptors that show it. */
export interface StateFlaw {
  readonly kind: 'promise-below-accepted' | 'two-values' | 'too-few-promises' | 'value-not-adopted';
  readonly proposal: Proposal;
  readonly acceptors: readonly number[];
}

export interface Choice extends Proposal {
  /** `shown` if a majority still has the ballot, and `implied` if every history has a majority that accepted the value. */
  readonly certainty: 'shown' | 'implied' | 'possible';
}

/** The quorums that have the same highest report. */
export interface NextProposal {
  /** Absent if no acceptor of the quorum has accepted anything, so that the proposer is free. */
  readonly highest: Proposal | undefined;
  /** Such a quorum has at least one of the `holders`, and otherwise only `lower` acceptors. */
  readonly holders: readonly number[];
  readonly lower: readonly number[];
  /** True if none of the `lower` acceptors has accepted anything. */
  readonly isOnlyValue: boolean;
}

export type StateVerdict =
  | { readonly isPossible: false; readonly flaws: readonly StateFlaw[] }
  | {
      readonly isPossible: true;
      /** Absent if no history has a chosen value, or if the unknown acceptors are a majority and so can have chosen any. */
      readonly choice: Choice | undefined;
      /** Only quorums of known acceptors are listed. */
      readonly next: readonly NextProposal[];
      readonly history: readonly PastBallot[];
    };

/** With unknown acceptors, the histories are those of all states that they could have. The README says why one search suffices. */
export function judgeStates(states: readonly AcceptorState[]): StateVerdict {
  const flaws = findFlaws(states);
  if (flaws.length > 0) return { isPossible: false, flaws };
  const found = searchBallots(states);
  if ('history' in found)
    return {
      isPossible: true,
      choice: findChoice(states, found.history),
      next: listNextProposals(states),
      history: found.history,
    };
  const acceptors = listAcceptors(states, ({ accepted }) => getBallot(accepted) === found.stuckAt.ballot);
  return { isPossible: false, flaws: [{ kind: 'value-not-adopted', proposal: found.stuckAt, acceptors }] };
}

/** Lists every value that a later ballot can carry, starting with that of the highest ballot. */
export function listNextProposals(states: readonly AcceptorState[]): NextProposal[] {
  const proposals = listProposals(states);
  return [...proposals.toReversed(), undefined]
    .map((highest) => ({
      highest,
      isOnlyValue: highest === proposals[0],
      holders: listAcceptors(
        states,
        ({ accepted, isUnknown }) => !isUnknown && getBallot(accepted) === getBallot(highest),
      ),
      lower: listAcceptors(
        states,
        ({ accepted, isUnknown }) => !isUnknown && getBallot(accepted) < getBallot(highest),
      ),
    }))
    .filter(
      ({ holders, lower }) =>
        holders.length > 0 && holders.length + lower.length >= countMajority(states.length),
    );
}

export function listAcceptors(
  states: readonly AcceptorState[],
  matches: (state: AcceptorState) => boolean,
): number[] {
  return states.flatMap((state, acceptor) => (matches(state) ? acceptor : []));
}

/** Returns the flaws that need no search. Later kinds are often consequences of earlier ones, so only one kind is listed. */
function findFlaws(states: readonly AcceptorState[]): StateFlaw[] {
  const raised = states.flatMap(({ promised, accepted }, acceptor): StateFlaw[] =>
    accepted && (promised ?? Infinity) < accepted.ballot
      ? [{ kind: 'promise-below-accepted', proposal: accepted, acceptors: [acceptor] }]
      : [],
  );
  const flaws = listProposals(states).flatMap((proposal): StateFlaw[] => {
    const { ballot, value } = proposal;
    const acceptors = listAcceptors(states, ({ accepted }) => getBallot(accepted) === ballot);
    if (acceptors.some((one) => states[one]?.accepted?.value !== value))
      return [{ kind: 'two-values', proposal, acceptors }];
    const promises = states.filter(({ promised = ballot }) => promised >= ballot).length;
    return promises < countMajority(states.length) ? [{ kind: 'too-few-promises', proposal, acceptors }] : [];
  });
  return raised.length > 0 ? raised : flaws.filter(({ kind }) => kind === flaws[0]?.kind);
}

/** An acceptor with a higher ballot may have accepted a lower one first, but after a choice every ballot has its value. */
function findChoice(states: readonly AcceptorState[], history: readonly PastBallot[]): Choice | undefined {
  const majority = countMajority(states.length);
  // Every unknown acceptor may be a part of the majority.
  const needed = majority - listAcceptors(states, ({ isUnknown = false }) => isUnknown).length;
  const highest = states
    .flatMap(({ accepted }) => accepted ?? [])
    .sort((a, b) => b.ballot - a.ballot)
    .slice(0, Math.max(0, needed));
  const candidate = highest[needed - 1];
  if (candidate === undefined || highest.some(({ value }) => value !== candidate.value)) return undefined;
  const shown = listProposals(states).find(
    ({ ballot }) => states.filter(({ accepted }) => getBallot(accepted) === ballot).length >= majority,
  );
  if (shown) return { ...shown, certainty: 'shown' };
  const chosen = history.find(({ acceptors }) => acceptors.length >= majority);
  return chosen && 'stuckAt' in searchBallots(states, majority - 1)
    ? { ballot: chosen.ballot, value: chosen.value, certainty: 'implied' }
    : { ...candidate, certainty: 'possible' };
}
