/** Computes an experiment's outcome from its results file alone, since its source files may have changed. */
import { parse } from 'yaml';
import { TRIALS_MAX } from '../model/results.ts';
import type {
  MeasureTitleAndUnit,
  GridPointResults,
  ResultsId,
  ExperimentResults,
} from '../model/results.ts';
import { MEASURES_BY_ID } from '../measures/measures.ts';
import { BaselineGridPointTrials } from '../trials/comparison.ts';
import { experimentFieldsSchema } from '../trials/experiment-fields.ts';
import { expandGrid } from '../trials/parameters.ts';
import { readPublishedCurveSet, type PublishedCurveSet } from '../trials/published.ts';
import { summarizeGridPoint } from '../trials/summary.ts';
import type { TrialResult } from '../trials/trial.ts';
import type { ExperimentResultsDatabase } from './saved-results.ts';

/**
 * Returns the statistics of every grid point in a results file.
 *
 * @param asked The index of the grid point to compare the others with. Defaults to the first that has trials.
 */
export function computeExperimentResults(
  results: ExperimentResultsDatabase,
  id: ResultsId,
  asked?: number,
): ExperimentResults {
  // Read the state first, because the experiment may finish while its trials are being read.
  const progress = results.summary(id);
  const { seed, text } = results.head;
  const fields = experimentFieldsSchema.parse(parse(text));
  const { description, published } = fields;
  const measures = results.asked?.measures ?? fields.measures;
  const { systems } = results;
  const { quantiles, trials: rule } = results.asked ?? fields;
  const publishedBy = published === undefined ? undefined : findPublishedCurveSet(published.curves);
  const grid = results.points;
  const combinations = expandGrid(fields.grid ?? {});
  const read = (point: number): TrialResult[] => results.read(point, grid[point]?.counted ?? TRIALS_MAX);
  const reference = grid.length < 2 ? null : (asked ?? results.firstPoint);
  // Compare only complete results. Repeating a significance test as trials arrive produces false positives.
  const against =
    reference === null || progress.state !== 'complete'
      ? null
      : new BaselineGridPointTrials(read(reference), measures);
  const points = grid.flatMap(({ labels }, point): GridPointResults[] => {
    const trials = read(point);
    if (trials.length === 0) return [];
    const curve = publishedBy?.curves.get(String(labels[published?.by ?? '']));
    const { traces: _traces, ...summary } = summarizeGridPoint(
      { measures, quantiles, trials: rule, closedForm: fields.closedForm },
      { labels, values: combinations[point]?.values ?? {}, published: curve },
      trials,
      point === reference ? null : against,
    );
    const system = systems[point];
    return [{ point, ...(system && { system }), ...summary, published: curve ?? null }];
  });
  return {
    ...progress,
    description,
    seed,
    quantiles,
    points,
    reference,
    file: results.file,
    measures: measures.map(getMeasureSummary),
    published: publishedBy === undefined ? null : { title: publishedBy.title, source: publishedBy.source },
  };
}

export function getMeasureSummary(id: string): MeasureTitleAndUnit {
  const { title, unit } = MEASURES_BY_ID.get(id) ?? { title: id, unit: 'count' };
  return { id, title, unit };
}

/**
 * Returns the named set of published reference curves, or undefined if there is no such set. That can happen
 * if the set was renamed after the results were saved.
 */
export function findPublishedCurveSet(name: string): PublishedCurveSet | undefined {
  try {
    return readPublishedCurveSet(name);
  } catch {
    return undefined;
  }
}
