/** Formats the results of an experiment for the terminal: the conclusion, one table and the caveats. */
import {
  ConclusionBuilder,
  type MeasureConclusion,
} from '../../experiments/conclusion/conclusion-builder.ts';
import type { MeasuredRows } from '../../experiments/conclusion/describe-disagreements.ts';
import { findReferencePoint, type Row } from '../../experiments/conclusion/rows.ts';
import {
  describeRepeatsAfterSleep,
  describeMeasuredTimes,
  describeSplitRates,
  describeUnanswered,
  describeUnmetExpectations,
} from '../../experiments/model/caveats.ts';
import { describeExperimentRules } from '../../experiments/model/changed-rules.ts';
import { describeGridPoint, renameLabels } from '../../experiments/model/grid-point-names.ts';
import { formatRealRunSize } from '../../experiments/model/real-run.ts';
import { describeReuse } from '../../experiments/model/result-changes.ts';
import { formatSystems, type TrialReuse } from '../../experiments/model/results.ts';
import { getMeasureSummary, listMeasureSummaries } from '../../experiments/results/outcome.ts';
import type { ExperimentOutline } from '../../experiments/trials/experiment.ts';
import type { ResultsFile } from '../../experiments/trials/results-file.ts';
import { createTrialReader, type GridPointSummary } from '../../experiments/trials/summary.ts';
import { formatCliCommand } from '../../runtime/command-text.ts';
import { formatInteger, formatPercent } from '../../text/amounts.ts';
import { pluralize } from '../../text/words.ts';
import { formatAnswer } from '../format-answer.ts';
import type { Printout } from '../output.ts';
import type { FigureRequest } from './experiment-figure.ts';
import { formatExperimentDetails, type ExperimentOutcome } from './format-experiment-details.ts';
import { formatExperimentTable } from './format-experiment-table.ts';

export interface TextRequest {
  /** The index of the grid point that `--against` names. */
  readonly against: number | undefined;
  readonly showsDetails: boolean;
  readonly figure: FigureRequest | undefined;
  /** True if `--out` was given, so that the same command reuses the trials. */
  readonly hasOutFolder: boolean;
  /** The arguments that select the experiment and its configurations. Undefined for merged shards. */
  readonly selection: readonly string[] | undefined;
}

/** The conclusion about the primary measure, and its row for each grid point. */
interface PrimaryConclusion extends MeasureConclusion {
  readonly rows: readonly Row[];
  readonly others: readonly MeasuredRows[];
  readonly safety: string;
}

type StoredTrials = Pick<ResultsFile, 'counted' | 'read' | 'file'>;

/** Returns the grid point that the table compares with: `against` if it has a median, or else the first that has one. */
export function findTableReference(
  { chosen, measures: [primary = ''] }: ExperimentOutline,
  results: StoredTrials,
  against: number | undefined,
): number | undefined {
  const candidates = against === undefined ? chosen : [against, ...chosen];
  return findReferencePoint(candidates, createTrialReader(results, results.counted), primary);
}

export function concludePrimary(experiment: ExperimentOutline, results: StoredTrials): PrimaryConclusion {
  const read = createTrialReader(results, results.counted);
  const measures = listMeasureSummaries(experiment);
  const builder = new ConclusionBuilder(experiment, measures);
  for (const [at, point] of experiment.points.entries())
    if (experiment.chosen.includes(at)) builder.add(point, read(at));
  const primary = getMeasureSummary(experiment.measures[0] ?? '', experiment);
  const others = measures.slice(1).map((measure) => ({ measure, rows: builder.listRows(measure) }));
  return {
    ...builder.conclude(primary, true),
    rows: builder.listRows(primary),
    others,
    safety: builder.describeSafety(),
  };
}

