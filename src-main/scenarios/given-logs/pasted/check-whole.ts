/** Makes sure that no step of a reader has lost a word or a number. */
import { NotUnderstoodError, type Line } from './lines.ts';
import { INERT_WORDS, toWordSet } from './vocabulary.ts';
import { LIST_MARKER } from './words.ts';

/** The readers take these as punctuation, as in `T3`, `3.0` and `log is empty`. */
const SYNTAX_WORDS = toWordSet('t 0 und et term terms entry entries empty no none leer vide vacío vacio 空');

/**
 * @param parts Everything that was read as a name, as data, as a title or as a remark.
 * @throws NotUnderstoodError with the lines that have a word more often than the parts do.
 */
export function checkWhole(lines: readonly Line[], parts: readonly string[], examples: string): void {
  const unused = Map.groupBy(parts.flatMap(listWords), (word) => word);
  const lost = lines.filter(({ text }) =>
    listWords(text.trimStart().replace(LIST_MARKER, '')).some(
      (word) => unused.get(word)?.pop() === undefined && !INERT_WORDS.has(word) && !SYNTAX_WORDS.has(word),
    ),
  );
  if (lost.length > 0) throw new NotUnderstoodError(lost, examples);
}

function listWords(text: string): string[] {
  return text.toLowerCase().match(/\p{L}+|\d+/gu) ?? [];
}
