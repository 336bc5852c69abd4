/** Helpers for displaying and selecting an experiment's grid points (parameter combinations) and trials. */
import { formatMeasureAmount, RAFT_VOCABULARY, VISIBLE_CURVES_MAX } from '../../../src-main/api/index.ts';
import type { GridPointResults, GridPointTrials } from '../../../src-main/api/index.ts';
import { isInChartSelection } from '../../components/charts/brush.ts';
import type { ChartSelection } from '../../components/charts/brush.ts';

/**
 * Returns a name for a grid point (one combination of experiment parameters), made of its parameter values,
 * such as `150-300`.
 */
export function formatGridPointName({ labels }: Pick<GridPointResults, 'labels'>): string {
  const values = Object.values(labels).map(String);
  return values.length === 0 ? 'all trials' : values.join(' · ');
}

/** Formats a statistic, or its lower bound if it is unknown. */
export function formatStatistic(
  value: number | null | undefined,
  atLeast: number | undefined,
  unit: string,
): string {
  if (typeof value === 'number') return formatMeasureAmount(value, unit);
  return atLeast === undefined ? '–' : `≥ ${formatMeasureAmount(atLeast, unit)}`;
}

/** The headings for ids that would be misleading as words. */
const HEADINGS = new Map([
  ['splitVotes', RAFT_VOCABULARY.splitVotes],
  ['splitVoteRate', `trials with a ${RAFT_VOCABULARY.splitVote}`],
]);

/** Returns a column's name in a CSV file (`firstCommit` → `first commit`), and its heading on screen. */
export function nameColumn(id: string): { name: string; heading: string } {
  const name = id.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
  return { name, heading: HEADINGS.get(id) ?? name };
}

/** Returns the heading for the fraction of trials with an event. */
export function rateToHeading(rate: string): string {
  return HEADINGS.get(rate) ?? nameColumn(rate.replace(/Rate$/, 's')).heading;
}

/** One trial of an experiment, with its value for each metric that has been loaded. */
export interface TrialRow {
  readonly trial: number;
  /** The value of the selected measure, or null if the trial produced none. */
  readonly value: number | null;
  /** True if that value is only a lower bound. */
  readonly open: boolean;
  /** The loaded measures whose values are only lower bounds. */
  readonly openParts: readonly string[];
  readonly recorded: boolean;
  readonly parts: Readonly<Record<string, number | null>>;
}

/** Converts the trials of one experiment configuration into table rows, ordered by trial number. */
export function buildTrialRows(trials: GridPointTrials, measure: string): TrialRow[] {
  const open = new Map(Object.entries(trials.open).map(([id, indexes]) => [id, new Set(indexes)]));
  const recorded = new Set(trials.recorded);
  return trials.trials.map((trial, at) => ({
    trial,
    value: trials.values[measure]?.[at] ?? null,
    open: open.get(measure)?.has(at) ?? false,
    openParts: [...open.keys()].filter((id) => open.get(id)?.has(at)),
    recorded: recorded.has(at),
    parts: Object.fromEntries(
      Object.entries(trials.values).map(([name, values]) => [name, values[at] ?? null]),
    ),
  }));
}

/**
 * Returns the trials inside the rectangle selected on the chart (`brush`), or all trials if nothing is
 * selected. The slowest come first.
 */
export function filterTrialsBySelection(rows: readonly TrialRow[], brush: ChartSelection | null): TrialRow[] {
  return rows
    .filter(
      ({ trial, value }) => value !== null && (brush === null || isInChartSelection(brush, trial, value)),
    )
    .sort((one, other) => (other.value ?? 0) - (one.value ?? 0));
}

/**
 * Shows or hides the curve of a grid point (experiment configuration). `shown` lists the grid point that is
 * drawn in each chart colour. A new curve takes an unused colour or, if there is none, replaces the first
 * curve.
 */
export function toggleGridPointVisibility(
  shown: readonly (number | null)[],
  point: number,
): (number | null)[] {
  if (shown.includes(point)) return shown.map((one) => (one === point ? null : one));
  const free = shown.indexOf(null);
  if (free !== -1) return shown.map((one, at) => (at === free ? point : one));
  return shown.length < VISIBLE_CURVES_MAX ? [...shown, point] : [...shown.slice(1), point];
}
