/** Expands the "when" clause of a question into the cases that it compares. */
import { parseValues, type TypedValue } from './parse-values.ts';
import {
  NOBODY,
  QUESTION_EVENTS,
  QUESTION_WHO,
  type EventSize,
  type QuestionEvent,
  type QuestionWho,
} from './question-events.ts';
import {
  isAboutSpeed,
  isFailoverTime,
  QUESTION_SERIES,
  splitIds,
  type Question,
  type QuestionMeasure,
} from './question.ts';
import { QuestionError } from './question-error.ts';

export type QuestionCase = Pick<Question, 'who' | 'event'>;
type Clause = Pick<Question, 'measure' | 'parameter' | 'values' | 'who' | 'event'>;

/** Returns one case, unless the parameter is `who` or `event`. */
export function listCases({ parameter, values, who, event }: Clause): QuestionCase[] {
  if (parameter === 'event') return splitIds(values).map((id) => ({ who, event: id as QuestionEvent }));
  if (parameter !== 'who') return [{ who, event }];
  return splitIds(values).map((id) =>
    id === NOBODY ? { who, event: 'nothing' } : { who: id as QuestionWho, event },
  );
}

/** A fault has no length for the measures that need it to last until the end of the trial. */
export function getEventSize(measure: QuestionMeasure, event: QuestionEvent): EventSize | undefined {
  const { size } = QUESTION_EVENTS[event];
  return size?.quantity === 'length' && (isFailoverTime(measure) || isAboutSpeed(measure)) ? undefined : size;
}

/** Returns the size that the user can set. Compared events with different kinds of size keep their defaults. */
export function getSharedSize(question: Clause): EventSize | undefined {
  const [first, ...others] = listCases(question).flatMap(
    ({ event }) => getEventSize(question.measure, event) ?? [],
  );
  return others.every(({ quantity }) => quantity === first?.quantity) ? first : undefined;
}

/** Returns the sizes of an event in this question: none, one, or the parameter's values. Throws {@link QuestionError}. */
export function readSizes(question: Question, event: QuestionEvent): TypedValue[] {
  const size = getEventSize(question.measure, event);
  if (size === undefined) return [];
  if (question.parameter === 'size') return parseValues(size.quantity, question.values);
  const text = getSharedSize(question) ? question.size : size.value;
  const values = text.trim() === '' ? [] : parseValues(size.quantity, text);
  if (values.length === 1) return values;
  throw new QuestionError(
    `Enter one ${size.noun}, such as ${size.value}. To compare several, make it the parameter.`,
  );
}

/** Returns the number of nodes in the question's smallest cluster. */
export function getSmallestSize({ parameter, series, values, setup }: Question): number {
  const sizes = parameter === 'nodes' ? values : series === 'nodes' && QUESTION_SERIES.nodes.values;
  return sizes === false ? setup.nodes : (parseValues('nodes', sizes)[0]?.from ?? 0);
}

export interface NodeRequirement {
  readonly nodes: number;
  /** Says what is wrong with a smaller cluster. */
  readonly reason: string;
}

/** Returns the smallest cluster that can answer the question. */
export function getNodeRequirement(question: Clause): NodeRequirement {
  const { measure } = question;
  const needsElections = isFailoverTime(measure) || measure === 'leaderChanges';
  const requirements = [
    { nodes: needsElections ? 3 : 1, reason: 'Fewer than three nodes cannot replace a leader that fails.' },
    ...listCases(question).flatMap((one) => listRequirements(measure, one)),
  ];
  return requirements.reduce((largest, one) => (one.nodes > largest.nodes ? one : largest));
}

function listRequirements(measure: QuestionMeasure, { who, event }: QuestionCase): NodeRequirement[] {
  if (event === 'nothing') return [];
  const { text, nodesMin } = QUESTION_WHO[who];
  const { needsPeers, isOngoing } = QUESTION_EVENTS[event];
  const needsMajority = isAboutSpeed(measure) && !isOngoing;
  return [
    {
      nodes: nodesMin,
      reason: `The cluster is too small to have ${who === 'followers' ? 'followers' : text}.`,
    },
    { nodes: needsPeers ? 2 : 1, reason: 'This event needs another node.' },
    {
      nodes: needsMajority ? 2 * nodesMin - 1 : 1,
      reason: `Without ${text}, the cluster has no majority and answers no client. The measure "total time in outages" shows that.`,
    },
  ];
}
