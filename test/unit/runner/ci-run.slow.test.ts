/** Follows `.ci/run` through npm's scripts and the runner to the files that Vitest would run. */
import { execFileSync } from 'node:child_process';
import { chmodSync, globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { planRun } from '../../runner/plan.ts';
import { root, vitestCommand } from '../../runner/stages.ts';
import { writeTree } from '../../support/write-tree.ts';

const read = (file) => readFileSync(path.join(root, file), 'utf8');
const folder = writeTree({
  '.ci/run': read('.ci/run'),
  '.ci/setup': '#!/bin/sh',
  npm: '#!/bin/sh\necho "$@"\necho "$@" >> "$QUORUM_LAB_RESULTS"\ncp "$QUORUM_LAB_RESULTS" results',
});

/** Runs a copy of `.ci/run` with an npm that prints its arguments, and adds them to the file for results. */
function listNpmCalls() {
  for (const script of ['.ci/setup', 'npm']) chmodSync(path.join(folder, script), 0o755);
  const env = { PATH: `${folder}:${process.env.PATH}` };
  return execFileSync('bash', ['.ci/run'], { cwd: folder, env, encoding: 'utf8' }).trim().split('\n');
}

function planNpmCall(call) {
  const [script, ...args] = call.split(' ').filter((word) => word !== 'run' && word !== '--');
  const [, suite] = /node test\/run\.ts (\w+)$/.exec(JSON.parse(read('package.json')).scripts[script]);
  return planRun(root, suite, args);
}

/** Lists a file once for each project that includes it. */
function listVitestFiles({ stage, files }) {
  const args = [...vitestCommand('list', stage, files), '--filesOnly', '--json'];
  const listed = JSON.parse(execFileSync(process.execPath, args, { cwd: root, encoding: 'utf8' }));
  return listed.map(({ file }) => path.relative(root, file));
}

it.skipIf(process.platform === 'win32')(
  'calls npm test, and runs each check and each test file exactly once',
  () => {
    const calls = listNpmCalls();
    expect(calls[0]).toBe('test');
    const plans = calls.map(planNpmCall);
    expect(plans.flatMap(({ checks }) => checks)).toEqual(['types', 'lint', 'vue-types', 'vue-lint']);

    const expected = globSync('test/**/*.test.ts', { cwd: root }).filter(
      (file) => !/\.(?:campaign|bench)\./.test(file),
    );
    expect(expected).toContain(path.relative(root, import.meta.filename));
    expect(plans.flatMap(({ tests }) => tests.flatMap(listVitestFiles)).sort()).toEqual(expected.sort());
  },
);

it.skipIf(process.platform === 'win32')('gives all its commands one new file for their results', () => {
  const calls = listNpmCalls();
  expect(readFileSync(path.join(folder, 'results'), 'utf8').trim().split('\n')).toEqual(calls);
});
