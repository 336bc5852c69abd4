/** Limits on wall-clock time, which hold only on an idle machine. The suites check the results of the same actions. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createAppBackend } from '../../src-main/lab/lab.ts';
import { badTraces, OPEN_MS_MAX } from '../cluster/hostile/bad-traces.ts';
import { writeGoodTrace } from '../cluster/hostile/good-trace.ts';
import { inAnyWindow } from '../e2e/harness/every-window.ts';
import { followMainWorkflow } from '../e2e/harness/main-workflow.ts';
import { writePastPausedLeader } from '../unit/node/paused-leader.ts';

async function measureMs(action: () => Promise<unknown>): Promise<number> {
  const startedMs = performance.now();
  await action();
  return performance.now() - startedMs;
}

it('a client passes a paused leader within a quarter of its timeout', async () => {
  expect(await measureMs(writePastPausedLeader)).toBeLessThan(5_000);
});

it('every damaged or malicious trace is opened or rejected within 2 s', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-hostile-'));
  vi.stubEnv('QUORUM_LAB_HOME', path.join(folder, 'home'));
  vi.stubEnv('QUORUM_LAB_CHILDREN', path.resolve(import.meta.dirname, '../../out/main'));
  const lab = createAppBackend({ kind: 'browser', log: () => undefined });
  onTestFinished(async () => {
    await lab.close();
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true, force: true });
  });
  for (const { name, make } of badTraces(readFileSync(await writeGoodTrace(folder)))) {
    const file = make(mkdtempSync(path.join(folder, 'bad-')));
    const tookMs = await measureMs(() => lab.openFile(file).catch(() => 'rejected'));
    expect.soft(tookMs, name).toBeLessThan(OPEN_MS_MAX);
  }
});

inAnyWindow('the main workflow', (open) => {
  it('takes less than a minute', async () => {
    const { page } = await open();
    expect(await measureMs(() => followMainWorkflow(page))).toBeLessThan(60_000);
  });
});
