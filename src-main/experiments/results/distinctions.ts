/** Tells apart the results that have the same title. */
import { capitalize, formatList } from '../../text/words.ts';
import { formatParameterValue, nameParameter } from '../model/grid-point-names.ts';
import type { ExperimentResultsDatabase } from './saved-results.ts';

/**
 * Returns the sentences in which two results with one title can differ: the values that ran, the description, and the
 * seed. The description of a question names its cluster and its fault.
 */
export function listSettings({ points, asked, fields, head }: ExperimentResultsDatabase): string[] {
  const chosen = points.filter((_, at) => asked.chosen.includes(at));
  const values = Object.keys(chosen[0]?.labels ?? {}).map((name) => {
    const own = new Set(chosen.map(({ labels }) => formatParameterValue(name, labels[name] ?? '')));
    return `${capitalize(nameParameter(name, fields.names))}: ${formatList([...own])}.`;
  });
  return [...values, ...fields.description.trim().split(/(?<=\.)\s+/), `Seed ${head.seed}.`].filter(Boolean);
}

/** Returns the settings of `own` that some of the others lack. Empty if there are none. */
export function describeDistinction(own: readonly string[], others: readonly (readonly string[])[]): string {
  return own.filter((setting) => others.some((other) => !other.includes(setting))).join(' ');
}
