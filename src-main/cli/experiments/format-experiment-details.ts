/** Formats the tables that `--details` adds to the results of an experiment. */
import { LATENCY_MEASURES } from '../../experiments/measures/latency-measures.ts';
import { MEASURES_BY_ID } from '../../experiments/measures/measures.ts';
import { formatUnansweredShare } from '../../experiments/model/caveats.ts';
import { formatEffectSize } from '../../experiments/model/effect-size.ts';
import { isCensoredMeasure } from '../../experiments/model/lower-bounds.ts';
import {
  formatConfidenceInterval,
  OPEN_INTERVAL_NOTE,
  PREDICTED_SPLIT_VOTE_RATE_INFO,
} from '../../experiments/model/results.ts';
import type { ConfidenceInterval, MachineNoiseMetrics } from '../../experiments/model/results.ts';
import { getMeasureSummary } from '../../experiments/results/outcome.ts';
import type { ExperimentOutline } from '../../experiments/trials/experiment.ts';
import type { GridPointSummary } from '../../experiments/trials/summary.ts';
import { formatPercent, formatPValue } from '../../text/amounts.ts';
import { formatMilliseconds } from '../../text/time-format.ts';
import { formatTextTable } from '../table.ts';
import { wrapSentences } from '../format-answer.ts';

export interface ExperimentOutcome {
  readonly points: readonly GridPointSummary[];
  /** The index of the parameter combination that the others are compared with. */
  readonly reference: number;
}

type Cell = string | number;

export function formatExperimentDetails(
  experiment: ExperimentOutline,
  { points, reference }: ExperimentOutcome,
): string[] {
  const { measures } = experiment;
  const [first = ''] = measures;
  const names = Object.keys(points[0]?.labels ?? {});
  /** Builds a table with one row per parameter combination, starting with its parameter values. */
  const byPoint = (heading: readonly string[], cells: (point: GridPointSummary) => readonly Cell[]): string =>
    formatTextTable([
      [...names, ...heading],
      ...points.map((point) => [...names.map((name) => String(point.labels[name])), ...cells(point)]),
    ]);
  return [
    ...measures.map((id) => resultsTable(experiment, id, points, byPoint)),
    `95% confidence intervals of ${first} (${MEASURES_BY_ID.get(first)?.unit ?? 'count'}):\n${intervals(experiment, points, byPoint)}`,
    ...(points.length > 1 ? [comparisons(experiment, reference, byPoint)] : []),
    wrapSentences(points.flatMap((point) => describeTimeouts(point, first))),
  ];
}

type ByPoint = (heading: readonly string[], cells: (point: GridPointSummary) => readonly Cell[]) => string;

/** Formats the statistics of one measure, with its rate. The first measure also has the machine noise. */
function resultsTable(
  experiment: ExperimentOutline,
  id: string,
  points: readonly GridPointSummary[],
  byPoint: ByPoint,
): string {
  const { measures, quantiles } = experiment;
  const { title, unit } = getMeasureSummary(id, experiment);
  const rate = MEASURES_BY_ID.get(id)?.rate;
  const kind = LATENCY_MEASURES.get(id)?.kind;
  const hasParts = points.some(({ figures }) => figures[id]?.latencyParts);
  const predicted = PREDICTED_SPLIT_VOTE_RATE_INFO.rate;
  const hasPrediction = id === (measures.includes('splitVotes') ? 'splitVotes' : measures[0]);
  const rates = Object.keys(points[0]?.rates ?? {}).filter(
    (name) => name === rate || (hasPrediction && name === predicted),
  );
  const isNoisy = id === measures[0] && points.some(({ noise }) => noise !== null);
  const heading = ['trials', ...quantiles.map((percent) => `p${percent}`), 'max', 'mean', ...rates];
  if (hasParts) heading.push('wait for a client', "cluster's answer");
  if (kind) heading.push(`unanswered ${kind}s`);
  const rows = byPoint([...heading, ...(isNoisy ? ['timer lag', 'CPU steal'] : [])], (point) => {
    const found = point.figures[id];
    const formatStatistic = (name: string, value: number | null | undefined): string => {
      const atLeast = found?.atLeast?.[name];
      return atLeast === undefined ? formatNumber(value) : `≥ ${formatNumber(atLeast)}`;
    };
    return [
      found?.trials ?? 0,
      ...quantiles.map((percent) => formatStatistic(`p${percent}`, found?.quantiles[`p${percent}`])),
      formatStatistic('max', found?.max),
      formatStatistic('mean', found?.mean),
      ...rates.map((name) => formatPercentage(point.rates[name])),
      ...(hasParts ? [found?.latencyParts?.queuedMs, found?.latencyParts?.answerMs].map(formatNumber) : []),
      ...(kind ? [formatUnansweredShare(found?.unansweredShare)] : []),
      ...(isNoisy ? [lateness(point.noise), formatPercentage(point.noise?.stolen)] : []),
    ];
  });
  return [
    `${id}: ${title} (${unit})`,
    rows,
    ...(rates.includes(predicted)
      ? [
          wrapSentences([
            `${predicted}: ${PREDICTED_SPLIT_VOTE_RATE_INFO.assumes}. It differs from the measured rate where these assumptions do not hold.`,
          ]),
        ]
      : []),
  ].join('\n');
}

