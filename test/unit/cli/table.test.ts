import { expect, it } from 'vitest';
import { formatTextTable } from '../../../src-main/cli/table.ts';

it.each([
  ['東京', 4],
  ['서울', 4],
  ['ｱｲ', 2],
  ['e\u0301', 1],
  ['👩‍👩‍👧', 2],
  ['🇯🇵', 2],
  ['❤️', 2],
])('gives %s a width of %i', (text, width) => {
  expect(
    formatTextTable([
      ['member', 'x'],
      [text, 'y'],
    ]),
  ).toBe(`member  x\n${text}${' '.repeat(8 - width)}y`);
});

it('aligns numbers at the decimal point, quantities on the right, and escaped text on the left', () => {
  const table = formatTextTable([
    ['ms', 'size', 'name'],
    ['1204.5', '12 MiB', '7'],
    [0.25, '1 MiB', 'a\nb'],
    [3, '-', 'c'],
  ]);
  expect(table).toBe(String.raw`     ms    size  name
1204.5   12 MiB  7
   0.25   1 MiB  a\nb
   3          -  c`);
});
