import fs, { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { ENTRIES_MAX, findInputFiles } from '../../../src-main/formats/files/input-files.ts';
import { ExchangeFolder } from './exchange-helpers.ts';
import { etcdLog } from '../server-logs/written-logs.ts';
import { buildTar, buildZip } from './written-archives.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

/** Writes the files into a new folder, and returns the label and text of everything found in `given`. */
async function find(files: Record<string, string | Buffer>, given = Object.keys(files)) {
  const root = folder.file('case');
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(root, 'in', name)), { recursive: true });
    writeFileSync(path.join(root, 'in', name), content);
  }
  const paths = given.map((name) => ({ file: path.join(root, 'in', name) }));
  const found = await findInputFiles(paths, path.join(root, 'scratch'), () => undefined);
  return {
    root,
    texts: Object.fromEntries(found.map(({ label, file }) => [label, readFileSync(file, 'utf8')])),
  };
}

const LOGS = { 'pods/a/0.log': 'one', 'pods/b/0.log': 'two' };

describe('finding the input files', () => {
  it('labels named files by their path below the folder that they share', async () => {
    expect((await find(LOGS)).texts).toEqual({ 'a/0.log': 'one', 'b/0.log': 'two' });
  });

  it('searches a folder', async () => {
    expect((await find(LOGS, ['pods'])).texts).toEqual(LOGS);
  });

  it.each([
    ['ZIP', buildZip(LOGS)],
    ['tar', buildTar(LOGS)],
    ['sparse tar', buildTar(LOGS, {}, 'SparseFile')],
    ['compressed tar', gzipSync(buildTar(LOGS))],
  ])('recognises a %s archive by its contents', async (_kind, bundle) => {
    expect((await find({ bundle })).texts).toEqual({
      'bundle/pods/a/0.log': 'one',
      'bundle/pods/b/0.log': 'two',
    });
  });

  it('extracts archives inside archives', async () => {
    const bundle = buildZip({ 'a.tgz': gzipSync(buildTar({ 'ü.log.1.gz': gzipSync('one') })) });
    expect((await find({ bundle })).texts).toEqual({ 'bundle/a.tgz/ü.log.1.gz': 'one' });
  });

  it('does not decompress a tar file that starts like a zstd file, which would evade the size limits', async () => {
    const bundle = buildTar({ abcd: 'one' });
    const sum = (bytes: Buffer): number => bytes.reduce((total, byte) => total + byte, 0);
    const magic = Buffer.from([0x28, 0xb5, 0x2f, 0xfd]);
    const checksum =
      parseInt(bundle.toString('latin1', 148, 156), 8) - sum(bundle.subarray(0, 4)) + sum(magic);
    magic.copy(bundle);
    bundle.write(`${checksum.toString(8).padStart(6, '0')}\0 `, 148, 'latin1');
    await expect(find({ bundle })).rejects.toThrow(/^Cannot extract bundle: .*zstd/);
  });

  it('writes nothing outside the scratch folder, whatever the entries are called', async () => {
    const outside = path.join(folder.path, 'outside');
    const entries = { '../up.log': 'one', [outside]: 'two', 'link/in.log': 'three' };
    const { root, texts } = await find({ zip: buildZip(entries), tar: buildTar(entries, { link: '..' }) });
    expect(Object.values(texts)).toEqual(['one', 'two', 'three', 'one', 'two', 'three']);
    expect(readdirSync(root)).toEqual(['in', 'scratch']);
    expect(readdirSync(folder.path)).not.toContain('outside');
  });

  it.skipIf(process.platform === 'win32')('does not follow a link back to the folder', async () => {
    const logs = folder.file('logs');
    mkdirSync(logs);
    writeFileSync(path.join(logs, 'a.log'), 'one');
    symlinkSync(logs, path.join(logs, 'again'));
    symlinkSync(path.join(logs, 'itself'), path.join(logs, 'itself'));
    expect(await findInputFiles([{ file: logs }], folder.file('scratch'), () => undefined)).toHaveLength(1);
  });

  it.each([
    ['declares too much data', () => buildZip({ a: 'x', b: 'x', c: 'x' }, 4e9), 'limit of 8 GiB'],
    ['expands too much', () => buildZip({ a: 'x' }, 1e9), 'more than 500 times its size'],
    ['holds more than it declares', () => buildZip({ a: 'x'.repeat(1e5) }, 10), 'Cannot extract bundle'],
    ['is cut short', () => buildZip(LOGS).subarray(0, 60), 'Cannot extract bundle'],
    [
      'has an entry that does not match its checksum',
      () =>
        Buffer.from(buildZip({ 'a.log': 'one' }).toString('hex').replaceAll('f1866c7a', 'f1866c7b'), 'hex'),
      'bundle/a.log is damaged: its checksum is wrong',
    ],
    [
      'is a tar file that is cut short',
      () => buildTar({ a: 'x'.repeat(5_000) }).subarray(0, 2_000),
      'Cannot extract bundle',
    ],
    ['uses xz', () => Buffer.from('fd377a585a000004', 'hex'), 'bundle is compressed with xz'],
    ['uses zstd', () => Buffer.from('28b52ffd2403', 'hex'), 'bundle is compressed with zstd'],
    ['uses bzip2', () => Buffer.from('BZh91AY&SY'), 'bundle is compressed with bzip2'],
    [
      'is nested too deeply',
      () => Array.from({ length: 6 }).reduce<Buffer>((inner) => gzipSync(inner), Buffer.from('x')),
      'nested archives',
    ],
    [
      'has too many entries',
      () => buildTar(Object.fromEntries(Array.from({ length: ENTRIES_MAX + 1 }, (_, at) => [at, '']))),
      'limit of 20,000 files',
    ],
  ])('rejects an archive that %s', async (_what, build, message) => {
    await expect(find({ bundle: build() })).rejects.toThrow(message);
  });
});

