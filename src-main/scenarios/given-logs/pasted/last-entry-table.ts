/** Rewrites a table that has only the last entry of each log as one line for each node, such as `A: last index 6, last term 2`. */
import type { Line } from './lines.ts';
import { isNodeName, LAST_INDEX, LAST_TERM, NAME_TITLE, NO_ENTRY } from './words.ts';

const TITLE = new RegExp(
  String.raw`\b(?:${LAST_INDEX}|${LAST_TERM}|(?:current[ _]?)?term|(?:commit[ _]?)?index|role|status|state)\b`,
  'gi',
);
const INDEX_TITLE = new RegExp(`^(?:${LAST_INDEX}|index)$`, 'i');
const CELL = /(?:(?:server|node|replica|peer) )?[^\s|,;:]+(?: \([^()]*\))?/gi;

/** Returns undefined unless the first line is the header of such a table. `rowCount` is the number of lines below it. */
export function readLastEntryTable([header, ...below]: readonly Line[]):
  | { lines: Line[]; rowCount: number }
  | undefined {
  if (header === undefined) return undefined;
  return readNodesFromRows(header, below) ?? readNodesFromColumns(header, below);
}

function readNodesFromRows(header: Line, below: readonly Line[]): ReturnType<typeof readLastEntryTable> {
  const titles = header.text.match(TITLE) ?? [];
  const corner = header.text
    .replaceAll(TITLE, '')
    .replaceAll(/[\s|,;]+/g, ' ')
    .trim();
  if (!hasLastEntry(titles) || (corner !== '' && !NAME_TITLE.test(corner))) return undefined;
  const rows = takeWhile(below, ({ text }) => {
    const [name = '', ...cells] = listCells(text);
    return (
      cells.length === titles.length &&
      cells.some((cell) => /^(?:\d+|\?|\p{Pd})$/u.test(cell)) &&
      !/^\d+$/.test(corner === '' ? name : '')
    );
  });
  const lines = rows.map(({ number, text }) => {
    const [name = '', ...cells] = listCells(text);
    return { number, text: joinCells(name, titles, cells) };
  });
  return lines.length > 0 ? { lines, rowCount: lines.length } : undefined;
}

function readNodesFromColumns(header: Line, below: readonly Line[]): ReturnType<typeof readLastEntryTable> {
  const names = listCells(header.text).filter((cell, at) => at > 0 || !NAME_TITLE.test(cell));
  if (names.length < 2 || !names.every(isNodeName)) return undefined;
  const listValues = ({ text }: Line): string[] => listCells(text.replaceAll(TITLE, ''));
  const rows = takeWhile(
    below,
    (row) => row.text.match(TITLE)?.length === 1 && listValues(row).length === names.length,
  );
  const titles = rows.flatMap(({ text }) => text.match(TITLE) ?? []);
  if (!hasLastEntry(titles)) return undefined;
  const lines = names.map((name, at) => ({
    number: header.number,
    text: joinCells(
      name,
      titles,
      rows.map((row) => listValues(row)[at] ?? ''),
    ),
  }));
  return { lines, rowCount: rows.length };
}

function hasLastEntry(titles: readonly string[]): boolean {
  return titles.some((title) => INDEX_TITLE.test(title)) && titles.some((title) => /term/i.test(title));
}

function listCells(text: string): string[] {
  return text.match(CELL) ?? [];
}

function takeWhile(lines: readonly Line[], matches: (line: Line) => boolean): readonly Line[] {
  const end = lines.findIndex((line) => !matches(line));
  return end < 0 ? lines : lines.slice(0, end);
}

/** A dash is the index and the term of an empty log. */
function joinCells(name: string, titles: readonly string[], cells: readonly string[]): string {
  const label = /^\d+$/.test(name) ? `Node ${name}` : name;
  if (cells.every((cell) => cell === '?')) return `${label}: ?`;
  return `${label}: ${titles.map((title, at) => `${title} ${cells[at]?.replace(NO_ENTRY, '0')}`).join(', ')}`;
}
