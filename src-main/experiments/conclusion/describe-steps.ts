/** Names the values of a parameter between which the result changes. */
import { formatInteger } from '../../text/amounts.ts';
import { formatList, pluralize } from '../../text/words.ts';
import { describeCondition } from '../model/grid-point-names.ts';
import type { TrialEvent } from '../model/trial-events.ts';
import { countValues, listLowestValues } from '../statistics/sample.ts';
import { describeEffect } from './describe-effects.ts';
import { describeEventRows } from './describe-events.ts';
import { beginWith, describeValue, PLACES_MAX } from './describe-places.ts';
import { isNotable, type Sweep } from './find-effects.ts';
import { findStep, type Step } from './find-step.ts';
import type { MeasureWording } from './measure-wording.ts';
import type { KnownRow } from './rows.ts';

/** The steps of more series than this would not fit in a conclusion. */
const SERIES_MAX = 4;
/** The rows beyond a step form a slope if the last one is this many times as far from the level as the first. */
const SLOPE_FACTOR_MIN = 1.5;

/** Describes each series of the parameter with the most steps, starting with the earliest. Empty if there is no step. */
export function describeSteps(sweeps: readonly Sweep[], words: MeasureWording): string[] {
  const all = sweeps.map((sweep) => ({ sweep, step: findStep(sweep, words) }));
  // Two values show only a difference, so a parameter with more values has the more useful steps.
  const countRows = (series: typeof all): number =>
    series.reduce((sum, { sweep, step }) => sum + (step ? (sweep.rows.length - 1) ** 2 : 0), 0);
  const [series = []] = [...Map.groupBy(all, ({ sweep }) => sweep.parameter).values()].sort(
    (one, other) => countRows(other) - countRows(one),
  );
  if (countRows(series) === 0) return [];
  series.sort((one, other) => (one.step?.level.length ?? 1e9) - (other.step?.level.length ?? 1e9));
  const sentences = series.slice(0, SERIES_MAX).flatMap(({ sweep, step }) => {
    const [first = '', ...more] = describeSeries(sweep, step, words);
    return [beginWith(describeCondition({ labels: sweep.fixed }), first), ...(series.length > 1 ? [] : more)];
  });
  const omitted = series.length - SERIES_MAX;
  return omitted > 0
    ? [...sentences, `The table has ${pluralize(omitted, 'more series', 'more series')}.`]
    : sentences;
}

/** Returns a clause, and the sentences that add to it. */
function describeSeries(sweep: Sweep, step: Step | undefined, words: MeasureWording): string[] {
  const { parameter, rows, effect } = sweep;
  const { event } = words;
  if (step !== undefined)
    return event && step.level[0]?.affected === 0
      ? describeEventStep(step, parameter, words, event)
      : describeMedianStep(step, parameter, words);
  const counted = words.findCountedEvent(rows);
  if (counted) return [describeEventRows(rows, words, counted, effect !== null, parameter)];
  if (effect && isNotable(effect)) return [`the ${describeEffect({ ...sweep, effect }, words)}`];
  return [`the median ${words.noun} was ${words.formatRange(rows.map(({ median }) => median))}`];
}

function describeEventStep(
  step: Step,
  parameter: string,
  words: MeasureWording,
  event: TrialEvent,
): string[] {
  const [first, ...later] = step.beyond;
  if (first === undefined) return [];
  const place = (row: KnownRow): string => describeValue(row, parameter, 'again');
  const isSame = later.length < PLACES_MAX && later.every((row) => formatCount(row) === formatCount(first));
  const others = isSame ? later.map(place) : listCounts(later, parameter, step.isRising);
  const telling = [first, ...later].filter(({ median }) => words.isTelling(median));
  return [
    `no trial had ${event.noun} ${describeLevel(step, parameter)}, but ${formatCount(first)} did ${place(first)}${isSame && later.length > 0 ? `, and as many ${formatList(others)}` : ''}`,
    ...(isSame ? [] : [beginWith('', `${event.happened} in ${formatList(others)}`)]),
    ...(telling.length > 0 ? [`The median ${words.noun} was ${quoteEnds(telling, parameter, words)}.`] : []),
  ];
}

