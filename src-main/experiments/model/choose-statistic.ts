/** Chooses the statistic that a chart draws against a parameter. */
import { listFigureStatistics, SHARE_STATISTIC, type FigureChoice } from './figure-choice.ts';
import type { ExperimentResults, GridPointResults } from './results.ts';
import { TRIAL_EVENTS } from './trial-events.ts';

/** The data that a choice applies to. */
export interface FigureSubject {
  readonly results: Pick<ExperimentResults, 'measures' | 'quantiles'>;
  readonly points: readonly Pick<GridPointResults, 'labels' | 'figures'>[];
  readonly measure: string;
  readonly choice: FigureChoice;
}

/** Returns the chosen statistic, or the default if the measure does not have it. */
export function chooseStatistic(subject: FigureSubject): string {
  const { results, measure, choice } = subject;
  const chosen = listFigureStatistics(results.quantiles, measure).find((one) => one === choice.statistic);
  // A share has no logarithmic scale, so a choice of one refers to the median.
  return chosen ?? (choice.measureScale !== 'log' && prefersShare(subject) ? SHARE_STATISTIC : 'median');
}

/** True if the medians would hide how often an event happened, or if a single row only has to say that. */
function prefersShare({ results, points, measure }: FigureSubject): boolean {
  if (!TRIAL_EVENTS.has(measure)) return false;
  const isCount = results.measures.find(({ id }) => id === measure)?.unit === 'count';
  const rows = points.flatMap(({ figures }) => figures[measure] ?? []);
  const atZero = rows.filter(({ median }) => median === 0);
  if (points.length === 1) return isCount || atZero.length > 0;
  const isAtMostOnce = isCount && rows.every(({ median }) => median !== null && median <= 1);
  return (
    (atZero.length > 0 || isAtMostOnce) && (isCount ? rows : atZero).some(({ affected = 0 }) => affected > 0)
  );
}
