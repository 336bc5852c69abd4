/** Names the rows of a grid within the sentences of a conclusion. */
import { capitalize, formatList } from '../../text/words.ts';
import { describeCondition, describeGridPoint, formatParameterValue } from '../model/grid-point-names.ts';
import type { Row } from './rows.ts';

type Labelled = Pick<Row, 'labels'>;

/** A longer list of rows is replaced by their number. */
export const PLACES_MAX = 3;

/** Names a few rows as a condition, such as `with 3 nodes and 4 nodes`. More are counted, and named by what they share. */
export function describePlaces(rows: readonly Labelled[], conjunction: 'and' | 'or' = 'and'): string {
  if (rows.length > PLACES_MAX) {
    const shared = describeGridPoint(findSharedLabels(rows));
    return `with ${rows.length} configurations${shared && ` of ${shared}`}`;
  }
  const conditions = rows.map((row) => describeCondition(row));
  if (conditions.some((one) => one.includes(', '))) return conditions.join(`, ${conjunction} `);
  // The rows share their first words: `with a load of 120, 150 and 165`.
  const start = /^with (?:an? .* of |\S+ = )?/.exec(conditions[0] ?? '')?.[0] ?? '';
  const isShared = conditions.every((one) => one.startsWith(start) && !one.includes(' when '));
  const names = conditions.map((one, at) => (isShared && at > 0 ? one.slice(start.length) : one));
  return formatList(names, conjunction);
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
