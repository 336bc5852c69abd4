import { spawn } from 'node:child_process';
import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { hostname, tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { createWallClockScale } from '../../../src-main/explain/drawing/ruler.ts';
import { ProcessWatchdog } from '../../../src-main/processes/process-watchdog.ts';
import { isRecorderAlive } from '../../../src-main/runtime/liveness.ts';
import { AwakeTimer } from '../../../src-main/runtime/sleep/awake-timer.ts';
import { keepAwake } from '../../../src-main/runtime/sleep/keep-awake.ts';
import { HEARTBEAT_VALID_MS, SleepLog } from '../../../src-main/runtime/sleep/sleep-log.ts';
import { LogFollower } from '../../../src-main/systems/observer/log-follower.ts';
import { isRunning } from '../../cluster/harness/process-table.ts';
import { cli } from '../../cluster/harness/run-cli.ts';

const HOUR_MS = 3_600_000;
let folder: string;
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'sleep-'));
  // This hook runs after those that the test adds to close its files.
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
  vi.unstubAllEnvs();
});

describe('the processes of a run', () => {
  function openLogs() {
    const time = { monotonic: 1_000, suspended: 0 };
    const clocks = {
      monotonicMs: () => time.monotonic,
      wallMs: () => time.monotonic + time.suspended,
      suspendedMs: vi.fn(() => time.suspended),
    };
    SleepLog.create(folder, clocks, 0);
    const logs = [new SleepLog(folder, 0, clocks), new SleepLog(folder, 700, clocks)] as const;
    onTestFinished(() => logs.forEach((log) => log.close()));
    for (const log of logs) log.beat();
    time.monotonic += HEARTBEAT_VALID_MS;
    return { time, clocks, logs };
  }

  it.each([
    ['a sleep on macOS', HOUR_MS, 0, { sleptMs: HOUR_MS, skippedMs: HOUR_MS }],
    ['a sleep on Linux', 0, HOUR_MS, { sleptMs: HOUR_MS, skippedMs: 0 }],
    ['a slow wake-up on Linux', 2_000, HOUR_MS, { sleptMs: HOUR_MS + 2_000, skippedMs: 2_000 }],
    ['a stall that is almost a sleep', 4_999, 0, { sleptMs: 0, skippedMs: 0 }],
  ])('agree on %s, even if they notice it at the same time', (_name, monotonic, suspended, gap) => {
    const { time, clocks, logs } = openLogs();
    time.monotonic += monotonic + 5;
    time.suspended += suspended;
    // The second process read the clock 5 ms earlier, and appends its line just before the first one does.
    clocks.suspendedMs.mockImplementationOnce(() => {
      time.monotonic -= 5;
      logs[1].beat();
      time.monotonic += 5;
      return time.suspended;
    });
    logs[0].beat();
    for (const log of logs) expect(log.gaps.slice(1)).toMatchObject([gap]);
  });

  it('subtract only the sleep from a pause that includes one', () => {
    const {
      time,
      logs: [paused, running],
    } = openLogs();
    for (let beats = 0; beats < 100; beats++) {
      time.monotonic += beats === 50 ? HOUR_MS + HEARTBEAT_VALID_MS : 250;
      running.beat();
    }
    paused.beat();
    expect(paused.gaps.slice(1)).toMatchObject([{ skippedMs: HOUR_MS }]);
  });
});

it.each([
  ['a timer', (expire: () => void) => new AwakeTimer(expire, 10_000)],
  [
    'a watchdog',
    (signal: () => void) =>
      new ProcessWatchdog({ pid: 0, signal }).begin({
        rssBytesMax: Infinity,
        cpuMsMax: Infinity,
        wallMsMax: 10_000,
      }),
  ],
])('%s outside a run counts only awake time', (_name, start) => {
  vi.useFakeTimers();
  vi.spyOn(performance, 'now').mockImplementation(() => Date.now());
  const expire = vi.fn();
  start(expire);
  vi.advanceTimersByTime(4_000);
  vi.setSystemTime(Date.now() + HOUR_MS);
  vi.advanceTimersByTime(5_900);
  expect(expire).not.toHaveBeenCalled();
  vi.advanceTimersByTime(1_100);
  expect(expire).toHaveBeenCalledOnce();
});

it('a log line from just before a sleep is not dated an hour back', () => {
  vi.useFakeTimers();
  const file = path.join(folder, 'etcd.log');
  const ages: number[] = [];
  const follower = new LogFollower(file, (_line, ageNs) => ages.push(ageNs));
  appendFileSync(file, `${JSON.stringify({ level: 'info', ts: new Date(), msg: 'text' })}\n`);
  vi.advanceTimersByTime(20);
  vi.setSystemTime(Date.now() + HOUR_MS);
  follower.read();
  follower.close();
  expect(ages).toEqual([20e6]);
});

it('the wall-clock ruler jumps at a sleep', () => {
  const scale = createWallClockScale('2026-01-01T23:30:00Z', [{ atNs: 5e9, forNs: HOUR_MS * 1e6 }]);
  expect([scale.write(4e9, 0), scale.write(6e9, 0), scale.writeDay?.(6e9)]).toEqual([
    '23:30:04',
    '00:30:06',
    '2 Jan',
  ]);
});

it('a lock with the current host name is alive, and one from another machine is not', () => {
  expect(isRecorderAlive(process.pid, `host ${hostname()}`)).toBe(true);
  expect(isRecorderAlive(process.pid, 'host another')).toBe(false);
});

describe.skipIf(process.platform !== 'linux')('keeping the machine awake', () => {
  const PATIENCE = { timeout: 100_000 };
  /** Makes a script the only program on the path. Returns a function that waits for its pid. */
  function installTool(name: string, desktop: string): () => Promise<number> {
    const file = path.join(folder, name);
    writeFileSync(file, '#!/bin/sh\necho $$ >"$0.pid"\nread -r line\n', { mode: 0o755 });
    vi.stubEnv('PATH', folder);
    vi.stubEnv('XDG_CURRENT_DESKTOP', desktop);
    return () => vi.waitFor(() => JSON.parse(readFileSync(`${file}.pid`, 'utf8')) as number, PATIENCE);
  }

  it.each([
    ['caffeinate', 'darwin', ''],
    ['powershell.exe', 'win32', ''],
    ['gnome-session-inhibit', 'linux', 'ubuntu:GNOME'],
  ] as const)('runs %s until the work ends', async (name, platform, desktop) => {
    const waitForPid = installTool(name, desktop);
    await keepAwake(async () => expect(isRunning(await waitForPid())).toBe(true), platform);
    await expect.poll(async () => isRunning(await waitForPid()), PATIENCE).toBe(false);
  });

  it('does the work if the tool is missing', async () => {
    vi.stubEnv('PATH', folder);
    expect(await keepAwake(() => Promise.resolve('done'), 'darwin')).toBe('done');
  });

  it('ends when an experiment is killed', async () => {
    const waitForPid = installTool('systemd-inhibit', 'KDE');
    const env = { ...process.env, TMPDIR: folder, QUORUM_LAB_HOME: folder };
    const lab = spawn(process.execPath, [cli, 'experiment', 'election-latency'], { env, stdio: 'ignore' });
    const pid = await waitForPid().finally(() => lab.kill('SIGKILL'));
    await expect.poll(() => isRunning(pid), PATIENCE).toBe(false);
  });
});
