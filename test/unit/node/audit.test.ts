import { mkdirSync } from 'node:fs';
import path from 'node:path';
import Database from 'better-sqlite3';
import { beforeEach, describe, expect, it } from 'vitest';
import { extendChainHash, EMPTY_LOG_HASH } from '../../../src-main/consensus/chain-hash.ts';
import { createVoterConfiguration } from '../../../src-main/consensus/configuration.ts';
import type { Entry, StorageRow } from '../../../src-main/consensus/replica.ts';
import { auditDiskFolders } from '../../../src-main/checks/disks/audit.ts';
import { KeyValueStateMachine } from '../../../src-main/node/disk/key-value-machine.ts';
import { LogStore } from '../../../src-main/node/disk/log-store.ts';
import { insertCoverage } from '../../../src-main/trace/coverage-rows.ts';
import { FULL_COVERAGE } from '../../../src-main/trace/model/coverage/coverage.ts';
import { NO_SNAPSHOT, storage, temporaryFolders, write } from './disk-folder.ts';

const newFolder = temporaryFolders();
let folder: string;
beforeEach(() => (folder = newFolder()));

/** A no-op and four puts. Three puts write the same key, and the last is a retry of the previous one. */
const history: Entry[] = [
  { index: 1, term: 1, kind: 'no-op', data: '' },
  put(2, 1, 'c1/1', 'a'),
  put(3, 1, 'c2/1', 'b'),
  put(4, 2, 'c1/2', 'a'),
  put(5, 2, 'c1/2', 'a'),
];

function put(index: number, term: number, id: string, key: string): Entry {
  return { index, term, kind: 'command', id, data: JSON.stringify({ op: 'put', key, value: id }) };
}

function hashUpTo(entries: readonly Entry[]): number {
  return entries.reduce((hash, entry) => extendChainHash(hash, entry), EMPTY_LOG_HASH);
}

interface Event {
  kind: string;
  body: object;
}

/** Returns the `append` events that leaders would record, one per entry. */
function appends(entries: readonly Entry[], before: readonly Entry[] = []): Event[] {
  return entries.map((entry, at) => {
    const { index, term, id, data } = entry;
    const hash = hashUpTo([...before, ...entries.slice(0, at + 1)]);
    const created = [id === undefined ? { data } : { id, data }];
    return { kind: 'append', body: { first: index, last: index, term, hash, entries: created } };
  });
}

function committed(entries: readonly Entry[]): Event {
  return { kind: 'commit', body: { from: 1, to: entries.length, hash: hashUpTo(entries) } };
}

function trace(
  events: readonly Event[],
  acknowledged: readonly (readonly [string, number | null])[],
  protocol = 'raft',
): string {
  const file = path.join(folder, 'run.qlab');
  const database = new Database(file);
  database.exec(`
    CREATE TABLE run (protocol TEXT, options TEXT, nodes TEXT);
    CREATE TABLE coverage (aspect TEXT, extent TEXT);
    CREATE TABLE event (source TEXT, incarnation INTEGER, seq INTEGER, at_ns INTEGER, kind TEXT, body TEXT, step, cause);
    CREATE INDEX event_by_kind ON event (kind, at_ns);
    CREATE TABLE operation (id TEXT, outcome TEXT, call TEXT, log_index INTEGER);`);
  insertCoverage(database, FULL_COVERAGE);
  const run = database.prepare('INSERT INTO run VALUES (?, ?, ?)');
  run.run(protocol, JSON.stringify({ clientSessions: true }), JSON.stringify(['n1', 'n2', 'n3']));
  const insert = database.prepare("INSERT INTO event VALUES ('n1', 1, ?, ?, ?, ?, 0, NULL)");
  events.forEach(({ kind, body }, at) => insert.run(at, at, kind, JSON.stringify({ kind, ...body })));
  const operation = database.prepare("INSERT INTO operation VALUES (?, 'ok', 'put', ?)");
  for (const [id, index] of acknowledged) operation.run(id, index);
  database.close();
  return file;
}

interface Held {
  entries: readonly Entry[];
  /** The last compacted log index. The snapshot is taken at the next index. */
  compacted?: number;
  /** The entries that the state machine has applied. Defaults to `entries`. */
  applied?: readonly Entry[];
  sessions?: boolean;
}

