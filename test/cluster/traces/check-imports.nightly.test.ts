import { afterAll, expect, it } from 'vitest';
import { callCli } from '../../support/call-cli.ts';
import { ScenarioFolder } from '../harness/scenario-folder.ts';

const folder = new ScenarioFolder();
afterAll(() => folder.remove());

it.each([
  ['none', 0],
  ['commit-old-term', 1],
])('quorum-lab check on an etcd-io/raft trace with the bug "%s" exits with %i', async (bug, code) => {
  await folder.run('bugs/commit-old-term', ['--engine', 'simulation', '--bug', bug, '--seed', '1'], bug);
  const [lines, imported] = [`${folder.trace(bug)}.ndjson`, folder.trace(`${bug}-imported`)];
  await callCli('trace', 'export', folder.trace(bug), '--format', 'etcd-ndjson', '--out', lines);
  await callCli('trace', 'import', lines, '--out', imported);
  const checked = await callCli('check', imported);
  expect(checked.stdout).toMatch(/acknowledged-never-lost +unknown/);
  expect(checked.code).toBe(code);
});
