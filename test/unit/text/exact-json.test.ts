import { expect, it } from 'vitest';
import { parseExactJson, parseVerbatimJson, toComparableJson } from '../../../src-main/text/exact-json.ts';
import fc from '../../support/fast-check.ts';

const RUNS = { numRuns: 1_000 };
const units = fc.oneof(
  fc.bigInt(-1_000n, 1_000n),
  fc.bigInt(2n ** 53n - 4n, 2n ** 53n + 4n),
  fc.bigInt(-(2n ** 200n), 2n ** 200n),
);
const power = fc.oneof(
  fc.constant(0),
  fc.integer({ min: -40, max: 40 }),
  fc.integer({ min: -400, max: 400 }),
);
const style = fc.record({ zeros: fc.nat(40), decimals: fc.nat(40), e: fc.constantFrom('e', 'E') });

/** Spells `count` × 10^`exponent` as a JSON number. */
function spell(count: bigint, exponent: number, { zeros, decimals, e }): string {
  const digits = String((count < 0n ? -count : count) * 10n ** BigInt(zeros)).padStart(decimals + 1, '0');
  const point = digits.length - decimals;
  const fraction = decimals === 0 ? '' : `.${digits.slice(point)}`;
  const rest = exponent - zeros + decimals;
  return `${count < 0n ? '-' : ''}${digits.slice(0, point)}${fraction}${rest === 0 ? '' : e + rest}`;
}

const reprint = (text: string) => JSON.stringify(parseExactJson(text));
const toComparable = (text: string) => toComparableJson(parseVerbatimJson(text));

it('takes two numbers for equal exactly if their values are equal', async () => {
  const step = fc.constantFrom(0n, 1n, -1n);
  await fc.assert(
    fc.property(units, step, power, style, style, (count, difference, exponent, one, other) => {
      const [a, b] = [spell(count, exponent, one), spell(count + difference, exponent, other)];
      expect(reprint(`[${a}]`) === reprint(`[ ${b}]`)).toBe(difference === 0n);
      expect(toComparable(`{"x":${a},"y":1}`) === toComparable(`{"y":1.0,"x":${b}}`)).toBe(difference === 0n);
      expect(Number(reprint(a))).toBe(Number(a));
    }),
    RUNS,
  );
});

it('prints an integer with its digits, and any number verbatim on request', async () => {
  await fc.assert(
    fc.property(units, power, style, (count, exponent, how) => {
      expect(reprint(`{"n":${count}}`)).toBe(`{"n":${count}}`);
      const text = `{"a":[${spell(count, exponent, how)},"1.0",":00.10"],"b":${count}}`;
      expect(JSON.stringify(parseVerbatimJson(text))).toBe(text);
    }),
    RUNS,
  );
});

it('returns ordinary numbers as numbers, however they are spelled', () => {
  expect(parseExactJson('[7.0, 7e0, 1.0E9, -0, 0.25, 9007199254740991]')).toEqual([
    7,
    7,
    1e9,
    0,
    0.25,
    2 ** 53 - 1,
  ]);
});

it.each([
  ['1e400', '2e400'],
  ['1e-400', '0'],
  ['1e9007199254740992', '1e9007199254740993'],
  ['9007199254740993', '"9007199254740993"'],
  ['9007199254740993', '{"rawJSON":"9007199254740993"}'],
])('distinguishes %s from %s', (a, b) => {
  expect(reprint(a)).not.toBe(reprint(b));
  expect(toComparable(a)).not.toBe(toComparable(b));
});
