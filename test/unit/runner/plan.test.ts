import path from 'node:path';
import { expect, it } from 'vitest';
import { HEAVY, SMOKE_TESTS } from '../../runner/named-files.ts';
import { planRun } from '../../runner/plan.ts';
import { writeTree } from '../../support/write-tree.ts';

const LIGHT = 'test/unit/light.test.ts';
const CLUSTER = 'test/cluster/other.test.ts';
const FILES = [LIGHT, HEAVY[0], CLUSTER, ...SMOKE_TESTS];
const root = writeTree(
  Object.fromEntries([...FILES, 'test/package/deb.slow.test.ts'].map((file) => [file, ''])),
);

it.each([
  [[], ['types', 'lint', LIGHT, ...SMOKE_TESTS]],
  [['rest'], ['vue-types', 'vue-lint', HEAVY[0], CLUSTER]],
  [['all'], ['types', 'lint', 'vue-types', 'vue-lint', ...FILES]],
  [
    ['all', 'unit'],
    [LIGHT, HEAVY[0]],
  ],
  [['unit'], [LIGHT, HEAVY[0]]],
  [[path.join(root, HEAVY[0])], [HEAVY[0]]],
])('case %#: plans the size of npm test', (args, expected) => {
  const { checks, tests } = planRun(root, 'quick', args);
  expect([...checks, ...tests.flatMap(({ files }) => files)].sort()).toEqual(expected.toSorted());
});

it('says what the short check leaves out', () => {
  expect(planRun(root, 'quick', []).note).toMatch(/2 longer test files[^]*npm test -- changed/);
});