/** Creates a node's disk with the real storage code. */
function disk(node: string, { entries, compacted = 0, applied = entries, sessions = true }: Held): string {
  const own = path.join(folder, node);
  mkdirSync(own);
  const log = new LogStore({ ...storage, folder: own, node });
  const rows: StorageRow[] = [];
  for (const { index, term, kind, data, id } of entries) {
    const hash = hashUpTo(entries.slice(0, index));
    const value = id === undefined ? { term, kind, data, hash } : { term, kind, data, id, hash };
    if (index > compacted) rows.push({ space: 'log', key: index, value });
  }
  if (compacted > 0) {
    const start = { index: compacted, term: 1, hash: hashUpTo(entries.slice(0, compacted)) };
    const hash = hashUpTo(entries.slice(0, compacted + 1));
    const value = {
      index: compacted + 1,
      term: 1,
      hash,
      configuration: createVoterConfiguration(['n1']),
      start,
    };
    rows.push({ space: 'snapshot', key: 0, value });
  }
  write(log, rows);
  log.close();
  const machine = new KeyValueStateMachine({ folder: own, sessions, log: NO_SNAPSHOT });
  if (applied.length > 0) machine.apply(applied);
  machine.close();
  return own;
}

const told = [
  ['c1/1', 2],
  ['c2/1', 3],
  ['c1/2', 5],
] as const;
const whole = [...appends(history), committed(history)];

