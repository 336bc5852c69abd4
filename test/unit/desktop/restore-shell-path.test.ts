import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { restoreShellPath } from '../../../src-main/desktop/restore-shell-path.ts';
import { etcd } from '../../../src-main/systems/etcd/etcd.ts';

const FINDER_PATH = '/usr/bin:/bin:/usr/sbin:/sbin';
const WITH_HOMEBREW = `${FINDER_PATH}:/opt/homebrew/bin:/usr/local/bin`;
const PATIENT_MS = 60_000;

describe.skipIf(process.platform === 'win32')('an app that was opened from Finder', () => {
  let folder;
  const install = (name, script) =>
    writeFileSync(path.join(folder, name), `#!/bin/bash\n${script}\n`, { mode: 0o755 });
  const installShell = (startup) => install('shell', `${startup}\nPATH="${folder}:$PATH"\neval "$2"`);
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'shell path-'));
    vi.stubEnv('PATH', FINDER_PATH);
    vi.stubEnv('SHELL', path.join(folder, 'shell'));
    vi.stubEnv('TERM', undefined);
    vi.stubEnv('QUORUM_LAB_ETCD', undefined);
  });
  afterEach(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });

  it('finds the etcd that the login shell finds', async () => {
    installShell('echo Welcome');
    install('etcd', 'echo etcd Version: 3.5.16');
    await restoreShellPath('darwin', PATIENT_MS);
    expect(await etcd.find()).toEqual({ file: path.join(folder, 'etcd'), version: '3.5.16' });
  });

  it('asks another shell if the login shell fails, and looks in the folders of Homebrew', async () => {
    installShell('exit 1');
    for (const name of ['HOME', 'ZDOTDIR', 'XDG_CONFIG_HOME']) vi.stubEnv(name, folder);
    mkdirSync(path.join(folder, 'fish'));
    for (const name of ['.profile', '.zshrc', 'fish/config.fish'])
      install(name, `export PATH="${folder}:${FINDER_PATH}"`);
    await restoreShellPath('darwin', PATIENT_MS);
    expect(process.env.PATH).toBe(`${folder}:${WITH_HOMEBREW}`);
  });

  it('does not wait for a slow shell, and uses its answer later', async () => {
    install('busy', '');
    installShell(`while [ -e "${folder}/busy" ]; do sleep 0.02; done`);
    await restoreShellPath('darwin', 0);
    expect(process.env.PATH).toBe(WITH_HOMEBREW);
    rmSync(path.join(folder, 'busy'));
    await expect.poll(() => process.env.PATH, { timeout: PATIENT_MS }).toBe(`${folder}:${WITH_HOMEBREW}`);
  });

  it('keeps the PATH of a terminal, and of other systems', async () => {
    installShell('');
    await restoreShellPath('linux');
    vi.stubEnv('TERM', 'xterm');
    await restoreShellPath('darwin');
    expect(process.env.PATH).toBe(FINDER_PATH);
  });
});
