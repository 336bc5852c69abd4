/** Names the rows of a grid within the sentences of a conclusion. */
import { capitalize, formatList } from '../../text/words.ts';
import { describeCondition, describeGridPoint, formatParameterValue } from '../model/grid-point-names.ts';
import type { Row } from './rows.ts';

type Labelled = Pick<Row, 'labels'>;

/** A longer list of rows is replaced by their number. */
export const PLACES_MAX = 3;

/** The words that a list need not repeat: `with a load of 120 and 150`, `when the leader is killed or is paused`. */
const SHARED_START = /^(?:with (?:an? .* of |\S+ = |the [^"]* (?="))?|when \S+ \S+ (?=\S))/;
const SHARED_END = /(?<=\d%) (?:message |packet )?loss$/;

/** Names a few rows as a condition, such as `with 3 nodes and 4 nodes`. More are counted, and named by what they share. */
export function describePlaces(rows: readonly Labelled[], conjunction: 'and' | 'or' = 'and'): string {
  if (rows.length > PLACES_MAX) {
    const shared = describeGridPoint(findSharedLabels(rows));
    return `with ${rows.length} configurations${shared && ` of ${shared}`}`;
  }
  const conditions = rows.map((row) => describeCondition(row));
  const isOfEvents = conditions.some((one) => one.includes('when '));
  // "And" would suggest that the events happen together.
  const link = isOfEvents ? 'or' : conjunction;
  if (rows.some(({ labels }) => Object.keys(labels).length > 1)) return conditions.join(`, ${link} `);
  return listOnce(conditions, link);
}

/** Lists names or conditions without repeating the words that they share. */
export function listOnce(items: readonly string[], link: 'and' | 'or'): string {
  const starts = items.map((one) => SHARED_START.exec(one)?.[0] ?? '');
  const shortened = items
    .map((one, at) => (starts[at] === starts[at - 1] ? one.slice(starts[at]?.length) : one))
    .map((one, at) => (at < items.length - 1 ? one.replace(SHARED_END, '') : one));
  return formatList(shortened, link);
}

export function findSharedLabels(rows: readonly Labelled[]): Labelled {
  const shared = Object.entries(rows[0]?.labels ?? {}).filter(([name, value]) =>
    rows.every(({ labels }) => labels[name] === value),
  );
  return { labels: Object.fromEntries(shared) };
}

export function selectLabel({ labels }: Labelled, parameter: string): Labelled {
  return { labels: { [parameter]: labels[parameter] ?? '' } };
}

/** Names a row by one numeric parameter: `at a pause of 50 ms`, `with 3 nodes`. If named `again`, a unit is enough: `at 50 ms`. */
export function describeValue(row: Labelled, parameter: string, mention?: 'again'): string {
  const value = formatParameterValue(parameter, row.labels[parameter] ?? '');
  const name = describeGridPoint(selectLabel(row, parameter));
  if (/\d$/.test(value)) return `${name.startsWith(`${value} `) ? 'with' : 'at'} ${name}`;
  return `at ${mention === 'again' ? value : name}`;
}

/** Starts a sentence with a condition, which may be empty. */
export function beginWith(condition: string, clause: string): string {
  return `${capitalize(condition === '' ? clause : `${condition}, ${clause}`)}.`;
}
