/** Tests how the lab starts a scenario with many ranges, opens another range, and runs it again. */
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import type { RerunResponse, RunId, StartedRun, StreamSnapshot } from '../../../src-main/api/contract.ts';
import { previewScenario } from '../../../src-main/lab/documents/preview-scenario.ts';
import { createAppBackend, type AppBackend } from '../../../src-main/lab/lab.ts';
import type { TraceInfo } from '../../../src-main/trace/model/queries/queries.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { TWO_CRASHES } from '../../support/two-crashes.ts';

const home = mkdtempSync(path.join(tmpdir(), 'quorum-lab-test-'));
let lab: AppBackend;
let first: RunId;
beforeAll(async () => {
  vi.stubEnv('QUORUM_LAB_HOME', home);
  lab = createAppBackend({ kind: 'browser', log: () => undefined });
  const started = (await lab.call('startScenario', { name: 'bugs/sleeping-clock-stops' })) as StartedRun;
  expect(started.hasRanges).toBe(true);
  first = started.runId;
});
afterAll(async () => {
  await lab.close();
  vi.unstubAllEnvs();
  rmSync(home, { recursive: true, force: true });
});

const readInfo = (runId: RunId): Promise<TraceInfo> =>
  lab.call('query', { runId, query: 'info', params: {} }) as Promise<TraceInfo>;

function open(runId: RunId, group: number, shares: number[] = []): Promise<RunId> {
  return new Promise((resolve, reject) => {
    const push = (update: unknown): Promise<void> => {
      const snapshot = update as StreamSnapshot<'openRange'>;
      if ('share' in snapshot) shares.push(snapshot.share);
      else resolve(snapshot.runId);
      return Promise.resolve();
    };
    lab.subscribe('openRange', { runId, group }, push, (reason) => reject(new Error(reason)));
  });
}

it('simulates another range once, finds the saved ones, and keeps the range in a rerun', async () => {
  const shares: number[] = [];
  const second = await open(first, 1, shares);
  expect(shares).not.toEqual([]);
  const info = await readInfo(second);
  expect(info).toMatchObject({ findings: 0, groups: { selected: 1, violated: [0] } });
  expect(info.title).toMatch(/sleep, range 1$/);
  expect([await open(second, 0), await open(first, 1)]).toEqual([first, second]);
  await expect(open(first, 3)).rejects.toThrow('has no range 3');

  const again = (await lab.call('runAgain', { runId: second })) as RerunResponse;
  expect((await readInfo(again.runId)).groups?.selected).toBe(1);
});

it('saves nothing if the simulation differs from the trace by a nanosecond', async () => {
  const database = openDatabase(path.join(lab.dataRoot.runs, first, 'run.qlab'));
  database.exec('UPDATE group_change SET at_ns = at_ns - 1 WHERE key = 1');
  database.close();
  const before = readdirSync(lab.dataRoot.runs);
  await expect(open(first, 2)).rejects.toThrow('gave different leaders or violations');
  expect(readdirSync(lab.dataRoot.runs)).toEqual(before);
});

it('reports the progress of a scenario, and saves nothing if it is cancelled', async () => {
  const before = readdirSync(path.join(home, 'runs'));
  const ended = lab.call('startScenario', { name: 'node-loss-in-many-ranges' }).catch(String);
  await expect
    .poll(() => lab.call('scenarioProgress', {}), { timeout: 50_000 })
    .toEqual({ text: expect.stringContaining('Simulating all ranges: at') });
  await lab.call('cancelScenario', {});
  expect(await ended).toContain('The simulation was cancelled');
  expect(await lab.call('scenarioProgress', {})).toEqual({ text: null });
  expect(readdirSync(path.join(home, 'runs'))).toEqual(before);
});

it('saves the same run that the editor previews', async () => {
  const { info } = await previewScenario(TWO_CRASHES, 7, mkdtempSync(path.join(home, 'preview-')));
  const { runId } = (await lab.call('openPreview', { text: TWO_CRASHES, seed: 7 })) as StartedRun;
  expect(await readInfo(runId)).toMatchObject({ seed: 7, events: info.events, durationNs: info.durationNs });
});
