/** Puts the effects of a grid's parameters into sentences. */
import { capitalize, formatList } from '../../text/words.ts';
import { SIMULATION_LIMITS } from '../../trace/wording/simulation-limits.ts';
import type { AppliedLimit } from '../limits/find-limits.ts';
import { describeCondition, describeGridPoint } from '../model/grid-point-names.ts';
import { mean } from '../statistics/quantiles.ts';
import { listHighestValues } from '../statistics/sample.ts';
import { describePlaces, describeValue, listOnce, PLACES_MAX, selectLabel } from './describe-places.ts';
import { exceeds, isNotable, NOTABLE_RATIO_MIN, type Effect, type Sweep } from './find-effects.ts';
import type { MeasureWording } from './measure-wording.ts';
import type { KnownRow, Row } from './rows.ts';

export type AffectedSweep = Sweep & { readonly effect: Effect };

const LISTED_ROWS_MAX = 5;
/** A measure that hardly varies makes any difference significant. One this small does not decide which row is best. */
const TIE_RATIO_MAX = 1.02;
/** An effect is much smaller than another if the logarithm of its ratio is less than this share of the other's. */
const SMALLER_SHARE_MAX = 1 / 3;

/**
 * Returns one sentence for each parameter, starting with the strongest effect. Empty if no sentence would say more
 * than that no difference was found.
 *
 * @param isPartial True if the grid has rows without a median.
 */
export function describeEffects(
  sweeps: readonly Sweep[],
  words: MeasureWording,
  isPartial: boolean,
  limits: readonly AppliedLimit[],
): string[] {
  const affected = sortBySize(sweeps);
  const findLimit = (parameter: string) => limits.find(({ parameters }) => parameters.includes(parameter));
  const limited = sweeps.filter(({ parameter }) => findLimit(parameter));
  if (affected.length === 0 && (limited.length === 0 || sweeps.every(({ trialsNeeded }) => trialsNeeded)))
    return [];
  const notable = affected.filter(({ effect }) => isNotable(effect));
  const parameters = new Set(
    [...notable, ...limited, ...affected, ...sweeps].map(({ parameter }) => parameter),
  );
  return [...parameters].map((parameter, at) => {
    const own = sweeps.filter((sweep) => sweep.parameter === parameter);
    const largest = [...notable, ...affected].find((sweep) => sweep.parameter === parameter);
    const limit = findLimit(parameter);
    if (own.every(({ trialsNeeded }) => trialsNeeded))
      return `Too few trials ran to find an effect of ${toNoun(parameter)}.`;
    if (limit && !(largest && isNotable(largest.effect)))
      return describeHiddenEffect(own, words, limit, at === 0);
    if (largest === undefined)
      return `No effect of ${toNoun(parameter)} on the median was found${isPartial ? ' where it is known' : ''}.`;
    const fixed = describeCondition({ labels: largest.fixed }, 'for');
    const subject = at === 0 ? `median ${words.noun}` : 'median';
    const others = own.filter((sweep) => sweep !== largest);
    const effect = isNotable(largest.effect)
      ? describeEffect(largest, words, subject) + describeOtherSweeps(largest, others)
      : describeSmallEffect(largest, words, subject);
    return `${fixed === '' ? 'The' : `${capitalize(fixed)}, the`} ${effect}.`;
  });
}

/** Returns the sweeps that have an effect, starting with the largest. */
export function sortBySize<One extends Sweep>(sweeps: readonly One[]): (One & AffectedSweep)[] {
  return sweeps
    .filter((sweep): sweep is One & AffectedSweep => sweep.effect !== null)
    .sort((one, other) => getSize(other.effect) - getSize(one.effect));
}

