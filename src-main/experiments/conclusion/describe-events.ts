/** Counts the trials in which something happened, where a median of 0 would hide them. */
import { formatInteger } from '../../text/amounts.ts';
import { formatList, pluralize } from '../../text/words.ts';
import type { TrialEvent } from '../model/trial-events.ts';
import { countValues } from '../statistics/sample.ts';
import { describePlaces, PLACES_MAX, selectLabel } from './describe-places.ts';
import type { MeasureWording } from './measure-wording.ts';
import type { Row } from './rows.ts';

/** Counts the trials with a value above 0: `4 of 30 trials`. */
export function countAffected(rows: readonly Row[]): string {
  const affected = rows.reduce((sum, row) => sum + row.affected, 0);
  const all = rows.reduce((sum, row) => sum + countValues(row), 0);
  return `${affected === 0 ? 'none' : formatInteger(affected)} of ${pluralize(all, 'trial')}`;
}

/**
 * Returns a clause that says how often the event happened, starting with the row in which it happened most.
 *
 * @param differ False if chance can explain the differences. Rows are then named only if a few have all the events.
 * @param parameter Set to name the rows by only this parameter.
 */
export function describeEventRows(
  all: readonly Row[],
  words: MeasureWording,
  event: TrialEvent,
  differ: boolean,
  parameter?: string,
): string {
  const rows = all.map((row) => ({ ...row, ...(parameter && selectLabel(row, parameter)) }));
  const spared = rows.filter(({ affected }) => affected === 0);
  const hit = rows
    .filter(({ affected }) => affected > 0)
    .sort(
      (a, b) =>
        b.affected / countValues(b) - a.affected / countValues(a) || (b.median ?? 0) - (a.median ?? 0),
    );
  if (hit.length === 0) return `${countAffected(rows)} had ${event.noun}`;
  if (!differ && rows.length > 1 && (spared.length === 0 || hit.length > PLACES_MAX))
    return `${event.happened} in ${countAffected(rows)}`;
  const quoteMedian = ({ median }: Row): string =>
    median !== null && words.isTelling(median) ? `(median ${words.format(median)})` : '';
  const alike = [...Map.groupBy(hit, (row) => countAffected([row]) + quoteMedian(row)).values()];
  const named = alike.length > PLACES_MAX + 1 ? alike.slice(0, PLACES_MAX) : alike;
  const others = alike.slice(named.length).flat();
  const parts = named.map((group, at) => {
    const count = countAffected(group.slice(0, 1));
    const counted = `${at === 0 ? count : count.replace(/ trials?/, '')}${group.length > 1 ? ' each' : ''}`;
    return ['in', counted, describePlaces(group), ...group.slice(0, 1).map(quoteMedian)]
      .filter(Boolean)
      .join(' ');
  });
  if (others.length > 0) parts.push(`in ${countAffected(others)} with ${others.length} other configurations`);
  const where =
    spared.length > PLACES_MAX
      ? `with the other ${spared.length} configurations`
      : describePlaces(spared, 'or');
  const listed = parts.some((part) => /, | each /.test(part)) ? parts.join('; ') : formatList(parts);
  return `${event.happened} ${listed}${spared.length > 0 ? `, but in none ${where}` : ''}`;
}
