/** Finds the answer choices of a question, such as `a) 1` or `D. None`, which look like logs. */
import { hasOnlyEntries, isKnownText, isMarkedEmpty, type Row } from './rows.ts';
import { getNamePattern, ROLE_NAME } from './words.ts';

/** The start of an item of a list, unless the item then names a node, as `1. S1: 1 2` does. */
const MARKER = /^[\s*•☐□○-]*\(?([a-z\d]|i[iv]|iii)[.)]\s+(?![([]\d|\p{L}+ ?\d+:)\S/iu;
const LETTER = /^\(?([a-z])\)?$/i;

export function listAnswerChoices(rows: readonly Row[]): Row[] {
  // Below a leader, the items of a list are its followers.
  const logs = rows.filter(
    (row) =>
      (hasOnlyEntries(row) || row.lacksLog || (row.hasColon && isMarkedEmpty(row))) &&
      !isKnownText(row) &&
      !ROLE_NAME.test(row.name),
  );
  return [...listBesideNumberedNodes(rows, logs), ...listBelowLogs(rows, logs)];
}

/** Above or below the logs of `S1` and `S2`, letters are not names of nodes. A single `L` may be the leader. */
function listBesideNumberedNodes(rows: readonly Row[], logs: readonly Row[]): Row[] {
  const nodes = logs.filter((row) => getNamePattern(row.name).includes('#') && !MARKER.test(row.text));
  if (nodes.length < 2 || nodes.every(isMarkedEmpty)) return [];
  const outside = rows.filter(
    ({ number }) =>
      nodes.every((node) => node.number < number) || nodes.every((node) => node.number > number),
  );
  const letters = outside.map(({ name }) => LETTER.exec(name)?.[1]?.toLowerCase());
  const isList = letters.includes('a') && letters.includes('b');
  return outside.filter(({ text }, at) => letters[at] !== undefined && (isList || MARKER.test(text)));
}

/** Returns the items of a list that starts below at least two logs, whatever those are called. */
function listBelowLogs(rows: readonly Row[], logs: readonly Row[]): Row[] {
  const start = rows.findIndex(
    ({ text, number }) =>
      /^[a1i]$/i.test(MARKER.exec(text)?.[1] ?? '') &&
      logs.filter((log) => log.number < number).length >= 2 &&
      // The ninth log of a list is `(i)`.
      !logs.some(({ name }) => name === '(h)'),
  );
  return start < 0 ? [] : rows.slice(start).filter(({ text }) => MARKER.test(text));
}
