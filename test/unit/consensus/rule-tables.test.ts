/** Each protocol's README has a table from the rules of its paper to the functions that implement them. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';

const CONSENSUS = path.resolve(import.meta.dirname, '../../../src-main/consensus');

/** Returns the cells of each row in the first table of a page, without the header. */
function readFirstTable(page: string): string[][] {
  const [table = ''] = /(^\|.*\n)+/m.exec(page) ?? [];
  const rows = table.trim().split('\n').slice(2);
  return rows.map((row) =>
    row
      .split('|')
      .slice(1, -1)
      .map((cell) => cell.replaceAll('`', '').trim()),
  );
}

it.each(['raft', 'paxos', 'basic-paxos'])(
  'the README of %s names functions that exist in the named files',
  (protocol) => {
    const read = (file: string): string => readFileSync(path.join(CONSENSUS, protocol, file), 'utf8');
    const rows = readFirstTable(read('README.md'));
    expect(rows.length).toBeGreaterThanOrEqual(5);
    for (const [, , names = '', file = ''] of rows) {
      const declared = [...read(file).matchAll(/^(?:export )?function (\w+)/gm)].map(([, name]) => name);
      for (const name of names.split(', ')) expect(declared, file).toContain(name);
    }
  },
);
