import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { countCommittedWalBytes } from '../../../src-main/node/disk/disk-damage.ts';
import { InjectedDiskFaults } from '../../../src-main/node/disk/disk-faults.ts';
import { LogStore } from '../../../src-main/node/disk/log-store.ts';
import { applyPowerLoss, readSyncedState } from '../../../src-main/node/disk/power-loss.ts';
import { createSeededRandom } from '../../../src-main/node/random.ts';
import type { InjectedFault, Fault } from '../../../src-main/trace/model/faults/fault.ts';
import { DiskCluster } from './disk-cluster.ts';
import {
  copyAsKilled,
  logRow,
  metaRow,
  snapshotRow,
  storage,
  temporaryFolders,
  write,
  writeSmallLog,
} from './disk-folder.ts';

/**
 * The number of simulated power losses. `npm run campaign -- kills` raises it beyond what a normal test run has time
 * for.
 */
const rounds = Number(process.env['QUORUM_LAB_ROUNDS'] ?? 100);
/** The number of power losses to simulate per cluster. Every second cluster also compacts its logs. */
const ROUNDS_A_CLUSTER = 50;
const folderOf = temporaryFolders();

class PowerLost extends Error {}

function openWith(
  disk: string | { readonly folder: string; readonly witness: string },
  ...faults: Fault[]
): { log: LogStore; faults: InjectedDiskFaults } {
  const injected = new InjectedDiskFaults();
  const die = (): never => {
    throw new PowerLost();
  };
  const log = new LogStore({
    ...(typeof disk === 'string' ? { folder: disk } : disk),
    ...storage,
    faults: injected,
    die,
  });
  injected.set(faults.map((fault, at) => ({ id: `f${at}`, fault })));
  return { log, faults: injected };
}

function rowsOf(folder: string): unknown[] {
  const { log } = openWith(folder);
  const { rows } = log;
  log.close();
  return [...rows];
}

const powerLoss: Fault = { type: 'power-loss', node: 'n1' };

