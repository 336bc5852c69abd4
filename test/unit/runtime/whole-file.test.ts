import { chmodSync, mkdirSync, mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { writeFileAtomically } from '../../../src-main/runtime/atomic-write.ts';

it('a failed atomic write leaves no temporary file', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'whole-'));
  const taken = path.join(folder, 'taken');
  mkdirSync(path.join(taken, 'by a folder'), { recursive: true });
  expect(() => writeFileAtomically(taken, 'text')).toThrow();
  expect(readdirSync(folder)).toEqual(['taken']);
  rmSync(folder, { recursive: true });
});

it.skipIf(process.platform === 'win32')('an atomic write keeps the mode, whatever the umask', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'whole-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = path.join(folder, 'file');
  writeFileAtomically(file, 'old');
  for (const mode of [0o600, 0o666]) {
    chmodSync(file, mode);
    writeFileAtomically(file, 'new');
    expect(statSync(file).mode & 0o777).toBe(mode);
  }
});
