/** Formats the results of an experiment for the terminal. */
import { MEASURES } from '../experiments/measures/measures.ts';
import { effectSize } from '../experiments/model/effect-size.ts';
import { SPLITS_EXPECTED } from '../experiments/model/results.ts';
import type { FigureInterval, NoiseFigures } from '../experiments/model/results.ts';
import type { Experiment } from '../experiments/trials/experiment.ts';
import type { PointSummary } from '../experiments/trials/summary.ts';
import { formatMilliseconds } from '../trace/model/time-format.ts';
import { table } from './output.ts';

export interface Outcome {
  readonly points: readonly PointSummary[];
  /** The index of the grid point that the others are compared with. */
  readonly reference: number;
}

type Cell = string | number;

export function describeOutcome(experiment: Experiment, { points, reference }: Outcome): string {
  const { title, engine, measures } = experiment;
  const [first = ''] = measures;
  const names = Object.keys(points[0]?.labels ?? {});
  /** Builds a table with one row per grid point, starting with its parameter values. */
  const byPoint = (heading: readonly string[], cells: (point: PointSummary) => readonly Cell[]): string =>
    table([
      [...names, ...heading],
      ...points.map((point) => [...names.map((name) => String(point.labels[name])), ...cells(point)]),
    ]);
  const parts = [
    `${title}: ${first} (${engine} engine)`,
    figures(experiment, points, byPoint),
    `95 % confidence intervals:\n${intervals(experiment, byPoint)}`,
    ...(points.length > 1 ? [comparisons(experiment, reference, byPoint)] : []),
    ...[points.flatMap(notes).join('\n')].filter((text) => text !== ''),
  ];
  return `${parts.join('\n\n')}\n`;
}

type ByPoint = (heading: readonly string[], cells: (point: PointSummary) => readonly Cell[]) => string;

function figures(
  { measures, quantiles }: Experiment,
  points: readonly PointSummary[],
  byPoint: ByPoint,
): string {
  const rates = Object.keys(points[0]?.rates ?? {});
  const isNoisy = points.some(({ noise }) => noise !== null);
  const heading = ['trials', ...quantiles.map((percent) => `p${percent}`), 'max', 'mean', ...rates];
  const rows = byPoint([...heading, ...(isNoisy ? ['timer lag', 'CPU steal'] : [])], (point) => {
    const found = point.figures[measures[0] ?? ''];
    return [
      point.trials,
      ...quantiles.map((percent) => inWords(found?.quantiles[`p${percent}`])),
      ...[inWords(found?.max), inWords(found?.mean)],
      ...rates.map((name) => inPercent(point.rates[name])),
      ...(isNoisy ? [lateness(point.noise), inPercent(point.noise?.stolen)] : []),
    ];
  });
  return rates.includes(SPLITS_EXPECTED.rate)
    ? `${rows}\n${SPLITS_EXPECTED.rate}: ${SPLITS_EXPECTED.assumes}.`
    : rows;
}

function intervals({ measures, quantiles }: Experiment, byPoint: ByPoint): string {
  const names = quantiles.map((percent) => `p${percent}`);
  const inRange = ({ from, to }: FigureInterval): string => `${inWords(from)} to ${inWords(to)}`;
  return byPoint(names, ({ figures: found }) =>
    names.map((name) => inRange(found[measures[0] ?? '']?.intervals[name] ?? { from: null, to: null })),
  );
}

/** Formats the statistical comparisons, with a legend for readers who do not know the tests. */
function comparisons({ measures, points }: Experiment, reference: number, byPoint: ByPoint): string {
  const [first = ''] = measures;
  const unit = MEASURES.get(first)?.unit ?? 'count';
  const isTime = unit === 'ms';
  const larger = isTime ? 'longer' : 'more';
  const there = Object.entries(points[reference]?.labels ?? {}).map(([name, label]) => `${name} ${label}`);
  const rows = byPoint(['trials', 'median', larger, 'p', 'distance', 'p'], ({ trials, figures: found }) => {
    const comparison = found[first]?.comparison ?? null;
    if (comparison === null) return [trials, '-', '-', '-', '-', '-'];
    const { larger: share, largerP, distance, distanceP } = comparison;
    const effect = effectSize(comparison, unit === 'count' ? '' : unit) ?? '-';
    return [trials, effect, inPercent(share), chance(largerP), distance.toFixed(2), chance(distanceP)];
  });
  return [
    `Compared with ${there.join(', ')}:`,
    rows,
    'median: the difference between the medians, which is the size of the effect. A small p does not mean a large effect.',
    `${larger}: the probability that a trial ${isTime ? 'takes longer' : 'has a higher value'} than a reference trial (50 % means no difference).`,
    'distance: the largest gap between the two cumulative distributions (0 to 1).\np: the probability of a difference at least this large by chance alone. Below 0.05, chance is an unlikely explanation.',
    'In the simulation, all configurations use the same seeds, so p is an upper bound.',
  ].join('\n');
}

/** Returns the caveats for the results of a grid point. */
function notes(point: PointSummary): string[] {
  const { labels, censored, censoredAt, failed, failure, noise, medianNotWithin, trials } = point;
  const where = Object.values(labels).join(', ') || 'all';
  return [
    ...(censored === 0
      ? []
      : [`${where}: ${censored} of the trials timed out after ${inWords(censoredAt)} ms or more`]),
    ...(failed === 0
      ? []
      : [
          `${where}: ${failed} of the trials gave no result: ${failure ?? 'the steps finished, but the measured event did not occur'}`,
        ]),
    ...(medianNotWithin === null
      ? []
      : [
          `${where}: the median is still not accurate to within ${inPercent(medianNotWithin)} after the maximum of ${trials + failed} trials`,
        ]),
    ...(noise === null || noise.warning === null ? [] : [`${where}: ${noise.warning}`]),
  ];
}

/** Formats machine noise, such as `timer lag 0.1 ms, CPU steal 0.0 %`. */
export function noiseInWords(noise: NoiseFigures): string {
  return `timer lag ${lateness(noise)}, CPU steal ${inPercent(noise.stolen)}`;
}

function lateness(noise: Pick<NoiseFigures, 'timerLateMsP50'> | null): string {
  const late = noise?.timerLateMsP50 ?? null;
  return late === null ? '-' : formatMilliseconds(late);
}

function inPercent(share: number | null | undefined): string {
  return share === null || share === undefined ? '-' : `${(share * 100).toFixed(1)} %`;
}

function chance(p: number): string {
  return p < 0.001 ? '< 0.001' : p.toFixed(3);
}

function inWords(value: number | null | undefined): string {
  return value === null || value === undefined ? '-' : value.toFixed(1);
}
