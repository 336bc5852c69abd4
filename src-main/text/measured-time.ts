/** Says which time a result describes. Runs, views and experiments share the sentence. */
import { formatInteger } from './amounts.ts';
import { formatDuration } from './time-format.ts';
import { pluralize } from './words.ts';

/** What opens a window: the beginning of the run, its first fault, the step `measure: start`, or the oldest kept event. */
export const WINDOW_OPENINGS = ['run', 'fault', 'step', 'kept'] as const;
export type WindowOpening = (typeof WINDOW_OPENINGS)[number];

export interface MeasuredTime {
  /** The length of the measured window. */
  readonly ms: number;
  /** What opened it: the beginning of the run, the first fault, `measure: start`, or the oldest event that was kept. */
  readonly opening: WindowOpening;
  /** The writes that were due or still unanswered in the window, whether or not they were sent. */
  readonly writes: number;
  /** The same for reads. */
  readonly reads: number;
  /** The number of those operations that got no answer. */
  readonly unanswered: number;
}

type Format = (value: number) => string;

/** Only a comparison measures from a fork point. */
type DescribedTime = Omit<MeasuredTime, 'opening'> & { readonly opening: WindowOpening | 'fork' };

const OPENINGS: Readonly<Record<DescribedTime['opening'], string>> = {
  run: 'the start of the run',
  fault: 'the first fault',
  step: '"measure: start"',
  kept: 'the oldest kept event',
  fork: 'the fork point',
};

/** Returns a phrase such as `4.50 s from the first fault, 225 writes, 2 unanswered`. Several times give ranges. */
export function formatMeasuredTime(...times: readonly DescribedTime[]): string {
  const formatRange = (
    field: Exclude<keyof MeasuredTime, 'opening'>,
    formatLow: Format,
    formatHigh: Format,
  ): string[] => {
    const values = times.map((time) => time[field]);
    const [low, high] = [Math.min(...values), Math.max(...values)];
    if (high === 0 && field !== 'ms') return [];
    return [`${formatLow(low) === formatLow(high) ? '' : `${formatLow(low)} to `}${formatHigh(high)}`];
  };
  const formatMs: Format = (ms) => formatDuration(ms * 1e6);
  const openings = [...new Set(times.map(({ opening }) => OPENINGS[opening]))].join(' or ');
  return [
    `${formatRange('ms', formatMs, formatMs).join('')} from ${openings}`,
    ...formatRange('writes', formatInteger, (count) => pluralize(count, 'write')),
    ...formatRange('reads', formatInteger, (count) => pluralize(count, 'read')),
    ...formatRange('unanswered', formatInteger, (count) => `${formatInteger(count)} unanswered`),
  ].join(', ');
}
