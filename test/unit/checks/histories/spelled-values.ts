/** Generates EDN texts without the lab's printer, together with the truth about which of them are equal. */
import fc from '../../../support/fast-check.ts';

export interface SpelledValue {
  /** The same for two values exactly if they are equal. */
  readonly identity: string;
  /** Two ways to write the value. */
  readonly spellings: readonly [string, string];
}

const spelled = (kind: string, parts: unknown, one: string, other = one): SpelledValue => ({
  identity: `${kind}(${Array.isArray(parts) ? parts.join() : JSON.stringify(String(parts))})`,
  spellings: [one, other],
});
const escape = (text: string): string =>
  text.replaceAll(/[^]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);

/** Most texts look like another kind of value, so that a confusion is likely to show. */
const text = fc.oneof(
  fc.constantFrom('a', ':a', "'a", '\\a', '"a"', '1', '1.0', 'nil', '[]', '##NaN', '', ' ', 'a\n \n\n b'),
  fc.string({ unit: 'binary', maxLength: 4 }),
);
const name = fc.constantFrom('a', 'b', 'a/b', 'a.b$c', '-', 'NaN', 'nil?', 'u0061');
const integer = fc.oneof(
  fc.bigInt(-3n, 3n),
  fc.bigInt(2n ** 53n - 2n, 2n ** 53n + 2n),
  fc.bigInt(-(10n ** 30n), 10n ** 30n),
);
const double = fc.oneof(fc.integer({ min: -3, max: 3 }), fc.double({ noNaN: true, noDefaultInfinity: true }));

const scalar: fc.Arbitrary<SpelledValue> = fc.oneof(
  fc.constantFrom('nil', 'true', 'false', '##NaN', '##Inf', '##-Inf').map((one) => spelled('word', one, one)),
  text.map((one) => spelled('string', one, `"${one.replaceAll(/["\\]/g, '\\$&')}"`, `"${escape(one)}"`)),
  name.map((one) => spelled('symbol', one, one)),
  fc.oneof(name, fc.constantFrom('nil', '1')).map((one) => spelled('keyword', one, `:${one}`)),
  fc.constantFrom(...'ab1u(;,"\\é').map((one) => spelled('character', one, `\\${one}`, escape(one))),
  integer.map((one) => spelled('integer', one, `${one}`, `${one}N`)),
  integer.map((one) => spelled('half', one, `${2n * one + 1n}/2`, `${6n * one + 3n}/6`)),
  integer.map((one) => spelled('decimal', one, `${one}E-2M`, `${one}.00E-2M`)),
  double.map((one) => spelled('double', one, one.toExponential(), one.toExponential(20).toUpperCase())),
);

const join = (items: readonly SpelledValue[]): [string, string] => [
  items.map(({ spellings }) => spellings[0]).join(' '),
  items.map(({ spellings }) => `${spellings[1]} #_ [0] ; comment\n`).join(','),
];
const identify = (items: readonly SpelledValue[]): string[] => items.map(({ identity }) => identity);

export const { value: spelledValue } = fc.letrec<{ value: SpelledValue }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    { arbitrary: scalar, weight: 4 },
    fc.array(tie('value'), { maxLength: 3 }).map((items) => {
      const [one, other] = join(items);
      return spelled('list', identify(items), `[${one}]`, `(${other})`);
    }),
    fc
      .uniqueArray(tie('value'), { maxLength: 3, selector: ({ identity }) => identity })
      .map((items) =>
        spelled('set', identify(items).sort(), `#{${join(items)[0]}}`, `#{${join(items.toReversed())[1]}}`),
      ),
    fc
      .uniqueArray(fc.tuple(tie('value'), tie('value')), { maxLength: 3, selector: ([key]) => key.identity })
      .map((pairs) =>
        spelled(
          'map',
          pairs.map((pair) => identify(pair).join(':')).sort(),
          `{${join(pairs.flat())[0]}}`,
          `{${join(pairs.toReversed().flat())[1]}}`,
        ),
      ),
    fc
      .tuple(fc.constantFrom('error', 'db/ref'), tie('value'))
      .map(([tag, { identity, spellings }]) =>
        spelled(`#${tag}`, [identity], `#${tag} ${spellings[0]}`, `#${tag}\n${spellings[1]}`),
      ),
  ),
}));
