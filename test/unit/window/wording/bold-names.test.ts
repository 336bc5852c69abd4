import { expect, it } from 'vitest';
import { isMemberName, splitAtNames } from '../../../../src-main/explain/wording/member-names.ts';

it.each([
  '*a* lost a vote, and *b* took over. A second election added 2.11 s.',
  '2 of 3 nodes were down: *a* and *fir*. *b*’s disk caused a stall of *a* (likely).',
])('tells names of one letter from other words: %s', (marked) => {
  const parts = splitAtNames(marked.replaceAll('*', ''), ['a', 'A', 'b', 's', '3', 'fir']);
  expect(parts.map((part, at) => (isMemberName(parts, at) ? `*${part}*` : part)).join('')).toBe(marked);
});
