import { spawn } from 'node:child_process';
import { afterAll, afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { ProcessWatchdog } from '../../../src-main/processes/process-watchdog.ts';

// The test's own process would use up the CPU limit on a busy machine.
const idle = spawn(process.execPath, ['-e', 'process.stdin.resume()']);
afterAll(() => void idle.kill());
beforeEach(() => vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

/**
 * Watches a child that never finishes. Returns the signals sent to it within `ms`, and the limit that it
 * exceeded.
 */
function watched(tellsUsage: boolean, ms: number): { signals: string[]; exceeded: string | undefined } {
  const signals: string[] = [];
  const child = { pid: idle.pid!, signal: (signal: string) => void signals.push(signal) };
  const watch = new ProcessWatchdog(child, tellsUsage);
  watch.begin({ rssBytesMax: Infinity, cpuMsMax: 1_500, wallMsMax: 30_000 });
  vi.advanceTimersByTime(ms);
  watch.end();
  return { signals, exceeded: watch.exceeded };
}

describe('a watched child process', () => {
  it('gets the full wall-clock limit if the system reports CPU usage', () => {
    expect(watched(true, 29_000)).toEqual({ signals: [], exceeded: undefined });
    expect(watched(true, 31_000)).toEqual({ signals: ['SIGKILL'], exceeded: 'took longer than 30 s' });
  });

  it('gets a shorter limit if the system does not report CPU usage', () => {
    expect(watched(false, 8_900)).toEqual({ signals: [], exceeded: undefined });
    expect(watched(false, 9_100)).toEqual({ signals: ['SIGKILL'], exceeded: 'took longer than 9 s' });
  });
});
