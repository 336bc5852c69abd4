/** Checks that the window receives the same verdict as `quorum-lab run` when a scenario ends. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { RunSummary } from '../../../src-main/api/contract.ts';
import { createAppBackend, type AppBackend } from '../../../src-main/lab/lab.ts';

let home: string;
let lab: AppBackend;
beforeAll(() => {
  home = mkdtempSync(path.join(tmpdir(), 'quorum-lab-verdict-'));
  process.env['QUORUM_LAB_HOME'] = home;
  lab = createAppBackend({ kind: 'browser', log: () => undefined });
});
afterAll(async () => {
  await lab.close();
  delete process.env['QUORUM_LAB_HOME'];
  rmSync(home, { recursive: true, force: true });
});

async function start(steps: string): Promise<string> {
  const text = `format: quorum-lab/scenario
version: 1
title: Verdict
cluster: { nodes: 1, profile: raft-paper }
steps:
${steps}
  - end: run
expect:
  - noFinding: true
`;
  const { runId } = (await lab.call('startOwnScenario', { file: 'told.yaml', text })) as { runId: string };
  return runId;
}

/** Resolves with the run's verdict once it appears in the list of runs. */
function verdictOf(runId: string): Promise<RunSummary['verdict']> {
  return new Promise((resolve) => {
    const push = (snapshot: unknown): Promise<void> => {
      const { verdict } = (snapshot as { runs: RunSummary[] }).runs.find((run) => run.runId === runId) ?? {};
      if (verdict !== undefined) resolve(verdict);
      return Promise.resolve();
    };
    lab.subscribe('runs', {}, push, () => undefined);
  });
}

it.each([
  ['as expected', 1, { ok: true, text: 'All 2 expectations were met.' }],
  [
    'not as expected',
    2,
    {
      ok: false,
      text: 'Not as expected: the read of a returns "2" (ok, "1" from n1).',
      firstUnmet: { text: 'the read of a returns "2"', atNs: expect.any(Number) as number },
    },
  ],
])('a finished scenario is reported %s', async (_, value, verdict) => {
  const runId = await start(`  - put: { key: a, value: 1 }\n  - get: { key: a, value: ${value} }`);
  expect(await verdictOf(runId)).toEqual(verdict);
});

it('a scenario that the user stops fails, and lists the expectations that were not evaluated', async () => {
  const runId = await start('  - { after: 10m, get: { key: a, value: 1 } }');
  const { verdict } = (await lab.call('stopRun', { runId })) as RunSummary;
  expect(verdict).toEqual({
    ok: false,
    text: 'The run was stopped before all steps had finished. Not evaluated: the read of a gets the expected reply; no rule is violated.',
  });
});
