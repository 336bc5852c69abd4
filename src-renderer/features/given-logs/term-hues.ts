import { TERM_COLOUR_COUNT } from '../../../src-main/explain/drawing/tokens.ts';

/**
 * Returns the number of each term's colour. A term has the colour that the Cluster view gives it, unless an earlier
 * term has that colour and another one is unused.
 */
export function assignTermHues(terms: readonly number[]): Map<number, number> {
  const sorted = [...new Set(terms)].sort((a, b) => a - b);
  const getOwn = (term: number): number => ((term - 1) % TERM_COLOUR_COUNT) + 1;
  const owned = sorted.map(getOwn);
  const unused = Array.from({ length: TERM_COLOUR_COUNT }, (_, at) => at + 1).filter(
    (hue) => !owned.includes(hue),
  );
  return new Map(
    sorted.map((term, at) => [
      term,
      (owned.indexOf(getOwn(term)) < at ? unused.shift() : undefined) ?? getOwn(term),
    ]),
  );
}
