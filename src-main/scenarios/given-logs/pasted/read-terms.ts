/** Reads the terms of the rows that are logs, and the index at which they start. */
import { shortenMiddle } from '../../../text/words.ts';
import { GIVEN_ENTRIES_MAX, GIVEN_TERM_MAX, type GivenLogs } from '../given-logs.ts';
import type { LastEntry } from '../given-nodes.ts';
import { PasteError, quoteWhole } from './lines.ts';
import type { Row } from './rows.ts';
import { countsUp, NO_ENTRY } from './words.ts';

export interface ReadTerms {
  readonly logs: GivenLogs;
  /** Set if the entries are pairs of an index and a term. */
  readonly pairs?: { readonly isIndexFirst: boolean; readonly firstIndex: number };
}

type Pair = readonly [string, string];

const WORD_CHARS_MAX = 20;
/** The least width of a cell, in spaces. */
const CELL_WIDTH = 2;
const BRACKETED_PAIR = /[(<[]\s*(\d+)[\s,;]+(\d+)\s*[)>\]]/g;
const JOINED_PAIR = /(\d+)[./:@](\d+)/g;
const ONLY_TERMS = 'Write only the term of each entry, as in “1 1 2”.';

/** Returns the only pair of each row, or undefined if a row has other entries. Such a pair can only be the last entry. */
export function readLastEntries(
  rows: readonly Row[],
  isIndexFirst: boolean,
): (LastEntry | undefined)[] | undefined {
  const filled = rows.filter(({ words }) => words.some((word) => !NO_ENTRY.test(word)));
  const toPairs = (row: Row): Pair[] =>
    listPairs(/^[\s\d,|]+$/.test(row.body) ? { ...row, body: `(${row.words.join()})` } : row);
  if (filled.length === 0 || filled.some((row) => toPairs(row).length !== 1)) return undefined;
  return rows.map((row) => {
    const [pair] = toPairs(row);
    if (pair === undefined) return undefined;
    const [index, term] = isIndexFirst ? pair : [pair[1], pair[0]];
    return {
      index: Number(index),
      term: Number(index) + Number(term) === 0 ? 0 : (toTerms(row, [term])[0] ?? 0),
    };
  });
}

/** @param isIndexFirst The order within a pair, if a remark gives it. */
export function readTerms(
  rows: readonly Row[],
  hasIndexes: boolean,
  isIndexFirst: boolean | undefined,
): ReadTerms {
  const filled = rows.filter(({ words }) => words.some((word) => !NO_ENTRY.test(word)));
  const pairs = rows.map(listPairs);
  const first = rows.find((_, at) => (pairs[at]?.length ?? 0) > 1);
  if (first && filled.every((row) => listPairs(row).length > 0))
    return readPairs(rows, pairs, first, isIndexFirst);
  // A dash after every name is punctuation. After only some names, or below an index, it is a missing entry.
  const hasDash =
    !hasIndexes && filled.every(({ name, words }) => name !== '' && /^\p{Pd}+$/u.test(words[0] ?? ''));
  return {
    logs: rows.map((row) => {
      checkGroups(row);
      const words = row.words.slice(
        hasDash ? 1 : 0,
        row.words.findLastIndex((word) => !NO_ENTRY.test(word)) + 1,
      );
      return toTerms(row, hasEmptyCell(row, filled) ? ['_', ...words] : words);
    }),
  };
}

/** True if a cell between two entries is empty, or if the entries start further right than those of another log. */
function hasEmptyCell(row: Row, filled: readonly Row[]): boolean {
  if (/\d *([\t|,;]) *\1[\s|,;]*\d/.test(row.body)) return true;
  const isDrawn = row.body.includes('|');
  // After a shorter name, spaces and tabs may only align the entries.
  const comparable = filled.filter(({ name }) => isDrawn || name.length === row.name.length);
  return (
    row.name !== '' &&
    filled.includes(row) &&
    comparable.some((other) => measureIndent(row) >= measureIndent(other) + CELL_WIDTH)
  );
}

function measureIndent({ body }: Row): number {
  const [indent = ''] = /^[\s|]*/.exec(body) ?? [];
  const borders = indent.match(/[\t|]/g)?.length ?? 0;
  return /[\t|]/.test(body) ? borders * CELL_WIDTH : indent.length;
}

