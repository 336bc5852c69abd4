import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { RecentFolderStore } from '../../../src-main/desktop/last-folders.ts';

describe('the last folders used in dialogs', () => {
  let home = '';
  let file = '';
  beforeEach(async () => {
    home = await mkdtemp(path.join(os.tmpdir(), 'quorum-lab-test-'));
    file = path.join(home, 'desktop/folders.json');
    for (const name of ['traces', 'reports']) await mkdir(path.join(home, name));
  });
  afterEach(() => rm(home, { recursive: true }));

  it('survive a restart, separately for opening and saving', () => {
    const folders = new RecentFolderStore(file);
    expect(folders.last('open')).toBeUndefined();
    folders.remember('open', path.join(home, 'traces/crash.qlab'));
    folders.remember('save', path.join(home, 'reports/crash.html'));
    const afterRestart = new RecentFolderStore(file);
    expect(afterRestart.last('open')).toBe(path.join(home, 'traces'));
    expect(afterRestart.last('save')).toBe(path.join(home, 'reports'));
  });

  it('cause no error if they cannot be saved', async () => {
    await mkdir(file, { recursive: true });
    const folders = new RecentFolderStore(file);
    folders.remember('save', path.join(home, 'reports/crash.html'));
    expect(folders.last('save')).toBeUndefined();
  });

  it('are forgotten if they no longer exist or their file is damaged', async () => {
    const folders = new RecentFolderStore(file);
    folders.remember('open', path.join(home, 'traces/crash.qlab'));
    await rm(path.join(home, 'traces'), { recursive: true });
    expect(folders.last('open')).toBeUndefined();
    folders.remember('save', path.join(home, 'reports/crash.html'));
    await writeFile(file, '{"save":');
    expect(folders.last('save')).toBeUndefined();
  });
});
