import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { countCommittedWalBytes } from '../../../src-main/node/disk/disk-damage.ts';
import { LogStore } from '../../../src-main/node/disk/log-store.ts';
import { scanWal, walFrameHeaderBytes, walHeaderBytes } from '../../../src-main/node/disk/wal-scan.ts';
import { flipped, storage, temporaryFolders, writeSmallLog } from './disk-folder.ts';

const folderOf = temporaryFolders();
const pageBytes = 4096;
const frameBytes = walFrameHeaderBytes + pageBytes;

/** Returns a WAL file written by SQLite, and the numbers of the frames that end a transaction. */
function realWal(): { wal: Buffer; commits: number[]; frames: number } {
  const folder = folderOf();
  const log = new LogStore({ folder, ...storage });
  writeSmallLog(log);
  const file = readFileSync(path.join(folder, 'log.db-wal'));
  const wal = file.subarray(0, countCommittedWalBytes(file));
  log.close();
  const frames = (wal.length - walHeaderBytes) / frameBytes;
  const commits: number[] = [];
  for (let frame = 1; frame <= frames; frame++) {
    if (wal.readUInt32BE(walHeaderBytes + (frame - 1) * frameBytes + 4) !== 0) commits.push(frame);
  }
  return { wal, commits, frames };
}

describe('The write-ahead log scanner', () => {
  it('accepts every frame that SQLite wrote', () => {
    const { wal, frames } = realWal();
    expect(scanWal(wal, pageBytes)).toMatchObject({ committedFrames: frames, tail: 'clean' });
    expect(scanWal(wal, pageBytes).damage).toBeUndefined();
  });

  it('treats truncation at or within any frame as a torn tail and keeps the earlier commits', () => {
    const { wal, commits, frames } = realWal();
    for (let frame = 0; frame <= frames; frame++) {
      for (const extra of [0, 1, walFrameHeaderBytes, 2000, frameBytes - 1]) {
        const end = walHeaderBytes + frame * frameBytes + extra;
        if (end > wal.length) continue;
        const scan = scanWal(wal.subarray(0, end), pageBytes);
        const committedFrames = commits.filter((commit) => commit <= frame).at(-1) ?? 0;
        expect(scan.damage).toBeUndefined();
        expect(scan.committedFrames).toBe(committedFrames);
      }
    }
  });

  it('reports the frame and offset of damage that is followed by a valid commit', () => {
    const { wal, commits, frames } = realWal();
    const lastCommit = commits.at(-1) ?? 0;
    const places = [0, 5, 8, 13, 16, 23, walFrameHeaderBytes, walFrameHeaderBytes + 2048, frameBytes - 1];
    for (let frame = 1; frame < frames; frame++) {
      const offset = walHeaderBytes + (frame - 1) * frameBytes;
      for (const place of places) {
        const scan = scanWal(flipped(wal, offset + place, 0x10), pageBytes);
        // Changing a stored checksum also invalidates the next frame, because the checksums are chained.
        if (place >= 16 && place < 24 && frame + 1 >= lastCommit) continue;
        expect(scan.damage).toMatchObject({ frame, offset });
      }
    }
  });

  it('treats a damaged last commit as a torn tail, because the two are indistinguishable', () => {
    const { wal, commits, frames } = realWal();
    const scan = scanWal(flipped(wal, wal.length - 10, 1), pageBytes);
    expect(scan.damage).toBeUndefined();
    expect(scan).toMatchObject({
      committedFrames: commits.filter((commit) => commit < frames).at(-1),
      tail: 'torn',
    });
  });

  it('detects damage to any byte of the header from the frames that follow it', () => {
    const { wal } = realWal();
    for (let at = 0; at < walHeaderBytes; at++) {
      expect(scanWal(flipped(wal, at, 0x40), pageBytes).damage?.frame).toBe(0);
    }
  });

  it('ignores leftover frames from an earlier log after the current one', () => {
    const { wal, commits } = realWal();
    const { wal: earlier } = realWal();
    const end = walHeaderBytes + (commits[2] ?? 0) * frameBytes;
    const restarted = Buffer.concat([wal.subarray(0, end), earlier.subarray(end)]);
    const scan = scanWal(restarted, pageBytes);
    expect(scan.damage).toBeUndefined();
    expect(scan).toMatchObject({ committedFrames: commits[2], tail: 'clean' });
  });

  it('accepts an empty log', () => {
    expect(scanWal(new Uint8Array(0), pageBytes)).toMatchObject({ committedFrames: 0, tail: 'clean' });
  });
});
