/** Reads histories in EDN. */
import { EdnError, readEdn } from './edn.ts';
import type { Edn } from './edn.ts';
import type { HistoryOp } from './history-line.ts';
import { HistoryClock, parseOperationMap } from './history-map.ts';
import type { HistorySyntax } from './history-map.ts';
import { createLineError } from '../files/json-line.ts';
import type { NumberedLine } from '../files/lines.ts';
import { ExchangeError } from '../files/exchange-error.ts';

const REMEDY =
  'Each line of a history must be a map such as {:process 0, :type :invoke, :f :read, :value nil}.';
const EDN: HistorySyntax = { word: (name) => `:${name}`, remedy: REMEDY };
/**
 * The maximum number of lines that one EDN map may span. A map that is still unclosed after that is reported
 * as an error.
 */
const MAP_LINES_MAX = 64;

/**
 * Invalid EDN. `isUnfinished` means that the text ends in the middle of a value, which may continue on the
 * next line.
 */
class InvalidEdnError extends ExchangeError {
  readonly isUnfinished: boolean;

  constructor(message: string, isUnfinished: boolean, options: ErrorOptions) {
    super(message, options);
    this.isUnfinished = isUnfinished;
  }
}

/**
 * Yields the operations of an EDN file, each with the line on which it starts. A map may span several lines.
 *
 * @throws ExchangeError that gives the line and column of any invalid input.
 */
export function* readEdnOps(
  file: string,
  lines: Iterable<NumberedLine>,
): Generator<{ readonly op: HistoryOp; readonly line: NumberedLine }> {
  let begun:
    | { readonly line: NumberedLine; readonly error: ExchangeError; readonly lines: number }
    | undefined;
  const clock = new HistoryClock();
  for (const next of lines) {
    const line = begun === undefined ? next : { ...begun.line, text: `${begun.line.text}\n${next.text}` };
    try {
      for (const op of readEdnLine(file, line, clock)) yield { op, line };
      begun = undefined;
    } catch (error) {
      if (!(error instanceof InvalidEdnError)) throw error;
      if (!error.isUnfinished || (begun?.lines ?? 0) >= MAP_LINES_MAX) throw begun?.error ?? error;
      begun = { line, error: begun?.error ?? error, lines: (begun?.lines ?? 0) + 1 };
    }
  }
  if (begun !== undefined) throw begun.error;
}

/**
 * Parses the operations on a line. Returns none for a line that only opens or closes the enclosing vector.
 */
function readEdnLine(file: string, line: NumberedLine, clock: HistoryClock): HistoryOp[] {
  const { text } = line;
  const ops: HistoryOp[] = [];
  let at = 0;
  for (;;) {
    while (at < text.length && /[\s,[\]()]/.test(text.charAt(at))) at++;
    if (at >= text.length || text[at] === ';') return ops;
    let value: Edn;
    try {
      const read = readEdn(text, at);
      value = read.value;
      at = read.end;
    } catch (error) {
      const refusal = toEdnLineError(file, line, error, 0);
      if (!(error instanceof EdnError) || !(refusal instanceof ExchangeError)) throw refusal;
      throw new InvalidEdnError(refusal.message, error.at >= text.length, { cause: error });
    }
    if (!(value instanceof Map))
      throw createLineError(file, line.number, 'found a value that is not a map', REMEDY);
    ops.push(parseOperationMap(file, line, value, clock, EDN));
  }
}

/** Converts an {@link EdnError} to an error with the line and column. Returns other errors unchanged. */
export function toEdnLineError(
  file: string,
  { number }: NumberedLine,
  error: unknown,
  shift: number,
  remedy = REMEDY,
): unknown {
  if (!(error instanceof EdnError)) return error;
  return createLineError(
    file,
    number,
    `invalid EDN at column ${error.at + shift + 1}: ${error.message}`,
    remedy,
    { cause: error },
  );
}
