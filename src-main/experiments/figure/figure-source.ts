/** What the plots of an experiment are made from. */
import { capitalize } from '../../text/words.ts';
import type { FigureChoice } from '../model/figure-choice.ts';
import type { ExperimentResults, GridPointResults, GridPointTrials } from '../model/results.ts';
import type { Figure, FigurePoint } from './figure.ts';
import type { MeasureSample } from './statistic-point.ts';

export interface FigureSource {
  readonly results: Pick<
    ExperimentResults,
    | 'title'
    | 'measures'
    | 'quantiles'
    | 'engine'
    | 'systems'
    | 'clientNotes'
    | 'limits'
    | 'changed'
    | 'corrections'
  >;
  /** The grid points to draw. */
  readonly points: readonly GridPointResults[];
  /** The trials, loaded with `measure` as their first measure. */
  readonly trials: readonly GridPointTrials[];
  readonly measure: string;
  readonly withPublished: boolean;
  readonly choice: FigureChoice;
}

export interface Sample extends MeasureSample {
  readonly point: GridPointResults;
  /** The number of trials without a value. */
  readonly missing: number;
  readonly cutOff: number | undefined;
  readonly reached: number;
}

/** `marks` are the sentences of the note that explain the marks and the axes. */
export type FigurePlot = Omit<Figure, 'title' | 'note'> & { readonly marks: readonly (string | false)[] };

export function labelParameters(names: readonly string[]): string {
  return capitalize(names.join(' · '));
}

export function addCaveats(
  point: FigurePoint,
  { figures, overload }: GridPointResults,
  measure: string,
): FigurePoint {
  const unansweredShare = figures[measure]?.unansweredShare;
  return {
    ...point,
    ...(unansweredShare !== undefined && { unansweredShare }),
    ...(overload && { overloadedTrials: overload.trials }),
  };
}
