import { expect, it } from 'vitest';
import { listSqlResults } from '../../released/sql-results.ts';
import { readSqlResults } from '../../released/stored-releases.ts';

const current = listSqlResults();

it.each(Object.entries(readSqlResults()))(
  '%s gives each released result in its position',
  (file, released) => {
    expect(current[file]?.slice(0, released.length).map((names) => names.split(' '))).toEqual(
      released.map((names) => expect.arrayContaining(names.split(' '))),
    );
  },
);
