/** Parses the numbers of EDN, and the other forms that Clojure prints, so that equal numbers give the same value. */
import { EdnNumeral } from './edn.ts';

const INTEGER = /^[+-]?(?:0|[1-9]\d*)N?$/;
/** Clojure prints the address in `#object[…]` in hexadecimal. */
const HEXADECIMAL = /^(?<sign>[+-]?)(?<digits>0x[\da-f]{1,1000})N?$/i;
const DECIMAL = /^(?<sign>[+-]?)(?<whole>\d+)(?:\.(?<fraction>\d*))?(?:[eE](?<exponent>[+-]?\d{1,10}))?M?$/;
/** The number of digits is limited, because reducing a ratio takes quadratic time. */
const RATIO = /^(?<numerator>[+-]?\d{1,1000})\/(?<denominator>[1-9]\d{0,999})$/;
/** The most zeros that an exact decimal is written with before it gets an exponent. */
const ZEROS_MAX = 20;

/** Returns undefined if the text is not a number. An integer with a leading zero is none: Clojure reads it as octal. */
export function parseEdnNumber(text: string): number | EdnNumeral | undefined {
  if (INTEGER.test(text)) return toInteger(text);
  const decimal = /[.eEM]/.test(text) ? DECIMAL.exec(text)?.groups : undefined;
  if (decimal !== undefined) return text.endsWith('M') ? toExactDecimal(decimal) : toDouble(Number(text));
  const { numerator, denominator } = RATIO.exec(text)?.groups ?? {};
  if (numerator && denominator) return toRatio(BigInt(numerator), BigInt(denominator));
  const { sign, digits } = HEXADECIMAL.exec(text)?.groups ?? {};
  return digits === undefined ? undefined : toInteger(`${sign}${BigInt(digits)}`);
}

function toInteger(text: string): number | EdnNumeral {
  // Adding zero turns -0 into 0.
  const value = Number(text.endsWith('N') ? text.slice(0, -1) : text) + 0;
  return Number.isSafeInteger(value) ? value : new EdnNumeral(text.replaceAll(/^\+|N$/g, ''));
}

function toDouble(value: number): number | EdnNumeral {
  if (!Number.isFinite(value)) return new EdnNumeral(value > 0 ? '##Inf' : '##-Inf');
  if (!Number.isInteger(value)) return value;
  const text = String(value);
  return new EdnNumeral(text.includes('e') ? text : `${text}.0`);
}

/** As in Clojure, trailing zeros do not matter: `1.50M` equals `1.5M`. */
function toExactDecimal({
  sign,
  whole = '',
  fraction = '',
  exponent = '0',
}: Partial<Record<string, string>>): EdnNumeral {
  const padded = (whole + fraction).replace(/^0+/, '');
  let length = padded.length;
  while (padded[length - 1] === '0') length--;
  if (length === 0) return new EdnNumeral('0M');
  const power = Number(exponent) - fraction.length + padded.length - length;
  return new EdnNumeral(`${sign === '-' ? '-' : ''}${placePoint(padded.slice(0, length), power)}M`);
}

/** Writes `digits` × 10^`power`. */
function placePoint(digits: string, power: number): string {
  if (power > ZEROS_MAX || -power - digits.length > ZEROS_MAX) return `${digits}E${power}`;
  if (power >= 0) return digits + '0'.repeat(power);
  const padded = digits.padStart(1 - power, '0');
  return `${padded.slice(0, power)}.${padded.slice(power)}`;
}

function toRatio(numerator: bigint, denominator: bigint): number | EdnNumeral {
  let [divisor, rest] = [denominator, numerator < 0n ? -numerator : numerator];
  while (rest !== 0n) [divisor, rest] = [rest, divisor % rest];
  const top = String(numerator / divisor);
  return divisor === denominator ? toInteger(top) : new EdnNumeral(`${top}/${denominator / divisor}`);
}
