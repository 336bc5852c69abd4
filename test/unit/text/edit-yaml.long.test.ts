import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { editYaml } from '../../../src-main/text/edit-yaml.ts';

const TEXT = `# c1
title: >- # c2
  Two
  lines

tools: [kill,   heal] # c3
steps:
# c4
- id: a # c5
  text: |
    Not a # comment
  moments:
    - { did: kill } # c6
- {
    id: b, # c7
    text: 'x',
  }
none: []
last: 007 # c8`;
const VALUES = [
  undefined,
  '',
  ' a: b, #c ',
  '1',
  'a\n\nb',
  '"\'\\',
  '--- x',
  'é\u00a0',
  [],
  [{ a: [{ b: 1 }] }],
  { id: 'z' },
];

function listPaths(value, path = []) {
  if (typeof value !== 'object') return [];
  const keys = Array.isArray(value) ? [...value.keys(), value.length] : [...Object.keys(value), 'added'];
  return keys.flatMap((key) => [[...path, key], ...listPaths(value[key], [...path, key])]);
}

test.each(VALUES.map((value) => [value]))('%j can be put anywhere, and every comment stays', (value) => {
  for (const text of [TEXT, JSON.stringify(parse(TEXT), null, 2)])
    for (const path of listPaths(parse(text))) {
      const wanted = parse(text);
      const parent = path.slice(0, -1).reduce((data, key) => data[key], wanted);
      if (value === undefined && Array.isArray(parent)) parent.splice(path.at(-1), 1);
      else parent[path.at(-1)] = value;
      const edited = editYaml(text, [{ path, value }]);
      expect(parse(edited), edited).toEqual(wanted);
      expect(edited.match(/# c\d/g)?.sort(), edited).toEqual(text.match(/# c\d/g)?.sort());
    }
});

test('the other text stays as it was written', () => {
  expect(editYaml(TEXT, [{ path: ['tools'], value: ['kill', 'heal', 'pause'] }])).toBe(
    TEXT.replace('heal]', 'heal, pause]'),
  );
  expect(editYaml(TEXT, [{ path: ['questions', 0], value: { id: 'q', choices: [{ say: 'A' }] } }])).toBe(
    `${TEXT}\nquestions:\n  - id: q\n    choices:\n      - { say: A }`,
  );
});

test('an edit that would reach another value through an alias is refused', () => {
  const text = 'a: &shared { b: 1 }\nc: *shared\n';
  for (const path of [['a', 'b'], ['c', 'b'], ['a']])
    expect(() => editYaml(text, [{ path, value: undefined }])).toThrow('alias');
});
