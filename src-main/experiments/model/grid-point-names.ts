/** Names grid points in charts and sentences. */
import { formatExactNumber } from '../../text/amounts.ts';
import type { ExperimentResults, GridPointResults, ParameterValue } from './results.ts';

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
const READS_AS_AMOUNT =
  /^(?:(?!1 )\d+ (?:nodes|servers|clients|groups|bytes)|[\d.]+% (?:message |packet )?loss)$/;
/** The names that fit into "a … of 50 ms". Only a noun from the file's `names` can have a space. */
const READS_AS_NOUN = /^(?:pause|delay|timeout|load|\S+ .*)$/;
const PROTOCOL_TITLES: ReadonlyMap<string, string> = new Map([
  ['raft', 'Raft'],
  ['paxos', 'Paxos'],
  ['basic-paxos', 'basic Paxos'],
]);

/** Formats the value of a parameter for a sentence: `50 ms`, `150–300 ms`, `Raft`. */
export function formatParameterValue(parameter: string, value: ParameterValue): string {
  const name = parameter.endsWith('timeout') ? 'range' : parameter;
  const title = formatGridPointTitle({ labels: { [name]: value } }).replace(
    /^(\d+(?:\.\d+)?)(ms|s)$/,
    (_, amount: string, unit: string) => `${formatExactNumber(Number(amount))} ${unit}`,
  );
  return (parameter === 'protocol' && PROTOCOL_TITLES.get(title)) || title;
}

/** Names a grid point within a sentence: `the range 150–300 ms`, `etcd`, `Raft (5 nodes, a delay of 2 ms)`. */
export function describeGridPoint({ labels }: Labelled): string {
  const words: string[] = [];
  const assignments: string[] = [];
  for (const [name, value] of Object.entries(labels)) {
    const title = formatParameterValue(name, value);
    const isAmount = /^\d/.test(title);
    if (name === 'range' && isAmount) words.push(`the range ${title}`);
    else if (name === 'rule' && (title === 'standard' || title === 'changed'))
      words.push(`the ${title} rule`);
    else if (isClause(name, value)) words.push(`"${title}"`);
    else if (title === 'on' || title === 'off')
      assignments.push(`${name.replace('preVote', 'PreVote')} ${title}`);
    else if (READS_AS_AMOUNT.test(`${title} ${name}`)) assignments.push(`${title} ${name}`);
    else if (READS_AS_NOUN.test(name))
      assignments.push(
        isAmount
          ? `${/^[aeio]/i.test(name) ? 'an' : 'a'} ${name} of ${typeof value === 'number' ? formatExactNumber(value) : title}`
          : `the ${name} "${title}"`,
      );
    else if (!SELF_EXPLANATORY.has(name) || isAmount) assignments.push(`${name} = ${title}`);
    else words.push(title.includes(',') ? `"${title}"` : title);
  }
  const [named, assigned] = [words.join(', '), assignments.join(', ')];
  return named && assigned ? `${named} (${assigned})` : named || assigned;
}

/** Names a grid point as a condition: `with 5 nodes`, `when the leader is paused`. Empty if it has no labels. */
export function describeCondition({ labels }: Labelled, preposition: string = 'with'): string {
  const entries = Object.entries(labels);
  const clauses = entries.filter(([name, value]) => isClause(name, value)).map(([, value]) => value);
  const others = describeGridPoint({
    labels: Object.fromEntries(entries.filter(([name, value]) => !isClause(name, value))),
  });
  return [others && `${preposition} ${others}`, clauses.length > 0 && `when ${clauses.join(' and ')}`]
    .filter(Boolean)
    .join(' ');
}

/** True for a label that completes "when …", such as `the leader is paused`. */
function isClause(parameter: string, value: ParameterValue): boolean {
  const words = String(value).split(' ');
  return (parameter === 'who' || parameter === 'event') && words.length > (words[0] === 'nothing' ? 1 : 2);
}
