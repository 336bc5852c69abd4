import { BoundedRecentEntriesMap } from '../../../checks/model/recent-map.ts';
import { encodeProgramEntry } from '../../../consensus/kv/command.ts';
import type { LogIndex, Term } from '../../../consensus/replica.ts';
import { isRawNumber } from '../../../text/exact-json.ts';
import type { EntryContents } from '../../observer/observed-message.ts';
import { formatValue, isJsonNumber, isJsonObject, shorten } from '../program-values.ts';
import { listFields } from './message-recognizer.ts';

const DEPTH_MAX = 32;
/** Some programs keep these flags in their entries. They change while the entry stays the same. */
const PROGRESS_FLAG = /^(?:is_?)?(?:committed|applied)$/i;
const OPERATION_FIELDS = new Map<unknown, readonly string[]>([
  ['read', ['key']],
  ['write', ['key', 'value']],
  ['cas', ['key', 'from', 'to']],
]);

/** Remembers the contents of recent entries, so that each version of an entry is recorded once. */
export class EntryCatalog {
  readonly #texts = new BoundedRecentEntriesMap<string, string>();

  /** Returns the entry's contents, unless they are the same as when it was last seen. */
  add(index: LogIndex, term: Term, entry: unknown): EntryContents | undefined {
    const key = `${index} ${term}`;
    const text = shorten(formatSorted(entry, 0));
    if (this.#texts.get(key) === text) return undefined;
    this.#texts.set(key, text);
    return { id: `system/${index}`, data: encodeProgramEntry({ name: nameOperation(entry) ?? text, text }) };
  }
}

/** Formats a value as JSON with sorted keys. */
function formatSorted(value: unknown, depth: number): string {
  if (typeof value !== 'object' || value === null || isRawNumber(value)) return JSON.stringify(value);
  if (depth === DEPTH_MAX) return '…';
  if (Array.isArray(value)) return `[${value.map((item) => formatSorted(item, depth + 1)).join()}]`;
  const fields = Object.entries(value)
    .filter(([name, item]) => item !== null && !(depth === 0 && PROGRESS_FLAG.test(name)))
    .map(([name, item]) => `${JSON.stringify(name)}:${formatSorted(item, depth + 1)}`);
  return `{${fields.sort().join()}}`;
}

/** Returns a name such as `write 3 7` if the entry contains a client's request. */
function nameOperation(entry: unknown): string | undefined {
  if (!isJsonObject(entry)) return undefined;
  const holder = [entry, ...listFields(entry).map(([, value]) => value)]
    .filter(isJsonObject)
    .find(({ type }) => OPERATION_FIELDS.has(type));
  if (holder === undefined) return undefined;
  const values = (OPERATION_FIELDS.get(holder['type']) ?? []).map((name) => holder[name]);
  return values.every(isJsonNumber) ? [holder['type'], ...values.map(formatValue)].join(' ') : undefined;
}
