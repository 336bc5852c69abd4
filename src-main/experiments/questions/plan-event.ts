/** Plans the steps of the "when" clause, and how long a trial watches their effect. */
import { formatList } from '../../text/words.ts';
import { formatValue, toYamlValue } from './parse-values.ts';
import { getEventSize, listCases, readSizes, type QuestionCase } from './question-cases.ts';
import { formatClause, QUESTION_EVENTS, QUESTION_WHO } from './question-events.ts';
import { isAboutSpeed, isFailoverTime, type Question } from './question.ts';

export interface EventPlan {
  /** The YAML of the steps. It is a placeholder for a list if the cases are compared, and absent if nothing fails. */
  readonly steps: readonly string[] | string | undefined;
  /** The steps of each compared case, by its label. */
  readonly cases: ReadonlyMap<string, readonly string[]>;
  /** The longest length, delay or sync time of a fault. */
  readonly longestMs: number;
  readonly needsWrites: boolean;
  readonly isOngoing: boolean;
  /** True if the steps themselves take a long time. */
  readonly isFlapping: boolean;
  readonly text: string;
}

export function planEvent(question: Question): EventPlan {
  const { parameter } = question;
  const cases = listCases(question);
  const events = [...new Set(cases.map(({ event }) => event))].filter((event) => event !== 'nothing');
  const definitions = events.map((event) => QUESTION_EVENTS[event]);
  const timed = events.filter((event) => QUESTION_EVENTS[event].size?.quantity !== 'loss');
  const isCompared = parameter === 'who' || parameter === 'event';
  const own = isCompared || events.length === 0 ? undefined : planCase(question, question);
  const notes = definitions.flatMap(({ note }) => note ?? []);
  return {
    steps: isCompared ? `<${parameter}>` : own,
    cases: new Map(
      cases.map((one) => [
        parameter === 'event' ? formatCase(question, one) : formatClause(one.who, one.event),
        planCase(question, one),
      ]),
    ),
    longestMs: Math.max(0, ...timed.flatMap((event) => readSizes(question, event).map(({ from }) => from))),
    needsWrites: definitions.some(({ needsWrites }) => needsWrites),
    isOngoing: events.length === 0 || definitions.some(({ isOngoing }) => isOngoing),
    isFlapping: events.includes('flapping'),
    text: events.length === 0 ? '' : [describeCases(question, cases), ...notes].join(' '),
  };
}

function planCase(question: Question, { who, event }: QuestionCase): string[] {
  const { target } = QUESTION_WHO[who];
  const { toSteps, size } = QUESTION_EVENTS[event];
  const [value] = readSizes(question, event);
  const yaml = question.parameter === 'size' ? '<size>' : size && value && toYamlValue(size.quantity, value);
  return toSteps(target, yaml);
}

/** Returns the clause with its size, unless that is the parameter: `the leader is paused for 500 ms`. */
function formatCase(question: Question, { who, event }: QuestionCase): string {
  const size = getEventSize(question.measure, event);
  const [value] = question.parameter === 'size' ? [] : readSizes(question, event);
  return (
    formatClause(who, event) +
    (size && value ? ` ${size.preposition} ${formatValue(size.quantity, value)}` : '')
  );
}

function describeCases(question: Question, cases: readonly QuestionCase[]): string {
  const { measure } = question;
  const clauses = formatList(
    cases.map((one) => formatCase(question, one)),
    'or',
  );
  const hasNoLength =
    (isFailoverTime(measure) || isAboutSpeed(measure)) &&
    cases.some(({ event }) => QUESTION_EVENTS[event].size?.quantity === 'length');
  return `In each trial, ${clauses}.${hasNoLength ? ' The fault lasts until the trial ends.' : ''}`;
}
