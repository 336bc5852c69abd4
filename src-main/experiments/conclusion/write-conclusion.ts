/** Sums up one measure of an experiment. */
import { formatInteger } from '../../text/amounts.ts';
import { formatList, pluralize } from '../../text/words.ts';
import { LATENCY_MEASURES } from '../measures/latency-measures.ts';
import { describeGridPoint } from '../model/grid-point-names.ts';
import type { MeasureTitleAndUnit, TrialEngine } from '../model/results.ts';
import { describeOverloads, describeQueues, describeUndrainedQueues } from './describe-clients.ts';
import { describeEffects } from './describe-effects.ts';
import { describePlaces } from './describe-places.ts';
import { findEffects } from './find-effects.ts';
import { MeasureWording } from './measure-wording.ts';
import { hasMedian, isOverloaded, type KnownRow, type Row } from './rows.ts';

/** If the medians are further apart than this factor, "no difference" is more likely to mean "too few trials". */
const SIMILAR_RATIO_MAX = 1.2;

/**
 * Returns a load that was not sustained, the main finding, the smaller effects, and the trials that timed out or gave
 * no value.
 */
export function writeConclusion(
  all: readonly Row[],
  measure: MeasureTitleAndUnit,
  isComplete: boolean,
  engine: TrialEngine = 'simulation',
): string[] {
  const rows = omitConstantLabels(all);
  const words = new MeasureWording(measure);
  const known = rows.filter(hasMedian);
  const unknown = rows.filter((row) => !hasMedian(row));
  const sweeps = isComplete ? findEffects(rows) : [];
  const effects = describeEffects(sweeps, words, unknown.length > 0);
  const omission = describeIncompleteTrials(
    unknown.filter((row) => !isOverloaded(row)),
    measure,
    known.length === 0
      ? ''
      : `, so ${unknown.length > 1 ? 'those are' : 'that configuration is'} not compared`,
  );
  const medians = describeMedians(known, words, {
    isComplete,
    isTested: sweeps.length > 0,
    isAmongOthers: unknown.length > 0,
  });
  return [
    ...describeOverloads(rows, engine === 'simulation'),
    // If the other rows are alike, the rows that did not finish are the finding.
    ...(effects.length > 0 ? [...effects, omission] : [`${omission} ${medians}`.trim()]),
    describeIncompleteTrials(
      known.filter(({ timedOut, missing }) => timedOut + missing > 0),
      measure,
      describeTreatment(known, words, measure),
    ),
    describeQueues(rows, words),
    describeUndrainedQueues(rows),
    describeTrials(
      rows,
      ({ unrecovered }) => unrecovered,
      'ended during an outage, which counts only up to the last step',
    ),
  ].filter(Boolean);
}

/** Returns the sentences of the conclusion that are about the lab's own clients. */
export function writeClientNotes(
  all: readonly Row[],
  measure: MeasureTitleAndUnit,
  engine: TrialEngine,
): string[] {
  const rows = omitConstantLabels(all);
  return [
    ...describeOverloads(rows, engine === 'simulation'),
    describeQueues(rows, new MeasureWording(measure)),
    describeUndrainedQueues(rows),
  ].filter(Boolean);
}

function omitConstantLabels(rows: readonly Row[]): Row[] {
  return rows.map((row) => ({
    ...row,
    labels: Object.fromEntries(
      Object.entries(row.labels).filter(([name, value]) => rows.some(({ labels }) => labels[name] !== value)),
    ),
  }));
}

function describeMedians(
  rows: readonly KnownRow[],
  words: MeasureWording,
  { isComplete, isTested, isAmongOthers }: { isComplete: boolean; isTested: boolean; isAmongOthers: boolean },
): string {
  const rising = rows.toSorted((one, other) => one.median - other.median);
  const [low, high] = [rising[0], rising.at(-1)];
  const subject = `${isComplete ? 'The' : 'So far, the'} median ${words.noun}`;
  if (low === undefined || high === undefined) return `${subject} is unknown.`;
  const quote = (row: KnownRow): string =>
    [words.format(row.median), describeGridPoint(row)].filter(Boolean).join(' with ');
  if (low === high) return `${subject} was ${quote(low)}.`;
  if (!isTested) return `${subject} ranged from ${quote(low)} to ${quote(high)}.`;
  const names =
    rows.length === 2
      ? formatList(rows.map(describeGridPoint))
      : `the ${isAmongOthers ? 'other ' : ''}${rows.length} configurations`;
  const medians = [...new Set([low, high].map(({ median }) => words.format(median)))].join(' to ');
  const doubt =
    high.median > SIMILAR_RATIO_MAX * low.median
      ? ' There are too few results to distinguish that spread from chance.'
      : '';
  return `No difference was found between ${names}: the median ${words.noun} was ${medians}.${doubt}`;
}

function describeIncompleteTrials(
  rows: readonly Row[],
  { id }: MeasureTitleAndUnit,
  consequence: string,
): string {
  const kind = LATENCY_MEASURES.get(id)?.kind;
  const outcomes = [
    rows.some(({ timedOut }) => timedOut > 0) &&
      (kind ? `ended with too many ${kind}s unanswered or unsent` : 'timed out'),
    rows.some(({ missing }) => missing > 0) && 'gave no value',
  ];
  const [reason, ...otherReasons] = new Set(rows.flatMap(({ absences }) => absences));
  const why = reason && otherReasons.length === 0 ? ` (${reason})` : '';
  return describeTrials(
    rows,
    ({ timedOut, missing }) => timedOut + missing,
    outcomes.filter(Boolean).join(' or ') + why + consequence,
  );
}

/** Says in which rows and how often something happened. Empty if it never did. */
function describeTrials(all: readonly Row[], count: (row: Row) => number, event: string): string {
  const rows = all.filter((row) => count(row) > 0);
  if (rows.length === 0) return '';
  const sum = (read: (row: Row) => number): number => rows.reduce((total, row) => total + read(row), 0);
  const where = describePlaces(rows);
  return `${where && `With ${where}, `}${formatInteger(sum(count))} of ${pluralize(
    sum(({ trials }) => trials),
    'trial',
  )} ${event}.`;
}

/** Says how the incomplete trials of these rows enter their medians. */
function describeTreatment(
  rows: readonly KnownRow[],
  words: MeasureWording,
  { id }: MeasureTitleAndUnit,
): string {
  const treatments = [
    rows.some(({ seenTo }) => seenTo < Infinity) &&
      `${LATENCY_MEASURES.has(id) ? 'a lower bound' : 'a timeout'} counts as the ${words.adjectives.highest} value`,
    rows.some(({ values, trials }) => values.length < trials) && 'a trial without a value is left out',
  ].filter(Boolean);
  return treatments.length === 0 ? '' : `; ${treatments.join(', and ')}`;
}
