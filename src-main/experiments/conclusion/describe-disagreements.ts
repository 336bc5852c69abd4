/** Says where the median of the primary measure is not the whole answer: in the slowest trials, or in another measure. */
import { formatInteger } from '../../text/amounts.ts';
import { pluralize } from '../../text/words.ts';
import { LATENCY_MEASURES } from '../measures/latency-measures.ts';
import { describeCondition } from '../model/grid-point-names.ts';
import type { MeasureTitleAndUnit } from '../model/results.ts';
import { computeBinomialUpperTail } from '../statistics/binomial.ts';
import { getMinSampleSize } from '../statistics/quantiles.ts';
import {
  countAbove,
  countObservedTo,
  countValues,
  estimateQuantile,
  poolSamples,
} from '../statistics/sample.ts';
import { describeEffect, sortBySize, type AffectedSweep } from './describe-effects.ts';
import { beginWith } from './describe-places.ts';
import { exceeds, findEffects, isNotable, type Effect, type Sweep } from './find-effects.ts';
import { MeasureWording } from './measure-wording.ts';
import { hasMedian, type KnownRow, type Row } from './rows.ts';

export interface MeasuredRows {
  readonly measure: MeasureTitleAndUnit;
  readonly rows: readonly Row[];
}

/**
 * The significance levels of each of these findings. Beside an effect of the medians, a finding only qualifies a claim
 * that was already made. Without one, it adds to the share of false claims, so it needs much more evidence.
 */
const LEVELS = { withEffect: 0.01, alone: 0.001 } as const;
/** Where the slowest trials begin, among all trials of two rows. */
const TESTED_SHARES = [0.9, 0.95];
const QUOTED_PERCENTILES = [90, 99];
/** A smaller ratio of two tails, or of two medians of another measure, is not worth a sentence. */
const RATIO_MIN = 1.2;
/** A change dwarfs that of the median if its ratio is at least this many times as large. */
const DWARFING_FACTOR = 1.5;
/** Medians that differ by more than this factor leave nothing for the tail to add. */
const DWARFED_RATIO_MAX = 5;
const DEPOSED_SHARE_MIN = 0.1;

/** Describes the slowest trials, if they reverse or dwarf the result of the medians. */
export function describeTail(sweeps: readonly Sweep[], words: MeasureWording): string {
  if (words.isHigherBetter) return '';
  const [main] = sortBySize(sweeps).filter(({ effect }) => isNotable(effect));
  if (main === undefined) {
    const [quoted] = sweeps.flatMap(({ rows }) => {
      const rising = rows.toSorted((one, other) => getQuantile(one, 0.95) - getQuantile(other, 0.95));
      const level = LEVELS.alone / (sweeps.length * rows.length * (rows.length - 1));
      const [low, high] = [rising[0], rising.at(-1)];
      return (low && high && quoteLongerTail(high, low, words, level, RATIO_MIN)) ?? [];
    });
    return quoted === undefined ? '' : `The slowest trials do differ: ${quoted}.`;
  }
  const { kind, low, high } = main.effect;
  if (kind === 'tendency') return '';
  const reversed = quoteLongerTail(low, high, words, LEVELS.withEffect, RATIO_MIN);
  if (reversed !== undefined) return `The slowest trials show the opposite: ${reversed}.`;
  const hidden = describeHiddenTail(sweeps, high, words);
  if (hidden !== undefined) return hidden;
  if (high.median > DWARFED_RATIO_MAX * low.median) return '';
  const dwarfing = quoteLongerTail(
    high,
    low,
    words,
    LEVELS.withEffect,
    (DWARFING_FACTOR * high.median) / low.median,
  );
  return dwarfing === undefined ? '' : `The slowest trials differ much more: ${dwarfing}.`;
}

