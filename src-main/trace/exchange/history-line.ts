/** One operation of a history, whichever tool wrote it and however. */
import { isReleasedCasMismatch } from '../model/released-reasons.ts';
import { canonicalEdn, Keyword } from './edn.ts';
import type { Edn, EdnMap } from './edn.ts';
import { refused } from './json-line.ts';
import type { Line } from './lines.ts';

export interface HistoryOp {
  /** A number of a process, or a name: the nemesis. */
  readonly process: string;
  readonly type: 'invoke' | 'ok' | 'fail' | 'info';
  readonly f: string;
  /** Names the object, where the line says so. */
  readonly key: string | undefined;
  readonly value: Edn;
  /** Nanoseconds since the start; undefined: the line carries no time. */
  readonly timeNs: number | undefined;
  /** Seconds since 1970, where the history says when: of this line, or with `timeNs` of the start. */
  readonly seconds: number | undefined;
  readonly error: string | undefined;
  /** All that its map holds, in EDN or JSON; a line of a log has none. */
  readonly map: EdnMap | undefined;
  /** It asked for an old state, and promises nothing of the one that there is. */
  readonly isStale?: true;
}

export const OP_TYPES: ReadonlySet<unknown> = new Set(['invoke', 'ok', 'fail', 'info']);
/** Calls that are there for what they give. */
const GIVING: ReadonlySet<string> = new Set(['read', 'get', 'r', 'dequeue', 'recv']);
/**
 * What errors say of a compare-and-set that found another value: ours below, etcd's, Maelstrom's. Other words of the kind are said of anything, as gRPC's
 * FAILED_PRECONDITION is of a node that does not lead.
 */
const MISMATCH = /\b(?:compared unequal|compare[ -]failed|precondition-failed)\b/i;
/** The error of such a compare-and-set in exported histories and in traces made of them. It is part of those formats: do not reword it. */
export const COMPARED_UNEQUAL = 'compared unequal';

/**
 * Jepsen's log says only `:fail :cas [1 2]` of one that compared unequal. One that failed for another reason names it, and never took effect,
 * whatever stood there.
 */
export function comparedUnequal({ type, f, value, error }: HistoryOp): boolean {
  const said = value instanceof Keyword ? value.name : error;
  if (type !== 'fail' || f !== 'cas') return false;
  return said === undefined || MISMATCH.test(said) || isReleasedCasMismatch(said);
}

/** Whether the value of a call is a pair with the key, as in Jepsen's `independent` tests: `[0 nil]`, and of a cas `[0 [1 2]]`. */
export function namesKey({ f, value }: Pick<HistoryOp, 'f' | 'value'>): boolean {
  return isPair(value) && !isTransaction(value) && (f !== 'cas' || isPair(value[1]));
}

/** A list of steps, each a list that begins with what it does: `[[:r 9 nil] [:append 8 1]]`. */
export function isTransaction(value: Edn): value is Edn[][] {
  return (
    Array.isArray(value) &&
    value.length > 0 &&
    value.every((step) => Array.isArray(step) && step[0] instanceof Keyword)
  );
}

/** Takes the key out of the value. Only where every call of a history names one: a register may hold pairs as well. */
export function withKey<Op extends Pick<HistoryOp, 'key' | 'value'>>(op: Op): Op {
  const { key, value } = op;
  if (key !== undefined || !isPair(value) || isTransaction(value)) return op;
  return { ...op, key: plain(value[0]), value: value[1] };
}

export function isPair(value: Edn | undefined): value is [Edn, Edn] {
  return Array.isArray(value) && value.length === 2;
}

/** Nothing is not the same as nil. */
export function demandResult(file: string, { number }: Line, { type, f }: HistoryOp, isGiven: boolean): void {
  if (type === 'ok' && GIVING.has(f) && !isGiven)
    throw refused(file, number, `ends a ${f} and does not say what it gave`, 'Write the value, or nil.');
}

/** As text: strings without quotes, keywords without their colon. */
export function plain(value: Edn): string {
  if (value instanceof Keyword) return value.name;
  return typeof value === 'string' ? value : canonicalEdn(value);
}
