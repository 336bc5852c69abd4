import path from 'node:path';
import { expect, it } from 'vitest';
import { select, type Suite } from '../../runner/selection.ts';
import { writeTree } from '../../support/write-tree.ts';

const root = writeTree({
  'resources/crash.yaml': '',
  'src-main/node/host.ts':
    "export { step } from '../raft/step.ts'; import type { A } from '../api/types.ts';",
  'src-main/node/main.ts': "await import('../disk/log.ts');",
  'src-main/raft/step.ts': '',
  'src-main/raft/README.md': '',
  'src-main/disk/log.ts': '',
  'src-main/api/types.ts': '',
  'src-main/explain/summary.ts': '',
  'src-main/processes/child.ts': "fork(childEntryPath(kind)); const scripts = { node: '../node/main.ts' };",
  'src-main/cluster/nodes.ts': "import '../processes/child.ts'; new SupervisedChildProcess('node');",
  'src-main/trials/run.ts': "import '../processes/child.ts'; runChildTask('reader'); runWorkerPool({});",
  'src-main/trials/worker.ts': '',
  'src-renderer/App.vue':
    "<script setup>// …\nimport { type A } from '../src-main/explain/summary.ts';</script>",
  'test/unit/node/host.test.ts': "import './helper.ts';",
  'test/unit/node/many.slow.test.ts': "import '../../../src-main/node/host.ts';",
  'test/unit/node/helper.ts': "import '../../../src-main/node/host.ts';",
  'test/unit/node-names/names.test.ts': "import '../../../src-main/trials/run.ts';",
  'test/unit/window/keys.test.ts': "import App from '../../../src-renderer/App.vue';",
  'test/cluster/crash.test.ts': "import '../../src-main/cluster/nodes.ts';",
  'test/cluster/soak.campaign.test.ts': '',
  'test/package/deb.slow.test.ts': '',
  'test/e2e/journey.test.ts': '',
});

function selected(suite: Suite, ...args: string[]) {
  const { checks, tests } = select(root, suite, args);
  return [...checks, ...tests.flatMap(({ files }) => files.map((file) => path.basename(file, '.test.ts')))];
}

it('puts every test file in exactly one suite, and types and lint in the quick one', () => {
  expect(selected('quick')).toEqual([
    'types',
    'lint',
    'vue-types',
    'vue-lint',
    'names',
    'host',
    'keys',
    'crash',
    'journey',
  ]);
  expect(selected('slow')).toEqual(['many.slow', 'deb.slow']);
  expect(selected('full')).toHaveLength(8);
});

it.each([
  ['quick', ['lint'], ['lint', 'vue-lint']],
  ['quick', ['e2e', 'types', 'cluster'], ['types', 'vue-types', 'crash', 'journey']],
  ['slow', ['unit'], ['many.slow']],
  ['quick', ['./test/unit/node/'], ['host']],
  ['quick', [path.join(root, 'test/cluster/crash.test.ts'), 'cluster'], ['crash']],
  ['slow', ['src-main/node/host.ts'], ['many.slow', 'deb.slow']],
  ['slow', ['unit', 'src-main/node/host.ts'], ['many.slow']],
  ['quick', ['src-main/raft'], ['host', 'journey']],
  ['quick', ['src-main/explain'], ['keys', 'journey']],
  ['quick', ['src-main/disk'], ['crash', 'journey']],
  ['quick', ['src-main/trials/worker.ts'], ['names', 'journey']],
  ['quick', ['src-main/api'], ['journey']],
  ['quick', ['test/unit/node/helper.ts'], ['host']],
  ['quick', ['resources/crash.yaml'], ['names', 'host', 'keys', 'crash', 'journey']],
  ['quick', ['src-renderer/App.vue'], ['keys', 'journey']],
] as const)('selects from the %s suite by %j', (suite, args, expected) => {
  expect(selected(suite, ...args)).toEqual(expected);
});

it.each([
  ['quick', 'units', '"units" is neither a path in the checkout nor a stage. The stages are types, lint, '],
  ['quick', 'package', 'has no tests in the quick suite. Run: npm run test:slow -- package'],
  ['slow', 'test/e2e', 'has no tests in the slow suite. Run: npm test -- test/e2e'],
  ['slow', 'test/cluster/soak.campaign.test.ts', 'Run: npm run campaign -- full test/cluster/soak'],
  ['quick', 'src-main/api', 'No test loads "src-main/api".'],
] as const)('refuses to run nothing: %s suite, %s', (suite, argument, message) => {
  expect(() => select(root, suite, ['unit', argument])).toThrow(message);
});
