/** Puts the verdict on the states of acceptors, and one history of them, into words. */
import { formatList, spellCount } from '../../text/words.ts';
import {
  countMajority,
  getBallot,
  type AcceptorLabels,
  type AcceptorState,
  type Report,
} from './acceptors.ts';
import {
  describeChoosable,
  describeMajority,
  nameAcceptors,
  nameAcceptorsOf,
} from './describe-next-proposals.ts';
import { listAcceptors, type Choice, type StateFlaw, type StateVerdict } from './judge-states.ts';
import type { PastBallot } from './search-ballots.ts';

type States = readonly AcceptorState[];

export function describeStates(
  verdict: StateVerdict,
  states: States,
  labels: AcceptorLabels,
): { title: string; reasons: string[] } {
  if (!verdict.isPossible)
    return {
      title: 'This state is impossible',
      reasons: verdict.flaws.map((flaw) => describeFlaw(flaw, states, labels)),
    };
  const { choice, next } = verdict;
  if (states.some(({ isUnknown }) => isUnknown)) return describePartialStates(verdict, states, labels);
  const sentences = [
    describeMajority(labels),
    choice && describeChoice(choice, states, labels),
    describeChoosable(next),
    choice?.certainty === 'shown' && describeLateAccepts(choice, states, labels),
  ];
  return {
    title: `This state is possible, and ${describeOutcome(choice)}`,
    reasons: [sentences.filter(Boolean).join(' ')],
  };
}

/** Says only what holds whatever the unknown acceptors have promised and accepted. */
function describePartialStates(
  { choice, next }: StateVerdict & { isPossible: true },
  states: States,
  labels: AcceptorLabels,
): { title: string; reasons: string[] } {
  const unknown = listAcceptors(states, ({ isUnknown = false }) => isUnknown);
  const opening = `${describeMajority(labels)} The ${unknown.length === 1 ? 'state' : 'states'} of ${nameAcceptors(labels, unknown)} ${unknown.length === 1 ? 'is' : 'are'} unknown.`;
  if (unknown.length >= countMajority(states.length))
    return {
      title: 'Any value may already be chosen',
      reasons: [
        `${opening} That is a majority, so a proposer needs more replies before it can send a value.`,
      ],
    };
  const outcome = describeOutcome(choice);
  const holders = listAcceptors(
    states,
    ({ accepted }) => getBallot(accepted) >= (choice?.ballot ?? Infinity),
  );
  const reason =
    choice?.certainty === 'possible'
      ? `Together with ${nameAcceptors(labels, holders)}, ${unknown.length === 1 ? 'it' : 'they'} may have accepted ${choice.value} in ballot ${labels.formatBallot(choice.ballot)}. No other value can have been chosen.`
      : choice
        ? `${describeChoice(choice, states, labels)} Only ${choice.value} can be chosen from now on.`
        : 'Even so, no majority can have accepted a value in one ballot.';
  const [value, ...others] = new Set(next.map(({ highest }) => highest?.value));
  const duty = value === undefined ? 'may send any value' : `must send ${value}`;
  const title =
    others.length > 0 || (choice && choice.certainty !== 'possible')
      ? `The known states are possible, and ${outcome}`
      : `With these replies, the proposer ${duty}, ${choice && choice.value === value ? outcome.replace(`${value} `, 'which ') : `and ${outcome}`}`;
  return { title, reasons: [`${opening} ${reason}`] };
}

function describeOutcome(choice: Choice | undefined): string {
  return choice
    ? `${choice.value} ${choice.certainty === 'possible' ? 'may already be' : 'is'} chosen`
    : 'nothing is chosen yet';
}

/** Returns sentences for each ballot, including those that only some promise shows. */
export function describeBallots(
  history: readonly PastBallot[],
  states: States,
  labels: AcceptorLabels,
): { ballot: string; text: string }[] {
  const ballots = new Set([
    ...history.map(({ ballot }) => ballot),
    ...states.flatMap(({ promised }) => promised ?? []),
  ]);
  return [...ballots]
    .sort((a, b) => a - b)
    .flatMap((ballot) => {
      const past = history.find((one) => one.ballot === ballot);
      const involved = [...(past?.quorum.map(({ acceptor }) => acceptor) ?? []), ...(past?.acceptors ?? [])];
      const others = listAcceptors(states, ({ promised }) => promised === ballot).filter(
        (one) => !involved.includes(one),
      );
      const promise = `${nameAcceptors(labels, others)} ${others.length === 1 ? 'promises' : 'promise'}`;
      if (past === undefined && ballot <= 0) return [];
      const text = past
        ? `${describePastBallot(past, labels)}${others.length > 0 ? ` ${promise} too, but too late for the proposer.` : ''}`
        : `${promise}, and nothing is accepted.`;
      return { ballot: labels.formatBallot(ballot), text };
    });
}

