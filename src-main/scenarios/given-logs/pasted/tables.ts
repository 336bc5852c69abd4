/** Rewrites a table that has a header as one line for each log, in the form `name: entries`. */
import { PasteError, type Line } from './lines.ts';
import { readLastEntryTable } from './last-entry-table.ts';
import { countsUp, INDEX_TITLE, isNodeName, LOG_TITLE, NAME_TITLE, NO_ENTRY, VARIABLE } from './words.ts';

/** In a table with one of the first four borders, an empty cell keeps its place. */
const BORDERS = [/\|/, /\t/, /;/, /,/, / {2,}/, / +/];
const EXACT_BORDERS = 4;

interface Table {
  readonly header: Line;
  readonly titles: readonly string[];
  readonly rows: readonly (Line & { readonly cells: readonly string[] })[];
  readonly isExact: boolean;
}

/** Lines that are not part of such a table stay as they are. `titles` are those that only say where names, indexes and logs are. */
export function flattenTables(lines: readonly Line[]): { lines: Line[]; titles: string[] } {
  const flat = { lines: [] as Line[], titles: [] as string[] };
  for (let at = 0; at < lines.length; at++) {
    const ends = readLastEntryTable(lines.slice(at));
    const table = ends ? undefined : findTable(lines, at);
    const logs = table && (readLogsFromColumns(table) ?? readLogsFromRows(table));
    flat.lines.push(...(ends?.lines ?? logs ?? lines.slice(at, at + 1)));
    if (logs) flat.titles.push(...table.titles.filter((title, column) => isKnownTitle(title, column)));
    at += ends?.rowCount ?? (logs ? table.rows.length : 0);
  }
  return flat;
}

/** The corner and the titles of indexes can be one word of any language. */
function isKnownTitle(title: string, column: number): boolean {
  return (
    [NAME_TITLE, INDEX_TITLE, VARIABLE].some((one) => one.test(title)) ||
    (column === 0 ? /^\p{L}+$/u : /^\p{L}* ?\d+$/u).test(title)
  );
}

/** Returns the table that would have this line as its header. */
function findTable(lines: readonly Line[], at: number): Table | undefined {
  const header = lines[at];
  const kind = BORDERS.findIndex((border, one) =>
    border.test((one < EXACT_BORDERS ? header?.text : header?.text.trim()) ?? ''),
  );
  const border = BORDERS[kind];
  if (header === undefined || border === undefined) return undefined;
  const isExact = kind < EXACT_BORDERS;
  const split = (text: string): string[] =>
    splitCells(isExact ? text : text.trim().replace(/^(?:log|entry) (?=ind)/i, ''), border);
  const rows: Table['rows'][number][] = [];
  for (const line of lines.slice(at + 1)) {
    if (!/^[\s|]*\d+[\s|]*$/.test(line.text) && (!border.test(line.text) || /:\s*\[\]$/.test(line.text)))
      break;
    rows.push({ ...line, cells: split(line.text) });
  }
  return rows.length > 0 ? { header, titles: split(header.text), rows, isExact } : undefined;
}

