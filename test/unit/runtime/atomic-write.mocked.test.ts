import { fsyncSync, renameSync } from 'node:fs';
import path from 'node:path';
import { expect, it, vi } from 'vitest';
import { writeFileAtomically } from '../../../src-main/runtime/atomic-write.ts';
import { writeTree } from '../../support/write-tree.ts';

vi.mock('node:fs', { spy: true });
const folder = writeTree({});

it.skipIf(process.platform === 'win32')('syncs both before and after the rename', () => {
  writeFileAtomically(path.join(folder, 'file'), 'text');
  const [renamed] = vi.mocked(renameSync).mock.invocationCallOrder;
  expect(vi.mocked(fsyncSync).mock.invocationCallOrder.map((at) => at > renamed)).toEqual([false, true]);
});
