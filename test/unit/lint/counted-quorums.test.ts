import { Linter } from 'eslint';
import { expect, it } from 'vitest';
import { countedQuorums } from '../../lint/counted-quorums.ts';

const isRejected = (code: string): boolean =>
  new Linter()
    .verify(code, {
      plugins: { quorum: { rules: { countedQuorums } } },
      rules: { 'quorum/countedQuorums': 'error' },
    })
    .some(({ ruleId }) => ruleId !== null);

it.each([
  'Math.floor(size / 2) + 1',
  '(size >> 1) + 1',
  'holders > info.nodes.length / 2',
  'down.length * 2 >= run.info.nodes.length',
  '2 * (lost.size + 1) < members.length',
  'Math.floor((voters - 1) / 2)',
  'Math.ceil((nodeCount + 1) / 2)',
  "import { majoritySize } from '../consensus/members.ts'",
])('rejects %s', (code) => expect(isRejected(code)).toBe(true));

it.each([
  'sorted[Math.floor(sorted.length / 2)]',
  'late.filter(test).length > late.length / 2',
  'width / nodes.length - 2 * gap',
  "import { listVoters } from '../consensus/members.ts'",
])('allows %s', (code) => expect(isRejected(code)).toBe(false));
