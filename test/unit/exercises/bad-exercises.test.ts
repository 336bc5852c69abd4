import { describe, expect, it } from 'vitest';
import { schemaInFile, schemaText } from '../../golden/schemas.ts';
import { buildExercise, objectiveYaml } from './exercise-fixtures.ts';

const sound = objectiveYaml('did: kill', 'when: leader elected');

describe('an invalid exercise', () => {
  it.each([
    [
      'an invalid condition',
      objectiveYaml('when: leader erected'),
      /a-test\.yaml:\d+:\d+: unknown word "erected" in a condition\. Did you mean "elected"\?/,
    ],
    [
      'an unknown action',
      objectiveYaml('did: explode'),
      /"explode" is neither an action nor an offer\.\nAvailable names: kill, restart/,
    ],
    [
      'a moment with two kinds',
      objectiveYaml('did: kill, when: leader elected'),
      /a moment must have exactly one of did, when and none/,
    ],
    ['an unknown offer', objectiveYaml('when: red is open'), /"red" is neither an action nor an offer/],
    [
      'an unknown objective in a decoy',
      `${sound}\ndecoys: [{ name: Nothing, unmet: [other], steps: [{ kill: n1 }] }]`,
      /unknown objective "other"\.\nAvailable objectives: only/,
    ],
    [
      'an unknown node in a decoy',
      `${sound}\ndecoys: [{ name: Nobody, unmet: [only], steps: [{ kill: n5 }] }]`,
      /n5/,
    ],
    ['an unknown field', `${sound}\nnonsense: 1`, /unknown field "nonsense"/],
  ])('is rejected for %s', (_, text, message) => {
    expect(() => buildExercise(text)).toThrow(message);
  });
});

describe('the JSON Schema', () => {
  it.each(['exercise', 'pack'] as const)(
    'of %s files matches the parser’s schema (regenerate it with "npm run rewrite -- schemas")',
    async (name) => {
      expect(schemaInFile(name)).toBe(await schemaText(name));
    },
  );
});
