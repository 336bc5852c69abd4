/**
 * Translates between node ids and the names that members have in their logs. A trace, its links and JSON output
 * identify a member by its node id. Views and reports query through {@link withDisplayNames}, and see only names.
 */
import type { NodeId } from '../../consensus/replica.ts';
import { isRecord } from '../../text/records.ts';
import { replaceUnprintable } from '../../text/replace-unprintable.ts';
import { isNode, SOURCE_ID } from './events.ts';
import type { TraceQueryFunction } from './queries/query-function.ts';

/** The display names that differ from their node ids. No two are equal. */
export type DisplayNames = ReadonlyMap<NodeId, string>;

/** Four times the length of the longest domain name. A longer text is not treated as a name. */
export const DISPLAY_NAME_LENGTH_MAX = 1_024;

/** The fields of queries, results and summaries that hold a node or a list of nodes. */
const NODE_FIELDS: ReadonlySet<string> = new Set([
  'candidate',
  'candidates',
  'connectedTo',
  'counted',
  'createdBy',
  'elected',
  'from',
  'id',
  'leader',
  'learners',
  'learnersNext',
  'lostLeader',
  'members',
  'node',
  'nodes',
  'of',
  'outgoing',
  'peer',
  'previousLeader',
  'removedFrom',
  'server',
  'source',
  'sources',
  'storedOn',
  'successor',
  'targets',
  'to',
  'transferTo',
  'votedFor',
  'voter',
  'voters',
  'votes',
]);

/** Reads the display names from a trace's options, which are untrusted. */
export function readDisplayNames(options: object): DisplayNames {
  const stored = (options as { imported?: { displayNames?: unknown } | null }).imported?.displayNames;
  const names = new Map<NodeId, string>();
  if (!isRecord(stored)) return names;
  const taken = new Set(Object.keys(stored));
  for (const [node, name] of Object.entries(stored)) {
    if (typeof name !== 'string' || !isNode(node) || !isDisplayName(name) || taken.has(name)) continue;
    taken.add(name);
    names.set(node, name);
  }
  return names;
}

/** Adds the names of real members to the options of a run that models them, unless a name is another node's id. */
export function attachDisplayNames<Options extends object>(
  options: Options,
  nodes: readonly NodeId[],
  names: Readonly<Record<NodeId, string>>,
): Options {
  const renamed = Object.entries(names).filter(([node, name]) => node !== name);
  if (renamed.length === 0 || renamed.some(([, name]) => nodes.includes(name))) return options;
  return { ...options, imported: { displayNames: Object.fromEntries(renamed) } };
}

/** True if a text can stand for a node, and can be printed on one line. */
export function isDisplayName(name: string): boolean {
  const isPrintable = /^\S(?:.*\S)?$/.test(name) && replaceUnprintable(name) === name;
  return name.length <= DISPLAY_NAME_LENGTH_MAX && isPrintable && isNode(name);
}

/** Replaces the node ids in the fields of a value. Sentences, log text and event ids are not changed. */
export function toDisplayNames<Value>(value: Value, names: DisplayNames): Value {
  return names.size === 0 ? value : (renameNodes(value, names, false) as Value);
}

/** The inverse of {@link toDisplayNames}. */
export function toNodeIds<Value>(value: Value, names: DisplayNames): Value {
  return toDisplayNames(value, new Map([...names].map(([node, name]) => [name, node])));
}

/** Returns a query function whose parameters and results have display names in place of node ids. */
export function withDisplayNames(ask: TraceQueryFunction, names: DisplayNames): TraceQueryFunction {
  if (names.size === 0) return ask;
  return async (query, params) => toDisplayNames(await ask(query, toNodeIds(params, names)), names);
}

function renameNodes(value: unknown, names: DisplayNames, holdsNodes: boolean): unknown {
  if (typeof value === 'string') return holdsNodes ? renameTarget(value, names) : value;
  if (Array.isArray(value)) return value.map((item) => renameNodes(item, names, holdsNodes));
  if (!isRecord(value)) return value;
  const renamed = Object.fromEntries(
    Object.entries(value).map(([field, item]) => [
      field,
      renameNodes(item, names, isNodeField(field, value)),
    ]),
  );
  return 'seq' in value ? { [SOURCE_ID]: value['source'], ...value, ...renamed } : renamed;
}

/** A node can have the id `leader` or `s1`, which are also a role and the id of a fault. */
function isNodeField(field: string, owner: Readonly<Record<string, unknown>>): boolean {
  if (field === 'from' || field === 'to') return owner['kind'] !== 'role';
  return field === 'id' ? !('targets' in owner) : NODE_FIELDS.has(field);
}

/** Renames a node, or the ends of a link such as `n1>n2`. */
function renameTarget(target: string, names: DisplayNames): string {
  return names.get(target) ?? target.replace(/[^>]+/g, (node) => names.get(node) ?? node);
}
