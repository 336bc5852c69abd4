/**
 * Validates a {@link GroupOverview} that comes from an untrusted trace or an imported file. It does not use zod,
 * which would add 33 kB to every replay page.
 */
import { isRecord } from '../../text/records.ts';
import { GROUP_NODES_MAX, GROUPS_MAX, type GroupOverview } from './groups.ts';
import { SOURCE_NAME_LENGTH_MAX } from './source-name.ts';

/** The largest number of changes of groups, and of nodes, that an overview may have. */
export const GROUP_CHANGES_MAX = 250_000;
const START_KEY_LENGTH_MAX = 256;

/** Returns the value at `path` if it is valid, and throws otherwise. */
type Parser<T> = (value: unknown, path: string) => T;

function fail(flaw: string): never {
  throw new Error(`the overview of the ranges is invalid (${flaw})`);
}

function scalar<T>(expected: string, isValid: (value: unknown) => boolean): Parser<T> {
  return (value, path) => (isValid(value) ? (value as T) : fail(`${path} must be ${expected}`));
}

function text(min: number, max: number): Parser<string> {
  return scalar(
    `a string of ${min} to ${max} characters`,
    (value) => typeof value === 'string' && value.length >= min && value.length <= max,
  );
}

function nullable<T>(parse: Parser<T>): Parser<T | null> {
  return (value, path) => (value === null ? null : parse(value, path));
}

function list<T>(parse: Parser<T>, min: number, max: number): Parser<T[]> {
  return (value, path) =>
    Array.isArray(value) && value.length >= min && value.length <= max
      ? value.map((item, index) => parse(item, `${path}.${index}`))
      : fail(`${path} must be a list of ${min} to ${max} items`);
}

function record<T>(fields: { [Name in keyof T]: Parser<T[Name]> }): Parser<T> {
  const entries = Object.entries<Parser<unknown>>(fields);
  return (value, path) =>
    isRecord(value)
      ? (Object.fromEntries(
          entries.map(([name, parse]) => [name, parse(value[name], path ? `${path}.${name}` : name)]),
        ) as T)
      : fail(`${path || 'it'} must be an object`);
}

const count = scalar<number>(
  'a non-negative integer',
  (value) => Number.isSafeInteger(value) && Number(value) >= 0,
);
const flag = scalar<boolean>('true or false', (value) => typeof value === 'boolean');
const status = scalar<'up' | 'paused' | 'down'>(
  'up, paused or down',
  (value) => value === 'up' || value === 'paused' || value === 'down',
);
const node = text(1, SOURCE_NAME_LENGTH_MAX);
const nodes = list(node, 1, GROUP_NODES_MAX);
const group = record({
  id: count,
  startKey: text(0, START_KEY_LENGTH_MAX),
  members: nodes,
  violations: nullable(count),
});
const parseFields = record<GroupOverview>({
  selected: count,
  nodes,
  groups: list(group, 1, GROUPS_MAX),
  changes: list(
    record({ group: count, atNs: count, leader: nullable(node), isAsleep: flag }),
    0,
    GROUP_CHANGES_MAX,
  ),
  nodeChanges: list(record({ node, atNs: count, status }), 0, GROUP_CHANGES_MAX),
  endNs: count,
  countsStalls: (value) => value === true,
});

/**
 * Returns the overview without any unknown fields.
 *
 * @throws If the value is not a consistent overview. The message names the flaw.
 */
export function parseGroupOverview(value: unknown): GroupOverview {
  const overview = parseFields(value, '');
  const flaw = findFlaw(overview);
  return flaw === undefined ? overview : fail(flaw);
}

function findFlaw({ selected, nodes, groups, changes, nodeChanges }: GroupOverview): string | undefined {
  const hasDuplicates = (names: readonly string[]): boolean => new Set(names).size < names.length;
  const isUnordered = (rows: readonly { atNs: number }[]): boolean =>
    rows.some(({ atNs }, index) => atNs < (rows[index - 1]?.atNs ?? 0));
  if (hasDuplicates(nodes)) return 'a node is listed twice';
  if (groups.some(({ id }, index) => id !== index)) return 'the groups are not numbered from 0';
  if (selected >= groups.length) return `the selected group ${selected} does not exist`;
  if (groups.some(({ members }) => hasDuplicates(members) || members.some((one) => !nodes.includes(one))))
    return 'a group has an unknown or repeated member';
  if (changes.some(({ group }) => group >= groups.length)) return 'a change belongs to an unknown group';
  if (changes.some(({ group, leader }) => leader !== null && !groups[group]?.members.includes(leader)))
    return 'a leader is not a member of its group';
  if (nodeChanges.some(({ node }) => !nodes.includes(node))) return 'a change belongs to an unknown node';
  if (isUnordered(changes) || isUnordered(nodeChanges)) return 'the changes are not in time order';
  return undefined;
}