/** The absence of an effect says nothing about real clusters if the simulation leaves out its cause. */
function describeHiddenEffect(
  sweeps: readonly Sweep[],
  words: MeasureWording,
  { id }: AppliedLimit,
  withMedians: boolean,
): string {
  const parameter = sweeps[0]?.parameter ?? '';
  const { subject, isOfLab } = SIMULATION_LIMITS[id];
  const model = isOfLab ? 'lab' : 'simulation';
  const medians = sweeps.map(({ rows }) => rows.map(({ median }) => median));
  const quoted = withMedians ? ` (median ${words.formatRange(medians.flat())})` : '';
  if (medians.every((some) => new Set(some).size === 1))
    return `The ${model} leaves out ${subject}, so it cannot tell how the ${words.noun} depends on ${toNoun(parameter)}${quoted}.`;
  const size = sweeps.some(({ effect }) => effect !== null) ? 'little' : 'no clear';
  const where = sweeps.some(({ isPartial }) => isPartial) ? ' where its median is known' : '';
  return `The ${model} shows ${size} effect of ${toNoun(parameter)} on the ${words.noun}${quoted}${where}, but it leaves out ${subject}.`;
}

function describeSmallEffect(
  { parameter, effect: { low, high } }: AffectedSweep,
  words: MeasureWording,
  subject: string,
): string {
  const quote = (row: KnownRow): string => `${words.format(row.median)} ${placeRow(row, parameter)}`;
  const medians =
    words.format(low.median) === words.format(high.median)
      ? `about ${words.format(low.median)}`
      : `${quote(low)}, and ${quote(high)}`;
  return `${subject} hardly changed with ${toNoun(parameter)}: it was ${medians}`;
}

/** Returns a number that orders effects by the ratio of their medians. */
function getSize({ kind, low, high }: Effect): number {
  return kind === 'tendency' ? 0 : 1 - low.median / high.median;
}

/** Returns a clause without its article, such as `median time rose with x, from …`. */
export function describeEffect(
  sweep: AffectedSweep,
  words: MeasureWording,
  subject = `median ${words.noun}`,
): string {
  const {
    parameter,
    rows,
    effect: { kind, low, high },
  } = sweep;
  const [lowName, highName] = [placeRow(low, parameter), placeRow(high, parameter)];
  if (kind === 'rise' || kind === 'fall') {
    const [first, last] = kind === 'rise' ? [low, high] : [high, low];
    const from = `${words.format(first.median)} ${describeValue(first, parameter)}`;
    return `${subject} ${kind === 'rise' ? 'rose' : 'fell'} from ${from} to ${words.format(last.median)} ${describeValue(last, parameter, 'again')}`;
  }
  if (kind === 'tendency') {
    const [highMean, lowMean] = [mean(listHighestValues(high)), mean(listHighestValues(low))];
    const means = Number.isFinite(highMean + lowMean)
      ? `, means ${words.format(highMean)} and ${words.format(lowMean)}`
      : '';
    return `${words.noun} tended to be ${words.adjectives.higher} ${highName} than ${lowName} (medians ${words.format(high.median)} and ${words.format(low.median)}${means})`;
  }
  if (rows.length > 2)
    return `${subject} was ${describeLevels(sweep, words) ?? describeExtremes(sweep, words)}`;
  const { size, link } = words.compare(high.median, low.median);
  const highest = `${subject} was ${words.format(high.median)} ${highName}`;
  return low.median === 0
    ? `${highest}, and ${words.format(0)} ${lowName}`
    : `${highest}, ${size} ${link} ${lowName} (${words.format(low.median)})`;
}

function isTie(higher: KnownRow, lower: KnownRow): boolean {
  return higher.median <= TIE_RATIO_MAX * lower.median || !exceeds(higher, lower);
}

/** Quotes every row, from the best, and joins those that are alike. Undefined if that would be a long list. */
function describeLevels({ parameter, rows }: Sweep, words: MeasureWording): string | undefined {
  const levels: KnownRow[][] = [];
  for (const row of rows.toSorted((one, other) => one.median - other.median)) {
    const level = levels.at(-1);
    const first = level?.[0];
    if (first && (row.median < NOTABLE_RATIO_MIN * first.median || isTie(row, first))) level.push(row);
    else levels.push([row]);
  }
  if (rows.length > LISTED_ROWS_MAX || levels.length < 2 || levels.some(({ length }) => length > PLACES_MAX))
    return undefined;
  const quoted = (words.isHigherBetter ? levels.toReversed() : levels).map(
    (level) =>
      `${words.formatRange(level.map(({ median }) => median))} ${describePlaces(level.map((row) => selectLabel(row, parameter)))}`,
  );
  return `${quoted.slice(0, -1).join(', ')}, and ${quoted.at(-1)}`;
}

