/** Recognises prose whose punctuation YAML has read as syntax. */
import { isMap, isScalar, type Document } from 'yaml';
import type { LocatedFlaw } from './locate-flaw.ts';

/** Finds a value such as `title: Part 1: leaders` in the line of `offset`. */
export function findTextWithColon(text: string, offset: number): LocatedFlaw | undefined {
  const start = text.slice(0, offset).lastIndexOf('\n') + 1;
  const [line = ''] = text.slice(start).split('\n', 1);
  const [, field, value] = /^([ -]*\w+: +)([^\s"'{[].*)$/.exec(line.trimEnd()) ?? [];
  // `after: 2s, kill: leader` lacks braces, not quotes.
  if (field === undefined || value === undefined || !/:( |$)/.test(value) || /^[^:]*, \w+: /.test(value))
    return undefined;
  return suggestQuotes(text, start + field.length, start + field.length + value.length, 'a colon');
}

/** Finds a value such as `{ say: Look, a leader }`, given the path of the unknown key that its second part became. */
export function findTextWithComma(
  document: Document,
  text: string,
  path: readonly PropertyKey[],
): LocatedFlaw | undefined {
  const map = document.getIn(path.slice(0, -1), true);
  if (!isMap(map) || map.flow !== true) return undefined;
  const at = map.items.findIndex(({ key }) => isScalar(key) && key.value === path.at(-1));
  const end = map.items.findIndex(({ value }, index) => index >= at && value !== null);
  const parts = map.items.slice(at, end < 0 ? undefined : end);
  const [first, last] = [map.items[at - 1]?.value, parts.at(-1)?.key];
  if (!isScalar(first) || !isScalar(last) || first.type !== 'PLAIN' || !first.range || !last.range)
    return undefined;
  // In `{ after: 2s, kil }`, the user is still typing a field.
  return /^\p{Lu}/u.test(String(first.value))
    ? suggestQuotes(text, first.range[0], last.range[1], 'a comma')
    : undefined;
}

function suggestQuotes(text: string, from: number, to: number, mark: string): LocatedFlaw {
  return {
    from,
    to,
    flaw: { message: `text with ${mark} needs quotes`, suggestion: JSON.stringify(text.slice(from, to)) },
  };
}
