import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Entry } from '../../../src-main/consensus/replica.ts';
import { DamagedDiskError } from '../../../src-main/node/disk/disk-errors.ts';
import { KeyValueStateMachine } from '../../../src-main/node/disk/key-value-machine.ts';
import type { FailpointSite } from '../../../src-main/node/host/failpoints.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { NO_SNAPSHOT, flipped, temporaryFolders } from './disk-folder.ts';

const folderOf = temporaryFolders();

function open(folder: string, snapshot = 0): KeyValueStateMachine {
  return new KeyValueStateMachine({
    folder,
    sessions: true,
    log: { snapshotIndex: snapshot, oldestNeeded: snapshot },
  });
}

function entries(first: number, ...commands: object[]): Entry[] {
  return commands.map((command, at) => ({
    index: first + at,
    term: 1,
    kind: 'command',
    data: JSON.stringify(command),
  }));
}

const put = (key: string, value: string): object => ({ op: 'put', key, value });
const get = (key: string): string => JSON.stringify({ op: 'get', key });

describe('The on-disk key-value state machine', () => {
  it('has a consistent state and applied index after it is reopened', () => {
    const folder = folderOf();
    const machine = open(folder);
    const results = machine.apply([
      ...entries(1, put('a', '1'), put('b', '2'), put('a', '3'), { op: 'delete', key: 'b' }),
      { index: 5, term: 1, kind: 'no-op', data: '' },
    ]);
    expect(results.map(({ ok }) => ok)).toEqual([true, true, true, true, true]);
    machine.close();
    const again = open(folder);
    expect(again.applied).toBe(5);
    expect(again.read(get('a'))).toMatchObject({ ok: true, value: '3' });
    expect(again.read(get('b'))).toMatchObject({ ok: true, value: null });
    again.close();
  });

  it('stores several batches and the applied index in one transaction', () => {
    const folder = folderOf();
    const machine = open(folder);
    machine.apply(entries(1, put('a', '1')));
    machine.apply(entries(2, put('a', '2'), put('c', '3')));
    const database = openDatabase(path.join(folder, 'state.db'), { readonly: true });
    expect(database.prepare('SELECT position FROM applied').pluck().get()).toBe(0);
    machine.store();
    expect(database.prepare('SELECT key, value FROM pair ORDER BY key').raw().all()).toEqual([
      ['a', '2'],
      ['c', '3'],
    ]);
    expect(database.prepare('SELECT position FROM applied').pluck().get()).toBe(3);
    database.close();
    machine.close();
  });

  it('with the planted bug, loses applied writes if it crashes between its two transactions', () => {
    const dying = {
      armed: true,
      pass: ({ at }: FailpointSite) => {
        if (at === 'store-open') throw new Error('killed');
      },
    };
    for (const storesApart of [false, true]) {
      const folder = folderOf();
      const machine = new KeyValueStateMachine({
        folder,
        sessions: true,
        log: NO_SNAPSHOT,
        storesApart,
        failpoints: dying,
      });
      machine.apply(entries(1, put('a', '1')));
      expect(() => machine.store()).toThrow('killed');
      machine.abandon();
      const again = open(folder);
      expect(again.applied).toBe(storesApart ? 1 : 0);
      expect(again.read(get('a'))).toMatchObject({ value: null });
      again.close();
    }
  });

  it('serves a get outside the log, but not a put', () => {
    const machine = open(folderOf());
    expect(machine.read(JSON.stringify(put('a', '1')))).toMatchObject({ ok: false });
    expect(machine.read(get('a'))).toMatchObject({ value: null });
    machine.close();
  });

  it('refuses to skip an entry', () => {
    const machine = open(folderOf());
    expect(() => machine.apply(entries(2, put('a', '1')))).toThrow(/entries are applied in order, each once/);
    machine.close();
  });

  it('reports the file, the key and the remedy if a value does not match its checksum', () => {
    const folder = folderOf();
    const machine = open(folder);
    machine.apply(entries(1, put('lamp', 'on')));
    machine.close();
    const database = openDatabase(path.join(folder, 'state.db'));
    database.exec("UPDATE pair SET value = 'of'");
    database.close();
    expect(() => open(folder)).toThrow(/state\.db is damaged at key "lamp": .* Delete state\.db/);
  });
});