function intervals(
  { measures, quantiles }: ExperimentOutline,
  points: readonly GridPointSummary[],
  byPoint: ByPoint,
): string {
  const names = quantiles.map((percent) => `p${percent}`);
  const listIntervals = ({ figures }: GridPointSummary): ConfidenceInterval[] =>
    names.map((name) => figures[measures[0] ?? '']?.intervals[name] ?? { from: null, to: null });
  const table = byPoint(names, (point) =>
    listIntervals(point).map((one) => formatConfidenceInterval(one, formatNumber)),
  );
  const isOpen = points.flatMap(listIntervals).some(({ from, to }) => from === null || to === null);
  return isOpen ? `${table}\n${OPEN_INTERVAL_NOTE}` : table;
}

/** Formats the statistical comparisons, with a legend for readers who do not know the tests. */
function comparisons({ measures, points }: ExperimentOutline, reference: number, byPoint: ByPoint): string {
  const [first = ''] = measures;
  const unit = MEASURES_BY_ID.get(first)?.unit ?? 'count';
  const isTime = unit === 'ms';
  const larger = isTime ? 'longer' : 'more';
  const there = Object.entries(points[reference]?.labels ?? {}).map(([name, label]) => `${name} ${label}`);
  const rows = byPoint(
    ['trials', 'median', larger, 'p', 'max CDF gap', 'p'],
    ({ trials, figures: found }) => {
      const comparison = found[first]?.comparison ?? null;
      if (comparison === null) return [trials, '-', '-', '-', '-', '-'];
      const { larger: share, largerP, distance, distanceP } = comparison;
      const effect =
        formatEffectSize(comparison, unit === 'count' ? '' : unit, (value) => Number(formatNumber(value))) ??
        '-';
      return [
        trials,
        effect,
        formatPercentage(share),
        formatPValue(largerP),
        distance.toFixed(2),
        formatPValue(distanceP),
      ];
    },
  );
  return [
    `${first} compared with ${there.join(', ')}:`,
    rows,
    wrapSentences([
      'median: the difference between the medians, which is the size of the effect. A small p does not mean a large effect.',
      `${larger}: the probability that a trial ${isTime ? 'takes longer' : 'has a higher value'} than a reference trial (50% means no difference).`,
      'max CDF gap: the largest gap between the cumulative distribution of these trials and that of the reference trials (0 to 1).',
      'p: the probability of a difference at least this large by chance alone. Below 0.05, chance is an unlikely explanation. The conclusion is stricter, because it allows for the number of comparisons.',
      'In the simulation, all configurations use the same seeds, so the evidence may be stronger than p suggests.',
    ]),
  ].join('\n');
}

function describeTimeouts({ labels, censored, censoredAt }: GridPointSummary, measure: string): string[] {
  const where = Object.values(labels).join(', ') || 'all';
  const unit = MEASURES_BY_ID.get(measure)?.unit ?? 'count';
  const outcome =
    isCensoredMeasure(measure) && unit === 'ms' ? 'timed out after' : 'gave only a lower bound, of';
  return censored === 0
    ? []
    : [
        `${where}: ${censored} of the trials ${outcome} ${formatNumber(censoredAt)}${unit === 'count' ? '' : ` ${unit}`} or more`,
      ];
}

/** Formats machine noise, such as `timer lag 0.1 ms, CPU steal 0.0%`. */
export function formatMachineNoise(noise: MachineNoiseMetrics): string {
  return `timer lag ${lateness(noise)}, CPU steal ${formatPercentage(noise.stolen)}`;
}

function lateness(noise: Pick<MachineNoiseMetrics, 'timerLateMsP50'> | null): string {
  const late = noise?.timerLateMsP50 ?? null;
  return late === null ? '-' : formatMilliseconds(late);
}

function formatPercentage(share: number | null | undefined): string {
  return share === null || share === undefined || Number.isNaN(share) ? '-' : formatPercent(share);
}

function formatNumber(value: number | null | undefined): string {
  if (value === null || value === undefined) return '-';
  // A rare event must not look like one that never happened.
  return value !== 0 && Math.abs(value) < 0.1 ? value.toPrecision(1) : value.toFixed(1);
}
