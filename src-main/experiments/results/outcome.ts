/** What came out of an experiment, from its results file alone: the files that it was made of may have changed since. */
import { parse } from 'yaml';
import { TRIALS_MAX } from '../model/results.ts';
import type { MeasureSummary, PointOutcome, ResultsId, ResultsOutcome } from '../model/results.ts';
import { MEASURES } from '../measures/measures.ts';
import { Reference } from '../trials/comparison.ts';
import { experimentFields } from '../trials/experiment-fields.ts';
import { combinationsOf } from '../trials/parameters.ts';
import { publication, type Publication } from '../trials/published.ts';
import { summaryOf } from '../trials/summary.ts';
import type { TrialResult } from '../trials/trial.ts';
import type { SavedResults } from './saved-results.ts';

/** @param asked the point that others are compared with; if absent, the first one that has trials */
export function outcomeOf(results: SavedResults, id: ResultsId, asked?: number): ResultsOutcome {
  // Read first: the experiment may finish while its trials are being read.
  const progress = results.summary(id);
  const { seed, text } = results.head;
  const said = experimentFields.parse(parse(text));
  const { description, measures, published } = said;
  const { quantiles, trials: rule } = results.asked ?? said;
  const publishedBy = published === undefined ? undefined : known(published.curves);
  const grid = results.points;
  const combinations = combinationsOf(said.grid ?? {});
  const read = (point: number): TrialResult[] => results.read(point, grid[point]?.counted ?? TRIALS_MAX);
  const reference = grid.length < 2 ? null : (asked ?? results.firstPoint);
  // A test that is repeated while the trials come in finds differences that are not there.
  const against =
    reference === null || progress.state !== 'complete' ? null : new Reference(read(reference), measures);
  const points = grid.flatMap(({ labels }, point): PointOutcome[] => {
    const trials = read(point);
    if (trials.length === 0) return [];
    const curve = publishedBy?.curves.get(String(labels[published?.by ?? '']));
    const { traces: _traces, ...summary } = summaryOf(
      { measures, quantiles, trials: rule, closedForm: said.closedForm },
      { labels, values: combinations[point]?.values ?? {}, published: curve },
      trials,
      point === reference ? null : against,
    );
    return [{ point, ...summary, published: curve ?? null }];
  });
  return {
    ...progress,
    ...{ description, seed, quantiles, points, reference, file: results.file },
    measures: measures.map(measureSummary),
    published: publishedBy === undefined ? null : { title: publishedBy.title, source: publishedBy.source },
  };
}

export function measureSummary(id: string): MeasureSummary {
  const { title, unit } = MEASURES.get(id) ?? { title: id, unit: 'count' };
  return { id, title, unit };
}

/** A later version of the lab may have them under another name. */
function known(name: string): Publication | undefined {
  try {
    return publication(name);
  } catch {
    return undefined;
  }
}
