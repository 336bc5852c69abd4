import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { DamagedDiskError, WrongDiskError } from '../../../src-main/node/disk/disk-errors.ts';
import { countCommittedWalBytes } from '../../../src-main/node/disk/disk-damage.ts';
import { LogStore } from '../../../src-main/node/disk/log-store.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import {
  copyAsKilled,
  flipped,
  logRow,
  metaRow,
  readFolder,
  snapshotRow,
  storage,
  temporaryFolders,
  write,
  writeFolder,
  writeSmallLog,
} from './disk-folder.ts';

const folderOf = temporaryFolders();
const finalRows = [metaRow(5, 'n1'), logRow(1), logRow(2), logRow(3), logRow(4, 6)];

function open(folder: string): LogStore {
  return new LogStore({ folder, ...storage });
}

/** Opens the log and returns its rows as JSON, or 'damaged'. */
function rowsOrError(folder: string): string {
  try {
    const log = open(folder);
    const rows = JSON.stringify(log.rows);
    log.close();
    return rows;
  } catch (error) {
    if (error instanceof DamagedDiskError) return 'damaged';
    throw error;
  }
}

/**
 * Returns a sample of byte offsets to corrupt: every third byte in or right after non-zero data, and every
 * 101st byte of empty space.
 */
function placesWorthFlipping(bytes: Buffer): number[] {
  const places: number[] = [];
  for (let at = 0; at < bytes.length; at++) {
    const busy = bytes[at] !== 0 || bytes[at - 1] !== 0;
    if (busy ? at % 3 === 0 : at % 101 === 0) places.push(at);
  }
  return places;
}

/** Returns the SQLite WAL file up to the end of its last transaction, without the unused space after it. */
function walOf(folder: string): Buffer {
  const file = readFileSync(path.join(folder, 'log.db-wal'));
  return file.subarray(0, countCommittedWalBytes(file));
}

