import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { InjectedDiskFaults } from '../../../src-main/node/disk/disk-faults.ts';
import {
  copyDisk,
  explainWhyFileCannotBeCorrupted,
  restoreDiskCopy,
  flipRandomBit,
  wipeDisk,
} from '../../../src-main/node/disk/disk-damage.ts';
import { LogStore } from '../../../src-main/node/disk/log-store.ts';
import { createSeededRandom } from '../../../src-main/node/random.ts';
import { sized } from '../../support/full-size.ts';
import { TEST_SEED } from '../../support/seed.ts';
import {
  copyAsKilled,
  logRow,
  metaRow,
  storage,
  temporaryFolders,
  write,
  writeSmallLog,
} from './disk-folder.ts';

const folderOf = temporaryFolders();

/**
 * Returns temporary paths for a node's disk, a copy of that disk, and its witness file (which is kept outside
 * the disk to detect lost writes).
 */
function place(): { folder: string; witness: string; copy: string } {
  const folder = folderOf();
  return {
    folder: path.join(folder, 'disk'),
    witness: path.join(folder, 'witness'),
    copy: path.join(folder, 'copy'),
  };
}

function open({ folder, witness }: { folder: string; witness: string }, mayBeEmpty = true): LogStore {
  return new LogStore({ folder, ...storage, mayBeEmpty, witness });
}

describe('The witness file outside the disk', () => {
  it('accepts the current disk after a kill or a clean shutdown, in any row order', () => {
    const at = place();
    const log = open(at);
    // A follower's first disk write contains log entries, followed by the term in which it received them.
    write(log, [logRow(1), logRow(2), metaRow(1, null)]);
    copyAsKilled(at.folder, at.copy);
    log.close();
    open(at).close();
    const killed = { ...at, folder: at.copy };
    const again = open(killed);
    expect(again.rows).toHaveLength(3);
    write(again, [logRow(3)]);
    again.abandon();
    open(killed).close();
  });

  it('detects a copy that lacks a single write, whether a vote or an entry', () => {
    for (const last of [[metaRow(7, 'n2')], [logRow(6)]]) {
      const at = place();
      const log = open(at);
      writeSmallLog(log);
      copyDisk(at.folder, at.copy);
      write(log, last);
      log.close();
      restoreDiskCopy(at.copy, at.folder);
      expect(() => open(at)).toThrow(/log\.db is damaged at its last rows: .*older copy.*Replace the node/);
    }
  });

  it('accepts a restored copy if nothing was written after it was made', () => {
    const at = place();
    const log = open(at);
    writeSmallLog(log);
    copyDisk(at.folder, at.copy);
    log.close();
    restoreDiskCopy(at.copy, at.folder);
    open(at).close();
  });

  it('does not mistake a crash during a commit for an older copy', () => {
    const at = place();
    const faults = new InjectedDiskFaults();
    const log = new LogStore({ folder: at.folder, ...storage, witness: at.witness, faults });
    writeSmallLog(log);
    faults.set([{ id: 'f1', fault: { type: 'failing-sync', node: 'n1' } }]);
    const before = place();
    cpSync(at.witness, before.witness);
    copyDisk(at.folder, before.folder);
    expect(() => write(log, [logRow(5, 6)])).toThrow(/a write failed \(EIO/);
    // A crash can leave the disk and its witness file one write apart, and both cases must be accepted: the
    // write reached the disk but the witness was not updated, or the witness announced a write that never
    // reached the disk.
    copyAsKilled(at.folder, at.copy);
    open({ ...at, folder: at.copy }).close();
    open({ folder: before.folder, witness: at.witness }).close();
    log.abandon();
  });

  it('is ignored if it is damaged', () => {
    const at = place();
    const log = open(at);
    writeSmallLog(log);
    copyDisk(at.folder, at.copy);
    write(log, [logRow(6)]);
    log.close();
    const note = readFileSync(at.witness);
    note[5] = (note[5] ?? 0) ^ 1;
    writeFileSync(at.witness, note);
    restoreDiskCopy(at.copy, at.folder);
    open(at).close();
  });
});

describe('The disk of a stopped node', () => {
  it('is rejected after a bit flip, which is the same for the same seed', () => {
    let harmless = 0;
    for (let seed = 1; seed <= sized(20, 60); seed++) {
      const at = place();
      const log = open(at);
      writeSmallLog(log);
      copyAsKilled(at.folder, at.copy);
      log.close();
      const twin = { ...at, folder: `${at.copy}-twin` };
      cpSync(at.copy, twin.folder, { recursive: true });
      const flipped = flipRandomBit(at.copy, undefined, createSeededRandom(seed));
      expect(flipRandomBit(twin.folder, undefined, createSeededRandom(seed))).toEqual(flipped);
      expect(flipped.file).toBe('log.db-wal');
      try {
        open({ ...at, folder: at.copy }).close();
        harmless++;
      } catch (error) {
        expect((error as Error).message).toMatch(/log\.db(-wal)? is damaged at .*The node was not started/);
      }
    }
    expect(harmless).toBe(0);
  });

  it('cannot be corrupted if the target file does not exist', () => {
    const at = place();
    expect(explainWhyFileCannotBeCorrupted(at.folder, undefined)).toBe('there is no log on its disk yet');
    open(at).close();
    expect(explainWhyFileCannotBeCorrupted(at.folder, 'snapshot')).toBe(
      'there is no snapshot on its disk yet',
    );
    expect(explainWhyFileCannotBeCorrupted(at.folder, 'log')).toBeUndefined();
    expect(() => flipRandomBit(at.folder, 'snapshot', createSeededRandom(TEST_SEED))).toThrow(
      /has no snapshot/,
    );
  });

  it('is not mistaken for a new disk after a wipe', () => {
    const at = place();
    open(at).close();
    wipeDisk(at.folder);
    expect(() => open(at, false)).toThrow(/missing or empty, although n1 has run before/);
  });
});