/** A border inside quotation marks or brackets belongs to the cell. */
function splitCells(text: string, border: RegExp): string[] {
  const inner = border.source === '\\|' ? text.replace(/^\s*\||\|\s*$/g, '') : text;
  const cells = [''];
  for (const [at, part] of inner.split(/("[^"]*"|\[[^[\]]*\]|\([^()]*\))/).entries()) {
    const [first = '', ...others] = at % 2 === 0 ? part.split(border) : [part];
    cells.push(`${cells.pop()}${first}`, ...others);
  }
  return cells.map((cell) => cell.replaceAll('"', '').trim());
}

/** Reads a table that has one column for each node. */
function readLogsFromColumns({ header, titles, rows, isExact }: Table): Line[] | undefined {
  const [corner = ''] = titles;
  const start = isNodeName(corner) && corner !== 'i' ? 0 : 1;
  const names = titles.slice(start, titles.findLastIndex(Boolean) + 1);
  const body = rows.filter(
    ({ cells: [first = ''] }) => !/\p{L}/u.test(first.replace(/^(index|entry) /i, '')),
  );
  if (names.length < 2 || !names.every(isNodeName) || body.length === 0) return undefined;
  const firsts = body.map(({ cells }) => cells[0]?.replace(/^\D+|[:.]$/g, '') ?? '');
  // Spaces do not show that the corner of the header is empty.
  const skipped = start === 0 && body[0]?.cells.length === names.length + 1 ? 1 : start;
  const ragged = body.find(({ cells }) =>
    isExact ? cells.slice(skipped + names.length).some(Boolean) : cells.length !== skipped + names.length,
  );
  if (ragged)
    throw new PasteError(
      ragged.number,
      'it is not clear which column each term belongs to. Write one log per line.',
    );
  const toLine = (name: string, cells: readonly string[]): Line => ({
    number: header.number,
    text: joinCells(name, cells),
  });
  return [
    ...(skipped > 0 ? [toLine('index', firsts)] : []),
    ...names.map((name, at) =>
      toLine(
        name,
        body.map(({ cells }) => cells[skipped + at] ?? ''),
      ),
    ),
    ...rows.filter((row) => !body.includes(row)),
  ];
}

/** Reads a table that has one row for each node, and turns the columns that are not a part of the log into a remark. */
function readLogsFromRows(table: Table): Line[] | undefined {
  const { header, titles, rows, isExact } = table;
  const [corner = ''] = titles;
  const isHeader =
    (corner === '' && rows.some(({ cells: [name] }) => name)) ||
    NAME_TITLE.test(corner) ||
    INDEX_TITLE.test(corner) ||
    hasOnlyWordsAboveNames(table);
  // "Server 1 2 3" is a log if there is also a "Server 2".
  const isLog = !isExact && rows.some(({ cells: [name, next = ''] }) => name === corner && /^\d/.test(next));
  const isSentence = !isExact && /\b(?:is|are|was|has|have)\b/.test(header.text);
  if (!isHeader || isLog || isSentence) return undefined;
  const { from, to, indexes } = findLogColumns(table);
  const hasUntitled = rows.some(({ cells }) =>
    cells.slice(1, from).some((cell, at) => cell && !titles[at + 1]),
  );
  if (from < 0 || hasUntitled) return undefined;
  const head = indexes.length > 0 ? [{ ...header, text: joinCells('index', indexes) }] : [];
  const isNumbered = NAME_TITLE.test(corner) && countsUp(rows.map(({ cells }) => cells[0] ?? ''));
  const logs = rows.map(({ number, text, cells }): Line => {
    const [name = ''] = cells;
    const hasName = isExact ? isOnlyName(name) : isNumbered || from > 1;
    if (!hasName) return { number, text };
    const others = cells.flatMap((cell, at) =>
      at === 0 || (at >= from && at < (to ?? Infinity)) || cell === '' || NO_ENTRY.test(cell)
        ? []
        : `${titles[at] ?? ''} ${cell}`,
    );
    const remark = others.length > 0 ? ` # ${others.join(', ')}` : '';
    return { number, text: `${joinCells(name.replace(/:$/, ''), cells.slice(from, to))}${remark}` };
  });
  return [...head, ...logs];
}

/** Recognizes a header in any language. */
function hasOnlyWordsAboveNames({ titles, rows, isExact }: Table): boolean {
  const [corner = ''] = titles;
  return (
    isExact &&
    !isNodeName(corner) &&
    titles.every((title) => title === '' || /^\p{L}[^:=]*$/u.test(title)) &&
    rows.every(({ cells: [name = ''] }) => /\p{L}/u.test(name) && isOnlyName(name))
  );
}

function isOnlyName(cell: string): boolean {
  return !/\d\D+\d|[:=]./.test(cell.replace(/\(.*\)/, ''));
}

/** `from` is -1 if the line is not a header. `to` is undefined if the log continues to the end of each row. */
function findLogColumns({ header, titles, isExact }: Table): {
  from: number;
  to: number | undefined;
  indexes: readonly string[];
} {
  const numbers = titles.map((title) => /^\D*(\d+)\D*$/.exec(title)?.[1] ?? '').with(0, '');
  const indexes = numbers.filter(Boolean);
  const titled = [...titles.keys()].filter((at) => at > 0 && titles[at] && !numbers[at]);
  const logs = titled.filter((at) => LOG_TITLE.test(titles[at] ?? ''));
  const log =
    logs.find((at) => !/^term$/i.test(titles[at] ?? '')) ?? (titled.length === 1 ? logs[0] : undefined);
  const from = countsUp(indexes) ? numbers.findIndex(Boolean) : indexes.length > 0 ? -1 : (log ?? -1);
  const to = titled.find((at) => at > from);
  const hasOtherColumns = titled.length > (indexes.length > 0 ? 0 : 1);
  const wordTitles = titled.map((at) => titles[at] ?? '');
  const mentionsState = wordTitles.some((title) =>
    [VARIABLE, LOG_TITLE, INDEX_TITLE].some((one) => one.test(title)),
  );
  const isInterrupted = to !== undefined && numbers.slice(to).some(Boolean);
  const isClear = from >= 0 && !isInterrupted && (isExact || (to === undefined && / {2}/.test(header.text)));
  if (hasOtherColumns && (isExact || mentionsState) && !isClear)
    throw new PasteError(
      header.number,
      'it is not clear which columns hold the logs. Write one log per line, with only the term of each entry.',
    );
  return { from: hasOtherColumns && !isClear ? -1 : from, to, indexes };
}

function joinCells(name: string, cells: readonly string[]): string {
  return `${name}: ${cells.map((cell) => cell || '_').join(' | ') || '_'}`;
}
