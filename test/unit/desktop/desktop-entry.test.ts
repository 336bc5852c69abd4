import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { stagePackageFiles } from '../../../src-main/desktop/packaging/stage.ts';
import { temporaryFolders } from '../node/disk-folder.ts';

const root = path.resolve(import.meta.dirname, '../../..');
const read = (...parts: string[]) => readFileSync(path.join(...parts), 'utf8');
const createFolder = temporaryFolders();

// Electron derives the window class from `desktopName`, and a dock looks for the entry with that name.
it('names the desktop entry in the manifest of a package, and gives the entry no other window class', () => {
  const [checkout, staged] = [createFolder(), createFolder()];
  for (const name of ['out', 'resources']) mkdirSync(path.join(checkout, name));
  for (const name of ['package.json', 'LICENSE']) writeFileSync(path.join(checkout, name), read(root, name));
  stagePackageFiles(checkout, staged);
  const { desktopName } = JSON.parse(read(staged, 'package.json')) as { desktopName: string };
  expect(read(root, 'resources/packaging', desktopName)).not.toContain('StartupWMClass');
});
