/** Parses JSON without rounding its numbers. `JSON.stringify` writes the results back with the same values. */
import { isRecord, sortFields } from './records.ts';

/** A number that is kept as text. It is an object, so `isRecord` is true for it. */
export interface RawNumber {
  readonly rawJSON: string;
}

// The compiler that checks the window has no types for source text access.
declare const JSON: {
  parse(
    text: string,
    revive?: (name: string, value: unknown, context: { source: string }) => unknown,
  ): unknown;
  stringify(value: unknown, replace: (name: string, value: unknown) => unknown): string;
  rawJSON(text: string): RawNumber;
  isRawJSON(value: unknown): value is RawNumber;
};

/** Finds every number except an integer of up to 15 digits. It may also match inside a string. */
const UNUSUAL_NUMBER =
  /(?:^|[:,[])\s*(?=-0|-?(?:\d{16}|\d+[.e]))(-?(?:0|[1-9]\d*)(?:\.\d+)?(?:e[+-]?\d+)?)/gi;
const NUMBER_PARTS = /^(-?)(\d+)(?:\.(\d+))?(?:e([+-]?\d+))?$/i;
/** A number that would need more zeros than this is written with an exponent. */
const PADDING_MAX = 32;

export function isRawNumber(value: unknown): value is RawNumber {
  return typeof value === 'object' && JSON.isRawJSON(value);
}

/**
 * Parses JSON so that equal numbers get equal results, however they are spelled: `7.0` is 7. A number that
 * JavaScript would print with other digits is a {@link RawNumber}.
 *
 * @throws SyntaxError, or RangeError if the text is nested thousands of levels deep.
 */
export function parseExactJson(text: string): unknown {
  return parseNumbersWith(text, readNumber);
}

/** Like {@link parseExactJson}, but a number keeps its spelling, so `7.0` is a {@link RawNumber} too. */
export function parseVerbatimJson(text: string): unknown {
  return parseNumbersWith(text, (source) => JSON.rawJSON(source));
}

/** Serializes a parsed value so that the order of fields and the spelling of numbers make no difference. */
export function toComparableJson(value: unknown): string {
  return JSON.stringify(value, (_name, part) => {
    if (isRawNumber(part)) return readNumber(part.rawJSON);
    return isRecord(part) ? sortFields(part) : part;
  });
}

function parseNumbersWith(text: string, read: (source: string) => unknown): unknown {
  // A reviver makes parsing six times slower, so it is used only if it would change a number.
  for (const [, found = ''] of text.matchAll(UNUSUAL_NUMBER))
    if (!Object.is(read(found), Number(found)))
      return JSON.parse(text, (_name, value, { source }) =>
        typeof value === 'number' ? read(source) : value,
      );
  return JSON.parse(text);
}

function readNumber(source: string): number | RawNumber {
  const text = normalizeNumber(source);
  const number = Number(text);
  return String(number) === text ? number : JSON.rawJSON(text);
}

/** Returns the one spelling that all spellings of a number share. */
function normalizeNumber(source: string): string {
  const [, sign = '', whole = '', fraction = '', exponent = '0'] = NUMBER_PARTS.exec(source) ?? [];
  const all = whole + fraction;
  const first = all.search(/[1-9]/);
  if (first === -1) return '0';
  const digits = all.slice(first, all.search(/[1-9]0*$/) + 1);
  // The number of digits before the decimal point.
  const point = whole.length - first + Number(exponent);
  if (!Number.isSafeInteger(Number(exponent)) || !Number.isSafeInteger(point - digits.length)) return source;
  if (point < -PADDING_MAX || point > digits.length + PADDING_MAX)
    return `${sign}${digits}e${point - digits.length}`;
  if (point >= digits.length) return sign + digits.padEnd(point, '0');
  if (point > 0) return `${sign}${digits.slice(0, point)}.${digits.slice(point)}`;
  return `${sign}0.${'0'.repeat(-point)}${digits}`;
}
