/** Tests that a failed query blames the trace if it is damaged, and the lab if it is not. */
import {
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import type { QueryName } from '../../../src-main/trace/model/queries/queries.ts';
import { openTrace } from '../../../src-main/trace/reader/open.ts';
import { queryHandlers } from '../../../src-main/trace/reader/queries/index.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { writeGoodTrace } from '../../cluster/hostile/good-trace.ts';

const GOLDEN = path.resolve(import.meta.dirname, '../../golden/traces');
const SAMPLES = path.resolve(import.meta.dirname, '../../../resources/samples');
const BUG =
  /^The query "faults" failed on .*: a mistake\. No damage was found in the trace, so please report/;

let folder: string;
let good: string;
beforeAll(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'failed-queries-'));
  good = await writeGoodTrace(folder);
});
afterEach(() => void vi.restoreAllMocks());
afterAll(() => rmSync(folder, { recursive: true }));

function ask(file: string, query: QueryName, params: object = {}, foreign = true): unknown {
  const trace = openTrace(file, { foreign });
  try {
    return trace.query(query, params as never);
  } finally {
    trace.close();
  }
}

function plantBug(error: Error): void {
  vi.spyOn(queryHandlers, 'faults').mockImplementation(() => {
    throw error;
  });
}

describe('a bug in a query', () => {
  it.each([TypeError, RangeError, SyntaxError])('is reported with the message of its %o', (Kind) => {
    plantBug(new Kind('a mistake'));
    for (const foreign of [false, true]) expect(() => ask(good, 'faults', {}, foreign)).toThrow(BUG);
  });

  it('is reported as a bug if it computes NaN', () => {
    vi.spyOn(queryHandlers, 'faults').mockReturnValue({ atNs: NaN } as never);
    expect(() => ask(good, 'faults')).toThrow('a number is not finite. No damage was found');
  });

  it('does not blame a trace of any version, or a sample', () => {
    const samples = readdirSync(SAMPLES).filter((name) => name.endsWith('.qlab.br'));
    const golden = readdirSync(GOLDEN).filter((name) => name.endsWith('.qlab'));
    expect(Math.min(samples.length, golden.length)).toBeGreaterThan(0);
    plantBug(new TypeError('a mistake'));
    for (const name of golden) expect(() => ask(path.join(GOLDEN, name), 'faults')).toThrow(BUG);
    for (const name of samples) {
      const file = path.join(folder, path.basename(name, '.br'));
      writeFileSync(file, brotliDecompressSync(readFileSync(path.join(SAMPLES, name))));
      expect(() => ask(file, 'faults')).toThrow(BUG);
    }
  });
});

it.each<[string, QueryName, string]>([
  ['fault.targets', 'faults', "UPDATE fault SET targets = '['"],
  ['fault.from_ns', 'faults', "UPDATE fault SET from_ns = 'soon'"],
  ['election.voters', 'elections', "UPDATE election SET voters = 'n1'"],
  ['keyframe.state', 'stateAt', `INSERT INTO keyframe VALUES (500e6, 'n1', 1, 1, '{}')`],
  ['keyframe.state', 'stateAt', `INSERT INTO keyframe VALUES (500e6, 'n1', 1, 1, '{"nodes":[null]}')`],
  ['event.body', 'stateAt', "DELETE FROM keyframe; UPDATE event SET body = json_remove(body, '$.log')"],
])('a malformed %s is reported as damage by the query %s', (column, query, sql) => {
  const file = path.join(folder, 'changed.qlab');
  copyFileSync(good, file);
  openDatabase(file).exec(sql).close();
  expect(() => ask(file, query, { atNs: 800e6 })).toThrow(
    `${file} is damaged: a value in ${column} is malformed.`,
  );
});

it.skipIf(process.platform === 'win32')(
  'a path that is too long for SQLite can be read, but not written',
  () => {
    const parent = path.join(folder, ...Array<string>(2).fill('é'.repeat(100)));
    mkdirSync(parent, { recursive: true });
    const fileOf = (bytes: number): string =>
      path.join(parent, 'x'.repeat(bytes - Buffer.byteLength(parent) - 1));
    openDatabase(fileOf(504)).exec('PRAGMA journal_mode = WAL; CREATE TABLE t (a)').close();
    expect(() => openDatabase(fileOf(505))).toThrow('is too long: it has 505 bytes, and SQLite allows 504.');
    copyFileSync(good, fileOf(600));
    expect(ask(fileOf(600), 'faults')).toEqual(ask(good, 'faults'));
  },
);
