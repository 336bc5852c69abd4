/** What the plots of an experiment are made from. */
import { formatPointRules } from '../model/changed-rules.ts';
import type { FigureChoice } from '../model/figure-choice.ts';
import type { ExperimentResults, GridPointResults, GridPointTrials } from '../model/results.ts';
import type { Sample } from '../statistics/sample.ts';
import type { Figure, FigurePoint } from './figure.ts';

export interface FigureSource {
  readonly results: Pick<
    ExperimentResults,
    | 'title'
    | 'measures'
    | 'names'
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
  readonly trials: readonly GridPointTrials[];
  readonly measure: string;
  readonly withPublished: boolean;
  readonly choice: FigureChoice;
  /** True for the chart in the window, whose page states the limits and the notes about the clients itself. */
  readonly isOnScreen?: boolean;
}

export interface PointSample {
  readonly point: GridPointResults;
  readonly sample: Sample;
  /** The number of trials without a value. */
  readonly missing: number;
}

/** `marks` are the sentences of the note that explain the marks and the axes. */
export type FigurePlot = Omit<Figure, 'title' | 'note'> & { readonly marks: readonly (string | false)[] };

export function addCaveats(
  point: FigurePoint,
  { figures, overload, changedRules }: GridPointResults,
  measure: string,
): FigurePoint {
  const unansweredShare = figures[measure]?.unansweredShare;
  return {
    ...point,
    ...(unansweredShare !== undefined && { unansweredShare }),
    ...(overload && { overloadedTrials: overload.trials }),
    ...(changedRules && { changedRules: formatPointRules({ changedRules }) }),
  };
}
