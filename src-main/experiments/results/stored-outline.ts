/** Reads the outline of an experiment from its results file. It needs no profile, scenario or installed system. */
import { createExperimentFromGrid, type ExperimentOutline } from '../trials/experiment.ts';
import type { ExperimentFields } from '../trials/experiment-fields.ts';
import { expandGrid } from '../trials/parameters.ts';
import { readPublishedCurveSet, type PublishedCurveSet } from '../trials/published.ts';
import type { ExperimentResultsDatabase } from './saved-results.ts';
import { MEASURES_BY_ID } from '../measures/measures.ts';
import { uncapitalize } from '../../text/words.ts';

/** Returns the outline with the settings of the most recent run. */
export function readStoredOutline(saved: ExperimentResultsDatabase): ExperimentOutline {
  const { trials, chosen, quantiles, measures } = saved.asked;
  return { ...buildOutline(saved), trials, chosen, quantiles, measures };
}

/** Returns the stored grid points, engine and seed, with the other settings of the stored experiment file. */
export function buildOutline(saved: ExperimentResultsDatabase): ExperimentOutline {
  const { head, scenarios, systems, fields } = saved;
  const { grid = {}, published } = fields;
  const combinations = expandGrid(grid);
  const curves = findPublishedCurveSet(fields)?.curves;
  const points = saved.points.map(({ labels }, at) => ({
    labels,
    values: combinations[at]?.values ?? {},
    text: scenarios[at] ?? '',
    ...(systems[at] && { system: systems[at] }),
    published: curves?.get(String(labels[published?.by ?? ''])),
  }));
  const formerTitles = (saved.corrections?.measures ?? []).flatMap((id) => {
    const title = MEASURES_BY_ID.get(id)?.formerTitle;
    return title === undefined ? [] : [[id, uncapitalize(title)] as const];
  });
  const names = { ...Object.fromEntries(formerTitles), ...fields.names };
  return createExperimentFromGrid({ ...fields, names, engine: head.engine, seed: head.seed }, points);
}

/** Returns the published curves that an experiment names, or undefined if it names none or they were renamed. */
export function findPublishedCurveSet({ published }: ExperimentFields): PublishedCurveSet | undefined {
  try {
    return published && readPublishedCurveSet(published.curves);
  } catch {
    return undefined;
  }
}
