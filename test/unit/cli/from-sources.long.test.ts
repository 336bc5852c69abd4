/** The other tests start the command and its children from the build, if that is up to date. */
import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { expect, it } from 'vitest';
import { writeTree } from '../../support/write-tree.ts';

const root = path.resolve(import.meta.dirname, '../../..');
const home = writeTree({});

it('runs a command and its child processes from the sources', () => {
  const args = ['src-main/cli/main.ts', 'diagnose', 'resources/samples/etcd-slow-disk'];
  const env = { ...process.env, QUORUM_LAB_CHILDREN: '', QUORUM_LAB_HOME: home };
  expect(execFileSync(process.execPath, args, { cwd: root, env, encoding: 'utf8' })).toContain(
    'slow disk on alpha',
  );
});