/** Returns a list such as `A1 had accepted x in ballot 1; A2 had accepted nothing`. */
export function describeReports(reports: readonly Report[], labels: AcceptorLabels): string {
  const alike = Map.groupBy(reports, ({ accepted }) =>
    accepted ? `${accepted.value} in ballot ${labels.formatBallot(accepted.ballot)}` : 'nothing',
  );
  return [...alike]
    .map(([what, group]) => `${nameAcceptorsOf(labels, group)} had accepted ${what}`)
    .join('; ');
}

function describePastBallot({ value, quorum, acceptors }: PastBallot, labels: AcceptorLabels): string {
  const { acceptor = 0, accepted } = quorum.at(-1) ?? {};
  const reason = accepted
    ? `${labels.names[acceptor]} reports ${value} from ballot ${labels.formatBallot(accepted.ballot)}, so the proposer adopts it`
    : `No value is reported, so the proposer sends its own, ${value}`;
  const promised = nameAcceptorsOf(labels, quorum);
  const isChosen = acceptors.length >= countMajority(labels.names.length);
  return `${promised} ${quorum.length === 1 ? 'promises' : 'promise'}. ${reason}. ${nameAcceptors(labels, acceptors)} ${acceptors.length === 1 ? 'accepts' : 'accept'} it${isChosen ? ', so it is chosen' : ''}.`;
}

function describeChoice(
  { certainty, ballot, value }: Choice,
  states: States,
  labels: AcceptorLabels,
): string {
  const holders = nameAcceptors(
    labels,
    listAcceptors(states, ({ accepted }) => getBallot(accepted) === ballot),
  );
  const later = nameAcceptors(
    labels,
    listAcceptors(states, ({ accepted }) => getBallot(accepted) > ballot),
  );
  const inBallot = `${value} in ballot ${labels.formatBallot(ballot)}`;
  switch (certainty) {
    case 'shown':
      return `${holders} accepted ${inBallot}.`;
    case 'implied':
      return `No ballot has that many now, but in every history that leads to this state, a majority accepted ${value} in an earlier ballot.`;
    case 'possible':
      return `No ballot has that many now. But ${later} may have accepted ${inBallot}, as ${holders} did, before accepting a higher ballot. The state does not show whether that happened.`;
  }
}

/** Students often conclude from a choice that no acceptor can accept another value. */
function describeLateAccepts({ ballot }: Choice, states: States, labels: AcceptorLabels): string {
  const behind = listAcceptors(
    states,
    ({ promised = 1, accepted }) => Math.max(1, promised, getBallot(accepted) + 1) < ballot,
  );
  return behind.length === 0
    ? ''
    : `If an Accept of a lower ballot were still in flight, ${nameAcceptors(labels, behind, 'or')} could accept another value, but no majority could.`;
}

function describeFlaw(
  { kind, proposal, acceptors }: StateFlaw,
  states: States,
  labels: AcceptorLabels,
): string {
  const ballot = `ballot ${labels.formatBallot(proposal.ballot)}`;
  const holders = nameAcceptors(labels, acceptors);
  const needed = `promises from ${spellCount(countMajority(states.length), 'acceptor')}`;
  const absent = listAcceptors(states, ({ promised = Infinity }) => promised < proposal.ballot);
  const neverPromised = `${nameAcceptors(labels, absent)} never promised ${ballot}`;
  switch (kind) {
    case 'promise-below-accepted':
      return `Accepting a ballot raises the acceptor's promise to that ballot. ${holders} accepted ${ballot}, so its promise cannot be lower.`;
    case 'two-values': {
      const byValue = Map.groupBy(acceptors, (one) => states[one]?.accepted?.value);
      const accepted = [...byValue].map(
        ([value, alike]) => `${nameAcceptors(labels, alike)} accepted ${value}`,
      );
      return `A ballot has one proposer, which sends one value. But in ${ballot}, ${formatList(accepted)}.`;
    }
    case 'too-few-promises':
      return `${holders} accepted ${ballot}, whose proposer first needed ${needed}. But ${neverPromised}.`;
    case 'value-not-adopted': {
      const reports = states.flatMap(({ accepted }, acceptor) =>
        accepted && accepted.ballot < proposal.ballot && !absent.includes(acceptor)
          ? { acceptor, accepted }
          : [],
      );
      return `The proposer of ${ballot} cannot have sent ${proposal.value}. It needed ${needed}, and had to adopt the value of the highest ballot that they reported. ${describeReports(reports, labels)}${absent.length > 0 ? `; ${neverPromised}` : ''}. In every history, every quorum therefore made it adopt another value.`;
    }
  }
}
