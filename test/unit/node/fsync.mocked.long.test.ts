/**
 * Checks that the node really makes its fsync system calls. The power loss tests cannot check this, because
 * they rely on the node's own record of what it synced.
 */
import type * as Fs from 'node:fs';
import path from 'node:path';
import { beforeEach, expect, it, vi } from 'vitest';
import { LogStore } from '../../../src-main/node/disk/log-store.ts';
import { writeSnapshotFile } from '../../../src-main/node/disk/snapshot-file.ts';
import { logRow, storage, temporaryFolders } from './disk-folder.ts';

const calls = vi.hoisted((): string[] => []);

vi.mock('node:fs', async (original) => {
  const fs = await original<typeof Fs>();
  const files = new Map<number, string>();
  const recorded = (sync: (fd: number) => void) => (fd: number) => {
    sync(fd);
    calls.push(`sync ${files.get(fd)}`);
  };
  return {
    ...fs,
    openSync: (...args: Parameters<typeof fs.openSync>) => {
      const fd = fs.openSync(...args);
      files.set(fd, String(args[0]));
      return fd;
    },
    fsyncSync: recorded(fs.fsyncSync),
    fdatasyncSync: recorded(fs.fdatasyncSync),
    renameSync: (from: string, to: string) => {
      fs.renameSync(from, to);
      calls.push(`rename to ${to}`);
    },
  };
});

const folderOf = temporaryFolders();
beforeEach(() => void calls.splice(0));

it('syncs the write-ahead log before it reports each write as durable', () => {
  const folder = folderOf();
  const log = new LogStore({ folder, ...storage });
  // Windows cannot sync a folder.
  if (process.platform !== 'win32') expect(calls).toContain(`sync ${folder}`);
  calls.splice(0);
  for (const id of [1, 2]) log.write([{ id, deletes: [], puts: [logRow(id)] }], () => calls.push('durable'));
  const wal = `sync ${path.join(folder, 'log.db-wal')}`;
  expect(calls.filter((call) => call === wal || call === 'durable')).toEqual([
    wal,
    'durable',
    wal,
    'durable',
  ]);
  log.close();
});

it('syncs a snapshot before the file gets its final name', () => {
  const file = path.join(folderOf(), 'snapshot');
  writeSnapshotFile(file, 7, [Buffer.from('state')]);
  expect(calls).toEqual([`sync ${file}.unfinished`, `rename to ${file}`]);
});
