/** The `--figure` options of `quorum-lab experiment`, which write a figure and its data. */
import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import {
  COLUMN_WIDTHS,
  drawFigure,
  FIGURE_STYLES,
  type FigureLayout,
} from '../../experiments/figure/draw-figure.ts';
import { renderFigureSvg } from '../../experiments/figure/figure-svg.ts';
import { buildFigure } from '../../experiments/figure/experiment-figure.ts';
import { renderFigureCsv } from '../../experiments/figure/figure.ts';
import {
  allowsThroughputAxis,
  chooseFigureKind,
  chooseXAxis,
  listGridParameters,
} from '../../experiments/figure/grid-parameters.ts';
import { chooseStatistic } from '../../experiments/model/choose-statistic.ts';
import {
  AXIS_SCALES,
  changeFigureChoice,
  chooseMeasure,
  EXPERIMENT_FIGURE_KINDS,
  listFigureStatistics,
  LOG_SCALE_REFUSAL,
  SHARE_STATISTIC,
  THROUGHPUT_AXIS,
  type AxisScale,
  type FigureChoice,
} from '../../experiments/model/figure-choice.ts';
import { computeExperimentResults, type ReportScope } from '../../experiments/results/outcome.ts';
import type { ExperimentResultsDatabase } from '../../experiments/results/saved-results.ts';
import { getFigureChoicePath, saveFigureChoice } from '../../experiments/results/stored-figure-choice.ts';
import type { ExperimentOutline } from '../../experiments/trials/experiment.ts';
import { parseChoiceFlag, printProgress, printWarning, UsageError } from '../output.ts';
import { explainFullDisk } from '../../runtime/full-disk.ts';
import { assertReplaceable, type EarlierOutput } from '../../formats/files/assert-replaceable.ts';
import { writeFileAtomically } from '../../runtime/atomic-write.ts';
import { EARLIER_FIGURE, EARLIER_FIGURE_CHOICE } from '../earlier-outputs.ts';
import { renderPdf } from './render-pdf.ts';

export interface FigureFlags {
  figure?: string;
  figureColumns?: string;
  figureStyle?: string;
  figureMeasure?: string;
  figureTitle?: string;
  figureChart?: string;
  figureX?: string;
  figureStatistic?: string;
  figureXScale?: string;
  figureYScale?: string;
  force?: boolean;
}

export const FIGURE_FLAGS = ['figure'] as const;

export interface FigureRequest {
  readonly file: string;
  readonly force: boolean | undefined;
  readonly layout: FigureLayout;
  /** Applies to this figure only, so that a script can draw several measures in any order. */
  readonly measure: string | undefined;
  /** Undefined for the title of the experiment. */
  readonly title: string | undefined;
  /** The fields of the saved choice that the flags replace. */
  readonly change: FigureChoice;
  /** Whether this is the scale of a parameter or of the measure depends on the chart, which may be a saved choice. */
  readonly xScale: AxisScale | 'auto' | undefined;
}

type FigureOutline = Pick<ExperimentOutline, 'measures' | 'quantiles' | 'points' | 'chosen'>;

/** Validates the flags, so that a mistake is reported before the trials run. Undefined without `--figure`. */
export function parseFigureFlags(
  flags: FigureFlags,
  experiment: FigureOutline,
  inputs: readonly string[],
): FigureRequest | undefined {
  const { measures } = experiment;
  const { figure, figureColumns, figureStyle, figureMeasure, figureTitle: title } = flags;
  if (figure === undefined) {
    if (!Object.keys(flags).some((name) => /^figure./.test(name))) return undefined;
    throw new UsageError('The --figure-… options need a file. Add --figure figure.pdf.');
  }
  if (!/^\.(svg|pdf)$/i.test(path.extname(figure)))
    throw new UsageError(
      `--figure ${figure}: the file name must end in .svg or .pdf. For a PNG, export the figure from the Experiments view, or convert the SVG.`,
    );
  const columns = parseChoiceFlag('--figure-columns', ['1', '2'], figureColumns ?? '1');
  const style = parseChoiceFlag('--figure-style', FIGURE_STYLES, figureStyle ?? 'dashes');
  const measure =
    figureMeasure === undefined ? undefined : parseChoiceFlag('--figure-measure', measures, figureMeasure);
  const { force } = flags;
  const file = path.resolve(figure);
  assertReplaceable({ file, inputs, force, earlier: EARLIER_FIGURE });
  // The data may turn out to be that of the same figure in the other format.
  const formats = [file, ...['svg', 'pdf'].map((extension) => replaceExtension(file, extension))];
  assertReplaceable({ file: replaceExtension(file, 'csv'), inputs, force, earlier: isDataOf(formats) });
  return {
    file,
    force,
    layout: { width: COLUMN_WIDTHS[columns], style },
    measure,
    title,
    change: parseChange(flags, experiment),
    xScale: parseScale('--figure-x-scale', flags.figureXScale),
  };
}

function replaceExtension(file: string, extension: string): string {
  return file.replace(/\w+$/, extension);
}

/** A figure stores the checksum of its data, so a CSV file that the user wrote or edited is not taken for it. */
function isDataOf(figures: readonly string[]): EarlierOutput {
  return (file) => {
    const checksum = computeChecksum(readFileSync(file));
    const isOwn = (figure: string): boolean =>
      EARLIER_FIGURE(figure) === undefined && readFileSync(figure).includes(checksum);
    return figures.some(isOwn) ? undefined : 'exists, and is not the unedited data of this figure';
  };
}

function computeChecksum(data: string | Uint8Array): string {
  return hash('sha256', data);
}

