/** Says which trials timed out, gave no value, or ended during an outage. */
import { formatInteger } from '../../text/amounts.ts';
import { pluralize } from '../../text/words.ts';
import { LATENCY_MEASURES } from '../measures/latency-measures.ts';
import type { MeasureTitleAndUnit } from '../model/results.ts';
import { countValues } from '../statistics/sample.ts';
import { beginWith, describePlaces } from './describe-places.ts';
import { MeasureWording } from './measure-wording.ts';
import { isOverloaded, type KnownRow, type Row } from './rows.ts';

/** Says in which rows and how often something happened. Empty if it never did. */
export function describeTrials(all: readonly Row[], count: (row: Row) => number, event: string): string {
  const rows = all.filter((row) => count(row) > 0);
  if (rows.length === 0) return '';
  const some = rows.reduce((sum, row) => sum + count(row), 0);
  const trials = rows.reduce((sum, row) => sum + row.trials, 0);
  return beginWith(describePlaces(rows), `${formatInteger(some)} of ${pluralize(trials, 'trial')} ${event}`);
}

export function describeIncompleteTrials(
  rows: readonly Row[],
  { id }: MeasureTitleAndUnit,
  consequence: string,
): string {
  const outcomes = [
    rows.some(({ timedOut }) => timedOut > 0) && describeOpenEnd(id),
    rows.some(({ missing }) => missing > 0) && 'gave no value',
  ];
  return describeTrials(
    rows,
    ({ timedOut, missing }) => timedOut + missing,
    outcomes.filter(Boolean).join(' or ') + explainAbsences(rows) + consequence,
  );
}

function describeOpenEnd(measure: string): string {
  const kind = LATENCY_MEASURES.get(measure)?.kind;
  if (kind !== undefined) return `ended with too many ${kind}s unanswered or unsent`;
  if (measure === 'unavailable') return 'ended during an outage';
  return measure === 'downtime' ? 'ended while a client was still waiting' : 'timed out';
}

/**
 * Quotes the medians that an open wait or outage leaves as lower bounds. A changed rule can also prevent every election,
 * and then the bound is the answer. Empty if there are none.
 */
export function describeBoundedMedians(rows: readonly Row[], words: MeasureWording): string {
  const bounded = rows.filter(
    (row) =>
      (!row.isCensored || row.changedRules !== undefined) &&
      row.median === null &&
      row.medianAtLeast !== null &&
      !isOverloaded(row),
  );
  if (bounded.length === 0) return '';
  const least = words.format(Math.min(...bounded.map(({ medianAtLeast }) => medianAtLeast ?? 0)));
  return `${`The median ${words.noun} was at least ${least} ${describePlaces(bounded)}`.trim()}.`;
}

/** Says how the incomplete trials of these rows enter their medians. */
export function describeTreatment(rows: readonly KnownRow[]): string {
  const bounded = rows.find(({ bounds }) => bounds.length > 0);
  const treatments = [
    bounded &&
      (bounded.isCensored
        ? 'the median allows for how long they ran'
        : 'their lower bounds do not change the median'),
    rows.some((row) => countValues(row) < row.trials) && 'a trial without a value is left out',
  ].filter(Boolean);
  return treatments.length === 0 ? '' : `; ${treatments.join(', and ')}`;
}

/** Says why no trial has a value for a measure. Empty if one has. */
export function describeAbsentMeasure(rows: readonly Row[], measure: MeasureTitleAndUnit): string {
  return rows.length === 0 || rows.some((row) => countValues(row) > 0)
    ? ''
    : `No trial gave the ${new MeasureWording(measure).noun}${explainAbsences(rows)}.`;
}

/** True if the row's result is that of an outage, and not of one failover that happened to be in progress at the end. */
export function isInOutage({ unrecovered, withoutQuorum, trials }: Row): boolean {
  return withoutQuorum > 0 || 2 * unrecovered > trials;
}

export function describeOutages(rows: readonly Row[]): string {
  const isQuorumLost = rows.every(({ unrecovered, withoutQuorum }) => withoutQuorum === unrecovered);
  const reason = isQuorumLost ? `, because ${explainLostQuorum(rows)}` : '';
  return describeTrials(rows, ({ unrecovered }) => unrecovered, `ended during an outage${reason}`);
}

function explainLostQuorum(rows: readonly Row[]): string {
  if (rows.every(({ partitioned }) => partitioned === 0)) return 'too few nodes were left to form a quorum';
  const reason = rows.every(({ partitioned, withoutQuorum }) => partitioned === withoutQuorum)
    ? 'a partition left no quorum connected'
    : 'too few nodes were running and connected to form a quorum';
  return rows.some(({ withOmittedNode }) => withOmittedNode > 0)
    ? `${reason}: the groups of the partition omit a node, which is then cut off from all others`
    : reason;
}

function explainAbsences(rows: readonly Row[]): string {
  const [reason, ...otherReasons] = new Set(rows.flatMap(({ absences }) => absences));
  return reason && otherReasons.length === 0 ? ` (${reason})` : '';
}
