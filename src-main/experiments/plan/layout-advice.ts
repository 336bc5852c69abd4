/** Says what a change of layout involves, and which failures each layout survives. */
import { formatList, pluralize } from '../../text/words.ts';
import {
  countMembers,
  countSpareMembers,
  countToleratedFailures,
  getZoneMembers,
  listFatalZones,
  type Layout,
} from './layouts.ts';

/** Returns the steps from `given` to `chosen`, as sentences. */
export function describeLayoutChange(given: Layout, chosen: Layout): string {
  const list = (sign: number, preposition: string): string =>
    formatList(
      given.flatMap(({ name, members }) => {
        const count = sign * (getZoneMembers(chosen, name) - members);
        return count > 0 ? `${pluralize(count, 'node')} ${preposition} zone ${name}` : [];
      }),
    );
  const [added, removed] = [list(1, 'to'), list(-1, 'from')];
  if (added === '' && removed === '') return `Keep your ${pluralize(countMembers(given), 'node')}.`;
  if (added === '') return `Remove ${removed}.`;
  return `Add ${added}${removed === '' ? '' : `, and remove ${removed}`}. Change one member at a time.`;
}

/** Says what `chosen` survives, and names every kind of failure that only `given` survives. */
export function describeTolerance(given: Layout, chosen: Layout): string[] {
  const fatal = listFatalZones(chosen);
  const zones =
    fatal.length === 0
      ? 'It survives the loss of any one zone.'
      : `It stops with the loss of zone ${formatList(fatal, 'or')}.`;
  return [`${describeToleratedFailures(given, chosen)} ${zones}`, ...describeLostTolerance(given, chosen)];
}

export function describeToleratedFailures(given: Layout, chosen: Layout): string {
  const [before, after] = [countToleratedFailures(given), countToleratedFailures(chosen)];
  const comparison = before !== after ? ` instead of ${before}` : given === chosen ? '' : ', as before';
  return `The cluster survives ${pluralize(after, 'failed node')}${comparison}.`;
}

function describeLostTolerance(given: Layout, chosen: Layout): string[] {
  const sets = given.reduce<string[][]>(
    (all, { name }) => [...all, ...all.map((set) => [...set, name])],
    [[]],
  );
  const lost = sets.filter((set) => countSpareMembers(given, set) >= 0 && countSpareMembers(chosen, set) < 0);
  const smallest = lost.filter(
    (set) => !lost.some((other) => other !== set && other.every((name) => set.includes(name))),
  );
  const losses = smallest.map((set) =>
    set.length === 1 ? `of zone ${set[0]}` : `of zones ${formatList(set)} together`,
  );
  const sentences = given.flatMap(({ name }) => {
    const [before, after] = [countSpareMembers(given, [name]), countSpareMembers(chosen, [name])];
    return after >= 0 && after < before
      ? `Without zone ${name}, it survives ${pluralize(after, 'more failed node')} instead of ${before}.`
      : [];
  });
  if (losses.length > 0) sentences.unshift(`It no longer survives the loss ${losses.join(', or ')}.`);
  return sentences.length === 0 ? [] : [sentences.join(' ')];
}

/** Returns the weaknesses of the operator's layout. */
export function listLayoutWarnings(given: Layout): string[] {
  const warnings: string[] = [];
  const members = countMembers(given);
  if (countToleratedFailures(given) === 0)
    warnings.push(
      `A cluster of ${pluralize(members, 'node')} stops when any node fails, so it has no failover.`,
    );
  else if (members % 2 === 0)
    warnings.push(`${members} nodes survive no more failed nodes than ${members - 1} do.`);
  const fatal = listFatalZones(given);
  if (fatal.length > 0 && members > 1)
    warnings.push(
      `The loss of zone ${formatList(fatal, 'or')} stops your current cluster.${given.length < 3 ? ' Only nodes in three or more zones can survive the loss of any zone.' : ''}`,
    );
  return warnings;
}
