import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { brotliDecompressSync, gunzipSync, gzipSync } from 'node:zlib';
import { afterAll, describe, expect, it } from 'vitest';
import { getSamplesFolder } from '../../../src-main/lab/content/sample.ts';
import { needsImport } from '../../../src-main/lab/files/transfers.ts';
import type { QueryName } from '../../../src-main/trace/model/queries/queries.ts';
import { isCompressedTrace } from '../../../src-main/trace/reader/compressed-header.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { listQueryExamples } from '../../e2e/harness/query-examples.ts';
import { ExchangeFolder, withTrace } from './exchange-helpers.ts';
import { etcdLog } from '../server-logs/written-logs.ts';

const GOLDEN = path.resolve(import.meta.dirname, '../../golden/traces');
const readGolden = (name: string): Buffer => readFileSync(path.join(GOLDEN, name));
const STORED = readGolden('v6.qlab.gz');

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

function write(bytes: Buffer): string {
  const file = folder.file('bin');
  writeFileSync(file, bytes);
  return file;
}

function expectSameAnswers(file: string, original: string): void {
  const examples = Object.entries(withTrace(original, listQueryExamples));
  const askAll = (of: string): unknown =>
    withTrace(of, (trace) =>
      examples.map(([name, all]) =>
        all.map((params) => ({ ...trace.query(name as QueryName, params), fileBytes: 0 })),
      ),
    );
  expect(askAll(file)).toEqual(askAll(original));
}

const RUNS: Readonly<Record<string, () => string | Promise<string>>> = {
  'the sample': () => {
    const [packed = ''] = readdirSync(getSamplesFolder()).filter((name) => /^leader-crash.*br$/.test(name));
    return write(brotliDecompressSync(readFileSync(path.join(getSamplesFolder(), packed))));
  },
  'a Paxos run': () => write(readGolden('v4-paxos.qlab')),
  'server logs': async () => (await folder.imported(folder.write('log', etcdLog({ name: 'ada' })))).out,
};

describe('a compressed trace', () => {
  it.each(Object.entries(RUNS))(
    'of %s has at most a fifth of the size, and gives the same answers',
    async (_name, make) => {
      const original = await make();
      const { size } = statSync(original);
      const compressed = await folder.copied(original, { compressed: true });
      expect(statSync(compressed).size).toBeLessThanOrEqual(size / 5);
      expectSameAnswers(await folder.unpacked(compressed), original);
    },
  );

  it.each([
    ['the stored sample', STORED, 'v6.qlab'],
    ['the stored sample after gunzip', gunzipSync(STORED), 'v6.qlab'],
    ['an older trace that gzip compressed', gzipSync(readGolden('v3.qlab')), 'v3.qlab'],
  ])('is recognised by its content and opens: %s', async (_name, bytes, original) => {
    const file = write(bytes);
    expect([isCompressedTrace(file), needsImport(file)]).toEqual([true, false]);
    expectSameAnswers(await folder.unpacked(file), write(readGolden(original)));
    expect(readFileSync(file).equals(bytes)).toBe(true);
  });

  it('is not confused with a compressed log or an ordinary trace', () => {
    const log = write(gzipSync(etcdLog({ name: 'ada' })));
    expect([isCompressedTrace(log), needsImport(log, 'log.qlab.gz')]).toEqual([false, true]);
    expect(isCompressedTrace(write(readGolden('v6.qlab')))).toBe(false);
  });
});

describe('a bad compressed trace is refused', () => {
  function withPages(pages: number): Buffer {
    const plain = gunzipSync(STORED);
    plain.writeUInt32BE(pages, 28);
    return gzipSync(plain);
  }

  function withSql(sql: string): Buffer {
    const file = write(gunzipSync(STORED));
    const database = openDatabase(file);
    database.exec(sql);
    database.close();
    return gzipSync(readFileSync(file));
  }

  it.each<[string, () => Buffer, string]>([
    ['truncated', () => STORED.subarray(0, STORED.length / 2), 'is incomplete'],
    [
      'a wrong checksum',
      () => Buffer.from(STORED).fill(0, STORED.length - 8, STORED.length - 4),
      'is damaged',
    ],
    ['too large', () => withPages(2 ** 22), 'expands to more than the limit of 8 GiB'],
    ['too large for its size', () => withPages(2 ** 20), 'expands to more than 500 times its size'],
    ['larger than it declares', () => withPages(2), 'is damaged: it is larger than its header says'],
    ['an extra view', () => withSql('CREATE VIEW extra AS SELECT 1'), 'is damaged: its tables do not match'],
    ['a later version', () => withSql('PRAGMA user_version = 99'), 'was recorded by a later version'],
    ['duplicate event ids', () => withSql('UPDATE event SET seq = 1'), 'is damaged: UNIQUE'],
  ])('%s', async (_name, make, message) => {
    await expect(folder.unpacked(write(make()))).rejects.toThrow(`sent.qlab.gz ${message}`);
  });
});
