/** A chart as data. Chart.js draws it in the window, and `drawFigure` draws it for exports and reports. */
import type { Figure, FigurePoint, FigureSeries } from '../../experiments/figure/figure.ts';

export interface ChartSeries extends FigureSeries {
  /** The name in the window. `name`, which a figure prints in its legend, may be empty for a single series. */
  readonly label: string;
  /** The colour in the window. A figure has its own palette. */
  readonly colour: string;
  /** The same values in other intervals or bins. The window and the report draw these instead of `points`. */
  readonly screenPoints?: readonly FigurePoint[];
  /** The measured points, if `points` also has some that only shape the line. The arrow keys stop at these. */
  readonly measuredPoints?: readonly FigurePoint[];
  /** True if the values are only lower bounds, because their trials timed out. */
  readonly isLowerBound?: boolean;
}

export interface ChartDescription extends Figure {
  readonly series: readonly ChartSeries[];
}

/** A chart over the time of a run. All times are in seconds. */
export interface TimeChartDescription extends ChartDescription {
  readonly end: number;
  readonly faults: readonly { title: string; from: number; to: number; isInstant: boolean }[];
}