describe('A disk that loses power', () => {
  it('keeps all synced writes and all or none of the in-flight write, wherever its unsynced tail is cut', () => {
    const folder = folderOf();
    const { log, faults } = openWith(folder);
    writeSmallLog(log);
    const before = [metaRow(5, 'n1'), logRow(1), logRow(2), logRow(3), logRow(4, 6)];
    faults.set([{ id: 'f1', fault: powerLoss }]);
    expect(() => write(log, [metaRow(6, 'n2'), logRow(5, 6)])).toThrow(PowerLost);
    const after = [metaRow(6, 'n2'), ...before.slice(1), logRow(5, 6)];
    const found = new Map<string, number>();
    const held = countCommittedWalBytes(readFileSync(path.join(folder, 'log.db-wal')));
    const unsynced = held - (readSyncedState(folder)?.walBytes ?? 0);
    expect(unsynced).toBeGreaterThan(4096);
    for (let cut = 0; cut <= unsynced; cut += 127) {
      const cutFolder = folderOf();
      copyAsKilled(folder, cutFolder);
      const loss = applyPowerLoss(cutFolder, cut / unsynced);
      expect((loss?.cutAt ?? 0) - (loss?.syncedBytes ?? 0)).toBeGreaterThanOrEqual(cut - 1);
      const rows = JSON.stringify(rowsOf(cutFolder));
      found.set(rows, (found.get(rows) ?? 0) + 1);
    }
    expect(found.get(JSON.stringify(before))).toBeGreaterThan(25);
    expect([...found.keys()].filter((rows) => rows !== JSON.stringify(before))).toEqual(
      found.size === 1 ? [] : [JSON.stringify(after)],
    );
    log.abandon();
  });

  it('loses nothing if the node is killed without a power loss', () => {
    const folder = folderOf();
    const { log } = openWith(folder, { ...powerLoss, nth: 100 } as Fault);
    writeSmallLog(log);
    const killed = folderOf();
    copyAsKilled(folder, killed);
    expect(applyPowerLoss(killed, 0)).toBeUndefined();
    expect(rowsOf(killed)).toHaveLength(5);
    log.close();
  });

  it('silently loses every write since it began to lie about fsync', () => {
    const folder = folderOf();
    const { log, faults } = openWith(folder);
    write(log, [metaRow(1, 'n1'), logRow(1)]);
    faults.set([{ id: 'f1', fault: { type: 'lying-disk', node: 'n1' } }]);
    for (let index = 2; index <= 6; index++) write(log, [logRow(index)]);
    expect(log.durable().lastIndex).toBe(6);
    faults.set([
      { id: 'f1', fault: { type: 'lying-disk', node: 'n1' } },
      { id: 'f2', fault: powerLoss },
    ]);
    expect(() => write(log, [logRow(7)])).toThrow(PowerLost);
    const cut = folderOf();
    copyAsKilled(folder, cut);
    applyPowerLoss(cut, 0);
    expect(rowsOf(cut)).toEqual([metaRow(1, 'n1'), logRow(1)]);
    log.abandon();
  });

  it.each([0, 0.3, 0.6, 1])(
    'restarts after lying, with a fraction of %d of the unsynced data kept, because the witness was not synced either',
    (kept) => {
      const folder = folderOf();
      const witness = path.join(folderOf(), 'witness');
      const { log, faults } = openWith({ folder, witness });
      write(log, [metaRow(1, 'n1'), logRow(1)]);
      const lying: InjectedFault = { id: 'f1', fault: { type: 'lying-disk', node: 'n1' } };
      faults.set([lying]);
      for (let index = 2; index <= 6; index++) write(log, [logRow(index)]);
      faults.set([lying, { id: 'f2', fault: powerLoss }]);
      expect(() => write(log, [logRow(7)])).toThrow(PowerLost);
      const cut = folderOf();
      copyAsKilled(folder, cut);
      applyPowerLoss(cut, kept, witness);
      const again = openWith({ folder: cut, witness }).log;
      expect(again.rows.slice(0, 2)).toEqual([metaRow(1, 'n1'), logRow(1)]);
      expect(again.rows.length === 8).toBe(kept === 1);
      again.close();
      log.abandon();
    },
  );

  it('needs the snapshot of its last real fsync until another real fsync follows', () => {
    const { log, faults } = openWith(folderOf());
    write(log, [metaRow(1, 'n1'), logRow(1), logRow(2), snapshotRow(1, 0)]);
    faults.set([{ id: 'f1', fault: { type: 'lying-disk', node: 'n1' } }]);
    write(log, [snapshotRow(2, 0)]);
    expect([log.snapshotIndex, log.oldestNeeded]).toEqual([2, 1]);
    faults.set([]);
    write(log, [logRow(3)]);
    expect(log.oldestNeeded).toBe(2);
    log.close();
  });

  it('keeps the writes that it lied about once a real fsync has followed', () => {
    const folder = folderOf();
    const { log, faults } = openWith(folder, { type: 'lying-disk', node: 'n1' });
    for (let index = 1; index <= 4; index++) write(log, [logRow(index)]);
    faults.set([]);
    write(log, [logRow(5)]);
    faults.set([{ id: 'f2', fault: powerLoss }]);
    expect(() => write(log, [logRow(6)])).toThrow(PowerLost);
    const cut = folderOf();
    copyAsKilled(folder, cut);
    applyPowerLoss(cut, 0);
    expect(rowsOf(cut)).toHaveLength(5);
    log.abandon();
  });

  it('is rejected if a bit is flipped in its synced data', () => {
    const folder = folderOf();
    const { log, faults } = openWith(folder);
    writeSmallLog(log);
    faults.set([{ id: 'f1', fault: powerLoss }]);
    expect(() => write(log, [logRow(5, 6)])).toThrow(PowerLost);
    const cut = folderOf();
    copyAsKilled(folder, cut);
    const loss = applyPowerLoss(cut, 0.5);
    const wal = path.join(cut, 'log.db-wal');
    const bytes = readFileSync(wal);
    const at = (loss?.syncedBytes ?? 0) - 100;
    bytes[at] = (bytes[at] ?? 0) ^ 4;
    writeFileSync(wal, bytes);
    expect(() => openWith(cut)).toThrow(/log\.db-wal is damaged at frame \d+: .* were synced/);
    log.abandon();
  });
});