describe('The log on disk', () => {
  it('recovers every durable row after a kill', () => {
    const folder = folderOf();
    const killed = folderOf();
    const log = open(folder);
    writeSmallLog(log);
    expect(log.durable()).toEqual({ lastIndex: 4, term: 5, votedFor: 'n1' });
    copyAsKilled(folder, killed);
    log.close();
    const again = open(killed);
    expect(again.rows).toEqual(finalRows);
    expect(again.durable()).toEqual({ lastIndex: 4, term: 5, votedFor: 'n1' });
    again.close();
  });

  it('recovers every row after a graceful shutdown', () => {
    const folder = folderOf();
    const log = open(folder);
    writeSmallLog(log);
    log.close();
    const again = open(folder);
    expect(again.rows).toEqual(finalRows);
    again.close();
  });

  it('writes JSON that any SQLite tool can read', () => {
    const folder = folderOf();
    const log = open(folder);
    writeSmallLog(log);
    log.close();
    const database = openDatabase(path.join(folder, 'log.db'), { readonly: true });
    const found = database
      .prepare("SELECT key, value ->> 'id' FROM log WHERE value ->> 'term' = 6")
      .raw()
      .all();
    database.close();
    expect(found).toEqual([[4, 'c1/4']]);
  });

  it('keeps working across checkpoints and loses nothing if it is killed after one', () => {
    const folder = folderOf();
    const killed = folderOf();
    const log = open(folder);
    const data = 'x'.repeat(20_000);
    for (let index = 1; index <= 900; index++) write(log, [logRow(index, 1, data)]);
    copyAsKilled(folder, killed);
    log.close();
    const again = open(killed);
    expect(again.rows).toHaveLength(900);
    write(again, [logRow(901)]);
    again.close();
  });

  it('opens as a shorter log if its unsynced tail is truncated at any frame', () => {
    const folder = folderOf();
    const killed = folderOf();
    const log = open(folder);
    write(log, [logRow(1)]);
    const synced = readFileSync(path.join(folder, 'log.synced'));
    const syncedBytes = walOf(folder).length;
    write(log, [logRow(2)]);
    write(log, [logRow(3)]);
    const wal = walOf(folder);
    for (let end = syncedBytes; end < wal.length; end += 1030) {
      copyAsKilled(folder, killed);
      writeFileSync(path.join(killed, 'log.synced'), synced);
      writeFileSync(path.join(killed, 'log.db-wal'), wal.subarray(0, end));
      const again = open(killed);
      expect(again.rows.length).toBeGreaterThanOrEqual(1);
      expect(again.rows).toEqual([logRow(1), logRow(2), logRow(3)].slice(0, again.rows.length));
      again.close();
    }
    log.close();
  });

  it('rejects a log that has lost synced commits, even only the last one', () => {
    const folder = folderOf();
    const killed = folderOf();
    const log = open(folder);
    writeSmallLog(log);
    const wal = walOf(folder);
    copyAsKilled(folder, killed);
    log.close();
    writeFileSync(path.join(killed, 'log.db-wal'), wal.subarray(0, wal.length - 4120));
    expect(() => open(killed)).toThrow(
      /log\.db-wal is damaged at frame \d+: only \d+ frames can be read, although \d+ frames were synced/,
    );
    rmSync(path.join(killed, 'log.db-wal'));
    expect(() => open(killed)).toThrow(/is missing or empty, although \d+ frames were synced/);
  });

  it('opens after another program has checkpointed the write-ahead log', () => {
    const folder = folderOf();
    const killed = folderOf();
    const log = open(folder);
    writeSmallLog(log);
    copyAsKilled(folder, killed);
    log.close();
    const other = openDatabase(path.join(killed, 'log.db'));
    expect(other.prepare('SELECT count(*) FROM log').pluck().get()).toBe(4);
    other.close();
    expect(readdirSync(killed).sort()).toEqual(['log.db', 'log.synced']);
    const again = open(killed);
    expect(again.rows).toEqual(finalRows);
    write(again, [logRow(5, 6)]);
    copyAsKilled(killed, folder);
    again.close();
    const third = open(folder);
    expect(third.rows).toHaveLength(6);
    third.close();
  });

  it('rejects an older database file, even after another program has checkpointed it', () => {
    const folder = folderOf();
    const early = folderOf();
    const late = folderOf();
    const log = open(folder);
    for (let index = 1; index <= 3; index++) write(log, [metaRow(index, 'n1'), logRow(index)]);
    copyAsKilled(folder, early);
    write(log, [metaRow(4, 'n2')]);
    copyAsKilled(folder, late);
    log.close();
    // The older copy has all the log entries, and lacks only the last vote.
    const other = openDatabase(path.join(early, 'log.db'));
    expect(other.prepare('SELECT count(*) FROM log').pluck().get()).toBe(3);
    other.close();
    expect(readdirSync(early)).not.toContain('log.db-wal');
    const files = readFolder(early).set('log.synced', readFileSync(path.join(late, 'log.synced')));
    writeFolder(early, files);
    expect(() => open(early)).toThrow(
      /log\.db-wal is damaged at byte 0: the file is missing or empty, although/,
    );
  });

  it('rejects a log whose database file is missing', () => {
    const folder = folderOf();
    const killed = folderOf();
    const log = open(folder);
    writeSmallLog(log);
    copyAsKilled(folder, killed);
    log.close();
    rmSync(path.join(killed, 'log.db'));
    expect(() => open(killed)).toThrow(DamagedDiskError);
  });

  it('detects a flipped bit anywhere in the write-ahead log', () => {
    const folder = folderOf();
    const log = open(folder);
    writeSmallLog(log);
    const victim = folderOf();
    copyAsKilled(folder, victim);
    log.close();
    const files = readFolder(victim);
    const wal = walOf(victim);
    const undetected = placesWorthFlipping(wal).filter((at) => {
      writeFolder(victim, new Map(files).set('log.db-wal', flipped(wal, at, 1 << (at % 8))));
      return rowsOrError(victim) !== 'damaged';
    });
    expect(wal.length).toBeGreaterThan(20_000);
    expect(undetected).toEqual([]);
  });

  it('either rejects a database file with a flipped bit or returns exactly what was written', () => {
    const folder = folderOf();
    const log = open(folder);
    writeSmallLog(log);
    log.close();
    const files = readFolder(folder);
    const bytes = files.get('log.db') ?? Buffer.alloc(0);
    const victim = folderOf();
    const intact = JSON.stringify(finalRows);
    let refused = 0;
    for (const at of placesWorthFlipping(bytes)) {
      writeFolder(victim, new Map(files).set('log.db', flipped(bytes, at, 1 << (at % 8))));
      const said = rowsOrError(victim);
      if (said === 'damaged') refused++;
      else expect(said, `byte ${at}`).toBe(intact);
    }
    expect(refused).toBeGreaterThan(100);
  });

  it('reports the file, the row and the remedy if a row does not match its checksum', () => {
    const folder = folderOf();
    const log = open(folder);
    writeSmallLog(log);
    log.close();
    const database = openDatabase(path.join(folder, 'log.db'));
    database.exec(`UPDATE log SET value = replace(value, '"term":1', '"term":2') WHERE key = 2`);
    database.close();
    expect(() => open(folder)).toThrow(
      /log\.db is damaged at row log\/2: its checksum .* Restore the node's folder/s,
    );
  });

  it('reports a missing row in the middle of the log', () => {
    const folder = folderOf();
    const log = open(folder);
    writeSmallLog(log);
    log.close();
    const database = openDatabase(path.join(folder, 'log.db'));
    database.exec('DELETE FROM log WHERE key = 3');
    database.close();
    expect(() => open(folder)).toThrow(/row log\/3: it is missing: the next row is log\/4/);
  });

  it('tracks the last index of a compacted log, with and without remaining entries', () => {
    const folder = folderOf();
    const log = open(folder);
    writeSmallLog(log);
    write(log, [snapshotRow(3, 2)], [{ space: 'log', from: 1, to: 2 }]);
    expect(log.durable().lastIndex).toBe(4);
    expect(log.snapshotIndex).toBe(3);
    write(log, [snapshotRow(4, 4)], [{ space: 'log', from: 3, to: 4 }]);
    expect(log.durable().lastIndex).toBe(4);
    log.close();
    const again = open(folder);
    expect(again.rows).toEqual([metaRow(5, 'n1'), snapshotRow(4, 4)]);
    expect(again.durable()).toEqual({ lastIndex: 4, term: 5, votedFor: 'n1' });
    expect(again.snapshotIndex).toBe(4);
    write(again, [logRow(5, 6), logRow(6, 6)]);
    again.close();
    const third = open(folder);
    expect(third.rows.map(({ key }) => key)).toEqual([0, 5, 6, 0]);
    // A snapshot from the leader replaces the whole log.
    write(third, [snapshotRow(90, 90)], [{ space: 'log', from: 5, to: 6 }]);
    expect(third.durable().lastIndex).toBe(90);
    third.close();
  });

  it('reports a missing first row in a compacted log', () => {
    const folder = folderOf();
    const log = open(folder);
    writeSmallLog(log);
    write(log, [snapshotRow(3, 2)], [{ space: 'log', from: 1, to: 3 }]);
    log.close();
    expect(() => open(folder)).toThrow(/row log\/3: it is missing: the next row is log\/4/);
  });

  it('rejects an empty disk if the node has run before, and explains how it can rejoin', () => {
    const folder = folderOf();
    const lost = (): LogStore => new LogStore({ folder, ...storage, mayBeEmpty: false });
    expect(lost).toThrow(WrongDiskError);
    expect(lost).toThrow(
      /^n1 was not started: .* n1 rejoins as a learner with a new storage id.*log\.db is missing or empty, although n1 has run before with disk disk-1/,
    );
    expect(readdirSync(folder)).toEqual([]);
    open(folder).close();
    lost().close();
  });

  it('with the planted bug, accepts any disk and gives an empty one a new storage id', () => {
    const folder = folderOf();
    const any = (): LogStore => new LogStore({ folder, ...storage, mayBeEmpty: false, anyDisk: true });
    const wiped = any();
    const { storageId } = wiped;
    wiped.close();
    expect(storageId).not.toBe(storage.storageId);
    const again = any();
    expect(again.storageId).toBe(storageId);
    again.close();
    expect(() => open(folder)).toThrow(/has storage id/);
  });

  it('rejects another node’s disk and reports its storage id', () => {
    const folder = folderOf();
    open(folder).close();
    const foreign = (): LogStore => new LogStore({ folder, ...storage, storageId: 'disk-2' });
    expect(foreign).toThrow(WrongDiskError);
    expect(foreign).toThrow(/has storage id disk-1, but the configuration expects disk-2/);
  });

  it('reports a file that is not a database as damaged instead of crashing', () => {
    const folder = folderOf();
    writeFileSync(path.join(folder, 'log.db'), 'This is a letter to my aunt, not a database. '.repeat(200));
    expect(() => open(folder)).toThrow(/log\.db is damaged at its header/);
  });

  it('throws an error with the file and the remedy if a write fails', () => {
    const folder = folderOf();
    const log = open(folder);
    log.close();
    expect(() => write(log, [logRow(1)])).toThrow(/log\.db: a write failed .* restart the node/);
  });
});
