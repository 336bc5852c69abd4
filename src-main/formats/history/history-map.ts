/** Parses an operation that is written as an EDN or JSON map. */
import { EdnKeyword, EdnNumeral, EdnSymbol } from './edn.ts';
import type { Edn, EdnMap } from './edn.ts';
import { requireReturnValue, isTransaction, OP_TYPES, ednToPlainText } from './history-line.ts';
import type { HistoryOp } from './history-line.ts';
import { KeyNames } from './key-names.ts';
import { createLineError } from '../files/json-line.ts';
import type { NumberedLine } from '../files/lines.ts';

/** The syntax of a history format, for error messages. */
export interface HistorySyntax {
  /** Formats a field name or keyword, such as `:process`. */
  readonly word: (name: string) => string;
  readonly remedy: string;
}

/**
 * The largest time that is treated as relative to the start of the test (about 52 days). No test lasts that
 * long, so a larger time must be a Unix time.
 */
const TEST_NS_MAX = 2n ** 52n;

/**
 * Converts history times to nanoseconds since the start. Most are already relative. Unix times in nanoseconds
 * are made relative to the first line.
 */
class HistoryClock {
  #startNs: bigint | undefined;

  /** Returns the nanoseconds since the start, or undefined if the value is not a valid time. */
  sinceStart(time: Edn): number | undefined {
    const isWhole = time instanceof EdnNumeral ? /^\d+$/.test(time.text) : Number.isSafeInteger(time);
    if (!isWhole) return undefined;
    const ns = BigInt(time instanceof EdnNumeral ? time.text : (time as number));
    if (ns < 0n) return undefined;
    this.#startNs ??= ns < TEST_NS_MAX ? 0n : ns;
    const since = Number(ns - this.#startNs);
    return Number.isSafeInteger(since) ? since : undefined;
  }

  /** The Unix time of the start in seconds, or undefined if the history has no wall-clock times. */
  get startSeconds(): number | undefined {
    const seconds = Number(this.#startNs ?? 0n) / 1e9;
    return seconds > 1e9 && seconds < 1e11 ? seconds : undefined;
  }
}

/** Parses the operations of one file. */
export class OperationMapParser {
  readonly #file: string;
  readonly #syntax: HistorySyntax;
  readonly #clock = new HistoryClock();
  readonly #keys = new KeyNames();

  constructor(file: string, syntax: HistorySyntax) {
    this.#file = file;
    this.#syntax = syntax;
  }

  /**
   * Parses and validates the next operation.
   *
   * @throws ExchangeError with the line and the problem with the map.
   */
  parse(line: NumberedLine, map: EdnMap): HistoryOp {
    const { word, remedy } = this.#syntax;
    const wrong = (what: string): Error => createLineError(this.#file, line.number, what, remedy);
    const value = map.get(':value') ?? null;
    const process = map.get(':process');
    const type = nameOf(map.get(':type'));
    // Elle's histories omit `f`, because all their operations are transactions.
    const f = nameOf(map.get(':f')) ?? (isTransaction(value) ? 'txn' : undefined);
    const written = map.get(':time') ?? undefined;
    // Jepsen's history library writes -1 for an unknown time.
    const time = written === -1 ? undefined : written;
    const timeNs = time === undefined ? undefined : this.#clock.sinceStart(time);
    const error = map.get(':error') ?? map.get(':exception') ?? undefined;
    if (process === undefined || process === null) throw wrong(`${word('process')} is missing`);
    if (!OP_TYPES.has(type))
      throw wrong(
        `${word('type')} must be ${word('invoke')}, ${word('ok')}, ${word('fail')} or ${word('info')}`,
      );
    if (f === undefined) throw wrong(`${word('f')} is missing`);
    if (time !== undefined && timeNs === undefined)
      throw wrong(`${word('time')} must be an integer number of nanoseconds`);
    const op = {
      process: ednToPlainText(process),
      type: type as HistoryOp['type'],
      f,
      key: map.has(':key') ? this.#keys.nameOf(map.get(':key') ?? null) : undefined,
      value,
      timeNs,
      seconds: this.#clock.startSeconds,
      error: error === undefined ? undefined : ednToPlainText(error),
      map,
    };
    requireReturnValue(this.#file, line, op, map.has(':value'));
    return op;
  }
}

function nameOf(value: Edn | undefined): string | undefined {
  if (value instanceof EdnKeyword || value instanceof EdnSymbol) return value.name;
  return typeof value === 'string' ? value : undefined;
}