describe('when an extraction ends', () => {
  const text = 'x'.repeat(3e6);

  it.each([
    ['a ZIP file', () => buildZip(LOGS)],
    ['a ZIP file that is cut short', () => buildZip(LOGS).subarray(0, 60)],
    ['a ZIP file that holds more than it declares', () => buildZip({ a: text }, 10)],
    ['a gzip file that is cut short', () => gzipSync(etcdLog({ name: 'ada' })).subarray(0, 100)],
    ['a damaged tar file', () => buildTar({ a: text }).fill(1, 0, 100)],
  ])('no file is still being closed: %s', async (_what, build) => {
    const { close } = fs;
    let closed = 0;
    const opening = vi.spyOn(fs, 'open');
    const closing = vi.spyOn(fs, 'close').mockImplementation((fd, done) =>
      close(fd, (error) => {
        closed++;
        done(error);
      }),
    );
    onTestFinished(() => [opening, closing].forEach((spy) => spy.mockRestore()));
    await Promise.allSettled([find({ bundle: build() })]);
    expect(closed).toBe(opening.mock.calls.length);
  });
});

describe('a damaged archive among other files', () => {
  const cut = gzipSync(etcdLog({ name: 'ada' })).subarray(0, 100);
  const importBundle = (entries) => {
    const file = folder.file('zip');
    writeFileSync(file, buildZip(entries));
    return folder.imported(file);
  };

  it('is listed as skipped', async () => {
    const { summary } = await importBundle({ 'ada.log': etcdLog({ name: 'ada' }), 'ada.log.2.gz': cut });
    expect(summary).toMatchObject({
      fileCount: 1,
      skipped: [{ reason: expect.stringMatching(/^Cannot extract .*ada\.log\.2\.gz/) }],
    });
  });

  it.each([
    ['no other file is a log', { 'notes.txt': 'a shopping list', 'ada.log.gz': cut }],
    [
      'it is the newest history',
      { '1/history.edn': '{:process 0 :type :invoke :f :read :value nil}', '2/history.edn.gz': cut },
    ],
  ])('is the error if %s', async (_what, entries) => {
    await expect(importBundle(entries)).rejects.toThrow('Cannot extract');
  });
});

it('names the user’s file in an error, not the extracted copy', async () => {
  const packed = folder.file('txt.gz');
  writeFileSync(packed, gzipSync('a shopping list\n'));
  await expect(folder.imported(packed)).rejects.toThrow(
    new RegExp(`^${path.basename(packed)} is not a trace`),
  );
});
