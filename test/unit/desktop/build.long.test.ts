import { mkdir, mkdtemp, readFile, rm, utimes, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { ensureBuilt, isBuildUpToDate } from '../../../src-main/desktop/launcher/build.ts';

/** A fake electron-vite that writes the output files of a build. */
const BUNDLER = `
  import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
  appendFileSync('builds', 'x');
  if (process.env.BUNDLER_FAILS) { console.error('src-main/x.ts: unexpected token'); process.exit(1); }
  for (const file of ['out/main/main.js', 'out/preload/preload.cjs', 'out/renderer/index.html', 'out/replay/window.js']) {
    mkdirSync(file.slice(0, file.lastIndexOf('/')), { recursive: true });
    writeFileSync(file, '');
  }`;

describe('the build for npm start', () => {
  let root = '';
  beforeEach(async () => {
    root = await mkdtemp(path.join(os.tmpdir(), 'quorum-lab-test-'));
    const bundler = path.join(root, 'node_modules/electron-vite/bin');
    await mkdir(bundler, { recursive: true });
    await mkdir(path.join(root, 'src-main'));
    await writeFile(path.join(root, 'package.json'), '{ "type": "module" }');
    await writeFile(path.join(bundler, 'package.json'), '{ "type": "module" }');
    await writeFile(path.join(bundler, 'electron-vite.js'), BUNDLER);
    await writeFile(path.join(root, 'src-main/a.ts'), 'export {};');
  });
  afterEach(async () => {
    delete process.env['BUNDLER_FAILS'];
    await rm(root, { recursive: true });
  });

  it('is created if it is missing, and then reused', async () => {
    const said: string[] = [];
    expect(await isBuildUpToDate(root)).toBe(false);
    await ensureBuilt(root, (line) => said.push(line));
    expect(await isBuildUpToDate(root)).toBe(true);
    await ensureBuilt(root, (line) => said.push(line));
    expect(said).toHaveLength(1);
  });

  it('runs once if several callers need it at the same time', async () => {
    await Promise.all([1, 2, 3].map(() => ensureBuilt(root, () => undefined)));
    expect(await readFile(path.join(root, 'builds'), 'utf8')).toBe('x');
    expect(await isBuildUpToDate(root)).toBe(true);
  });

  it('is stale if a source file is changed or added, or an output file is missing', async () => {
    const file = path.join(root, 'src-main/a.ts');
    await ensureBuilt(root, () => undefined);
    await utimes(file, new Date(), new Date(Date.now() + 5_000));
    expect(await isBuildUpToDate(root)).toBe(false);

    await ensureBuilt(root, () => undefined);
    await writeFile(path.join(root, 'src-main/b.ts'), '');
    expect(await isBuildUpToDate(root)).toBe(false);

    await ensureBuilt(root, () => undefined);
    await rm(path.join(root, 'out/renderer/index.html'));
    expect(await isBuildUpToDate(root)).toBe(false);
  });

  it('fails with the bundler’s error message, and does not count as built', async () => {
    process.env['BUNDLER_FAILS'] = '1';
    await expect(ensureBuilt(root, () => undefined)).rejects.toThrow('src-main/x.ts: unexpected token');
    expect(await isBuildUpToDate(root)).toBe(false);
  });
});