/** Counts the affected trials of the nearest rows, and of the first row from which every trial was affected. */
function listCounts(rows: readonly KnownRow[], parameter: string, isRising: boolean): string[] {
  const quoted = rows.slice(0, rows.findLastIndex((row) => row.affected < countValues(row)) + 2);
  const counts = quoted.map((row) => `${formatCount(row)} ${describeValue(row, parameter, 'again')}`);
  const last = `${counts.pop()}${quoted.length < rows.length ? (isRising ? ' or more' : ' or less') : ''}`;
  return [...counts.slice(0, PLACES_MAX - 1), last];
}

function formatCount(row: KnownRow): string {
  return `${formatInteger(row.affected)} of ${formatInteger(countValues(row))}`;
}

function describeMedianStep(step: Step, parameter: string, words: MeasureWording): string[] {
  const { level, beyond } = step;
  const [base, next] = [level[0], beyond[0]];
  if (base === undefined || next === undefined) return [];
  const place = (row: KnownRow): string => describeValue(row, parameter, 'again');
  /** Counts the trials that are more than this share of the way from the level to the next row. */
  const countPast = (row: KnownRow, share: number): number =>
    listLowestValues(row).filter((value) => (value - base.median) / (next.median - base.median) > share)
      .length;
  // If the two levels are far apart, single trials can show the effect before the median does.
  const early = countPast(base, 1 / 4) === 0 ? level.find((row) => countPast(row, 1 / 2) > 0) : undefined;
  const spared = early ? level.slice(0, level.indexOf(early)) : level;
  const stayed = `the median ${words.noun} was ${words.formatRange(spared.map(({ median }) => median))} ${describeLevel({ ...step, level: spared }, parameter)}`;
  if (early === undefined) {
    const last = beyond.at(-1) ?? next;
    // If a slope levels off, the sentence follows the parameter from its lowest value.
    if (!step.isRising && (last.median - base.median) / (next.median - base.median) > SLOPE_FACTOR_MIN)
      return [
        `the median ${words.noun} ${last.median < base.median ? 'rose' : 'fell'} from ${words.format(last.median)} ${describeValue(last, parameter)} to ${words.format(next.median)} ${place(next)}, but stayed at ${words.formatRange(level.map(({ median }) => median))} ${place(level.at(-1) ?? base)} or more`,
      ];
    const further = last === next ? [] : [`It was ${words.format(last.median)} ${place(last)}.`];
    return [`${stayed}, but ${words.format(next.median)} ${place(next)}`, ...further];
  }
  const side = `${next.median > base.median ? 'above' : 'below'} ${words.format((base.median + next.median) / 2)}`;
  return [
    `${stayed}, but ${formatInteger(countPast(early, 1 / 2))} of ${pluralize(countValues(early), 'trial')} were ${side} ${place(early)}`,
    `The median was ${quoteEnds(beyond, parameter, words)}.`,
  ];
}

/** Names the rows without the effect by the last of them: `up to a pause of 50 ms`, `with 5 nodes or more`. */
function describeLevel({ level, isRising }: Step, parameter: string): string {
  const edge = describeValue(level.at(-1) ?? { labels: {} }, parameter);
  if (level.length === 1) return edge;
  return isRising ? edge.replace(/^(?:at|with)/, 'up to') : `${edge} or more`;
}

function quoteEnds(rows: readonly KnownRow[], parameter: string, words: MeasureWording): string {
  const ends = [...new Set([...rows.slice(0, 1), ...rows.slice(-1)])];
  const medians = new Set(rows.map(({ median }) => words.format(median)));
  if (rows.length > 1 && medians.size === 1) return `then ${[...medians].join()}`;
  return formatList(
    ends.map((row) => `${words.format(row.median)} ${describeValue(row, parameter, 'again')}`),
  );
}
