/** Performs the same generated operations on a node's real storage and on the simulation's, and compares them. */
import { describe, expect, it } from 'vitest';
import { KeyValueStore } from '../../../src-main/consensus/kv/store.ts';
import type { ProtocolId } from '../../../src-main/consensus/protocols.ts';
import type { Entry, PersistRequest, StorageRow } from '../../../src-main/consensus/replica.ts';
import { KeyValueStateMachine } from '../../../src-main/node/disk/key-value-machine.ts';
import { LogStore } from '../../../src-main/node/disk/log-store.ts';
import { NO_FAILPOINTS } from '../../../src-main/node/host/failpoints.ts';
import type { StateMachine } from '../../../src-main/node/host/ports.ts';
import { VirtualDisk } from '../../../src-main/simulation/engine/virtual-disk.ts';
import {
  PersistentStateMachineData,
  VirtualStateMachine,
} from '../../../src-main/simulation/engine/virtual-state-machine.ts';
import { sized } from '../../support/full-size.ts';
import { Random } from '../../twins/random.ts';
import { logRow, metaRow, snapshotRow, storage, temporaryFolders } from '../node/disk-folder.ts';

const folderOf = temporaryFolders();
const SEEDS = Array.from({ length: sized(2, 100) }, (_, at) => at + 1);
const TEXTS = ['', 'a', 'b', 'ü 漢 🙂', '"\\\n\0', 'x'.repeat(5_000)];

/** Yields the writes of a replica: appends, votes, truncations, compactions and installed snapshots. */
function* generateWrites(random: Random, protocol: ProtocolId): Generator<PersistRequest, never> {
  let [term, start, snapshot, last] = [1, 0, 0, 0];
  for (let id = 1; ; id++) {
    const puts: StorageRow[] = [];
    const deletes: PersistRequest['deletes'][number][] = [];
    const kind = random.pick(['append', 'append', 'append', 'vote', 'overwrite', 'compact', 'install']);
    if (kind === 'vote') {
      term++;
      puts.push(
        protocol === 'raft'
          ? metaRow(term, random.pick(['n1', null]))
          : { space: 'meta', key: 0, value: { promise: term * 100 + 1 } },
      );
    } else if (kind === 'compact' || kind === 'install') {
      const from = start + 1;
      snapshot = kind === 'compact' ? random.integer(snapshot, last) : last + random.integer(1, 20);
      start = kind === 'compact' ? random.integer(start, snapshot) : snapshot;
      if (start >= from) deletes.push({ space: 'log', from, to: start });
      last = Math.max(last, start);
      puts.push(snapshotRow(snapshot, start));
    } else {
      const first = kind === 'append' ? last + 1 : random.integer(snapshot + 1, last + 1);
      // Raft truncates its log, whereas Paxos overwrites single slots and may leave gaps.
      if (protocol === 'raft' && first <= last) deletes.push({ space: 'log', from: first, to: last });
      const end = first + random.integer(0, 20);
      for (let index = first; index <= end; index++)
        if (protocol === 'raft' || index === end || random.next() < 0.8)
          puts.push(logRow(index, term, random.pick(TEXTS)));
      last = protocol === 'raft' ? end : Math.max(last, end);
    }
    yield { id, deletes, puts };
  }
}

const byPlace = (rows: readonly StorageRow[]): object =>
  Object.fromEntries(rows.map(({ space, key, value }) => [`${space}/${key}`, value]));

describe.each(['raft', 'paxos', 'basic-paxos'] as const)(
  'the real and the virtual disk of %s',
  (protocol) => {
    it.each(SEEDS)('hold the same rows after the writes and restarts of seed %i', (seed) => {
      const random = new Random(seed);
      const writes = generateWrites(random, protocol);
      const options = { ...storage, protocol, folder: folderOf() };
      const virtual = new VirtualDisk(storage.storageId, protocol);
      let real = new LogStore(options);
      const expectSameSummary = (): void =>
        expect([real.durable(), real.snapshotIndex]).toEqual([virtual.facts.copy(), virtual.snapshotIndex]);
      try {
        for (let restart = 0; restart < 4; restart++) {
          for (let left = random.integer(1, 6); left > 0; left--) {
            const batch = Array.from({ length: random.integer(1, 4) }, () => writes.next().value);
            real.write(batch, () => virtual.absorb(batch));
            expectSameSummary();
          }
          real[random.pick(['close', 'abandon'] as const)]();
          real = new LogStore(options);
          expect(byPlace(real.rows)).toEqual(byPlace(virtual.rows));
          expectSameSummary();
        }
      } finally {
        real.close();
      }
    });
  },
);

