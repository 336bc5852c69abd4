/** What the masks of a log line share: their replacement, and the search for the end of a value. */

export const MASK = '***';

/** Matches a quote at any depth. Each level of quoting adds backslashes, or doubles the quote in CSV. */
export const QUOTE = String.raw`\\{0,15}(?:"{1,4}|')`;

/** Matches an escape inside a value, or else what ends it. An escaped quote or line break ends the string that holds the line. */
const ESCAPE_OR_END = /(\\[^"\\n]|\\\\(?!\\{0,30}"))|[\s"\\]/g;

/** Returns the position at which a value without quotes ends. One expression for the whole value could run out of stack. */
export function findWordEnd(text: string, from: number): number {
  ESCAPE_OR_END.lastIndex = from;
  for (let found = ESCAPE_OR_END.exec(text); found !== null; found = ESCAPE_OR_END.exec(text))
    if (found[1] === undefined) return found.index;
  return text.length;
}

/**
 * Returns the position at which a quoted value ends. A value that is never closed takes the rest of the line.
 *
 * @param opening The quote that opened the value, with its backslashes.
 */
export function findClosingQuote(text: string, from: number, opening: string): number {
  const escapes = opening.lastIndexOf('\\') + 1;
  const quotes = opening.slice(escapes);
  for (let end = text.indexOf(quotes, from); end >= 0; end = text.indexOf(quotes, end + quotes.length)) {
    let backslashes = 0;
    while (text[end - backslashes - 1] === '\\') backslashes++;
    // Inside the value, a backslash is escaped at every level, and a quote at one more.
    if (backslashes % (2 * escapes + 2) === escapes) return end - escapes;
  }
  return text.length;
}