export function formatExperiment(
  experiment: ExperimentOutline,
  results: StoredTrials,
  { points, reference }: ExperimentOutcome,
  { against, showsDetails, hasOutFolder, selection }: TextRequest,
  reuse?: TrialReuse,
): Printout {
  const {
    measures: [primary = ''],
    quantiles,
    names,
  } = experiment;
  const measure = getMeasureSummary(primary, experiment);
  const conclusion = concludePrimary(experiment, results);
  const rows = conclusion.rows.map((row, at) => ({ ...row, statistics: points[at]?.figures[primary] }));
  const isUnsafe = points.some(({ violated }) => violated > 0);
  const named = points.map((point) => ({ ...point, labels: renameLabels(point.labels, names) }));
  const caveats = [
    describeUnanswered(named, measure, describeGridPoint),
    describeSplitRates(named),
    describeMeasuredTimes(points),
    ...listWarnings(named),
    against !== undefined &&
      `The differences are from the median with ${describeGridPoint({ labels: renameLabels(experiment.points[reference]?.labels ?? {}, names) })}${against === reference ? '' : ', because the row of --against has none'}.`,
    `${describeMethod(experiment, points, reuse)} ${isUnsafe ? '' : conclusion.safety}`,
  ];
  const text = formatAnswer({
    sentences: [
      ...conclusion.sentences,
      ...describeExperimentRules(points, names),
      ...conclusion.limits.map(({ text }) => text),
    ],
    table: formatExperimentTable(rows, measure, {
      others: conclusion.others,
      names,
      quantiles,
      showsDifference: against !== undefined,
    }),
    caveats: caveats.filter((one) => typeof one === 'string'),
    details: showsDetails ? formatExperimentDetails(experiment, { points, reference }) : [],
    next: [`Results: ${results.file}`],
  });
  const reuseHint = 'To reuse these trials, add --out with the folder of the results.';
  return {
    text,
    hints: [...offerRealRun(conclusion, selection), ...(showsDetails && !hasOutFolder ? [reuseHint] : [])],
  };
}

function offerRealRun({ realRun }: MeasureConclusion, selection: TextRequest['selection']): string[] {
  if (!realRun?.checksLimit) return [];
  const { system, trials } = realRun;
  const where = system === undefined ? '--engine process' : `--system ${system}`;
  const flags = `${where} --trials ${trials} --quantiles 50`;
  const purpose = `To check this on ${system === undefined ? 'real processes' : `a real ${system}`} (${formatRealRunSize(realRun)})`;
  return selection === undefined
    ? [`${purpose}, run the experiment with ${flags}.`]
    : [`${purpose}:`, formatCliCommand(`experiment ${selection.join(' ')} ${flags}`)];
}

function describeMethod(
  { title, engine, chosen, points: grid }: ExperimentOutline,
  points: readonly GridPointSummary[],
  reuse: TrialReuse | undefined,
): string {
  const counts = points.map(({ trials, failed }) => trials + failed);
  const [least, most] = [Math.min(...counts), Math.max(...counts)];
  const count = `${least < most ? `${formatInteger(least)} to ` : ''}${pluralize(most, 'trial')}`;
  const systems = chosen.map((at) => grid[at]?.system);
  const where =
    engine === 'simulation'
      ? 'in the simulation'
      : `on ${systems.some(Boolean) ? formatSystems(systems) : 'real processes'}`;
  const size = `${count}${points.length > 1 ? ' per row' : ''} ${where}`;
  return reuse ? `"${title}" has ${size}. ${describeReuse(reuse)}` : `"${title}" ran ${size}.`;
}

/** Returns each warning once, after the rows to which it applies. */
function listWarnings(points: readonly GridPointSummary[]): string[] {
  const all = points.flatMap((point) =>
    listPointWarnings(point).map((text) => ({ text, name: describeGridPoint(point) })),
  );
  return [...Map.groupBy(all, ({ text }) => text)].map(([text, some]) => {
    const where =
      some.length === points.length
        ? points.length > 1
          ? 'In every row'
          : 'Warning'
        : `With ${some.map(({ name }) => name).join(', and also with ')}`;
    return `${where}: ${text.replace(/\.$/, '')}.`;
  });
}

function listPointWarnings(point: GridPointSummary): string[] {
  const { failed, failure, noise, medianNotWithin, trials } = point;
  return [
    failed > 0 && failure !== null && `${failed} of the trials gave no result: ${failure}`,
    ...describeUnmetExpectations(point),
    medianNotWithin !== null &&
      `the median is still not accurate to within ${formatPercent(medianNotWithin)} after the maximum of ${trials + failed} trials`,
    describeRepeatsAfterSleep(noise?.repeatsAfterSleep),
    noise?.warning,
  ].filter((one) => typeof one === 'string');
}
