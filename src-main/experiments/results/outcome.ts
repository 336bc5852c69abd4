/** Computes an experiment's outcome from its results file alone, since its source files may have changed. */
import { capitalize } from '../../text/words.ts';
import type {
  MeasureTitleAndUnit,
  GridPointResults,
  ResultChanges,
  ResultsId,
  ExperimentResults,
} from '../model/results.ts';
import { LATENCY_MEASURES } from '../measures/latency-measures.ts';
import { MEASURES_BY_ID } from '../measures/measures.ts';
import { BaselineGridPointTrials } from '../trials/comparison.ts';
import type { ExperimentOutline } from '../trials/experiment.ts';
import { readScenarioNames } from '../trials/scenario-texts.ts';
import { createTrialReader, summarizeGridPoint } from '../trials/summary.ts';
import { findChanges } from './changes.ts';
import type { ExperimentResultsDatabase } from './saved-results.ts';
import { readFigureChoice } from './stored-figure-choice.ts';
import { findPublishedCurveSet, readStoredOutline } from './stored-outline.ts';
import { ConclusionBuilder, type MeasureConclusion } from '../conclusion/conclusion-builder.ts';
import { findReferencePoint } from '../conclusion/rows.ts';

/** The stored trials that a report covers. */
export interface ReportScope {
  readonly experiment: ExperimentOutline;
  /** The number of trials of each grid point, or null for all. */
  readonly counted: (number | null)[];
  readonly changes: ResultChanges;
}

/** Returns the scope of the most recent run. */
export function readReportScope(saved: ExperimentResultsDatabase): ReportScope {
  const counted = saved.points.map((point) => point.counted);
  return { experiment: readStoredOutline(saved), counted, changes: findChanges(saved) };
}

/**
 * Returns the statistics of every grid point in a results file.
 *
 * @param asked The index of the grid point to compare the others with. Defaults to the first that has a median.
 */
export function computeExperimentResults(
  results: ExperimentResultsDatabase,
  id: ResultsId,
  asked?: number,
  scope?: ReportScope,
): ExperimentResults {
  // Read the state first, because the experiment may finish while its trials are being read.
  const progress = results.summary(id);
  const { experiment, counted, changes } = scope ?? readReportScope(results);
  const { description, seed, measures, quantiles, points: grid } = experiment;
  const publishedBy = findPublishedCurveSet(results.fields);
  const read = createTrialReader(results, counted);
  const [primary = ''] = measures;
  const reference =
    grid.length < 2
      ? null
      : (asked ?? findReferencePoint([...grid.keys()], read, primary) ?? results.firstPoint);
  const isComplete = progress.state === 'complete';
  // Compare only complete results. Repeating a significance test as trials arrive produces false positives.
  const against =
    reference === null || !isComplete ? null : new BaselineGridPointTrials(read(reference), measures);
  const summaries = listMeasureSummaries(experiment);
  const builder = new ConclusionBuilder(experiment, summaries);
  const points = grid.flatMap((outline, point): GridPointResults[] => {
    const trials = read(point);
    if (trials.length === 0) return [];
    if (scope === undefined || experiment.chosen.includes(point)) builder.add(outline, trials);
    const { traces: _traces, ...summary } = summarizeGridPoint(
      experiment,
      outline,
      trials,
      point === reference ? null : against,
    );
    const { system, published = null } = outline;
    return [{ point, ...(system && { system }), ...summary, published }];
  });
  const concluded = summaries.map((one) => [one.id, builder.conclude(one, isComplete)] as const);
  const byMeasure = <Key extends keyof MeasureConclusion>(key: Key): Record<string, MeasureConclusion[Key]> =>
    Object.fromEntries(concluded.map(([measure, conclusion]) => [measure, conclusion[key]]));
  return {
    ...progress,
    ...changes,
    description,
    seed,
    quantiles,
    names: experiment.names,
    points,
    conclusions: byMeasure('sentences'),
    safety: builder.describeSafety(),
    clientNotes: byMeasure('clientNotes'),
    limits: byMeasure('limits'),
    realRuns: byMeasure('realRun'),
    reference,
    file: results.file,
    text: results.head.text,
    figureChoice: readFigureChoice(results.file),
    measures: summaries,
    published: publishedBy === undefined ? null : { title: publishedBy.title, source: publishedBy.source },
  };
}

export function getMeasureSummary(
  id: string,
  { points, names }: Pick<ExperimentOutline, 'points' | 'names'>,
): MeasureTitleAndUnit {
  const { title: builtIn = id, groupTitle, unit = 'count' } = MEASURES_BY_ID.get(id) ?? {};
  const name = names[id];
  const title = name === undefined ? builtIn : capitalize(name);
  const kind = LATENCY_MEASURES.get(id)?.kind;
  if (kind === undefined) return { id, title, unit };
  const hasGroups = points.some(({ text }) => readScenarioNames(text).cluster.groups !== undefined);
  return {
    id,
    title: (hasGroups && name === undefined && groupTitle) || title,
    unit,
    latency: { of: kind },
  };
}

export function listMeasureSummaries(
  experiment: Pick<ExperimentOutline, 'measures' | 'points' | 'names'>,
): MeasureTitleAndUnit[] {
  return experiment.measures.map((id) => getMeasureSummary(id, experiment));
}
