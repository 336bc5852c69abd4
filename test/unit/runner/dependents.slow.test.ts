/** Checks the graph of this checkout. If a script had no starter in it, a change of that script would select no test. */
import path from 'node:path';
import { expect, it } from 'vitest';
import { CHILD_SOURCES } from '../../../src-main/processes/child-entries.ts';
import { sourcesUnder } from '../../lint/graph.ts';
import { findDependents } from '../../runner/dependents.ts';
import { select } from '../../runner/selection.ts';

const root = path.resolve(import.meta.dirname, '../../..');
const children = Object.values(CHILD_SOURCES).map((script) => path.posix.join('src-main/processes', script));
// The worker of a replay page runs in a browser, from the build.
const workers = sourcesUnder(root, 'src-main').filter((file) => /(?<!replay)\/worker\.ts$/.test(file));

it.each([...children, ...workers])('links %s to the code that starts it', (script) => {
  const dependents = findDependents(root, [script]);
  expect(dependents.has('src-main/cli/main.ts')).toBe(true);
  expect(dependents.has('src-main/processes/child.ts')).toBe(false);
  expect(dependents.has('src-main/runtime/worker-pool.ts')).toBe(false);
});

it.each([
  ['src-main/explain/causes', 'test/unit/causes/log-causes.test.ts'],
  ['src-main/control', 'test/unit/scenarios/step-mode.test.ts'],
  ['src-main/node/main.ts', 'test/cluster/nodes/leader-crash.test.ts'],
])('%s selects %s', (source, test) => {
  const { tests } = select(root, 'quick', [source]);
  const files = tests.flatMap((stage) => stage.files);
  expect(files).toContain(test);
  expect(files).not.toContain('test/unit/consensus/quorum.test.ts');
});
