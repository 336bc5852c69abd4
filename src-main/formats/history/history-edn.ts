/** Reads histories in EDN. */
import { removeTag } from './edn.ts';
import { EdnError, EdnReader, UnfinishedEdnError } from './edn-reader.ts';
import type { HistoryOp } from './history-line.ts';
import { OperationMapParser } from './history-map.ts';
import type { HistorySyntax } from './history-map.ts';
import { createLineError } from '../files/json-line.ts';
import type { NumberedLine } from '../files/lines.ts';

const REMEDY =
  'Each line of a history must be a map such as {:process 0, :type :invoke, :f :read, :value nil}.';
const EDN: HistorySyntax = { word: (name) => `:${name}`, remedy: REMEDY };
/**
 * The maximum number of characters that an operation may have after its first line. A map that is still unclosed
 * after that is reported as an error.
 */
const CONTINUATION_LENGTH_MAX = 16 * 1024 * 1024;

/**
 * Yields the operations of an EDN file, each with the line on which it starts. The operations may be in a vector or
 * a list, and each may span several lines.
 *
 * @param lines All lines with their spaces, because a string may span several.
 * @throws ExchangeError that gives the line and column of any invalid input.
 */
export function* readEdnOps(
  file: string,
  lines: Iterable<NumberedLine>,
): Generator<{ readonly op: HistoryOp; readonly line: NumberedLine }> {
  const unread = lines[Symbol.iterator]();
  let current: NumberedLine = { number: 1, text: '' };
  /** The first line of the operation that is being read. */
  let first: NumberedLine | undefined;
  let length = 0;
  const reader = new EdnReader('', () => {
    const next = length > CONTINUATION_LENGTH_MAX ? undefined : unread.next();
    if (next === undefined || next.done) return undefined;
    current = next.value;
    if (first !== undefined) length += current.text.length + 1;
    return `${current.text}\n`;
  });
  const parser = new OperationMapParser(file, EDN);
  try {
    for (let character; (character = reader.peek()) !== undefined;) {
      // The enclosing vector need not be closed, because a test may have been aborted.
      if ('[]()'.includes(character)) {
        reader.at++;
        continue;
      }
      const line = (first = current);
      const map = removeTag(reader.readValue());
      first = undefined;
      length = 0;
      if (!(map instanceof Map))
        throw createLineError(file, line.number, 'found a value that is not a map', REMEDY);
      yield { op: parser.parse(line, map), line };
    }
  } catch (error) {
    if (!(error instanceof EdnError)) throw error;
    const { number } = first ?? current;
    const column = `${current.number === number ? '' : `line ${current.number}, `}column ${error.at + 1}`;
    const place = error instanceof UnfinishedEdnError ? '' : ` at ${column}`;
    const limit = length > CONTINUATION_LENGTH_MAX ? ` after ${CONTINUATION_LENGTH_MAX / 2 ** 20} MiB` : '';
    throw createLineError(file, number, `invalid EDN${place}: ${error.message}${limit}`, REMEDY, {
      cause: error,
    });
  } finally {
    unread.return?.();
  }
}
