/** Writes the experiment file of a question. */
import { THROUGHPUT_AXIS, type FigureChoice } from '../model/figure-choice.ts';
import { getMinSampleSize } from '../statistics/quantiles.ts';
import { formatQuestion, getParameterNoun, summarizeQuestion } from './describe-question.ts';
import { isQuantity, parseValues, toYamlValue, type QuantityName } from './parse-values.ts';
import { getTimeoutParameter, planTrials, toFlowStep, type TrialPlan } from './plan-trials.ts';
import { getEventSize } from './question-cases.ts';
import {
  isFailoverTime,
  QUESTION_MEASURES,
  QUESTION_SERIES,
  splitIds,
  type Question,
  type QuestionParameter,
} from './question.ts';
import { validateQuestion } from './validate-question.ts';

export interface QuestionFile {
  readonly file: string;
  readonly text: string;
  /** One short line with the values as they were read, the cluster and the number of trials. */
  readonly summary: string;
  /** Names the cluster, its options and what a trial does. */
  readonly description: string;
  /** The chart that answers the question. */
  readonly figure: FigureChoice;
}

/** The YAML of the named values that are not their own id. */
const SETTINGS: Readonly<Partial<Record<QuestionParameter, Readonly<Record<string, string>>>>> = {
  preVote: { on: 'true', off: 'false' },
  pipelining: { on: '256', off: '1' },
  reads: {
    log: '{ option: log, mode: log }',
    'read-index': '{ option: read-index, mode: read-index }',
    lease: '{ option: lease, mode: lease }',
    stale: '{ option: read-index, mode: stale }',
  },
};
/** The parameters whose name in the grid is not the noun that the form shows. */
const RENAMED: readonly string[] = ['delay', 'loss', 'fsync', 'bytes', 'timeout', 'reads', 'size'];

/** Throws `QuestionError` if a value or a setting is invalid. */
export function writeQuestionFile(question: Question): QuestionFile {
  const { measure, parameter, series, setup } = question;
  validateQuestion(question);
  const { cluster, steps, cases, measures, description } = planTrials(question);
  const isCrash = isFailoverTime(measure);
  // The other measures already summarize a whole trial, so their percentiles would be those of medians.
  const quantiles = [50, ...(isCrash ? [90, 99] : [])].filter(
    (one) => getMinSampleSize(one / 100) <= setup.trials,
  );
  const x = parameter === 'timeout' ? getTimeoutParameter(question) : parameter;
  const names = [
    `${measures[0]}: ${QUESTION_MEASURES[measure]}`,
    ...(RENAMED.includes(x) ? [`${x}: ${getParameterNoun(question)}`] : []),
  ];
  const lines = [
    'format: quorum-lab/experiment',
    'version: 1',
    `title: ${formatQuestion(question)}`,
    'description: >-',
    ...description.split(/(?<=\.) /).map((sentence) => `  ${sentence}`),
    '',
    'scenario:',
    `  cluster: { ${cluster} }`,
    '  steps:',
    ...steps.map((step) => `    - ${step}`),
    '',
    'grid:',
    ...(series === null ? [] : [`  ${series}:${formatValues(series, QUESTION_SERIES[series].values)}`]),
    `  ${x}:${formatParameter(question, cases)}`,
    `trials: ${setup.trials}`,
    `quantiles: [${quantiles.join(', ')}]`,
    'traces: none',
    `measures: [${measures.join(', ')}]`,
    `names: { ${names.join(', ')} }`,
  ];
  const name = `${QUESTION_MEASURES[measure]} by ${getParameterNoun(question)}`;
  const isLoadCurve = measure === 'writeLatency' && parameter === 'load';
  const hasAxis = series !== null || !isCrash;
  return {
    file: `${name}${series === null ? '' : ` and ${series}`}.yaml`,
    text: `${lines.join('\n')}\n`,
    summary: summarizeQuestion(question),
    description,
    figure: isLoadCurve ? { x: THROUGHPUT_AXIS } : { x, ...(hasAxis && { chart: 'parameter' }) },
  };
}

/** Returns the YAML after the colon of the question's parameter. */
function formatParameter({ measure, parameter, values, event }: Question, cases: TrialPlan['cases']): string {
  if (parameter === 'who' || parameter === 'event')
    return formatMapping(
      [...cases].map(([label, steps]) => [label, `[${steps.map(toFlowStep).join(', ')}]`]),
    );
  return formatValues((parameter === 'size' && getEventSize(measure, event)?.quantity) || parameter, values);
}

function formatValues(name: QuestionParameter | QuantityName, text: string): string {
  if (!isQuantity(name)) {
    const settings = SETTINGS[name];
    return settings ? formatMapping(splitIds(text).map((id) => [id, settings[id] ?? ''])) : ` [${text}]`;
  }
  const values = parseValues(name, text);
  if (name !== 'timeout') return ` [${values.map((value) => toYamlValue(name, value)).join(', ')}]`;
  const hasRanges = values.some(({ to }) => to !== undefined);
  return formatMapping(
    values.map(({ from, to = 2 * from }) => [
      hasRanges ? `${from}-${to}` : `${from}ms`,
      `{ min: ${from}, max: ${to} }`,
    ]),
  );
}

function formatMapping(entries: readonly (readonly [string, string])[]): string {
  return [...new Map(entries)].map(([label, yaml]) => `\n    ${label}: ${yaml}`).join('');
}
