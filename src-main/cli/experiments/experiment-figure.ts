/** The `--figure` options of `quorum-lab experiment`, which write a figure and its data. */
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import {
  COLUMN_WIDTHS,
  drawFigure,
  FIGURE_STYLES,
  type FigureLayout,
} from '../../experiments/figure/draw-figure.ts';
import { renderFigurePdf, renderFigureSvg } from '../../experiments/figure/figure-files.ts';
import { buildFigure, chooseFigureKind } from '../../experiments/figure/experiment-figure.ts';
import { renderFigureCsv } from '../../experiments/figure/figure.ts';
import { computeExperimentResults, type ReportScope } from '../../experiments/results/outcome.ts';
import type { ExperimentResultsDatabase } from '../../experiments/results/saved-results.ts';
import { parseChoiceFlag, printProgress, UsageError } from '../output.ts';
import { explainFullDisk } from '../../runtime/full-disk.ts';

export interface FigureFlags {
  figure?: string;
  figureColumns?: string;
  figureStyle?: string;
  figureMeasure?: string;
  figureTitle?: string;
}

export const FIGURE_FLAGS = ['figure'] as const;

export interface FigureRequest {
  readonly file: string;
  readonly layout: FigureLayout;
  readonly measure: string;
  /** Undefined for the title of the experiment. */
  readonly title: string | undefined;
}

/** Validates the flags, so that a mistake is reported before the trials run. Undefined without `--figure`. */
export function parseFigureFlags(flags: FigureFlags, measures: readonly string[]): FigureRequest | undefined {
  const { figure, figureColumns, figureStyle, figureMeasure, figureTitle: title } = flags;
  if (figure === undefined) {
    if ((figureColumns ?? figureStyle ?? figureMeasure ?? title) === undefined) return undefined;
    throw new UsageError('The --figure-… options need a file. Add --figure figure.pdf.');
  }
  if (!/^\.(svg|pdf)$/i.test(path.extname(figure)))
    throw new UsageError(
      `--figure ${figure}: the file name must end in .svg or .pdf. For a PNG, export the figure from the Experiments view, or convert the SVG.`,
    );
  const columns = parseChoiceFlag('--figure-columns', ['1', '2'], figureColumns ?? '1');
  const style = parseChoiceFlag('--figure-style', FIGURE_STYLES, figureStyle ?? 'dashes');
  const measure = parseChoiceFlag('--figure-measure', measures, figureMeasure ?? measures[0] ?? '');
  return { file: path.resolve(figure), layout: { width: COLUMN_WIDTHS[columns], style }, measure, title };
}

/** Draws the selected grid points. */
export function writeFigure(
  { file, layout, measure, title }: FigureRequest,
  saved: ExperimentResultsDatabase,
  scope: ReportScope,
): void {
  const results = computeExperimentResults(saved, '', undefined, scope);
  const points = results.points.filter(({ point }) => scope.experiment.chosen.includes(point));
  const trials = points.map(({ point }) => saved.trials(point, scope.counted[point] ?? null, [measure]));
  const figure = buildFigure(chooseFigureKind(points), {
    results: { ...results, title: title ?? results.title },
    points,
    trials,
    measure,
    withPublished: true,
  });
  const dataFile = file.replace(/\.\w+$/, '.csv');
  const render = /\.pdf$/i.test(file) ? renderFigurePdf : renderFigureSvg;
  try {
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, render(drawFigure(figure, layout)));
    writeFileSync(dataFile, renderFigureCsv(figure));
  } catch (cause) {
    throw (
      explainFullDisk(cause, [file]) ??
      new UsageError(
        `Cannot write the figure ${file} (the results are in ${saved.file}): ${(cause as Error).message}`,
        { cause },
      )
    );
  }
  printProgress(`Wrote the figure to ${file} and its data to ${dataFile}.`);
}