/** Returns the pairs of a row that has nothing else. */
function listPairs({ body }: Row): Pair[] {
  const pattern = [BRACKETED_PAIR, JOINED_PAIR].find((one) => !/[\p{L}\d]/u.test(body.replaceAll(one, '')));
  return pattern ? [...body.matchAll(pattern)].map(([, one = '', other = '']) => [one, other]) : [];
}

/** The index is the part of each pair that counts up from the same start in every log. */
function readPairs(
  rows: readonly Row[],
  pairs: readonly (readonly Pair[])[],
  longer: Row,
  isIndexFirst: boolean | undefined,
): ReadTerms {
  const [start = ['', '']] = pairs.flat();
  const sides = ([0, 1] as const).filter(
    (side) =>
      isIndexFirst !== (side === 1) &&
      pairs.every((log) => log.every((pair, at) => Number(pair[side]) === Number(start[side]) + at)),
  );
  const [side] = sides;
  if (side === undefined || (sides.length > 1 && start[0] !== start[1]))
    throw new PasteError(
      longer.number,
      `in ${quoteWhole(longer.body)}, it is not clear which number of each pair is the term. ${ONLY_TERMS}`,
    );
  return {
    logs: rows.map((row, at) => toTerms(row, pairs[at]?.map((pair) => pair[1 - side] ?? '') ?? [])),
    pairs: { isIndexFirst: side === 0, firstIndex: Number(start[side]) },
  };
}

/** Refuses groups of numbers, which may be several logs, or entries with more than a term. */
function checkGroups({ number, body }: Row): void {
  const hasGroups = [/[()[\]{}<>]/, /[\t|;]/, /,/].some((border) => {
    const sizes = body.split(border).flatMap((part) => part.match(/\d+/g)?.length ?? []);
    return sizes.length > 1 && sizes.some((size) => size > 1);
  });
  if (hasGroups && !/\p{L}|\d\.\d/u.test(body))
    throw new PasteError(number, `the numbers are in groups. Put each log on its own line. ${ONLY_TERMS}`);
}

function toTerms({ number }: Row, words: readonly string[]): number[] {
  const problem = findProblem(words);
  if (problem !== undefined) throw new PasteError(number, problem);
  return words.map(Number);
}

function findProblem(words: readonly string[]): string | undefined {
  if (words.length > GIVEN_ENTRIES_MAX)
    return `this log has ${words.length} entries, but the limit is ${GIVEN_ENTRIES_MAX}.`;
  const wrong = words.find(
    (word) => !/^\d+$/.test(word) || Number(word) < 1 || Number(word) > GIVEN_TERM_MAX,
  );
  if (wrong === undefined) return undefined;
  const quoted = `“${shortenMiddle(wrong, WORD_CHARS_MAX)}”`;
  if (NO_ENTRY.test(wrong)) return 'an entry is missing before a later one, but a Raft log has no gaps.';
  if (/^\p{L}\d*:$/u.test(wrong))
    return `${quoted} seems to start another log. Put each log on its own line.`;
  if (!/^\d+$/.test(wrong)) return `${quoted} is not a term. ${ONLY_TERMS}`;
  if (Number(wrong) === 0) return 'the first term is 1, so no entry has term 0.';
  return `term ${quoted} is above the limit of ${GIVEN_TERM_MAX}. If these are several terms, put spaces between them.`;
}

/** Returns the first index of the rows of indexes, or undefined if there are none. */
export function readFirstIndex(rows: readonly Row[]): number | undefined {
  const lists = rows.map(({ number, words }) => ({
    number,
    words: words.filter((word) => !NO_ENTRY.test(word)),
  }));
  const first = lists[0]?.words[0];
  const wrong = lists.find(
    ({ words }) =>
      words[0] !== first || !/^\d{1,9}$/.test(first ?? '') || (words.length > 1 && !countsUp(words)),
  );
  if (wrong)
    throw new PasteError(
      wrong.number,
      'the indexes must count up by one, and start at the same index for every log.',
    );
  return first === undefined ? undefined : Number(first);
}
