import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { allowTracing, probeStrace } from '../../../src-main/systems/wire/strace.ts';
import { SyncDelay } from '../../../src-main/systems/wire/sync-delay.ts';
import { missingTools, skipIfMissing } from '../../runner/missing.ts';

const HOUR_MS = 3_600_000;
/** For each input, syncs a file on another thread and prints how many milliseconds that took. */
const SYNCING = `
const file = fs.openSync(process.argv[1], 'w');
process.stdin.on('data', (call) => {
  const from = performance.now();
  fs[call](file, () => console.log(String(performance.now() - from)));
});`;

let folder;
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'sync-delay-'));
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

describe('the reason why strace cannot be used', () => {
  it('names the operating system or the missing program', () => {
    expect(probeStrace('darwin', 0)).toEqual({ missing: expect.stringContaining('only on Linux') });
    vi.stubEnv('PATH', folder);
    expect(probeStrace('linux', 0)).toEqual({
      missing: expect.stringContaining('not on the PATH'),
      remedy: expect.stringContaining('apt install strace'),
    });
  });

  it.skipIf(process.platform === 'win32').each([
    [0, 1, 'SYS_PTRACE'],
    [1, 0, 'SYS_PTRACE'],
    [3, 1, 'ptrace_scope is 3'],
  ])('quotes its error, with a ptrace_scope of %i and exit code %i', (scope, code, remedy) => {
    const script = `#!/bin/sh\necho "strace: attach: Operation not permitted" >&2\nexit ${code}\n`;
    writeFileSync(path.join(folder, 'strace'), script, { mode: 0o755 });
    vi.stubEnv('PATH', folder);
    expect(probeStrace('linux', scope)).toEqual({
      missing: expect.stringContaining('(strace: attach: Operation not permitted)'),
      remedy: expect.stringContaining(remedy),
    });
  });
});

describe.skipIf(process.platform !== 'linux')('delaying the syncs of a process', () => {
  let child, delay, watched, failures;
  const readTracer = () => Number(/TracerPid:\s+(\d+)/.exec(readFileSync(`/proc/${child.pid}/status`))[1]);
  async function sync(call = 'fdatasync') {
    child.stdin.write(call);
    return Number(await once(child.stdout, 'data'));
  }

  beforeEach(async (context) => {
    skipIfMissing(context, missingTools({ strace: 'strace' }));
    const launch = { program: process.execPath, args: ['-e', SYNCING, path.join(folder, 'file')] };
    const { program, args } = allowTracing(launch, probeStrace('linux', 1));
    expect(path.basename(program)).toBe('strace');
    child = spawn(program, args);
    [watched, failures] = [new Set(), []];
    const reaper = { watch: (pid) => watched.add(pid), forget: (pid) => watched.delete(pid) };
    delay = new SyncDelay(child.pid, reaper, (reason) => failures.push(reason));
    await sync();
  });
  afterEach(() => {
    child?.kill('SIGKILL');
    delay?.end();
  });

  it('delays both calls, and traces the process only meanwhile', async () => {
    expect(readTracer()).toBe(0);
    await delay.set(150);
    expect([...watched]).toEqual([readTracer()]);
    expect(await sync('fsync')).toBeGreaterThanOrEqual(150);
    expect(await sync('fdatasync')).toBeGreaterThanOrEqual(150);
    await delay.set(HOUR_MS);
    const waiting = sync();
    await delay.set(0);
    await waiting;
    expect([readTracer(), watched.size, failures]).toEqual([0, 0, []]);
  });

  it('fails if strace exits while the process is running', async () => {
    await delay.set(HOUR_MS);
    process.kill(readTracer(), 'SIGKILL');
    await expect.poll(() => failures).toEqual(['strace was ended by SIGKILL']);
  });

  it('does not fail if the process has exited', async () => {
    child.kill('SIGKILL');
    await once(child, 'exit');
    await delay.set(HOUR_MS);
    expect([watched.size, failures]).toEqual([0, []]);
  });
});