/** Names a row whose median looks harmless, although its interval reaches far beyond every trial of the worst row. */
function describeHiddenTail(
  sweeps: readonly Sweep[],
  worst: KnownRow,
  words: MeasureWording,
): string | undefined {
  const longest = getQuantile(worst, 1);
  const row = sweeps
    .flatMap(({ rows }) => rows)
    .find((one) => {
      const { high } = estimateQuantile(one, 0.5);
      return RATIO_MIN * one.median < worst.median && high > RATIO_MIN * longest && high < Infinity;
    });
  if (row === undefined) return undefined;
  const count = `${formatInteger(countAbove(row, longest))} of ${pluralize(countValues(row), 'trial')}`;
  const reached = words.format(estimateQuantile(row, 1).atLeast);
  return beginWith(
    describeCondition(row),
    `${count} exceeded every trial ${describeCondition(worst)}, and reached ${reached}`,
  );
}

/** Quotes the percentiles at which `long` is at least `ratio` times `short`. Undefined if there are none, or chance explains them. */
function quoteLongerTail(
  long: Row,
  short: Row,
  words: MeasureWording,
  level: number,
  ratio: number,
): string | undefined {
  const trials = Math.min(countValues(long), countValues(short));
  const [first, second] = QUOTED_PERCENTILES.flatMap((percent) => {
    const [longer, shorter] = [getQuantile(long, percent / 100), getQuantile(short, percent / 100)];
    const isKnown = trials >= getMinSampleSize(percent / 100) && longer > 0 && longer < Infinity;
    return isKnown && longer >= ratio * shorter
      ? { name: `p${percent}`, longer: words.format(longer), shorter: words.format(shorter) }
      : [];
  });
  if (first === undefined || !hasLongerTail(long, short, level)) return undefined;
  const more = second ? `, and ${second.name} was ${second.longer} and ${second.shorter}` : '';
  return `${first.name} was ${first.longer} ${describeCondition(long)} and ${first.shorter} ${describeCondition(short)}${more}`;
}

function getQuantile(row: Row, share: number): number {
  return estimateQuantile(row, share).value;
}

/** Tests whether `one` has more than its share of the slowest trials of both rows. */
function hasLongerTail(one: Row, other: Row, level: number): boolean {
  const both = poolSamples([one, other]);
  return TESTED_SHARES.some((share) => {
    const threshold = estimateQuantile(both, share).value;
    // A trial that timed out earlier had no chance to be among the slowest.
    const expected = countObservedTo(one, threshold) / countObservedTo(both, threshold);
    const chance = computeBinomialUpperTail(
      countAbove(both, threshold),
      expected,
      countAbove(one, threshold),
    );
    return chance < level / TESTED_SHARES.length;
  });
}

/** For each parameter, describes the largest effect on another measure that the primary one reverses, lacks or understates. */
export function describeOtherMeasures(
  primary: MeasuredRows,
  sweeps: readonly Sweep[],
  others: readonly MeasuredRows[],
): string[] {
  // A row whose outages never ended has no median, and so is in no sweep.
  const hasOpenRow = primary.rows.some((row) => !hasMedian(row) && !row.isCensored && row.affected > 0);
  const hasEffect = hasOpenRow || sweeps.some(({ effect }) => effect !== null);
  const level = (hasEffect ? LEVELS.withEffect : LEVELS.alone) / others.length;
  // A threshold must not suggest that all is well below it.
  const hasThreshold = hasEffect && new MeasureWording(primary.measure).event !== undefined;
  const candidates = others.flatMap(({ measure, rows }) => {
    const spared = hasThreshold ? rows.filter((_, at) => primary.rows[at]?.affected === 0) : [];
    return [...findEffects(rows, level), ...findEffects(spared, level)].map((sweep) => ({
      ...sweep,
      measure,
    }));
  });
  const sentences = new Map<string, string>();
  for (const sweep of sortBySize(candidates)) {
    const lead = sentences.has(sweep.parameter) ? undefined : compareWithPrimary(sweep, primary);
    if (lead === undefined) continue;
    const fixed = describeCondition({ labels: sweep.fixed }, 'for');
    const effect = describeEffect(sweep, new MeasureWording(sweep.measure));
    sentences.set(sweep.parameter, `${lead}: ${fixed && `${fixed}, `}the ${effect}.`);
  }
  return [...sentences.values()];
}

