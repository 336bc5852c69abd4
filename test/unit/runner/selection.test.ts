import path from 'node:path';
import { expect, it } from 'vitest';
import { getDefaultSuites, parseSuites, select } from '../../runner/selection.ts';
import { writeTree } from '../../support/write-tree.ts';

const FILES = [
  'src-main/node/host.ts',
  'test/unit/node/host.test.ts',
  'test/unit/node/disk.mocked.long.test.ts',
  'test/unit/node/many.slow.test.ts',
  'test/unit/node/helper.ts',
  'test/unit/node-names/names.test.ts',
  'test/cluster/soak.campaign.test.ts',
  'test/package/deb.nightly.test.ts',
  'test/e2e/journey.test.ts',
  'test/bench/speed.bench.test.ts',
];
const root = writeTree(Object.fromEntries(FILES.map((file) => [file, ''])));

function selected(suites, args) {
  const { checks, tests } = select(root, suites ? parseSuites(suites) : getDefaultSuites(args), args);
  return [...checks, ...tests.flatMap(({ files }) => files.map((file) => path.basename(file).split('.')[0]))];
}

it.each([
  ['short', ['types', 'lint', 'names', 'host', 'journey']],
  ['long', ['vue-types', 'vue-lint', 'disk']],
  ['slow', ['many']],
  ['nightly', ['deb']],
  ['campaign', ['soak']],
])('puts each check and test file in one suite: %s', (suite, expected) => {
  expect(selected(suite, [])).toEqual(expected);
});

it.each([
  ['', [], ['types', 'lint', 'names', 'host', 'journey']],
  ['', ['lint'], ['lint', 'vue-lint']],
  ['', ['e2e', 'types', 'package'], ['types', 'vue-types', 'deb', 'journey']],
  ['', ['./test/unit/node/'], ['disk', 'host', 'many']],
  ['', [path.join(root, 'test/package/deb.nightly.test.ts'), 'package'], ['deb']],
  ['slow', ['lint', 'unit'], ['lint', 'vue-lint', 'many']],
  ['short,slow', ['unit'], ['names', 'host', 'many']],
])('selects from the suites "%s" by %j', (suites, args, expected) => {
  expect(selected(suites, args)).toEqual(expected);
});

it.each([
  ['', 'units', '"units" is neither a path nor a stage. The stages are types, lint, '],
  ['', 'src-main/node', '"src-main/node" has no tests.'],
  ['', 'test/unit/node/helper.ts', 'has no tests.'],
  ['', 'test/cluster/soak.campaign.test.ts', 'Run: npm run campaign -- exhaustive test/cluster/soak'],
  ['short,long', 'package', '"package" has no short or long tests. Run: npm test -- package'],
  ['quick', 'e2e', '"quick" is not a suite.'],
])('refuses to run nothing: suites "%s", %s', (suites, argument, message) => {
  expect(() => selected(suites, ['unit', argument])).toThrow(message);
});
