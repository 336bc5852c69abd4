/** Writes the experiment file of a question. */
import { formatExactNumber } from '../../text/amounts.ts';
import { THROUGHPUT_AXIS, type FigureChoice } from '../model/figure-choice.ts';
import { TRIALS_MAX } from '../model/results.ts';
import { getMinSampleSize } from '../statistics/quantiles.ts';
import { isQuantity, parseValues } from './parse-values.ts';
import { getSmallestSize, getTimeoutParameter, planTrials } from './plan-trials.ts';
import {
  formatQuestion,
  isAboutLeaders,
  QUESTION_MEASURES,
  QUESTION_PARAMETERS,
  QUESTION_SERIES,
  QuestionError,
  type Question,
  type QuestionParameter,
} from './question.ts';

export interface QuestionFile {
  readonly file: string;
  readonly text: string;
  /** Names the cluster, its options and what a trial does. */
  readonly description: string;
  /** The chart that answers the question. */
  readonly figure: FigureChoice;
}

export const QUESTION_SETUP_LIMITS = {
  nodes: { name: 'The number of nodes', min: 1, max: 9 },
  roundTripMs: { name: 'The round trip', min: 0, max: 10_000 },
  trials: { name: 'The number of trials', min: 2, max: TRIALS_MAX },
} as const;

const SWITCHES: Readonly<Partial<Record<QuestionParameter, string>>> = {
  preVote: '{ on: true, off: false }',
  pipelining: '{ on: 256, off: 1 }',
};
const SUFFIXES: Readonly<Partial<Record<QuestionParameter, string>>> = {
  delay: 'ms',
  fsync: 'ms',
  loss: '%',
};

/** Throws {@link QuestionError} if a value or a setting is invalid. */
export function writeQuestionFile(question: Question): QuestionFile {
  const { measure, parameter, values, series, setup } = question;
  validateSetup(question);
  const { cluster, steps, measures, description } = planTrials(question);
  const isCrash = measure === 'election' || measure === 'failover';
  // The other measures already summarize a whole trial, so their percentiles would be those of medians.
  const quantiles = [50, ...(isCrash ? [90, 99] : [])].filter(
    (one) => getMinSampleSize(one / 100) <= setup.trials,
  );
  const x = parameter === 'timeout' ? getTimeoutParameter(question) : parameter;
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
    ...(series === null ? [] : [`  ${series}: ${formatValues(series, QUESTION_SERIES[series].values)}`]),
    `  ${x}: ${formatValues(parameter, values)}`,
    `trials: ${setup.trials}`,
    `quantiles: [${quantiles.join(', ')}]`,
    'traces: none',
    `measures: [${measures.join(', ')}]`,
  ];
  const name = [QUESTION_MEASURES[measure], 'by', QUESTION_PARAMETERS[parameter]].join(' ');
  const isLoadCurve = measure === 'writeLatency' && parameter === 'load';
  const hasAxis = series !== null || !isCrash;
  return {
    file: `${name}${series === null ? '' : ` and ${series}`}.yaml`,
    text: `${lines.join('\n')}\n`,
    description,
    figure: isLoadCurve ? { x: THROUGHPUT_AXIS } : { x, ...(hasAxis && { chart: 'parameter' }) },
  };
}

function validateSetup(question: Question): void {
  const { setup } = question;
  for (const [field, { name, min, max }] of Object.entries(QUESTION_SETUP_LIMITS)) {
    const value = setup[field as keyof typeof QUESTION_SETUP_LIMITS];
    const isWhole = field !== 'roundTripMs';
    if (typeof value !== 'number' || !(value >= min && value <= max) || (isWhole && !Number.isInteger(value)))
      throw new QuestionError(
        `${name} must be ${isWhole ? 'a whole number ' : ''}from ${min} to ${formatExactNumber(max)}${isWhole ? '' : ' ms'}.`,
      );
  }
  if (isAboutLeaders(question.measure) && getSmallestSize(question) < 3)
    throw new QuestionError(
      'Fewer than three nodes cannot replace a leader that fails. Enter at least 3 nodes.',
    );
}

function formatValues(parameter: QuestionParameter, text: string): string {
  if (!isQuantity(parameter)) return SWITCHES[parameter] ?? `[${text}]`;
  const values = parseValues(parameter, text);
  if (parameter !== 'timeout')
    return `[${values.map(({ from }) => `${from}${SUFFIXES[parameter] ?? ''}`).join(', ')}]`;
  const hasRanges = values.some(({ to }) => to !== undefined);
  const entries = values.map(
    ({ from, to = 2 * from }) =>
      `\n    ${hasRanges ? `${from}-${to}` : `${from}ms`}: { min: ${from}, max: ${to} }`,
  );
  return [...new Set(entries)].join('');
}