/** The measures that a measure is the sum of. */
const PARTS: ReadonlyMap<string, readonly string[]> = new Map([
  ['election', ['detection', 'campaign']],
  ['leaderless', ['election', 'detection', 'campaign', 'firstCommit']],
]);

/** Returns the opening words of the sentence, or undefined if the primary measure shows the same. */
function compareWithPrimary(
  { effect, measure }: AffectedSweep & Pick<MeasuredRows, 'measure'>,
  primary: MeasuredRows,
): string | undefined {
  const ratio = effect.high.median / effect.low.median;
  // The throughput follows a rate that the grid sets.
  const isSet = measure.id === 'throughput' && effect.high.perSecond !== effect.low.perSecond;
  if (!(ratio >= RATIO_MIN) || isSet) return undefined;
  const pair = [effect.low, effect.high].flatMap(
    ({ labels }) => primary.rows.find((row) => JSON.stringify(row.labels) === JSON.stringify(labels)) ?? [],
  );
  const [low, high] = pair.filter(hasMedian);
  if (low === undefined || high === undefined)
    return pair.some(({ missing, trials }) => 2 * missing > trials)
      ? 'Another measure has values'
      : undefined;
  const isInverse =
    new MeasureWording(measure).isHigherBetter !== new MeasureWording(primary.measure).isHigherBetter;
  const alike: Effect = isInverse
    ? { kind: 'difference', low: high, high: low }
    : { kind: 'difference', low, high };
  const reversed: Effect = { ...alike, low: alike.high, high: alike.low };
  // More of a count is not always worse, so only times can contradict each other.
  const isComparable = [measure, primary.measure].every(({ unit }) => unit === 'ms');
  if (isNotable(reversed) && exceeds(reversed.high, reversed.low)) {
    if (isInverse) return 'Another measure changed too';
    if (PARTS.get(primary.measure.id)?.includes(measure.id))
      return 'One part of that time moved the other way';
    return isComparable ? 'Another measure shows the opposite' : 'Another measure moved the other way';
  }
  const [own, other] = [primary.measure, measure].map(({ id }) => LATENCY_MEASURES.get(id));
  const isTail = own !== undefined && other?.kind === own.kind && other.share > own.share;
  if (isTail && ratio >= (DWARFING_FACTOR * high.median) / low.median)
    return isNotable(alike) ? 'The tail differs much more' : 'The tail does differ';
  return isNotable(alike) ? undefined : 'Another measure changed where this one did not';
}

/**
 * Warns if the setting with the fastest failover also deposes leaders that have not failed, or is the likeliest to.
 *
 * @param shortestTimeout The row with the shortest election timeout, if the grid varies it.
 */
export function describeDeposedLeaders(rows: readonly KnownRow[], shortestTimeout: Row | undefined): string {
  const getShare = ({ deposed, trials }: Row): number => deposed / trials;
  const [fastest] = rows.toSorted((one, other) => one.median - other.median);
  const [worst] = rows.toSorted((one, other) => getShare(other) - getShare(one));
  const named = [fastest, worst].find((row) => row && row.deposed > 1 && getShare(row) >= DEPOSED_SHARE_MIN);
  if (named === undefined)
    return fastest !== undefined && fastest === shortestTimeout
      ? 'The shortest timeout need not be the best, because it is the first to depose a healthy leader when heartbeats are late.'
      : '';
  const where = describeCondition(named);
  const count = `${formatInteger(named.deposed)} of ${pluralize(named.trials, 'trial')}${where && ` ${where}`}`;
  return named === fastest && rows.some((row) => 2 * getShare(row) < getShare(named))
    ? `The fastest setting is not the best, because it deposed a healthy leader in ${count}.`
    : `A healthy leader was also deposed in ${count}.`;
}
