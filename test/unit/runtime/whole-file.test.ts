import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it } from 'vitest';
import { writeFileAtomically } from '../../../src-main/runtime/atomic-write.ts';

it('a failed atomic write leaves no temporary file', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'whole-'));
  const taken = path.join(folder, 'taken');
  mkdirSync(path.join(taken, 'by a folder'), { recursive: true });
  expect(() => writeFileAtomically(taken, 'text')).toThrow();
  expect(readdirSync(folder)).toEqual(['taken']);
  rmSync(folder, { recursive: true });
});
