/** Sums up one measure of an experiment. */
import type { AppliedLimit } from '../limits/find-limits.ts';
import { LATENCY_MEASURES } from '../measures/latency-measures.ts';
import type { MeasureTitleAndUnit, TrialEngine } from '../model/results.ts';
import { countValues } from '../statistics/sample.ts';
import {
  describeDoubtfulLoads,
  describeOverloads,
  describeQueues,
  describeUndrainedQueues,
} from './describe-clients.ts';
import {
  describeDeposedLeaders,
  describeOtherMeasures,
  type MeasuredRows,
} from './describe-disagreements.ts';
import { describeEventRows } from './describe-events.ts';
import { describeFinding } from './describe-finding.ts';
import {
  describeAbsentMeasure,
  describeBoundedMedians,
  describeIncompleteTrials,
  describeOutages,
  describeTreatment,
  describeTrials,
  isInOutage,
} from './describe-incomplete.ts';
import { beginWith } from './describe-places.ts';
import { describeRateSweeps, findRateSweeps } from './describe-rate-sweeps.ts';
import { findEffects } from './find-effects.ts';
import { MeasureWording } from './measure-wording.ts';
import { hasMedian, isOverloaded, type Row } from './rows.ts';

interface ConclusionContext {
  readonly engine?: TrialEngine;
  readonly limits?: readonly AppliedLimit[];
  /** If the grid varies the election timeout: the index of the fastest row among those with the shortest one. */
  readonly shortestTimeout?: number | undefined;
  /** The other measures, which are mentioned if they disagree. */
  readonly others?: readonly MeasuredRows[];
}

/**
 * Returns any harm (lost writes, an outage, a load that was not sustained), the main finding, what qualifies it, and the
 * trials that timed out or gave no value.
 */
export function writeConclusion(
  all: readonly Row[],
  measure: MeasureTitleAndUnit,
  isComplete: boolean,
  { engine = 'simulation', limits = [], others = [], shortestTimeout }: ConclusionContext = {},
): string[] {
  const rows = omitConstantLabels(all);
  const words = new MeasureWording(measure);
  const known = rows.filter(hasMedian);
  const unknown = rows.filter((row) => !hasMedian(row));
  const sweeps = isComplete ? findEffects(rows) : [];
  const { sentences, tail, isEffect } = describeFinding(rows, sweeps, words, { isComplete, limits });
  const [answer = '', ...details] = sentences;
  const outages = rows.filter(({ unrecovered }) => unrecovered > 0);
  const leading = outages.filter(isInOutage);
  // A trial that timed out has already been counted.
  const trailing = outages.filter((row) => !leading.includes(row) && row.unrecovered > row.timedOut);
  const bounds = describeBoundedMedians(rows, words);
  const isExplained = (row: Row): boolean =>
    leading.includes(row) &&
    (measure.id === 'unavailable' ? row.missing === 0 : !hasMedian(row) && row.unrecovered === row.trials);
  const omitted = unknown.filter((row) => !isOverloaded(row) && !isExplained(row));
  const omission = describeIncompleteTrials(
    omitted,
    measure,
    known.length === 0
      ? ''
      : `, so ${omitted.length > 1 ? 'those are' : 'that configuration is'} not compared`,
  );
  const overloads = describeOverloads(rows, engine === 'simulation', toLatencyWording(measure));
  const otherRows = others.map((other) => ({ ...other, rows: omitConstantLabels(other.rows) }));
  const rates = findRateSweeps(rows);
  // The sentences about a sweep of the rate already give the latency of each series.
  const hasLatencies = overloads.length > 0 && rates.length > 0 && toLatencyWording(measure) !== undefined;
  return [
    ...otherRows.map(describeLostWrites),
    describeTrials(
      rows,
      ({ withFailedNode }) => withFailedNode,
      'had a node that stopped on an error, such as a failed assertion',
    ),
    describeOutages(leading),
    ...overloads,
    // If the other rows are alike, the rows that did not finish are the finding.
    [isEffect ? '' : omission, bounds, hasLatencies || (bounds && known.length === 0) ? '' : answer]
      .filter(Boolean)
      .join(' '),
    ...(hasLatencies ? [] : details),
    describeDeposedLeaders(known, shortestTimeout === undefined ? undefined : rows[shortestTimeout]),
    tail,
    ...(isComplete ? describeOtherMeasures({ measure, rows }, sweeps, otherRows) : []),
    ...(overloads.length === 0 && isComplete ? describeRateSweeps(rates) : []),
    describeDoubtfulLoads(rows),
    isEffect ? omission : '',
    describeIncompleteTrials(
      known.filter((row) => row.timedOut + row.missing > 0 && !isExplained(row)),
      measure,
      describeTreatment(known),
    ),
    describeTrials(
      known,
      ({ cutShort }) => cutShort,
      'ended early because a step failed, so their values may be incomplete',
    ),
    ...(known.length > 0 ? otherRows.map((other) => describeAbsentMeasure(other.rows, other.measure)) : []),
    describeQueues(rows, words),
    describeUndrainedQueues(rows),
    describeOutages(trailing),
  ].filter(Boolean);
}

/** Lost data matters more than what the experiment asked about. Empty for other measures, and if no write was lost. */
function describeLostWrites({ measure, rows }: MeasuredRows): string {
  const words = new MeasureWording(measure);
  const counted = rows.filter((row) => countValues(row) > 0);
  return measure.id === 'lostWrites' && words.event && rows.some(({ affected }) => affected > 0)
    ? beginWith('', describeEventRows(counted, words, words.event, true))
    : '';
}

/** Returns the sentences of the conclusion that are about the lab's own clients. */
export function writeClientNotes(
  all: readonly Row[],
  measure: MeasureTitleAndUnit,
  engine: TrialEngine,
): string[] {
  const rows = omitConstantLabels(all);
  return [
    ...describeOverloads(rows, engine === 'simulation', toLatencyWording(measure)),
    describeDoubtfulLoads(rows),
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

/** Returns undefined unless the measure is a median latency. */
function toLatencyWording(measure: MeasureTitleAndUnit): MeasureWording | undefined {
  return LATENCY_MEASURES.get(measure.id)?.share === 0.5 ? new MeasureWording(measure) : undefined;
}
