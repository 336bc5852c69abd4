/** One operation of a history, independent of the tool and format that recorded it. */
import { toCanonicalEdn, EdnKeyword } from './edn.ts';
import type { Edn, EdnMap } from './edn.ts';
import { createLineError } from '../files/json-line.ts';
import type { NumberedLine } from '../files/lines.ts';

export interface HistoryOp {
  /** A process number, or a name such as `nemesis`. */
  readonly process: string;
  readonly type: 'invoke' | 'ok' | 'fail' | 'info';
  readonly f: string;
  /** The key that the operation accesses, if the line has one. */
  readonly key: string | undefined;
  readonly value: Edn;
  /** Nanoseconds since the start of the test, or undefined if the line has no time. */
  readonly timeNs: number | undefined;
  /**
   * A Unix time in seconds, if known. If `timeNs` is set, this is the time at which the test started.
   * Otherwise, it is the time of the operation's line.
   */
  readonly seconds: number | undefined;
  readonly error: string | undefined;
  /** The operation's full EDN or JSON map. Undefined for a log line. */
  readonly map: EdnMap | undefined;
  /** Set for a read of an old state, which need not be linearizable. */
  readonly isStale?: true;
}

export const OP_TYPES: ReadonlySet<unknown> = new Set(['invoke', 'ok', 'fail', 'info']);
/** The calls that must return a value. */
const VALUE_RETURNING_CALLS: ReadonlySet<string> = new Set(['read', 'get', 'r', 'dequeue', 'recv']);
/**
 * Matches the error messages that Quorum Lab, etcd and Maelstrom give for a compare-and-set mismatch. It
 * deliberately omits gRPC's FAILED_PRECONDITION, because a node that is not the leader also returns that
 * error.
 */
const MISMATCH = /\b(?:compared unequal|compare[ -]failed|precondition-failed)\b/i;
/** Matches `k holds "1", not "2"`, the same error as the lab's own nodes word it. */
const HOLDS_OTHER_VALUE = /^(?=.* holds ).*(?:nothing|"), not (?:nothing|")/s;

/**
 * True if the error of a failed compare-and-set says that the current value did not match. Any other failure,
 * including one without an error, means only that the call had no effect.
 */
export function isCasMismatch({ type, f, value, error }: HistoryOp): boolean {
  if (type !== 'fail' || f !== 'cas') return false;
  // Early versions of Jepsen give the error in place of the value.
  const reason = error ?? (value instanceof EdnKeyword ? value.name : '');
  return MISMATCH.test(reason) || HOLDS_OTHER_VALUE.test(reason);
}

/**
 * True if a call's value is a pair that starts with a key, as in Jepsen's `independent` tests: `[0 nil]`, or
 * `[0 [1 2]]` for a cas.
 */
export function hasKeyInValue({ f, value }: Pick<HistoryOp, 'f' | 'value'>): boolean {
  return isPair(value) && !isTransaction(value) && (f !== 'cas' || isPair(value[1]));
}

/** True for a list of steps that each start with a keyword: `[[:r 9 nil] [:append 8 1]]`. */
export function isTransaction(value: Edn): value is Edn[][] {
  return (
    Array.isArray(value) &&
    value.length > 0 &&
    value.every((step) => Array.isArray(step) && step[0] instanceof EdnKeyword)
  );
}

/**
 * Splits a `[key value]` pair into the operation's `key` and `value`. Use this only if every call in the
 * history has a key, because otherwise the pair may be an ordinary register value.
 */
export function extractKey<Op extends Pick<HistoryOp, 'key' | 'value'>>(
  op: Op,
  nameKey: (key: Edn) => string = ednToPlainText,
): Op {
  const { key, value } = op;
  if (key !== undefined || !isPair(value) || isTransaction(value)) return op;
  return { ...op, key: nameKey(value[0]), value: value[1] };
}

export function isPair(value: Edn | undefined): value is [Edn, Edn] {
  return Array.isArray(value) && value.length === 2;
}

/**
 * Throws if a successful read has no value. A missing value is an error in the file, whereas `nil` is a valid
 * result.
 */
export function requireReturnValue(
  file: string,
  { number }: NumberedLine,
  { type, f }: HistoryOp,
  isGiven: boolean,
): void {
  if (type === 'ok' && VALUE_RETURNING_CALLS.has(f) && !isGiven)
    throw createLineError(
      file,
      number,
      `the ${f} completed without a value`,
      'Add the returned value, or nil.',
    );
}

/** Formats a value as plain text: strings without quotes, and keywords without the colon. */
export function ednToPlainText(value: Edn): string {
  if (value instanceof EdnKeyword) return value.name;
  return typeof value === 'string' ? value : toCanonicalEdn(value);
}
