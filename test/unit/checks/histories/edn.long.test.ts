import fc from '../../../support/fast-check.ts';
import { describe, expect, it } from 'vitest';
import { parseValue, toModelValue } from '../../../../src-main/checks/histories/values.ts';
import { toCanonicalEdn, writeEdn } from '../../../../src-main/formats/history/edn.ts';
import { EdnError, readEdn } from '../../../../src-main/formats/history/edn-reader.ts';
import { readEdnOps } from '../../../../src-main/formats/history/history-edn.ts';
import { spelledValue } from './spelled-values.ts';

function read(text: string) {
  const { value, end } = readEdn(text);
  expect(end).toBe(text.length);
  return value;
}
const canonical = (text: string): string => toCanonicalEdn(read(text));

describe('generated EDN values', () => {
  it('survive printing and reading', async () => {
    await fc.assert(
      fc.property(spelledValue, ({ spellings: [text] }) => {
        const value = read(text);
        expect(read(writeEdn(value))).toStrictEqual(value);
        expect(canonical(toCanonicalEdn(value))).toBe(toCanonicalEdn(value));
        expect(writeEdn(value)).not.toMatch(/[\n\r]/);
      }),
      { numRuns: 2_000 },
    );
  });

  it('are equal however they are spelled, and distinct values stay distinct', async () => {
    const identities = new Map<unknown, string>();
    await fc.assert(
      fc.property(spelledValue, ({ identity, spellings }) => {
        const [one, other] = spellings.map((text) => toModelValue(read(text)));
        expect(other, spellings.join(' and ')).toBe(one);
        expect(identities.getOrInsert(one, identity), spellings[0]).toBe(identity);
      }),
      { numRuns: 5_000 },
    );
    expect(identities.size).toBe(new Set(identities.values()).size);
    expect(identities.size).toBeGreaterThan(1_000);
  });

  it('give a value or a syntax error if they are cut off', async () => {
    await fc.assert(
      fc.property(spelledValue, fc.nat(), ({ spellings: [text] }, length) => {
        let outcome: unknown;
        try {
          outcome = readEdn(`[${text}`.slice(0, 1 + (length % (text.length + 1))));
        } catch (error) {
          outcome = error;
        }
        expect(outcome).toBeInstanceOf(EdnError);
      }),
      { numRuns: 1_000 },
    );
  });
});

it.each([
  ['[##Inf ##-Inf ##NaN 1e999]', '[##Inf ##-Inf ##NaN ##Inf]'],
  ['[1 #_ #_ 2 3 4 #_[5]]', '[1 4]'],
  ['{#_:a :b #_1 2 #_3}', '{:b 2}'],
  [
    String.raw`[\a\b \( \, \\ \" \u0041 \o101 \newline \é]`,
    String.raw`[\a \b \( \, \\ \" \A \A \u000a \u00e9]`,
  ],
  ['#:db{:id 1, :_/x 2, :a/b 3, s 4, "t" 5}', '{"t" 5, :a/b 3, :db/id 1, :x 2, db/s 4}'],
  ['{nil 1, :nil 2, 3 4, :3 5}', '{3 4, :3 5, :nil 2, nil 1}'],
  [
    '[4/2 -2/4 0/7 +7N -0 0xff 1.50M 15E-1M 1E+3M 1.0E21 -0.0]',
    '[2 -1/2 0 7 0 255 1.5M 1.5M 1000M 1e+21 0.0]',
  ],
  ['#object[java.net.Socket 0x1f "closed"]', '#object [java.net.Socket 31 "closed"]'],
  ['#inst "2027-03-01T01:00:00.1234500+01:00"', '#inst "2027-03-01T00:00:00.12345Z"'],
  [String.raw`[#"\d\"" #'a/b #<Atom@1f: 2> a.b$c <init> 10.0.0.1 / -]`, undefined],
])('reads %s', (text, expected = text) => expect(canonical(text)).toBe(expected));

it.each([
  ['{:a}', 'the map key :a has no value'],
  ['{:a 1, :a 2}', 'the map has the key :a twice'],
  ['[1 2', 'the closing ] is missing'],
  ['"open', 'the closing " is missing'],
  ['[1 #_]', 'unmatched ]'],
  ['010', '010 is not a valid number'],
  ['1/0', '1/0 is not a valid number'],
  ['##Huge 1', '##Huge is not a tag'],
  ['#:a [1]', '#:a must be followed by a map'],
  [String.raw`\nowline`, String.raw`\nowline is not a character`],
  [String.raw`"\x41"`, String.raw`\x is not an escape sequence`],
  ['['.repeat(99), 'nested more than 64 levels deep'],
  ['#_'.repeat(99), 'nested more than 64 levels deep'],
])('rejects %s', (text, message) => expect(() => readEdn(text)).toThrow(message));

it('takes a typed word for a string, and a quoted one for a symbol', () => {
  expect(parseValue('idle')).toBe(toModelValue('idle'));
  expect(parseValue("'idle")).toBe(toModelValue(read('idle')));
});

describe('an operation on several lines', () => {
  const readOps = (lines: readonly string[]) => [
    ...readEdnOps(
      'h.edn',
      lines.map((text, at) => ({ number: at + 1, text })),
    ),
  ];
  const START = '#jepsen.history.Op{:process 0, :type :info, :f :read,';

  it('may have a stack trace of any depth', () => {
    const frames = Array.from({ length: 50_000 }, (_, at) => ` [db.client$get invoke "client.clj" ${at}]`);
    const ops = readOps([`${START} :error #error {`, ':trace [', ...frames, `]}} ${START}}`]);
    expect(ops.map(({ line }) => line.number)).toEqual([1, 50_003]);
  });

  it('is reported at its first line, with the place of the error', () => {
    expect(() => readOps(['', START, '  :value ]}'])).toThrow('line 2: invalid EDN at line 3, column 10');
    expect(() => readOps([START, ...Array(4).fill(`${START}}`)])).toThrow(
      'line 1: invalid EDN: the closing } is missing.',
    );
  });

  it('is refused beyond the limit', () => {
    const lines = [`${START} :value [`, ...Array(20).fill(`"${'x'.repeat(2 ** 20)}"`), ']}'];
    expect(() => readOps(lines)).toThrow('line 1: invalid EDN: the closing ] is missing after 16 MiB');
  });
});
