/**
 * Reads histories in the JSON format of elle-cli, with one object per operation: `{"process": 0, "type":
 * "invoke", "f": "read", "value": null}`.
 */
import { toCanonicalEdn, EdnNumeral, toKeywordOrString } from './edn.ts';
import type { Edn, EdnMap } from './edn.ts';
import type { HistoryOp } from './history-line.ts';
import { OperationMapParser } from './history-map.ts';
import type { HistorySyntax } from './history-map.ts';
import { parseJsonLine } from '../files/json-line.ts';
import { splitJsonRecords } from '../files/json-records.ts';
import type { NumberedLine } from '../files/lines.ts';

const JSON_NOTATION: HistorySyntax = {
  word: (name) => `"${name}"`,
  remedy:
    'Each operation in a JSON history must be an object such as {"process": 0, "type": "invoke", "f": "read", "value": null}.',
};
/** The names of transaction steps, which are keywords in EDN. */
const STEPS: ReadonlySet<unknown> = new Set(['r', 'w', 'read', 'write', 'append']);

/**
 * Yields the operations of a JSON history, each with the line on which it starts.
 *
 * @throws ExchangeError with the line on which the invalid operation starts.
 */
export function* readJsonOps(
  file: string,
  lines: Iterable<NumberedLine>,
): Generator<{ readonly op: HistoryOp; readonly line: NumberedLine }> {
  const parser = new OperationMapParser(file, JSON_NOTATION);
  const { remedy } = JSON_NOTATION;
  // Looking up the key of a field is faster than building it on every line.
  const keys = new Map<string, string>();
  for (const line of splitJsonRecords(file, lines, remedy)) {
    const fields = parseJsonLine(file, line, remedy, { keepsNumbers: true });
    const map: EdnMap = new Map();
    for (const name in fields) {
      if (!keys.has(name)) keys.set(name, `:${name}`);
      map.set(keys.get(name) ?? name, toField(name, fields[name]));
    }
    const value = map.get(':value');
    if (value !== undefined) map.set(':value', withSteps(value, map.get(':f')));
    yield { op: parser.parse(line, map), line };
  }
}

/** A process or a time may be written as `1.0` or `1e6`. In a value, such a number differs from the integer. */
function toField(name: string, value: unknown): Edn {
  const isWhole = value instanceof EdnNumeral && Number.isSafeInteger(Number(value.text));
  return isWhole && (name === 'process' || name === 'time') ? Number(value.text) : ednOf(value);
}

/** Converts a JSON value to EDN. Object keys become EDN strings. */
function ednOf(value: unknown): Edn {
  if (value instanceof EdnNumeral) return value;
  if (Array.isArray(value)) return value.map(ednOf);
  if (typeof value !== 'object' || value === null) return value as Edn;
  return new Map(Object.entries(value).map(([key, item]) => [toCanonicalEdn(key), ednOf(item)]));
}

/**
 * Converts the names of transaction steps (such as `r` and `append`) to EDN keywords. The value of a `txn`
 * call is always a list of steps. The value of any other call is converted only if it looks like a list of
 * steps.
 */
function withSteps(value: Edn, f: Edn | undefined): Edn {
  const isNamed = f === undefined || f === 'txn';
  const isStep = (step: Edn): step is Edn[] =>
    Array.isArray(step) &&
    typeof step[0] === 'string' &&
    (isNamed || (step.length === 3 && STEPS.has(step[0])));
  if (!Array.isArray(value) || !value.every(isStep)) return value;
  return value.map(([does, ...rest]) => [toKeywordOrString(String(does)), ...rest]);
}
