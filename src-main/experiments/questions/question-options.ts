/** Lists what the form offers in each place of a question, given the rest of it. */
import {
  formatEvent,
  NOBODY,
  QUESTION_WHO,
  type QuestionEvent,
  type QuestionWho,
} from './question-events.ts';
import { QUESTION_PAIRS } from './question-pairs.ts';
import { getEventSize, getNodeRequirement, listCases } from './question-cases.ts';
import {
  isAboutSpeed,
  isFailoverTime,
  NAMED_SETTINGS,
  type Question,
  type QuestionMeasure,
  type QuestionParameter,
  type QuestionSeries,
} from './question.ts';

type EventTargets = Readonly<Partial<Record<QuestionEvent, readonly QuestionWho[]>>>;
type Pair = Pick<Question, 'measure' | 'parameter'>;

export interface NamedValue {
  readonly id: string;
  readonly text: string;
}

const ANY = Object.keys(QUESTION_WHO) as QuestionWho[];
const SOME = ANY.filter((who) => who !== 'all');
const LEADER = ['leader'] as const;
const ONE = ['leader', 'follower'] as const;
const MINORITY = ['follower', 'twoFollowers'] as const;

const stopping = (who: readonly QuestionWho[]): EventTargets => ({ killed: who, paused: who, cutOff: who });
const SLOWING: EventTargets = { delayed: ANY, lossy: ANY, slowDisk: ANY };
const LEADER_CHANGES: EventTargets = { ...stopping(LEADER), transfer: LEADER };
// A median hides an event that the cluster recovers from, such as the loss of its leader.
const LASTING: EventTargets = { nothing: ANY, ...stopping(MINORITY), ...SLOWING };
const DISRUPTIONS: EventTargets = {
  nothing: ANY,
  ...stopping(ANY),
  killed: SOME,
  flapping: ONE,
  ...SLOWING,
  transfer: LEADER,
  powerLoss: ANY,
};

/** The events that can give each measure, and the nodes that each can affect. */
export const MEASURE_EVENTS: Readonly<Record<QuestionMeasure, EventTargets>> = {
  election: LEADER_CHANGES,
  failover: LEADER_CHANGES,
  leaderChanges: DISRUPTIONS,
  unavailable: DISRUPTIONS,
  writeLatency: LASTING,
  readLatency: LASTING,
  throughput: LASTING,
  lostWrites: { nothing: ANY, ...stopping(ANY), powerLoss: ANY, lyingDisks: ANY },
  staleness: { nothing: ANY, cutOff: SOME, ...SLOWING },
};

/** The events that a parameter rules out, because it sets the same fault or can make them fail. */
const CONFLICTS: Readonly<Partial<Record<QuestionParameter, readonly QuestionEvent[]>>> = {
  delay: ['delayed'],
  protocol: ['transfer'],
  loss: ['lossy', 'transfer'],
  fsync: ['slowDisk'],
  who: ['nothing', 'transfer'],
};

export function listQuestionParameters(measure: QuestionMeasure): QuestionParameter[] {
  return Object.keys(QUESTION_PAIRS[measure]) as QuestionParameter[];
}

export function listQuestionEvents({ measure, parameter }: Pair): QuestionEvent[] {
  return (Object.keys(MEASURE_EVENTS[measure]) as QuestionEvent[]).filter(
    (event) =>
      !CONFLICTS[parameter]?.includes(event) && (parameter !== 'size' || getEventSize(measure, event)),
  );
}

/** If the event is the parameter, returns the nodes that any event can affect. */
export function listQuestionWho({
  measure,
  parameter,
  event,
}: Pair & Pick<Question, 'event'>): QuestionWho[] {
  const events = parameter === 'event' ? listQuestionEvents({ measure, parameter }) : [event];
  return ANY.filter((who) => events.some((one) => canAffect(measure, one, who)));
}

export function canAffect(measure: QuestionMeasure, event: QuestionEvent, who: QuestionWho): boolean {
  return MEASURE_EVENTS[measure][event]?.includes(who) ?? false;
}

/** Returns the values to choose from, or undefined for a parameter whose values are typed. */
export function listNamedValues(question: Pair & Pick<Question, 'who' | 'event'>): NamedValue[] | undefined {
  const { measure, parameter, who, event } = question;
  if (parameter === 'who')
    return [
      { id: NOBODY, text: 'no node' },
      ...listQuestionWho(question).map((id) => ({ id, text: QUESTION_WHO[id].text })),
    ];
  if (parameter === 'event')
    return listQuestionEvents(question)
      .filter((id) => canAffect(measure, id, who))
      .map((id) => ({ id, text: formatEvent(who, id) }));
  if (!Object.hasOwn(NAMED_SETTINGS, parameter)) return undefined;
  // Basic Paxos has no leader and no followers.
  const allowsLeaderless = measure === 'writeLatency' && event === 'nothing';
  return Object.entries<string>(NAMED_SETTINGS[parameter as keyof typeof NAMED_SETTINGS])
    .filter(([id]) => id !== 'basic-paxos' || allowsLeaderless)
    .map(([id, text]) => ({ id, text }));
}

/** Returns the second parameters that can affect a question. */
export function listQuestionSeries(question: Question): QuestionSeries[] {
  const { measure, parameter } = question;
  const isRaft = parameter !== 'protocol';
  const isAboutElections =
    isFailoverTime(measure) || measure === 'leaderChanges' || measure === 'unavailable';
  const hasTransfer = listCases(question).some(({ event }) => event === 'transfer');
  const applies: Record<QuestionSeries, boolean> = {
    nodes: getNodeRequirement(question).nodes <= 3,
    preVote: isAboutElections && isRaft,
    pipelining: isAboutSpeed(measure) && measure !== 'readLatency' && isRaft,
    protocol: parameter !== 'preVote' && parameter !== 'pipelining' && !hasTransfer,
  };
  return (Object.keys(applies) as QuestionSeries[]).filter((name) => applies[name] && name !== parameter);
}