/** Names the best row with those that are tied with it. If all rows but one are tied, it names that one. */
function describeExtremes(
  { parameter, rows, effect: { low, high } }: AffectedSweep,
  words: MeasureWording,
): string {
  const quote = (row: KnownRow): string => `${placeRow(row, parameter)} (${words.format(row.median)})`;
  const between = rows.filter((row) => row !== low && row !== high);
  const lowTies = between.filter((row) => isTie(row, low));
  const highTies = between.filter((row) => isTie(high, row));
  const [bestTies, worstTies] = words.isHigherBetter ? [highTies, lowTies] : [lowTies, highTies];
  const ties = worstTies.length === 0 && 2 * bestTies.length > between.length ? worstTies : bestTies;
  const { size, link } = words.compare(high.median, low.median);
  const tiedNames = ties.map((row) => describeGridPoint(selectLabel(row, parameter)));
  const names = ties.length > PLACES_MAX ? `${ties.length} others` : listOnce(tiedNames, 'or');
  const tied = ties.length === 0 ? '' : `, but not clearly different with ${names}`;
  return ties === lowTies
    ? `${words.adjectives.lowest} ${quote(low)}${tied}, and ${size} ${quote(high)}`
    : `${words.adjectives.highest} ${quote(high)}, ${size} ${link} ${quote(low)}${tied && `; ${names} may be as ${words.adjectives.high}`}`;
}

/** Says whether the two rows of an effect are in the same order for the other values of the other parameters. */
function describeOtherSweeps(
  { parameter, effect: { low, high } }: AffectedSweep,
  others: readonly Sweep[],
): string {
  const listOrdered = (higher: Row, lower: Row): (Sweep & { ratio: number })[] =>
    others.flatMap((sweep) => {
      const [one, other] = [higher, lower].map(({ labels }) =>
        sweep.rows.find((row) => row.labels[parameter] === labels[parameter]),
      );
      const isOrdered = sweep.effect && isNotable(sweep.effect) && one && other && exceeds(one, other);
      return isOrdered ? { ...sweep, ratio: one.median / other.median } : [];
    });
  const name = (sweeps: readonly Sweep[]): string => {
    const [first = '', ...more] = Object.keys(sweeps[0]?.fixed ?? {});
    return more.length > 0 || sweeps.length > PLACES_MAX
      ? `${sweeps.length} of the ${others.length} other settings of ${formatList([first, ...more])}`
      : formatList(sweeps.map(({ fixed }) => describeGridPoint({ labels: fixed }))).replaceAll(
          ` ${first} = `,
          ' ',
        );
  };
  const [same, reversed] = [listOrdered(high, low), listOrdered(low, high)];
  const unaffected = others.filter(({ effect, isPartial }) => !(effect && isNotable(effect)) && !isPartial);
  if (reversed.length > 0) return `; the direction was reversed for ${name(reversed)}`;
  if (unaffected.length > 0) return `; this effect was not clear for ${name(unaffected)}`;
  const smaller = same.filter(({ ratio }) => ratio < (high.median / low.median) ** SMALLER_SHARE_MAX);
  if (smaller.length > 0) return `; this effect was much smaller for ${name(smaller)}`;
  return same.length > 0 ? `; the direction was the same for ${name(same)}` : '';
}

function placeRow(row: Row, parameter: string): string {
  return describeCondition(selectLabel(row, parameter));
}

/** The parameters of a question's "when" clause are not nouns. */
function toNoun(parameter: string): string {
  if (parameter === 'who') return 'the affected nodes';
  return parameter === 'event' ? 'the event' : parameter;
}
