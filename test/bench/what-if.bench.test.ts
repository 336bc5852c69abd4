import path from 'node:path';
import { expect, it } from 'vitest';
import { runCli } from '../cluster/harness/run-cli.ts';
import { KEPT_RUNS } from '../servers/causes/stored-runs.ts';
import { BUSY_LEADER_CRASH } from './timed-run.ts';

const LOGS = ['alpha', 'beta', 'gamma'].map((name) =>
  path.join(KEPT_RUNS, 'etcd-3.4-text-kill-leader', `${name}.log.gz`),
);

async function measureSeconds(...args: string[]): Promise<number> {
  const startMs = performance.now();
  expect((await runCli(...args)).code).toBe(0);
  return (performance.now() - startMs) / 1_000;
}

it('what-if on the logs of a crash takes at most 1.5 times as long as one leader crash at full speed', async () => {
  const run = await measureSeconds('run', BUSY_LEADER_CRASH);
  const whatIf = await measureSeconds('what-if', ...LOGS);
  console.log(`run: ${run.toFixed(1)} s; what-if: ${whatIf.toFixed(1)} s`);
  expect(whatIf / run).toBeLessThanOrEqual(1.5);
});
