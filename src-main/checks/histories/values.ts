/** Converts the EDN values of a history to the primitive values that models compare. */
import { toCanonicalEdn, EdnSet, EdnSymbol } from '../../formats/history/edn.ts';
import type { Edn } from '../../formats/history/edn.ts';
import { readEdn } from '../../formats/history/edn-reader.ts';
import type { Value } from '../model/linearizability/operation.ts';

/**
 * Matches a string that could be mistaken for the EDN text of a keyword, number, collection or other
 * non-string value.
 */
const LOOKS_LIKE_EDN = /^(?:[:'"#[{(\\]|[+-]?\d|(?:nil|true|false)$)/;

/**
 * Converts an EDN value to a primitive that can be compared with `===`. A composite value becomes its
 * canonical EDN text, and a symbol gets Clojure's quote (`'a`). A string that looks like such a text or a number is
 * quoted, so that the two cannot be confused.
 */
export function toModelValue(value: Edn): Value {
  if (value === null || typeof value === 'number' || typeof value === 'boolean') return value;
  if (typeof value === 'string') return LOOKS_LIKE_EDN.test(value) ? toCanonicalEdn(value) : value;
  return value instanceof EdnSymbol ? `'${value.name}` : toCanonicalEdn(value);
}

/** Returns the elements of a list or set, or undefined for other values. `nil` counts as empty. */
export function toModelValueList(value: Edn): readonly Value[] | undefined {
  if (value === null) return [];
  if (value instanceof EdnSet) return [...new Set(value.items.map(toModelValue))];
  return Array.isArray(value) ? value.map(toModelValue) : undefined;
}

/** Parses a value typed by the user: either an EDN value or an unquoted string. A symbol is written as `'a`. */
export function parseValue(text: string): Value {
  try {
    const { value, end } = readEdn(text);
    if (text.slice(end).trim() === '') {
      if (!(value instanceof EdnSymbol)) return toModelValue(value);
      return value.name.startsWith("'") ? value.name : toModelValue(value.name);
    }
  } catch {
    // The text is not valid EDN, so treat it as a plain string.
  }
  return toModelValue(text);
}
