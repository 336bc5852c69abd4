/** Imitates the app execution aliases of Windows with a link to itself: `lstat` works on both, and `stat` fails. */
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { resolveUserProgram } from '../../../src-main/systems/program/user-program.ts';

describe.skipIf(process.platform === 'win32')('Python from the Microsoft Store', () => {
  let folder, alias, plain, platform;
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'store-python-'));
    [alias, plain] = ['WindowsApps', 'Python313'].map((name) => path.join(folder, name, 'python.exe'));
    const folders = [alias, plain].map((file) => path.dirname(file));
    for (const one of folders) mkdirSync(one);
    vi.stubEnv('PATH', folders.join(path.delimiter));
    platform = vi.spyOn(process, 'platform', 'get').mockReturnValue('win32');
  });
  afterEach(() => {
    platform.mockRestore();
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });

  it('is found by its name and by its path', () => {
    symlinkSync(alias, alias);
    expect(resolveUserProgram('python').file).toBe(alias);
    expect(resolveUserProgram(alias).file).toBe(alias);
  });

  it('does not hide an ordinary installation', () => {
    symlinkSync(alias, alias);
    writeFileSync(plain, '', { mode: 0o755 });
    expect(resolveUserProgram('python').file).toBe(plain);
  });

  it('is not confused with a link to a removed program, or with a folder', () => {
    symlinkSync('removed', alias);
    mkdirSync(plain);
    expect(() => resolveUserProgram('python')).toThrow('nor on the PATH');
  });
});