/** Returns a command, often one that repeats an earlier operation of its client. */
function generateEntry(random: Random, index: number): Entry {
  const [key, value] = [random.pick(['a', 'b', 'ü']), random.pick(TEXTS)];
  const command = random.pick([
    { op: 'put', key, value },
    { op: 'get', key },
    { op: 'cas', key, expected: random.pick(TEXTS), value },
    { op: 'unknown' },
  ]);
  const id = `c${random.integer(1, 2)}/${Math.max(1, index - random.integer(0, 3))}`;
  return { index, term: 1, kind: 'command', data: JSON.stringify(command), id };
}

describe('the real and the virtual state machine', () => {
  it.each(SEEDS)('answer the requests of seed %i alike', (seed) => {
    const random = new Random(seed);
    const sessions = seed % 2 === 1;
    const disk = new VirtualDisk(storage.storageId, 'raft');
    const stored = new PersistentStateMachineData(sessions);
    const virtual = new VirtualStateMachine(stored, disk, () => false, NO_FAILPOINTS);
    const options = { folder: folderOf(), sessions, log: disk };
    let real = new KeyValueStateMachine(options);
    const onBoth = <T>(request: (machine: StateMachine) => T): T => {
      const answer = request(virtual);
      expect(request(real)).toEqual(answer);
      return answer;
    };
    const readImage = (index: number, offset = 0, bytesMax = Infinity): string | undefined =>
      onBoth((machine) => {
        const chunk = machine.readChunk(index, offset, bytesMax);
        return chunk && `${chunk.total} ${Buffer.from(chunk.data).toString('base64')}`;
      });
    const log = Array.from({ length: 2_000 }, (_, at) => generateEntry(random, at + 1));
    const snapshots: number[] = [];
    const relyOn = (index: number): void => {
      disk.absorb([{ id: 1, deletes: [], puts: [snapshotRow(index, index)] }]);
      snapshots.push(index);
    };
    let sending: number[] = [];
    const operations = {
      save(): void {
        const index = virtual.applied;
        onBoth((machine) => machine.saveSnapshot(index, sending));
        relyOn(index);
        for (const one of sending) expect(readImage(one)).toBeDefined();
        if (sending.length === 0 || random.next() < 0.2) sending = [index];
      },
      install(): void {
        const sender = new KeyValueStore(sessions);
        const index = virtual.applied + random.integer(1, 10);
        for (const entry of log.slice(0, index)) sender.apply(entry);
        const image = sender.image();
        const cut = random.integer(1, image.length - 1);
        const parts = [image.subarray(0, cut), image.subarray(cut)];
        expect(onBoth((machine) => machine.keepSnapshot(index, parts.slice(0, 1)))).toBeDefined();
        expect(onBoth((machine) => machine.keepSnapshot(index + 1, parts))).toBeDefined();
        expect(onBoth((machine) => machine.keepSnapshot(index, parts))).toBeUndefined();
        relyOn(index);
        sending = [];
        if (random.next() < 0.5) operations.restart();
        else onBoth((machine) => machine.restoreSnapshot(index));
      },
      restart(): void {
        real.close();
        real = new KeyValueStateMachine(options);
        stored.catchUp(disk.snapshotIndex);
      },
    };
    try {
      for (let step = 0; step < 30; step++) {
        const entries = log.slice(virtual.applied, virtual.applied + random.integer(1, 8));
        onBoth((machine) => machine.apply(entries));
        operations[random.pick(['save', 'save', 'save', 'save', 'install', 'restart'] as const)]();
        onBoth((machine) => [machine.applied, machine.read('{"op":"get","key":"a"}')]);
        for (const index of snapshots) readImage(index, random.integer(0, 200), random.integer(1, 10_000));
      }
    } finally {
      real.close();
    }
    expect(snapshots.filter((index) => stored.images.has(index)).length).toBeLessThanOrEqual(4);
  });
});
