/**
 * Tests that external traces are copied into the data folder, so that later writes never modify the original.
 */
import {
  linkSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import type * as FsPromises from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { ExternalTraceStore } from '../../../src-main/lab/traces/external-traces.ts';
import { saveUpload, UploadTooLargeError } from '../../../src-main/lab/files/upload.ts';

/** Imitates a file system without copy-on-write clones. */
vi.mock('node:fs/promises', async (load) => ({
  ...(await load<typeof FsPromises>()),
  copyFile: () => Promise.reject(Object.assign(new Error('not supported'), { code: 'ENOTSUP' })),
}));

const RUN = '01890a5d-ac96-774b-bcce-b30200000001';
const MIB = 2 ** 20;

let folder: string;
let foreign: ExternalTraceStore;
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'foreign-'));
  foreign = new ExternalTraceStore(path.join(folder, 'foreign'));
});
afterEach(() => rmSync(folder, { recursive: true }));

/** Returns bytes that start with an SQLite header with a page count of 0. */
function bytesOf(length: number): Buffer {
  const bytes = Buffer.alloc(length, 0x2e);
  bytes.write('SQLite format 3\0', 'latin1');
  bytes.writeUInt32BE(0, 28);
  return bytes;
}

function original(length: number): string {
  const file = path.join(folder, 'original.qlab');
  writeFileSync(file, bytesOf(length));
  return file;
}

async function* inPieces(bytes: Buffer, pieceBytes: number): AsyncGenerator<Uint8Array> {
  for (let from = 0; from < bytes.length; from += pieceBytes) {
    await Promise.resolve();
    yield bytes.subarray(from, from + pieceBytes);
  }
}

describe('copying an external trace', () => {
  it('reports progress after each chunk', async () => {
    const told: [number, number][] = [];
    const size = 20 * MIB + 5;
    const file = original(size);
    const incoming = await foreign.take(file, (bytes, ofBytes) => told.push([bytes, ofBytes]));
    expect(told).toEqual([8 * MIB, 16 * MIB, size].map((bytes) => [bytes, size]));
    expect(readFileSync(incoming.file).equals(readFileSync(file))).toBe(true);
  });

  it('makes the copy readable only by its owner', async (context) => {
    if (process.platform === 'win32') context.skip('Windows has no POSIX file modes');
    const incoming = await foreign.take(original(100));
    expect(statSync(incoming.file).mode & 0o777).toBe(0o600);
  });

  it('keeps a sparse file sparse', async (context) => {
    if (process.platform === 'win32') context.skip('Node cannot create sparse files on Windows');
    const size = 100 * MIB + 5;
    const file = original(3 * MIB);
    truncateSync(file, size);
    const incoming = await foreign.take(file);
    expect(readFileSync(incoming.file).equals(readFileSync(file))).toBe(true);
    const BLOCK_BYTES = 512;
    expect(statSync(incoming.file).blocks * BLOCK_BYTES).toBeLessThan(20 * MIB);
  });

  it('includes its write-ahead log and journal, but no other file', async () => {
    const file = original(100);
    for (const side of ['-wal', '-journal', '-shm']) writeFileSync(file + side, 'what was written last');
    const incoming = await foreign.take(file);
    expect(readdirSync(incoming.folder).sort()).toEqual(['run.qlab', 'run.qlab-journal', 'run.qlab-wal']);
  });
});

describe('a hard-linked trace', () => {
  it('is copied before it is written to, so the original stays unchanged', async () => {
    const file = original(9 * MIB);
    const before = readFileSync(file);
    mkdirSync(path.dirname(foreign.fileOf(RUN)), { recursive: true });
    linkSync(file, foreign.fileOf(RUN));
    expect(foreign.isLinked(RUN)).toBe(true);
    const own = await foreign.writable(RUN);
    expect(own).toBe(foreign.fileOf(RUN));
    expect(foreign.isLinked(RUN)).toBe(false);
    expect(readFileSync(own).equals(before)).toBe(true);
    writeFileSync(own, 'changed');
    expect(readFileSync(file).equals(before)).toBe(true);
    expect(readdirSync(path.dirname(own))).toEqual(['run.qlab']);
  });
});

describe('an uploaded trace', () => {
  it('may reach the size limit, and is rejected and deleted as soon as it exceeds it', async () => {
    const allowed = bytesOf(2 * MIB);
    const incoming = await foreign.receive(inPieces(allowed, 100_000), 2 * MIB);
    expect(readFileSync(incoming.file).equals(allowed)).toBe(true);
    foreign.discard(incoming);
    let taken = 0;
    const more = async function* (): AsyncGenerator<Uint8Array> {
      for await (const piece of inPieces(bytesOf(50 * MIB), MIB)) {
        taken += piece.length;
        yield piece;
      }
    };
    await expect(foreign.receive(more(), 2 * MIB)).rejects.toThrow(
      new UploadTooLargeError('Cannot upload a trace larger than 2 MiB.'),
    );
    expect(taken).toBe(3 * MIB);
    expect(readdirSync(path.join(folder, 'foreign'))).toEqual([]);
  });

  it('never overwrites an existing file', async () => {
    const file = original(100);
    await expect(saveUpload(file, inPieces(bytesOf(200), 50), MIB, 'file')).rejects.toThrow(/EEXIST/);
    expect(statSync(file).size).toBe(100);
  });
});
