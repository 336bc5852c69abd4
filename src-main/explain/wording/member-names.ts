/** Fits the names of members into pictures, and finds them in sentences. */

/**
 * Shortens a name until it fits. It cuts out the middle, unless the result could also be another member. In that
 * case it keeps the part in which the names differ, as in `…0-1-23.eu…`.
 */
export function fitName(name: string, members: readonly string[], fits: (text: string) => boolean): string {
  const others = members.filter((member) => member !== name);
  let text = name;
  for (let length = [...name].length - 1; length >= 3 && !fits(text); length--)
    text = shorten(name, others, length);
  return text;
}

function shorten(name: string, others: readonly string[], length: number): string {
  const letters = [...name];
  const half = Math.floor((length - 1) / 2);
  const [start, end] = [letters.slice(0, half).join(''), letters.slice(half + 1 - length).join('')];
  const alike = others.filter((other) => other.startsWith(start) && other.endsWith(end));
  if (alike.length === 0) return `${start}…${end}`;
  const differsAt = Math.max(
    ...alike.map(([...other]) => letters.findIndex((letter, at) => letter !== other[at])),
  );
  if (differsAt < length - 1) return `${letters.slice(0, length - 1).join('')}…`;
  const from = differsAt - half + 1;
  const to = from + length - 2;
  return `…${letters.slice(from, to).join('')}${to < letters.length ? '…' : ''}`;
}

/** Splits a sentence so that each of the names is a part of its own. */
export function splitAtNames(text: string, names: readonly string[]): string[] {
  if (names.length === 0) return [text];
  const patterns = names.toSorted((a, b) => b.length - a.length).map((name) => name.replace(/\W/g, '\\$&'));
  return text.split(new RegExp(`(?<![\\w.-])(${patterns.join('|')})(?![.-]?\\w)`));
}

/** What can follow the name `a`, but not the article. */
const AFTER_NAME = /^(?:$|[.,:;)]| (?:and|or|is|was|were|has|had|took|became|probably|\(\w+)\b)/;

/** True if a part from {@link splitAtNames} is a name, and not a number, a unit or an article with the same spelling. */
export function isMemberName(parts: readonly string[], at: number): boolean {
  if (at % 2 === 0) return false;
  const [before = '', word = '', after = ''] = parts.slice(at - 1);
  if (word.length > 1) return true;
  if (word === 'a' && /(?:^|\. )$/.test(before)) return true;
  if (word.toLowerCase() === 'a') return AFTER_NAME.test(after);
  return !/\d/.test(word) && !/(?:\d\s|['’])$/.test(before);
}
