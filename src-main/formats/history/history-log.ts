/** Reads the operations in a Jepsen log, as text or as JSON lines, and in Jepsen's `history.txt`. */
import { EdnKeyword, EdnSymbol } from './edn.ts';
import type { Edn } from './edn.ts';
import { EdnError, readEdn } from './edn-reader.ts';
import { requireReturnValue, OP_TYPES, ednToPlainText } from './history-line.ts';
import type { HistoryOp } from './history-line.ts';
import { createLineError } from '../files/json-line.ts';
import type { NumberedLine } from '../files/lines.ts';
import { parseLogTimestamp } from '../files/logged-time.ts';

const REMEDY = 'Remove the line, or use Jepsen’s format: 3 :invoke :cas [1 2].';
/**
 * Matches an operation in a Jepsen log, such as `INFO  jepsen.util - 3 :invoke :cas [1 2]` or `… jepsen
 * worker 3 - jepsen.print 3 :invoke :cas [1 2]`, with a date earlier in the line. In `history.txt`, the line
 * starts directly with the process number. Some Jepsen versions put the nanoseconds since the start of the
 * test in brackets before the process number.
 */
const LOG_LINE =
  /(?:^|\bjepsen\.(?:util|print)(?:\s*[-:]|\s)\s*)(?:\[\s*(?<timeNs>\d{1,15})\s*\]\s*)?(?<process>-?\d+|:?[a-z][\w-]*)\s+(?<rest>(?::|(?:invoke|ok|fail|info)\b).*)$/s;
const LOG_TYPE = /^:(?:invoke|ok|fail|info)\s/;
const DATE = /(?:^|\[)(\d{4}-\d{2}-\d{2})[ T](\d{2}:\d{2}:\d{2})[.,](\d{3})/;
/** Matches a JSON log line that may contain an operation. */
const LOGGED_JSON = /^\{\s*".*:(?:invoke|ok|fail|info)\b/s;

/** A log message and its Unix time in seconds. */
interface Logged {
  readonly text: string;
  readonly seconds: number | undefined;
}

export function isJepsenLogLine(text: string): boolean {
  return LOG_TYPE.test(LOG_LINE.exec(loggedIn(text).text)?.groups?.['rest'] ?? '');
}

/** Returns the Unix time of any line of a Jepsen log. A time without a zone is read as UTC. */
export function readLoggedSeconds(text: string): number | undefined {
  return loggedIn(text, /^\{\s*"/).seconds;
}

/**
 * Yields the operations in a Jepsen log or `history.txt`.
 *
 * @throws ExchangeError that gives the line and column of any invalid input.
 */
export function* readJepsenLogOps(
  file: string,
  lines: Iterable<NumberedLine>,
): Generator<{ readonly op: HistoryOp; readonly line: NumberedLine }> {
  for (const line of lines) {
    const op = readLogLine(file, line);
    if (op !== undefined) yield { op, line };
  }
}

/** Parses a line, or returns undefined if it is not an operation. */
function readLogLine(file: string, line: NumberedLine): HistoryOp | undefined {
  const { text, seconds } = loggedIn(line.text);
  const found = LOG_LINE.exec(text);
  const { timeNs: since, process = '', rest = '' } = found?.groups ?? {};
  // A line that starts with a process number is always an operation. A line that starts with a word may be an
  // ordinary log message, so it must also have an operation type.
  if (found === null || !(LOG_TYPE.test(rest) || /^-?\d/.test(process))) return undefined;
  const words: Edn[] = [];
  let at = 0;
  try {
    while (words.length < 3 && rest.slice(at).trim() !== '') {
      const { value, end } = readEdn(rest, at);
      words.push(value);
      at = end;
    }
  } catch (error) {
    if (!(error instanceof EdnError)) throw error;
    const what = `invalid EDN at column ${text.length - rest.length + error.at + 1}: ${error.message}`;
    throw createLineError(file, line.number, what, REMEDY, { cause: error });
  }
  const [type, f, value] = words;
  if (
    !(type instanceof EdnKeyword && OP_TYPES.has(type.name)) ||
    !(f instanceof EdnKeyword || f instanceof EdnSymbol || typeof f === 'string')
  )
    throw createLineError(
      file,
      line.number,
      'the line starts like an operation but is not a valid one',
      REMEDY,
    );
  const timeNs = since === undefined ? undefined : Number(since);
  const op = {
    process: process.replace(/^:/, ''),
    type: type.name as HistoryOp['type'],
    f: ednToPlainText(f),
    key: undefined,
    value: value ?? null,
    timeNs,
    // If the line has a relative time, `seconds` must be the time of the test's start.
    seconds: seconds === undefined ? undefined : seconds - (timeNs ?? 0) / 1e9,
    error: errorOf(rest.slice(at).trim()),
    map: undefined,
  };
  requireReturnValue(file, line, op, value !== undefined);
  return op;
}

/** Parses an error, which is either an EDN value or the text of an exception. */
function errorOf(text: string): string | undefined {
  if (text === '') return undefined;
  try {
    const { value, end } = readEdn(text);
    return end === text.length ? ednToPlainText(value) : text;
  } catch {
    return text;
  }
}

/** @param json Matches the lines to parse as JSON. */
function loggedIn(line: string, json = LOGGED_JSON): Logged {
  if (!json.test(line)) return { text: line, seconds: secondsOf(line) };
  try {
    const { message, '@timestamp': when } = JSON.parse(line) as Readonly<Record<string, unknown>>;
    const ns = parseLogTimestamp(when);
    if (typeof message === 'string')
      return { text: message.trim(), seconds: ns === undefined ? undefined : Number(ns) / 1e9 };
  } catch {
    // The line is not JSON, so treat it as plain text.
  }
  return { text: line, seconds: undefined };
}

function secondsOf(text: string): number | undefined {
  const [, day, time, ms] = DATE.exec(text) ?? [];
  if (day === undefined) return undefined;
  const at = Date.parse(`${day}T${time ?? ''}.${ms ?? ''}Z`);
  return Number.isNaN(at) ? undefined : at / 1_000;
}
