/** Writes the title of a question, and the short line that repeats its values as they were read. */
import { formatExactNumber } from '../../text/amounts.ts';
import { capitalize, formatList, pluralize, spellCount } from '../../text/words.ts';
import { formatValue, isQuantity, parseValues, type QuantityName, type TypedValue } from './parse-values.ts';
import { getEventSize, listCases, readSizes } from './question-cases.ts';
import { formatClause, formatEvent, QUESTION_WHO } from './question-events.ts';
import {
  getQuestionVerb,
  isAboutSpeed,
  QUESTION_MEASURES,
  QUESTION_PARAMETERS,
  QUESTION_PROFILES,
  QUESTION_SERIES,
  splitIds,
  varies,
  type Question,
  type QuestionParameter,
} from './question.ts';

const TITLE_CHARS_MAX = 120;
/** As in "a cluster of 3 nodes", if that is not the name of the parameter. */
const ITEMS: Readonly<Partial<Record<QuestionParameter, string>>> = {
  nodes: 'cluster',
  loss: 'loss rate',
  bytes: 'value',
};

/** Returns the noun for the question's parameter. */
export function getParameterNoun({ measure, parameter, event }: Question): string {
  return (parameter === 'size' && getEventSize(measure, event)?.noun) || QUESTION_PARAMETERS[parameter];
}

/** The second parameter is left out if the title would be too long for a file. */
export function formatQuestion(question: Question): string {
  const { measure, series } = question;
  const start = `${getQuestionVerb(measure)} ${QUESTION_MEASURES[measure]} vary with ${formatVaried(question)}`;
  const whole = series === null ? `${start}?` : `${start}, for ${QUESTION_SERIES[series].text}?`;
  return whole.length <= TITLE_CHARS_MAX ? whole : `${start}?`;
}

function formatVaried(question: Question): string {
  const { parameter, who, event } = question;
  if (parameter === 'event') return `what happens to ${QUESTION_WHO[who].text}`;
  if (parameter === 'who') return `which nodes ${formatEvent('all', event)}`;
  return getParameterNoun(question) + (event === 'nothing' ? '' : ` when ${formatClause(who, event)}`);
}

/** Throws `QuestionError` if a value is invalid. */
export function summarizeQuestion(question: Question): string {
  const { measure, parameter, values, setup } = question;
  const sentences: string[] = [];
  if (isQuantity(parameter)) {
    const read = parseValues(parameter, values);
    const shown = parameter === 'timeout' ? read.map(({ from, to = 2 * from }) => ({ from, to })) : read;
    sentences.push(describeValues(ITEMS[parameter] ?? QUESTION_PARAMETERS[parameter], parameter, shown));
  }
  for (const event of new Set(listCases(question).map((one) => one.event))) {
    const size = getEventSize(measure, event);
    if (size)
      sentences.push(describeValues(size.item, size.quantity, readSizes(question, event), size.scope));
  }
  const hasOneRow = question.series === null && countValues(question) === 1;
  const trials = `${pluralize(setup.trials, 'simulated trial')}${hasOneRow ? '' : ' each'}.`;
  return [...sentences, describeCluster(question), trials].join(' ');
}

function countValues(question: Question): number {
  const { parameter, values, event } = question;
  if (parameter === 'size') return readSizes(question, event).length;
  return (isQuantity(parameter) ? parseValues(parameter, values) : splitIds(values)).length;
}

/** Returns `Pauses of 50 ms and 100 ms.` A unit that is a word is written once. */
function describeValues(
  item: string,
  quantity: QuantityName,
  values: readonly TypedValue[],
  scope?: string,
): string {
  const hasLongUnit = quantity === 'nodes' || quantity === 'load' || quantity === 'bytes';
  const texts = values.map((value, at) =>
    hasLongUnit && at < values.length - 1 ? formatExactNumber(value.from) : formatValue(quantity, value),
  );
  const subject = values.length > 1 ? `${item}s` : `${/^[aeiou]/.test(item) ? 'an' : 'a'} ${item}`;
  return `${capitalize(subject)} of ${formatList(texts)}${scope ? ` ${scope}` : ''}.`;
}

/** Names the size of the cluster, and the setting that matters most for the measure. */
function describeCluster(question: Question): string {
  const { nodes, roundTripMs, profile } = question.setup;
  const { min, max } = QUESTION_PROFILES[profile].timeoutMs;
  const roundTrip = varies(question, 'delay') ? undefined : `a round trip of ${roundTripMs} ms`;
  const timeouts = varies(question, 'timeout')
    ? undefined
    : `timeouts of ${formatExactNumber(min)} to ${formatExactNumber(max)} ms`;
  const setting = isAboutSpeed(question.measure) ? (roundTrip ?? timeouts) : (timeouts ?? roundTrip);
  if (varies(question, 'nodes')) return `${capitalize(setting ?? '')}.`;
  return nodes === 1 ? 'One node.' : `${capitalize(spellCount(nodes, 'node'))} with ${setting}.`;
}
