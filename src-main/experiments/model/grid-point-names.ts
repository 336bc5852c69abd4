/** Names grid points in charts and sentences. */
import type { ExperimentResults, GridPointResults } from './results.ts';

type Labelled = Pick<GridPointResults, 'labels'>;

/** Returns the noun that the experiment file gives to a parameter, or else its name in the grid. */
export function nameParameter(parameter: string, names: ExperimentResults['names']): string {
  return (Object.hasOwn(names, parameter) && names[parameter]) || parameter;
}

/** Returns the same labels under the nouns of their parameters. */
export function renameLabels(
  labels: Labelled['labels'],
  names: ExperimentResults['names'],
): Labelled['labels'] {
  return Object.fromEntries(
    Object.entries(labels).map(([parameter, value]) => [nameParameter(parameter, names), value]),
  );
}

/** Returns the title of a grid point in a chart, such as `150–300 ms` for a timeout range. */
export function formatGridPointTitle({ labels }: Labelled): string {
  const values = Object.entries(labels).map(([parameter, value]) => {
    const [, from, to] = (parameter === 'range' && /^([\d.]+)-([\d.]+)$/.exec(String(value))) || [];
    return from === undefined || to === undefined ? String(value) : `${from}–${to} ms`;
  });
  return values.length === 0 ? 'all trials' : values.join(' · ');
}

/** The parameters whose values, such as `etcd`, are clear without the parameter's name. */
const SELF_EXPLANATORY: ReadonlySet<string> = new Set(['system', 'protocol', 'profile']);
/** A value and its parameter that read well without an equals sign. */
const READS_AS_AMOUNT = /^(?:(?!1 )\d+ (?:nodes|servers|clients|groups|bytes)|[\d.]+% loss)$/;

/** Names a grid point within a sentence: `the range 150–300 ms`, `etcd`, `raft (5 nodes, delay = 2ms)`. */
export function describeGridPoint({ labels }: Labelled): string {
  const words: string[] = [];
  const assignments: string[] = [];
  for (const [name, value] of Object.entries(labels)) {
    const title = formatGridPointTitle({ labels: { [name]: value } });
    if (name === 'range') words.push(`the range ${title}`);
    else if (title === 'on' || title === 'off')
      assignments.push(`${name.replace('preVote', 'PreVote')} ${title}`);
    else if (READS_AS_AMOUNT.test(`${title} ${name}`)) assignments.push(`${title} ${name}`);
    else if (!SELF_EXPLANATORY.has(name) || /^\d/.test(title)) assignments.push(`${name} = ${title}`);
    else words.push(title.includes(',') ? `"${title}"` : title);
  }
  const [named, assigned] = [words.join(', '), assignments.join(', ')];
  return named && assigned ? `${named} (${assigned})` : named || assigned;
}
