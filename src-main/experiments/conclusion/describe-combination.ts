/** Names a combination of values that hurts, although none of those values does alone. */
import { formatList } from '../../text/words.ts';
import { describeCondition, describeGridPoint } from '../model/grid-point-names.ts';
import { computeClopperPearsonInterval, type Interval } from '../statistics/binomial.ts';
import { countValues, estimateQuantile } from '../statistics/sample.ts';
import { countAffected } from './describe-events.ts';
import { beginWith, findSharedLabels, selectLabel } from './describe-places.ts';
import type { Sweep } from './find-effects.ts';
import { standApart } from './find-step.ts';
import type { MeasureWording } from './measure-wording.ts';
import type { KnownRow } from './rows.ts';

/** @param rows Every row of the grid. Returns undefined unless the worst of them share two or more values. */
export function describeCombination(
  rows: readonly KnownRow[],
  sweeps: readonly Sweep[],
  words: MeasureWording,
): string | undefined {
  const event = words.findCountedEvent(rows);
  const isCounted = event !== undefined;
  const worst = isCounted ? rows.filter(({ affected }) => affected > 0) : listWorstRows(rows, words);
  const others = rows.filter((row) => !worst.includes(row));
  const shared = findSharedLabels(worst);
  const names = Object.keys(shared.labels);
  const isCombination =
    names.length > 1 &&
    others.length > 0 &&
    others.every(({ labels }) => names.some((name) => labels[name] !== shared.labels[name])) &&
    sweeps.some((sweep) => sweep.effect !== null && sweep.rows.some((row) => worst.includes(row)));
  if (!isCombination || !(isCounted || standApart(others, worst))) return undefined;
  const findInterval = (row: KnownRow): Interval =>
    isCounted ? computeClopperPearsonInterval(row.affected, countValues(row)) : estimateQuantile(row, 0.5);
  if (!areDisjoint(worst.map(findInterval), others.map(findInterval))) return undefined;
  const values = formatList(names.map((name) => describeGridPoint(selectLabel(shared, name))));
  const condition = describeCondition(shared);
  const only = `only ${condition.includes('when ') ? condition : `with ${names.length === 2 ? 'both' : 'all of'} ${values}`}`;
  const quote = (some: readonly KnownRow[]): string => words.formatRange(some.map(({ median }) => median));
  if (!isCounted)
    return `The median ${words.noun} was ${quote(worst)} ${only}, and ${quote(others)} otherwise.`;
  const size = worst.every(({ median }) => words.isTelling(median)) ? ` (median ${quote(worst)})` : '';
  return beginWith('', `${event.happened} ${only}, in ${countAffected(worst)}${size}`);
}

/** "Only" also claims that the other rows are spared, which a row whose 95% interval reaches a worst row's does not show. */
function areDisjoint(worst: readonly Interval[], others: readonly Interval[]): boolean {
  return worst.every((one) => others.every(({ low, high }) => high < one.low || low > one.high));
}

/** Returns the rows on the worse side of the largest ratio between two neighbouring medians. */
function listWorstRows(rows: readonly KnownRow[], { isHigherBetter }: MeasureWording): KnownRow[] {
  const rising = rows.toSorted((one, other) => one.median - other.median);
  const ratios = rising.map(({ median }, at) => median / (rising[at - 1]?.median ?? median) || 1);
  const at = ratios.indexOf(ratios.reduce((most, ratio) => Math.max(most, ratio), 1));
  return isHigherBetter ? rising.slice(0, at) : rising.slice(at);
}
