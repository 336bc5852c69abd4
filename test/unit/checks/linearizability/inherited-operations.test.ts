import Database from 'better-sqlite3';
import { describe, expect, it } from 'vitest';
import { readInheritedOperations } from '../../../../src-main/checks/trace/inherited-operations.ts';
import { encodeCommand } from '../../../../src-main/consensus/kv/command.ts';
import { extendChainHash, EMPTY_LOG_HASH } from '../../../../src-main/consensus/chain-hash.ts';

const put = (value: string) => encodeCommand({ op: 'put', key: 'k', value });

/**
 * Creates the trace of a forked run that inherits these entries of term 1, committed up to index `committed`.
 */
function forked(
  entries: readonly { id: string; data: string }[],
  committed: number,
  options: object,
): Database.Database {
  const database = new Database(':memory:');
  database.exec(
    `CREATE TABLE run (options TEXT);
    CREATE TABLE event (at_ns, source, incarnation, seq, step, cause, kind, body);
    CREATE INDEX event_by_kind ON event (kind, at_ns)`,
  );
  database.prepare('INSERT INTO run VALUES (?)').run(JSON.stringify(options));
  let hash = EMPTY_LOG_HASH;
  const hashes = entries.map(
    (entry) => (hash = extendChainHash(hash, { term: 1, kind: 'command', ...entry })),
  );
  const insert = database.prepare('INSERT INTO event VALUES (0, ?, 1, ?, 0, NULL, ?, ?)');
  const command = { kind: 'fork', committed: { index: committed, hash: hashes[committed - 1] } };
  insert.run('lab', 1, 'operator', JSON.stringify({ command }));
  const inherited = { kind: 'inherited', first: 1, last: entries.length, term: 1, hash, entries };
  insert.run('lab', 2, 'inherited', JSON.stringify(inherited));
  return database;
}

describe('the operations that a forked run inherits', () => {
  const entries = [
    { id: 'c1/1', data: put('a') },
    { id: 'c2/1', data: put('b') },
    // A retry of the first operation, whose reply was lost.
    { id: 'c1/1', data: put('a') },
  ];

  it('are the committed state, plus each later entry as an operation that may still take effect', () => {
    const operations = readInheritedOperations(forked(entries, 2, { clientSessions: true }));
    expect(operations).toMatchObject([
      { call: 'write', key: 'k', value: 'b', completed: -1 },
      { call: 'write', key: 'k', value: 'a', completed: null },
    ]);
  });

  it.each([
    [true, 'b'],
    [false, 'a'],
  ])('apply a retry once or twice, as the run’s state machine did (sessions: %s)', (sessions, value) => {
    const operations = readInheritedOperations(forked(entries, 3, { clientSessions: sessions }));
    expect(operations).toMatchObject([{ key: 'k', value, completed: -1 }]);
  });
});