describe('A cluster that loses power node by node', () => {
  it(
    `loses no acknowledged write in ${rounds} power losses at random offsets, on leaders and followers`,
    () => {
      const random = createSeededRandom(2014);
      const victims = { leader: 0, follower: 0 };
      const inWrite = new Set<number>();
      let acknowledged = 0;
      for (let round = 0; round < rounds;) {
        const cluster = new DiskCluster(folderOf(), round + 1, round % (2 * ROUNDS_A_CLUSTER) === 0 ? 0 : 20);
        for (const end = Math.min(rounds, round + ROUNDS_A_CLUSTER); round < end; round++) {
          cluster.runUntil(() => cluster.leader !== undefined);
          const leads = round % 2 === 0;
          const victim = cluster.ids.find((id) => (id === cluster.leader) === leads) ?? 'n1';
          victims[leads ? 'leader' : 'follower']++;
          cluster.inject(victim, { type: 'power-loss', node: victim, nth: 1 + Math.floor(random() * 4) });
          cluster.runUntil(() => {
            if (cluster.leader !== undefined && random() < 0.3) cluster.put(cluster.leader);
            return !cluster.isUp(victim);
          });
          const loss = cluster.cutDisk(victim, random());
          expect(loss?.bytes).toBeGreaterThan(loss?.syncedBytes ?? 0);
          inWrite.add(((loss?.cutAt ?? 0) - (loss?.syncedBytes ?? 0)) % (4096 + 24));
          // While the victim is down, wait until the other nodes have committed a random number of further
          // writes (0, 1 or 2).
          const before = cluster.acknowledged.size;
          const more = Math.floor(random() * 3);
          cluster.runUntil(() => {
            if (cluster.leader !== undefined && random() < 0.3) cluster.put(cluster.leader);
            return cluster.acknowledged.size >= before + more;
          });
          cluster.start(victim);
        }
        cluster.settle();
        expect(cluster.lost()).toEqual([]);
        acknowledged += cluster.acknowledged.size;
        cluster.close();
      }
      expect(victims.leader + victims.follower).toBe(rounds);
      expect(Math.min(victims.leader, victims.follower)).toBeGreaterThan(rounds / 3);
      expect(inWrite.size).toBeGreaterThan(rounds / 2);
      expect(acknowledged).toBeGreaterThan(rounds);
    },
    20_000 + rounds * 1_000,
  );

  it('silently loses acknowledged writes if the disks lie about fsync', () => {
    const cluster = new DiskCluster(folderOf(), 7);
    cluster.runUntil(() => cluster.leader !== undefined);
    const write = (count: number): void => {
      const before = cluster.acknowledged.size;
      cluster.runUntil(() => {
        if (cluster.leader !== undefined && cluster.acknowledged.size < before + count)
          cluster.put(cluster.leader);
        return cluster.acknowledged.size >= before + count;
      });
    };
    write(5);
    cluster.settle();
    const safe = new Set(cluster.acknowledged.keys());
    for (const node of cluster.ids) cluster.inject(node, { type: 'lying-disk', node });
    write(20);
    for (const node of cluster.ids)
      cluster.inject(node, { type: 'lying-disk', node }, { type: 'power-loss', node });
    cluster.runUntil(() => {
      if (cluster.leader !== undefined) cluster.put(cluster.leader);
      return !cluster.ids.some((id) => cluster.isUp(id));
    });
    for (const node of cluster.ids) cluster.cutDisk(node, 0);
    for (const node of cluster.ids) cluster.start(node);
    cluster.settle();
    const lost = cluster.lost();
    expect(lost.length).toBeGreaterThan(10);
    expect(lost.filter((operation) => safe.has(operation))).toEqual([]);
    cluster.close();
  });
});