function parseScale(flag: string, given: string | undefined): FigureRequest['xScale'] {
  return given === undefined ? undefined : parseChoiceFlag(flag, [...AXIS_SCALES, 'auto'], given);
}

const toSavedScale = (scale: AxisScale | 'auto'): AxisScale | undefined =>
  scale === 'auto' ? undefined : scale;

function parseChange(
  flags: FigureFlags,
  { points, chosen, quantiles, measures }: FigureOutline,
): FigureChoice {
  const { figureChart, figureX: x, figureStatistic: statistic } = flags;
  const yScale = parseScale('--figure-y-scale', flags.figureYScale);
  const needsParameter = (x ?? statistic ?? yScale) !== undefined;
  if (figureChart === undefined && !needsParameter) return {};
  const chart = parseChoiceFlag('--figure-chart', EXPERIMENT_FIGURE_KINDS, figureChart ?? 'parameter');
  if (chart !== 'parameter' && needsParameter)
    throw new UsageError(
      `--figure-chart ${chart} shows whole distributions along the x axis. Remove --figure-x, --figure-statistic and --figure-y-scale.`,
    );
  const shown = points.filter((_, at) => chosen.includes(at));
  const names = listGridParameters(shown).map(({ name }) => name);
  if (chart === 'parameter' && names.length === 0 && statistic !== SHARE_STATISTIC)
    throw new UsageError(
      'This figure needs a parameter for its x axis, but none varies. Select at least two configurations of the grid.',
    );
  if (statistic === SHARE_STATISTIC && yScale === 'log')
    throw new UsageError('--figure-statistic share has an axis from 0 to 100%. Remove --figure-y-scale.');
  // Without the flag, the saved choice may select any of the measures.
  const drawn = flags.figureMeasure === undefined ? measures : [flags.figureMeasure];
  const statistics = [...new Set(drawn.flatMap((measure) => listFigureStatistics(quantiles, measure)))];
  const isThroughputMeasured = x === THROUGHPUT_AXIS && !names.includes(x);
  if (
    isThroughputMeasured &&
    !allowsThroughputAxis(shown, measures, flags.figureMeasure ?? measures[0] ?? '')
  )
    throw new UsageError(
      measures.includes(x)
        ? '--figure-x throughput needs another measure on the y axis. Choose one with --figure-measure.'
        : '--figure-x throughput needs that measure. Add throughput to the measures of the experiment.',
    );
  return {
    chart,
    ...(x !== undefined && { x: isThroughputMeasured ? x : parseChoiceFlag('--figure-x', names, x) }),
    ...(statistic !== undefined && {
      statistic: parseChoiceFlag(
        '--figure-statistic',
        statistics,
        statistic === 'p50' ? 'median' : statistic,
      ),
    }),
    ...(yScale && { measureScale: toSavedScale(yScale) }),
  };
}

/** Draws the selected grid points, and saves what the flags chose with the results. */
export async function writeFigure(
  { file, force, layout, measure: asked, title, change, xScale }: FigureRequest,
  saved: ExperimentResultsDatabase,
  scope: ReportScope,
): Promise<void> {
  const results = computeExperimentResults(saved, '', undefined, scope);
  const points = results.points.filter(({ point }) => scope.experiment.chosen.includes(point));
  const measure = asked ?? chooseMeasure(results.measures, results.figureChoice);
  const trials = points.map(({ point }) => saved.trials(point, scope.counted[point] ?? null, [measure]));
  const changed = changeFigureChoice(results.figureChoice, change);
  const kind = chooseFigureKind({ results, points, measure, choice: changed });
  const measures = results.measures.map(({ id }) => id);
  const x = kind === 'parameter' ? chooseXAxis(points, measures, measure, changed) : undefined;
  const xField = x === undefined ? 'measureScale' : 'parameterScale';
  const choice = { ...changed, ...(xScale && { x: x ?? changed.x, [xField]: toSavedScale(xScale) }) };
  const figure = buildFigure(kind, {
    choice,
    results: { ...results, title: title ?? results.title },
    points,
    trials,
    measure,
    withPublished: true,
  });
  const statistic = chooseStatistic({ results, points, measure, choice });
  if (change.statistic === SHARE_STATISTIC && statistic !== SHARE_STATISTIC)
    throw new UsageError(
      `--figure-statistic share does not apply to ${measure}. Choose another measure with --figure-measure (the results are in ${saved.file}).`,
    );
  const dataFile = replaceExtension(file, 'csv');
  const data = renderFigureCsv(figure);
  assertReplaceable({ file: dataFile, force, text: data, earlier: isDataOf([file]) });
  const render = /\.pdf$/i.test(file) ? renderPdf : renderFigureSvg;
  try {
    writeFileAtomically(
      file,
      await render({ ...drawFigure(figure, layout), dataChecksum: computeChecksum(data) }),
    );
    writeFileAtomically(dataFile, data);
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
  if (Object.keys(results.figureChoice).length > 0) {
    const chart = x ? `${statistic} against ${x}` : kind;
    printProgress(
      `Options that you left out come from the choice saved with the results (drawn: ${measure}, ${chart}).`,
    );
  }
  if (choice[xField] === 'log' && figure.scales?.x !== 'log') printWarning(LOG_SCALE_REFUSAL);
  if ((change.chart ?? xScale) === undefined) return;
  try {
    assertReplaceable({ file: getFigureChoicePath(saved.file), force, earlier: EARLIER_FIGURE_CHOICE });
    saveFigureChoice(saved.file, choice);
  } catch (error) {
    printWarning((error as Error).message);
  }
}
