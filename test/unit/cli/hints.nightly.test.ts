/** Tests that hints go to standard error, where `--quiet` hides them, and never change the result. */
import path from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { callCli } from '../../support/call-cli.ts';
import { ExchangeFolder } from '../exchange/exchange-helpers.ts';

const SAMPLE = 'samples/etcd-slow-disk';
const folder = new ExchangeFolder();
beforeAll(() => vi.stubEnv('QUORUM_LAB_HOME', path.join(folder.path, 'home')));
afterAll(() => {
  vi.unstubAllEnvs();
  folder.remove();
});

it.each([
  ['With Prepare: ', () => ['run', 'why/two-phases', '--engine', 'simulation', '--seed', '1']],
  ['To try the fix', () => ['run', 'incidents/stale-reads-2014', '--engine', 'simulation', '--seed', '1']],
  ['--json has every cause', () => ['diagnose', SAMPLE]],
  ['To run it once', () => ['diagnose', SAMPLE, '--scenario', folder.file('yaml')]],
  ['To see what went wrong', () => ['trace', 'import', SAMPLE, '--out', folder.file('qlab')]],
  ['Add --details', () => ['what-if', SAMPLE, '--nodes', '5', '--trials', '2']],
  ['Add --details', () => ['plan', '--zones', 'a=3', '--trials', '4']],
  [
    'To reuse these trials',
    () => ['experiment', 'election-latency', '--trials', '2', '--quantiles', '50', '--details'],
  ],
  ['Next, run', () => ['starter', 'python', folder.file('py')]],
  ['To run one', () => ['scenarios']],
])('"%s" is a hint (%#)', async (hint, listArguments) => {
  const normal = await callCli(...listArguments());
  expect(normal.stderr).toContain(hint);
  expect(normal.stdout).not.toContain(hint);
  expect(await callCli(...listArguments(), '-q')).toMatchObject({ code: normal.code, stderr: '' });
});

it('simulate prints its verdict first, and the hash only with --verbose', async () => {
  const command = ['simulate', '--schedules', '2', '--workers', '1'];
  const { stdout, stderr } = await callCli(...command);
  expect(stdout).toMatch(/^No rule was violated in 2 schedules\.\n/);
  expect(stdout + stderr).not.toMatch(/[\da-f]{64}/);
  expect((await callCli(...command, '--verbose')).stderr).toMatch(/hash of all traces is [\da-f]{64}/);
});