describe('an acknowledged write', () => {
  it('is found in a log that has it at the acknowledged index', () => {
    const disks = [
      disk('n1', { entries: history }),
      disk('n2', { entries: history }),
      disk('n3', { entries: history.slice(0, 2) }),
    ];
    const result = auditDiskFolders(trace(whole, told), disks);
    expect(result).toMatchObject({
      acknowledgedWrites: 3,
      lost: [],
      configuration: { voters: ['n1', 'n2', 'n3'] },
    });
    expect(result.disks).toEqual([
      { node: 'n1', snapshot: null, compacted: 0, last: 5, applied: 5, stateFlaw: null },
      { node: 'n2', snapshot: null, compacted: 0, last: 5, applied: 5, stateFlaw: null },
      { node: 'n3', snapshot: null, compacted: 0, last: 2, applied: 2, stateFlaw: null },
    ]);
  });

  it('is found in the state machine if the log is compacted', () => {
    const disks = [
      disk('n1', { entries: history, compacted: 4 }),
      disk('n2', { entries: history, compacted: 3 }),
      disk('n3', { entries: [] }),
    ];
    const result = auditDiskFolders(trace(whole, told), disks);
    expect(result.lost).toEqual([]);
    expect(result.disks[0]).toMatchObject({ snapshot: 5, compacted: 4, last: 5 });
  });

  it('is lost if only a minority has it and other logs have a different entry at its index', () => {
    const other = [...history.slice(0, 3), put(4, 3, 'c9/1', 'a'), put(5, 3, 'c9/2', 'a')];
    const disks = [
      disk('n1', { entries: history }),
      disk('n2', { entries: other }),
      disk('n3', { entries: other.slice(0, 4) }),
    ];
    const events = [...whole, ...appends(other.slice(3), history.slice(0, 3))];
    expect(auditDiskFolders(trace(events, told), disks).lost).toEqual([
      { operation: 'c1/2', index: 5, holders: 1 },
    ]);
  });

  it('may be lost if the log is compacted and the state differs from what was committed', () => {
    const without = [
      history[0]!,
      { ...history[1]!, kind: 'no-op', data: '' } as Entry,
      ...history.slice(2, 3),
    ];
    const disks = ['n1', 'n2'].map((node) =>
      disk(node, { entries: history, compacted: 3, applied: without }),
    );
    const result = auditDiskFolders(trace(whole, told), [...disks, disk('n3', { entries: history })]);
    expect(result.lost).toEqual([
      { operation: 'c1/1', index: 2, holders: 1, isUncertain: true },
      { operation: 'c2/1', index: 3, holders: 1, isUncertain: true },
    ]);
    expect(result.disks[0]?.stateFlaw).toBe('the state of n1 at entry 3: a holds nothing instead of "c1/1"');
    expect(result.disks[2]?.stateFlaw).toBeNull();
  });

  it('is lost if the compacted log has a different history', () => {
    const other = [...history.slice(0, 1), put(2, 1, 'c7/1', 'z'), ...history.slice(2)];
    const disks = ['n1', 'n2'].map((node) => disk(node, { entries: other, compacted: 4 }));
    const result = auditDiskFolders(trace(whole, told), [...disks, disk('n3', { entries: history })]);
    expect(result.lost.map(({ operation }) => operation)).toEqual(['c1/1', 'c2/1']);
  });

  it('is not assumed to be present if the trace does not record the compacted entries', () => {
    const disks = ['n1', 'n2', 'n3'].map((node) => disk(node, { entries: history, compacted: 3 }));
    const result = auditDiskFolders(trace([...appends(history).slice(2), committed(history)], told), disks);
    expect(result.lost.map(({ operation }) => operation)).toEqual(['c1/1', 'c2/1']);
  });

  it('is lost if it has no log index', () => {
    const disks = ['n1', 'n2', 'n3'].map((node) => disk(node, { entries: history }));
    expect(auditDiskFolders(trace(whole, [['c1/1', null]]), disks).lost).toEqual([
      { operation: 'c1/1', index: null, holders: 0 },
    ]);
  });

  it('is looked up by slot in Paxos, even if the log has gaps', () => {
    const [, first, second] = history;
    const value = (ballot: number, entry: Entry): StorageRow => ({
      space: 'log',
      key: entry.index,
      value: { ballot, term: entry.term, kind: entry.kind, data: entry.data, id: entry.id },
    });
    const holding = (node: string, rows: StorageRow[]): string => {
      const own = path.join(folder, node);
      mkdirSync(own);
      const log = new LogStore({ ...storage, protocol: 'paxos', folder: own, node });
      write(log, rows);
      log.close();
      return own;
    };
    const disks = [
      holding('n1', [value(201, first!), value(201, second!)]),
      holding('n2', [value(302, second!)]),
      holding('n3', [value(101, put(2, 101, 'c9/1', 'a')), value(302, second!)]),
    ];
    const events = [first!, second!].map(({ index, term, id, data }) => ({
      kind: 'accept',
      body: { first: index, last: index, term, ballot: term, entries: [{ id, data }] },
    }));
    const acknowledged = [
      ['c1/1', 2],
      ['c2/1', 3],
    ] as const;
    const result = auditDiskFolders(trace(events, acknowledged, 'paxos'), disks);
    expect(result.lost).toEqual([{ operation: 'c1/1', index: 2, holders: 1 }]);
    expect(result.disks.map(({ last }) => last)).toEqual([3, 3, 3]);
  });

  it('is found in the state machine in Paxos if its slot is compacted', () => {
    const disks = ['n1', 'n2', 'n3'].map((node) => disk(node, { entries: history, compacted: 4 }));
    const accepted = history.map(({ index, term, id, data }) => ({
      kind: 'accept',
      body: {
        first: index,
        last: index,
        term,
        ballot: term,
        entries: [id === undefined ? { data } : { id, data }],
      },
    }));
    // Values from a lower and from a higher ballot that were never chosen.
    const [lower, higher] = [0.5, 9].map((term) => ({
      kind: 'accept',
      body: { first: 3, last: 3, term, ballot: term, entries: [{ id: 'c9/1', data: 'x' }] },
    }));
    const events = [lower!, ...accepted, committed(history), higher!];
    const result = auditDiskFolders(trace(events, told, 'paxos'), disks);
    expect(result.lost).toEqual([]);
    expect(result.disks.every(({ stateFlaw }) => stateFlaw === null)).toBe(true);
  });

  it('needs a majority of the last committed configuration', () => {
    const last = createVoterConfiguration(['n2', 'n3', 'n4']);
    const changed = { kind: 'configuration', body: { stage: 'committed', index: 3, configuration: last } };
    const adopted = {
      ...changed,
      body: { ...changed.body, stage: 'adopted', index: 4, configuration: createVoterConfiguration(['n9']) },
    };
    const disks = [
      disk('n1', { entries: history }),
      disk('n2', { entries: history }),
      disk('n3', { entries: [] }),
      disk('n4', { entries: [] }),
    ];
    const result = auditDiskFolders(trace([...whole, changed, adopted], [['c1/1', 2]]), disks);
    expect(result.configuration).toEqual(last);
    expect(result.lost).toEqual([{ operation: 'c1/1', index: 2, holders: 2 }]);
  });
});

it('does not blame nodes that all applied a retry twice for having different states', () => {
  const entries = [...history, put(6, 2, 'c2/2', 'a'), put(7, 2, 'c1/2', 'a')];
  const file = trace([...appends(entries), committed(entries)], told);
  const { disks } = auditDiskFolders(file, [
    disk('n1', { entries, sessions: false }),
    disk('n2', { entries }),
  ]);
  expect(disks.map(({ stateFlaw }) => stateFlaw)).toEqual([null, expect.stringContaining('a holds "c2/2"')]);
});

it('blames nodes that recorded skipping a retry, and applied it anyway', () => {
  const entries = [...history, put(6, 2, 'c2/2', 'a'), put(7, 2, 'c1/2', 'a')];
  const applied = { kind: 'apply', body: { from: 1, to: 7, hash: hashUpTo(entries), skipped: [5, 7] } };
  const file = trace([...appends(entries), committed(entries), applied], told);
  const { disks } = auditDiskFolders(file, [disk('n1', { entries, sessions: false })]);
  expect(disks[0]?.stateFlaw).toContain('a holds "c1/2"');
});
