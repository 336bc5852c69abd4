import { expect, it, onTestFinished } from 'vitest';
import { BatchedInsert } from '../../../../src-main/trace/recorder/batched-insert.ts';
import { openDatabase } from '../../../../src-main/trace/sqlite.ts';

function createTables() {
  const database = openDatabase(':memory:');
  onTestFinished(() => void database.close());
  for (const table of ['batched', 'single'])
    database.exec(`CREATE TABLE ${table} (key INTEGER PRIMARY KEY, id TEXT UNIQUE, kept, updated)`);
  return database;
}

it.each([0, 1, 31, 32, 33, 100])('writes %i rows as one statement per row does', (count) => {
  const database = createTables();
  const batched = new BatchedInsert(database, 'batched', ['id', 'kept', 'updated'], ['updated']);
  const single = database.prepare(
    'INSERT INTO single (id, kept, updated) VALUES (?, ?, ?) ON CONFLICT (id) DO UPDATE SET updated = excluded.updated',
  );
  for (let row = 0; row < count; row++) {
    const values = [`id${(row * row) % 47}`, row, row % 3 === 0 ? null : row];
    batched.add(...values);
    single.run(...values);
  }
  batched.flush();
  const read = (table: string): unknown[] => database.prepare(`SELECT * FROM ${table}`).all();
  expect(read('batched')).toEqual(read('single'));
});

it('rejects a duplicate if it has no columns to update', () => {
  const batched = new BatchedInsert(createTables(), 'batched', ['id']);
  batched.add('a');
  batched.add('a');
  expect(() => batched.flush()).toThrow('UNIQUE');
});