/**
 * Returns consecutive entries that carry the same command, one for each of the client's operation `numbers`.
 */
function fromClient(first: number, client: string, numbers: number[], command: object): Entry[] {
  return numbers.map((number, at) => ({
    index: first + at,
    term: 1,
    kind: 'command',
    data: JSON.stringify(command),
    id: `${client}/${number}`,
  }));
}

const swap = { op: 'cas', key: 'turn', value: '1' };

describe('Client sessions on disk', () => {
  it('survive a restart, so that a retry changes nothing and returns the original result', () => {
    const folder = folderOf();
    const machine = open(folder);
    expect(machine.apply(fromClient(1, 'c1', [1, 2], swap))).toMatchObject([{ ok: true }, { ok: false }]);
    machine.close();
    const again = open(folder);
    const [first, second, third] = again.apply(fromClient(3, 'c1', [1, 2, 3], swap));
    expect(first).toMatchObject({ ok: true, value: '1', repeated: true });
    expect(second).toMatchObject({ ok: false, repeated: true });
    expect(third).toMatchObject({ ok: false });
    expect(third?.repeated).toBeUndefined();
    again.close();
  });

  it('report a forgotten operation as uncertain', () => {
    const machine = open(folderOf());
    const numbers = Array.from({ length: 70 }, (_none, at) => at + 1);
    machine.apply(fromClient(1, 'c1', numbers, put('a', '1')));
    expect(machine.apply(fromClient(71, 'c1', [3], put('a', '2')))).toMatchObject([
      { ok: false, uncertain: true, repeated: true, reason: expect.stringMatching(/may have been applied/) },
    ]);
    machine.close();
  });

  it('are stored in the same transaction as the effects of their operations', () => {
    const folder = folderOf();
    const machine = open(folder);
    machine.apply(fromClient(1, 'c1', [1], swap));
    machine.store();
    machine.apply(fromClient(2, 'c2', [1], swap));
    machine.abandon();
    const again = open(folder);
    expect(again.applied).toBe(1);
    expect(again.apply(fromClient(2, 'c1', [1], swap))).toMatchObject([{ repeated: true }]);
    again.close();
  });

  it('are ignored if they are disabled', () => {
    const machine = new KeyValueStateMachine({ folder: folderOf(), sessions: false, log: NO_SNAPSHOT });
    expect(machine.apply(fromClient(1, 'c1', [1, 1], swap))).toMatchObject([{ ok: true }, { ok: false }]);
    machine.close();
  });

  it('are reported with the remedy if they do not match their checksum', () => {
    const folder = folderOf();
    const machine = open(folder);
    machine.apply(fromClient(1, 'c1', [1], swap));
    machine.close();
    const database = openDatabase(path.join(folder, 'state.db'));
    database.exec("UPDATE session SET body = '[-1,[2],[null]]'");
    database.close();
    expect(() => open(folder)).toThrow(/state\.db is damaged at the session of "c1": .* Delete state\.db/);
  });
});

/** Returns a folder whose state machine has applied five entries and saved a snapshot. */
function withSnapshot(): { folder: string; file: string; bytes: number } {
  const folder = folderOf();
  const machine = open(folder);
  machine.apply(entries(1, put('a', '1'), put('b', 'ümlaut ✓'), put('c', '3')));
  machine.apply(fromClient(4, 'c1', [1, 2], swap));
  const bytes = machine.saveSnapshot(5);
  machine.close();
  return { folder, file: path.join(folder, 'snapshot-5.bin'), bytes };
}

/** Reads a whole snapshot in chunks of at most `bytesMax` bytes. */
function image(machine: KeyValueStateMachine, index: number, bytesMax: number): Uint8Array[] {
  const parts: Uint8Array[] = [];
  for (let offset = 0; ;) {
    const chunk = machine.readChunk(index, offset, bytesMax);
    if (chunk === undefined) throw new Error('the snapshot no longer exists');
    parts.push(chunk.data);
    offset += chunk.data.length;
    if (offset >= chunk.total) return parts;
  }
}

