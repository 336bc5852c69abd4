/** Completes the choices that the user has made to a question that the form offers. */
import { parseValues } from './parse-values.ts';
import { getEventSize, getNodeRequirement, getSharedSize } from './question-cases.ts';
import {
  listNamedValues,
  listQuestionEvents,
  listQuestionParameters,
  listQuestionSeries,
  listQuestionWho,
} from './question-options.ts';
import { MEASURE_DEFAULTS, QUESTION_PAIRS } from './question-pairs.ts';
import {
  splitIds,
  type Question,
  type QuestionMeasure,
  type QuestionParameter,
  type QuestionSetup,
} from './question.ts';

export type QuestionChoices = {
  readonly [Field in 'values' | 'series' | 'who' | 'event' | 'size']?: Question[Field] | undefined;
} & { readonly setup?: Partial<QuestionSetup> | undefined };

type Clause = Pick<Question, 'measure' | 'parameter' | 'who' | 'event'>;

/** Of the two profiles, only etcd's leader stops its heartbeats while it syncs. */
const DEPOSING_DISK = {
  values: '10, 100, 500, 1500, 3000 ms',
  setup: { profile: 'etcd', trials: 10 },
} as const;

/** A choice that is absent, or that the form does not offer with the others, gets its default. */
export function createQuestion(
  measure: QuestionMeasure,
  wanted: QuestionParameter,
  choices: QuestionChoices = {},
): Question {
  const parameter = pick(listQuestionParameters(measure), wanted);
  const defaults = MEASURE_DEFAULTS[measure];
  const pair = QUESTION_PAIRS[measure][parameter] ?? {};
  const events = listQuestionEvents({ measure, parameter });
  const event = pick(events, choices.event, pair.event, defaults.event);
  const who = pick(listQuestionWho({ measure, parameter, event }), choices.who, pair.who, defaults.who);
  const clause = { measure, parameter, who, event };
  const disk =
    measure === 'leaderChanges' && parameter === 'size' && event === 'slowDisk' ? DEPOSING_DISK : undefined;
  const values = choices.values ?? disk?.values ?? getDefaultValues(clause, pair.values);
  const setup = { ...defaults.setup, ...pair.setup, ...disk?.setup };
  const nodes = Math.max(setup.nodes, getNodeRequirement({ ...clause, values }).nodes);
  const question: Question = {
    ...clause,
    values,
    series: null,
    size: choices.size ?? getSharedSize({ ...clause, values })?.value ?? '',
    setup: { ...setup, nodes, ...choices.setup },
  };
  return { ...question, series: listQuestionSeries(question).find((one) => one === choices.series) ?? null };
}

/** Returns the first of `wanted` that is offered, or else the first offer. */
function pick<T>(offered: readonly T[], ...wanted: (T | undefined)[]): T {
  return (wanted.find((one) => one !== undefined && offered.includes(one)) ?? offered[0]) as T;
}

function getDefaultValues(clause: Clause, values = ''): string {
  if (clause.parameter === 'size') {
    const isUsual = clause.event === MEASURE_DEFAULTS[clause.measure].event;
    return (isUsual && values) || (getEventSize(clause.measure, clause.event)?.values ?? '');
  }
  if (clause.parameter === 'nodes') {
    const { nodes } = getNodeRequirement({ ...clause, values });
    const sizes = parseValues('nodes', values).map(({ from }) => from);
    return sizes.filter((size) => size >= nodes).join(', ');
  }
  const offered = listNamedValues(clause)?.map(({ id }) => id);
  if (offered === undefined) return values;
  return splitIds(values)
    .filter((id) => offered.includes(id))
    .join(', ');
}
