import {
  CHANGED_RULES_COLUMN,
  formatMeasureValue,
  formatPercent,
  formatPointRules,
  formatPointValues,
  formatPValue,
  formatSystems,
  formatUnansweredShare,
  labelLowerBounds,
  labelParameters,
  TRIAL_EVENTS,
  type ExperimentResults,
} from '../../../src-main/api/index.ts';
import { formatCount } from '../../../src-main/explain/wording/format.ts';
import type { ChartTable, TableCell } from '../../components/charts/chart-table.ts';
import { formatGridPointName, nameColumn } from './grid-points.ts';

/** Builds the table of the main chart, with the statistics of one measure in each configuration. */
export function buildStatisticsTable(
  outcome: ExperimentResults,
  measure: string,
  choose: (point: number) => void,
): ChartTable {
  const { points, quantiles } = outcome;
  const parameters = Object.keys(points[0]?.labels ?? {});
  const event = TRIAL_EVENTS.get(measure);
  const names = Object.keys(points[0]?.rates ?? {});
  const reference = points.find(({ point }) => point === outcome.reference);
  const hasSystems = outcome.systems !== undefined;
  const latency = outcome.measures.find(({ id }) => id === measure)?.latency;
  const hasOverload = points.some(({ overload }) => overload);
  const hasRules = points.some(({ changedRules }) => changedRules);
  const hasParts = points.some(({ figures }) => figures[measure]?.latencyParts);
  const than = reference === undefined ? '' : formatGridPointName(reference);
  return {
    columns: [
      {
        name: parameters.join(' · ') || 'point',
        heading: labelParameters(parameters, outcome.names) || 'point',
      },
      { name: 'trials', read: formatCount },
      ...quantiles.flatMap((one) =>
        [`p${one}`, `p${one} lower bound`, `p${one} upper bound`].map((name) => ({
          name,
          read: formatMeasureValue,
        })),
      ),
      ...['max', 'mean'].map((name) => ({ name, read: formatMeasureValue })),
      ...names.map((name) => ({ ...nameColumn(name), read: formatPercent })),
      { name: 'max CDF gap to published curve', read: (share) => share.toFixed(3) },
      ...(reference === undefined
        ? []
        : [
            { name: `larger than ${than}`, read: formatPercent },
            { name: 'p (Mann–Whitney)', read: formatPValue },
            { name: `max CDF gap to ${than}`, read: (share: number) => share.toFixed(3) },
            { name: 'p (Kolmogorov–Smirnov)', read: formatPValue },
          ]),
      { name: 'timed out', heading: labelLowerBounds(measure), read: formatCount },
      { name: 'timer delay (ms)' },
      ...(hasSystems ? [{ name: 'ran on' }] : []),
      ...(latency ? [{ name: `unanswered ${latency.of}s`, read: formatUnansweredShare }] : []),
      ...(hasOverload ? ['overloaded trials', 'operations due', 'operations sent'] : []).map((name) => ({
        name,
        read: formatCount,
      })),
      ...(hasParts ? ['waiting for a free client', "cluster's answer"] : []).map((name) => ({
        name,
        read: formatMeasureValue,
      })),
      ...(event ? [{ name: `trials with ${event.noun}`, read: formatCount }] : []),
      ...(hasRules ? [{ name: CHANGED_RULES_COLUMN }] : []),
    ],
    rows: points.map((point) => {
      const found = point.figures[measure];
      const { larger = null, largerP = null, distance = null, distanceP = null } = found?.comparison ?? {};
      const orBound = (name: string, value: number | null = null): TableCell => {
        const atLeast = found?.atLeast?.[name];
        return atLeast === undefined ? value : { atLeast };
      };
      return {
        cells: [
          formatGridPointName(point),
          found?.trials ?? 0,
          ...quantiles.flatMap((one) => {
            const { from = null, to = null } = found?.intervals[`p${one}`] ?? {};
            return [orBound(`p${one}`, found?.quantiles[`p${one}`]), from, to];
          }),
          orBound('max', found?.max),
          orBound('mean', found?.mean),
          ...names.map((name) => point.rates[name] ?? null),
          point.ksDistance,
          ...(reference === undefined ? [] : [larger, largerP, distance, distanceP]),
          found?.censored ?? 0,
          point.noise?.timerLateMsP50 ?? null,
          ...(hasSystems ? [formatSystems([point.system])] : []),
          ...(latency ? [found?.unansweredShare ?? null] : []),
          ...(hasOverload
            ? [point.overload?.trials ?? 0, point.overload?.due ?? null, point.overload?.sent ?? null]
            : []),
          ...(hasParts ? [found?.latencyParts?.queuedMs ?? null, found?.latencyParts?.answerMs ?? null] : []),
          ...(event ? [found?.affected ?? null] : []),
          ...(hasRules ? [formatPointRules(point)] : []),
        ],
        title: formatPointValues(point),
        go: () => choose(point.point),
      };
    }),
  };
}