describe('Snapshots on disk', () => {
  it('transfer keys, sessions and the applied index to another node, in chunks of any size', () => {
    for (const bytesMax of [1, 7, 64, 100_000]) {
      const { folder, bytes } = withSnapshot();
      const from = open(folder, 5);
      const parts = image(from, 5, bytesMax);
      from.close();
      expect(parts.reduce((sum, { length }) => sum + length, 0)).toBe(bytes);
      const elsewhere = folderOf();
      const to = open(elsewhere);
      to.apply(entries(1, put('stale', 'yes')));
      expect(to.keepSnapshot(5, parts)).toBeUndefined();
      expect(to.read(get('stale'))).toMatchObject({ value: 'yes' });
      expect(to.restoreSnapshot(5)).toBe(bytes);
      to.abandon();
      const again = open(elsewhere, 5);
      expect(again.applied).toBe(5);
      expect(again.read(get('stale'))).toMatchObject({ value: null });
      expect(again.read(get('b'))).toMatchObject({ value: 'ümlaut ✓' });
      expect(again.apply(fromClient(6, 'c1', [1], swap))).toMatchObject([{ ok: true, repeated: true }]);
      again.close();
    }
  });

  it('are byte-identical on nodes with the same applied index', () => {
    const one = readFileSync(withSnapshot().file);
    const { folder } = withSnapshot();
    rmSync(path.join(folder, 'state.db'));
    const rebuilt = open(folder, 5);
    rebuilt.saveSnapshot(5);
    rebuilt.close();
    expect(readFileSync(path.join(folder, 'snapshot-5.bin'))).toEqual(one);
  });

  it('restore a state that a crash left behind the start of the log', () => {
    const { folder } = withSnapshot();
    for (const suffix of ['', '-wal', '-shm'])
      rmSync(path.join(folder, `state.db${suffix}`), { force: true });
    const machine = open(folder, 5);
    expect(machine.applied).toBe(5);
    expect(machine.apply(fromClient(6, 'c1', [2], swap))).toMatchObject([{ ok: false, repeated: true }]);
    machine.close();
  });

  it('are not restored if the state is ahead of them', () => {
    const { folder } = withSnapshot();
    const machine = open(folder, 5);
    machine.apply(entries(6, put('a', 'newer')));
    machine.close();
    const again = open(folder, 5);
    expect(again.applied).toBe(6);
    expect(again.read(get('a'))).toMatchObject({ value: 'newer' });
    again.close();
  });

  it('stop the node with the file, the location and the remedy if any byte is damaged', () => {
    const { folder, file } = withSnapshot();
    const bytes = readFileSync(file);
    const said = new Set<string>();
    for (let at = 0; at < bytes.length; at++) {
      writeFileSync(file, flipped(bytes, at, 1 << (at % 8)));
      expect(() => open(folder, 5), `byte ${at}`).toThrow(DamagedDiskError);
      expect(() => open(folder, 5)).toThrow(/snapshot-5\.bin is damaged at .* new storage id/s);
      try {
        open(folder, 5);
      } catch (error) {
        said.add(/ is damaged at ([^:]*):/.exec(String(error))?.[1] ?? '');
      }
    }
    expect([...said]).toEqual(['its header (byte 0)', `bytes 40 to ${bytes.length}`]);
  });

  it('stop the node if they are truncated, extended or missing', () => {
    const { folder, file } = withSnapshot();
    const bytes = readFileSync(file);
    for (let length = 0; length < bytes.length; length++) {
      writeFileSync(file, bytes.subarray(0, length));
      expect(() => open(folder, 5), `${length} bytes`).toThrow(DamagedDiskError);
    }
    writeFileSync(file, Buffer.concat([bytes, Buffer.alloc(1)]));
    expect(() => open(folder, 5)).toThrow(/it is \d+ bytes long instead of \d+/);
    rmSync(file);
    expect(() => open(folder, 5)).toThrow(/snapshot-5\.bin is damaged at byte 0: the file is missing/);
  });

  it('are rejected if their index does not match their file name', () => {
    const { folder, file } = withSnapshot();
    writeFileSync(path.join(folder, 'snapshot-4.bin'), readFileSync(file));
    expect(() => open(folder, 4)).toThrow(/it is the snapshot at entry 5, but entry 4 was expected/);
  });

  it('are never sent to a follower if they were damaged while the node was running', () => {
    const { folder, file } = withSnapshot();
    const machine = open(folder);
    writeFileSync(file, flipped(readFileSync(file), statSync(file).size - 3, 4));
    expect(() => machine.readChunk(5, 0, 10)).toThrow(DamagedDiskError);
    machine.close();
  });

  it('from another node are rejected and not stored if they are invalid or have the wrong index', () => {
    const { folder } = withSnapshot();
    const from = open(folder);
    const parts = image(from, 5, 50);
    from.close();
    const elsewhere = folderOf();
    const to = open(elsewhere);
    expect(to.keepSnapshot(6, parts)).toBe('the snapshot is at entry 5, but entry 6 was expected');
    expect(to.keepSnapshot(5, parts.slice(1))).toMatch(/the snapshot does not start with/);
    expect(to.keepSnapshot(5, parts.slice(0, -1))).toMatch(/the snapshot's checksum does not match/);
    expect(to.keepSnapshot(5, [])).toMatch(/the snapshot does not start with/);
    expect(readdirSync(elsewhere).filter((name) => name.startsWith('snapshot'))).toEqual([]);
    expect(to.readChunk(5, 0, 10)).toBeUndefined();
    to.close();
  });

  it('are pruned to the latest two and all from the one that the synced log depends on', () => {
    const folder = folderOf();
    const log = { snapshotIndex: 0, oldestNeeded: 0 };
    const machine = new KeyValueStateMachine({ folder, sessions: true, log });
    const saveNext = (): number[] => {
      const index = machine.applied + 1;
      machine.apply(entries(index, put('a', String(index))));
      machine.saveSnapshot(index);
      return [1, 2, 3, 4, 5, 6].filter((one) => existsSync(path.join(folder, `snapshot-${one}.bin`)));
    };
    for (let index = 1; index <= 4; index++) saveNext();
    Object.assign(log, { snapshotIndex: 4, oldestNeeded: 2 });
    expect(saveNext()).toEqual([2, 3, 4, 5]);
    expect(machine.readChunk(1, 0, 10)).toBeUndefined();
    expect(machine.readChunk(2, 0, 10)?.data).toHaveLength(10);
    Object.assign(log, { snapshotIndex: 5, oldestNeeded: 5 });
    expect(saveNext()).toEqual([5, 6]);
    machine.close();
  });

  it('from a leader are kept until they are restored, however many arrive first', () => {
    const leader = open(folderOf());
    const folder = folderOf();
    const log = { ...NO_SNAPSHOT };
    const follower = new KeyValueStateMachine({ folder, sessions: true, log });
    const indexes = [1, 2, 3, 4];
    for (const index of indexes) {
      leader.apply(entries(index, put('a', String(index))));
      leader.saveSnapshot(index);
      expect(follower.keepSnapshot(index, image(leader, index, 50))).toBeUndefined();
    }
    for (const index of indexes) {
      follower.restoreSnapshot(index);
      expect(follower.read(get('a'))).toMatchObject({ value: String(index) });
    }
    Object.assign(log, { snapshotIndex: 4, oldestNeeded: 4 });
    follower.apply(entries(5, put('a', '5')));
    follower.saveSnapshot(5);
    const kept = readdirSync(folder).filter((name) => name.startsWith('snapshot'));
    expect(kept.sort()).toEqual(['snapshot-4.bin', 'snapshot-5.bin']);
    leader.close();
    follower.close();
  });

  it('that a crash left unfinished are removed at the next start', () => {
    const { folder, file } = withSnapshot();
    writeFileSync(`${file}.unfinished`, 'half of it');
    const machine = open(folder, 5);
    expect(existsSync(`${file}.unfinished`)).toBe(false);
    machine.close();
  });

  it('stop the node with the file and the remedy if they cannot be written', () => {
    const folder = folderOf();
    const machine = open(folder);
    machine.apply(entries(1, put('a', '1')));
    mkdirSync(path.join(folder, 'snapshot-1.bin.unfinished'));
    expect(() => machine.saveSnapshot(1)).toThrow(/snapshot-1\.bin: a write failed .* restart the node/);
    machine.close();
  });

  it('can be taken only at the applied index', () => {
    const machine = open(folderOf());
    machine.apply(entries(1, put('a', '1')));
    expect(() => machine.saveSnapshot(3)).toThrow(/entry 3 .* the state machine is at entry 1/);
    machine.close();
  });
});
