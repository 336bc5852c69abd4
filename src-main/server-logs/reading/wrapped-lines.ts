/** Joins the rows into which a terminal or an editor broke long lines. */
import type { NumberedLine } from '../../formats/files/lines.ts';
import { parseJsonObject } from '../lines/line-formats.ts';
import {
  CONTAINER_PREFIX,
  findUnclosedJson,
  hasUnclosedQuote,
  LEVEL_START,
  LINE_START,
  LOGGER_JSON,
} from './record-start.ts';
import { isHeading } from './sections.ts';

/** A line may be indented, or have the file name and line number that grep adds. */
const STARTS_LINE = new RegExp(String.raw`^(?: {4}|[\w./-]+:(?:\d+:)?)?(?:${LINE_START})`);
const MAY_START_LINE = new RegExp(`^(?:${LEVEL_START})|${CONTAINER_PREFIX.source}`);
/** Matches a row that has only a wrapper, so that the server's line starts in the next one. */
const WRAPPER_END = /(?:\d\]:| \|| std(?:out|err) F|^\S+Z) *$/;
const TIME_END = /\d:\d\d[\d.:Z+-]*"? *$/;
/** These match the two parts of a field whose id or address was broken. Half an id would look like another member. */
const ID_FIELD_END = /\w=[\da-f.:-]*$/;
const REST_OF_ID = /^[\da-f.:-]+(?: [\w-]+=|$)/;
const STACK_TRACE = /^(?:goroutine \d+ |\t\S+:\d+)/;
const WIDTH_MAX = 500;
const ROWS_MAX = 400;
/** Rows that end between words vary in length, so this share of all lines must be broken to prove a width. */
const WORD_WRAPPED_SHARE_MIN = 0.2;

/** Returns the width at which the lines were broken, if they were. */
export function detectWrapWidth(head: readonly string[]): number | undefined {
  const starts = head.flatMap((row, at) =>
    STARTS_LINE.test(row) || MAY_START_LINE.test(row) ? { row, next: head[at + 1] } : [],
  );
  const width = Math.max(0, ...starts.map(({ row }) => row.length));
  if (width > WIDTH_MAX) return undefined;
  const broken = starts.filter(
    ({ row, next }) => next && isFull(row, next, width) && continuesLine(row, next),
  );
  const exact = broken.filter(({ row }) => row.length === width);
  const isProven =
    exact.length > Math.max(1, starts.filter(({ row }) => row.length === width).length / 2) ||
    exact.some(
      ({ row, next = '' }) =>
        next.length === width ||
        (hasUnclosedQuote(row) && hasUnclosedQuote(next)) ||
        (ID_FIELD_END.test(row) && REST_OF_ID.test(next)),
    ) ||
    broken.length > Math.max(2, WORD_WRAPPED_SHARE_MIN * starts.length);
  return isProven ? width : undefined;
}

/** True if the first word of the next row would not have fitted. */
function isFull(row: string, next: string, width: number): boolean {
  return (row.length <= width || row.endsWith(' ')) && row.length + 1 + next.search(/ |$/) >= width;
}

function continuesLine(line: string, next: string): boolean {
  if (isHeading(line) || STACK_TRACE.test(next)) return false;
  const isOpen = findUnclosedJson(line) >= 0;
  if (STARTS_LINE.test(next)) return getShape(line) !== getShape(next) && (isOpen || WRAPPER_END.test(line));
  if (isOpen) return !(CONTAINER_PREFIX.test(line) && CONTAINER_PREFIX.test(next));
  if (MAY_START_LINE.test(next)) return TIME_END.test(line) || WRAPPER_END.test(line);
  return !LOGGER_JSON.test(line) && !isHeading(next);
}

/** Returns a value that the lines of one format share. */
function getShape(line: string): string {
  return line.slice(0, 5).replace(/\d/g, '0').replace(/[a-z]/gi, 'a');
}

/** Yields whole, trimmed lines, each with the number of its first row. */
export function* joinFullRows(rows: Iterable<NumberedLine>, width: number): Generator<NumberedLine> {
  let line: NumberedLine | undefined;
  let last = '';
  for (const row of rows) {
    const mayContinue =
      line !== undefined &&
      row.number - line.number < ROWS_MAX &&
      (isFull(last, row.text, width) || findUnclosedJson(line.text) >= 0);
    if (line !== undefined && mayContinue && continuesLine(line.text, row.text)) {
      // Copying drops the space at the end of a row.
      const gap = Buffer.byteLength(last) < width && !/\t| $/.test(last) ? ' ' : '';
      line = { number: line.number, text: line.text + gap + row.text };
    } else {
      if (line !== undefined) yield trim(line);
      line = row;
    }
    last = row.text;
  }
  if (line !== undefined) yield trim(line);
}

/** Like `joinFullRows`, but joins rows of any length, and only if together they are a valid JSON record. */
export function* joinJsonRows(rows: Iterable<NumberedLine>): Generator<NumberedLine> {
  const held: NumberedLine[] = [];
  for (const row of rows) {
    if (held.length > 0 && (held.length >= ROWS_MAX || LOGGER_JSON.test(row.text)))
      yield* held.splice(0).map(trim);
    const line = trim(row);
    const first = held[0];
    const mayClose = line.text.endsWith('}');
    if (first === undefined && (mayClose || findUnclosedJson(line.text) < 0)) {
      yield line;
      continue;
    }
    held.push(row);
    if (first === undefined || !mayClose) continue;
    const text = held
      .map((part) => part.text)
      .join('')
      .trim();
    if (parseJsonObject(text.slice(text.search(LOGGER_JSON))) === undefined) continue;
    held.length = 0;
    yield { number: first.number, text };
  }
  yield* held.map(trim);
}

function trim(line: NumberedLine): NumberedLine {
  const text = line.text.trim();
  return text.length === line.text.length ? line : { number: line.number, text };
}
