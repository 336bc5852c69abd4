/** Follows `.ci/run` and `.ci/full` through the runner to the files that Vitest would run. */
import { spawnSync, execFileSync } from 'node:child_process';
import { chmodSync, globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { getDefaultSuites, parseSuites, select } from '../../runner/selection.ts';
import { root, vitestCommand } from '../../runner/stages.ts';
import { writeTree } from '../../support/write-tree.ts';

const read = (file) => readFileSync(path.join(root, file), 'utf8');
const folder = writeTree({
  '.ci/run': read('.ci/run'),
  '.ci/full': read('.ci/full'),
  '.ci/setup': '#!/bin/sh\necho setup',
  npm: `#!/bin/sh
echo "$@"
echo "$QUORUM_LAB_MAY_SKIP: $@" >> "$QUORUM_LAB_RESULTS"
cp "$QUORUM_LAB_RESULTS" results
[ "$*" != "$FAILING_CALL" ]`,
});

/** Runs a copy of the script with an npm that prints its arguments, and adds them to the file for results. */
function runScript(script, failingCall = '') {
  for (const file of ['.ci/setup', 'npm']) chmodSync(path.join(folder, file), 0o755);
  const env = { PATH: `${folder}:${process.env.PATH}`, FAILING_CALL: failingCall };
  const { status, stdout } = spawnSync('bash', [script], { cwd: folder, env, encoding: 'utf8' });
  const [first, ...calls] = stdout.trim().split('\n');
  expect(first).toBe('setup');
  return { status, calls };
}

function selectFor(call) {
  const [, suites] = /^test(?: -- --suites (\S+))?$/.exec(call);
  return select(root, suites ? parseSuites(suites) : getDefaultSuites([]));
}

/** Lists a file once for each project that includes it. */
function listVitestFiles({ stage, files }) {
  const args = [...vitestCommand('list', stage, files), '--filesOnly', '--json'];
  const listed = JSON.parse(execFileSync(process.execPath, args, { cwd: root, encoding: 'utf8' }));
  return listed.map(({ file }) => path.relative(root, file));
}

describe.skipIf(process.platform === 'win32')('the scripts of CI', () => {
  it('start the full run with the gate, and the gate with npm test', () => {
    const gate = runScript('.ci/run').calls;
    expect(gate[0]).toBe('test');
    expect(runScript('.ci/full').calls).toEqual([...gate, 'test -- --suites nightly']);
  });

  it('run each check and each test file exactly once in the full run', () => {
    const selections = runScript('.ci/full').calls.map(selectFor);
    expect(selections.flatMap(({ checks }) => checks)).toEqual(['types', 'lint', 'vue-types', 'vue-lint']);

    const expected = globSync('test/**/*.test.ts', { cwd: root }).filter(
      (file) => !/\.(?:campaign|bench)\./.test(file),
    );
    expect(expected).toContain(path.relative(root, import.meta.filename));
    expect(selections.flatMap(({ tests }) => tests.flatMap(listVitestFiles)).sort()).toEqual(expected.sort());
  });

  it.each(['.ci/run', '.ci/full'])('forbid skips and share one new file for results: %s', (script) => {
    const { calls } = runScript(script);
    const results = readFileSync(path.join(folder, 'results'), 'utf8').trim().split('\n');
    expect(results).toEqual(calls.map((call) => `nothing: ${call}`));
  });

  it.each(['.ci/run', '.ci/full'])('fail if any of their commands fails: %s', (script) => {
    const { status, calls } = runScript(script);
    expect(status).toBe(0);
    expect(calls.map((call) => runScript(script, call).status)).toEqual(calls.map(() => 1));
  });
});
