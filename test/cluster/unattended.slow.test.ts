/** Tests when the lab stops a real cluster that no window is connected to. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { StartedRun } from '../../src-main/api/contract.ts';
import { createAppBackend, type AppBackend } from '../../src-main/lab/lab.ts';
import { UNATTENDED_REASON } from '../../src-main/lab/runs/unattended-timer.ts';

let home: string;
let lab: AppBackend;
const log = vi.fn<(level: string, text: string) => void>();
beforeEach(() => {
  home = mkdtempSync(path.join(tmpdir(), 'unattended-'));
  vi.stubEnv('QUORUM_LAB_HOME', home);
  log.mockClear();
  lab = createAppBackend({ kind: 'browser', log });
});
afterEach(async () => {
  vi.useRealTimers();
  await lab.close();
  vi.unstubAllEnvs();
  rmSync(home, { recursive: true });
});

const connectWindow = () =>
  lab.subscribe(
    'runs',
    {},
    async () => undefined,
    () => undefined,
  );
const passMinutes = (minutes: number) => vi.advanceTimersByTime(minutes * 60_000);

/** Closes a window, and returns whether the lab starts to stop a run during `wait`, in which time is faked. */
function isStoppedDuring(wait: () => void): boolean {
  vi.useFakeTimers();
  connectWindow()();
  wait();
  vi.useRealTimers();
  return log.mock.calls.some(([, text]) => text.includes(UNATTENDED_REASON));
}

it('stops and saves a cluster after ten waking minutes without a window, unless the user keeps it running', async () => {
  const { runId } = (await lab.call('startRun', { nodes: 1, profile: 'etcd' })) as StartedRun;
  const other = createAppBackend({ kind: 'browser', log });
  await expect(other.call('deleteRun', { runId })).rejects.toThrow('Another Quorum Lab process');
  expect(await other.call('planCleanup', { olderThanDays: 0 })).toMatchObject({
    items: [],
    kept: [{ reason: 'it is being recorded' }],
  });
  await other.close();

  const withSecondWindow = () => {
    const close = connectWindow();
    connectWindow()();
    passMinutes(60);
    close();
  };
  const withReconnect = () => {
    passMinutes(9.9);
    connectWindow()();
    passMinutes(9.9);
  };
  const withSleep = () => {
    // `jump` advances every clock, and fires each overdue timer once.
    (setInterval as unknown as { clock: { jump(ms: number): void } }).clock.jump(3_600_000);
    passMinutes(9);
  };
  expect([withSecondWindow, withReconnect, withSleep].map(isStoppedDuring)).toEqual([false, false, false]);
  await lab.call('keepSettings', { text: '{"keepsRunning":true}' });
  expect(isStoppedDuring(() => passMinutes(60))).toBe(false);
  await lab.call('keepSettings', { text: '{"keepsRunning":false}' });
  expect(isStoppedDuring(() => passMinutes(10))).toBe(true);

  const stopped = { runs: [{ status: 'complete', stopReason: UNATTENDED_REASON }] };
  await expect.poll(() => lab.call('listRuns', {}), { timeout: 100_000 }).toMatchObject(stopped);
  await lab.close();
  lab = createAppBackend({ kind: 'browser', log });
  expect(await lab.call('listRuns', {})).toMatchObject(stopped);
});

it('lets a scenario run to its end', async () => {
  const text = JSON.stringify({
    format: 'quorum-lab/scenario',
    version: 1,
    title: 'Long',
    cluster: { nodes: 1, profile: 'etcd' },
    steps: [{ after: '50m', end: 'run' }],
  });
  await lab.call('startOwnScenario', { file: 'long.yaml', text });
  expect(isStoppedDuring(() => passMinutes(20))).toBe(false);
});
