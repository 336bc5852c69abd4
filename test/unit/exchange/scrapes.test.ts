import { writeFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { afterAll, expect, it } from 'vitest';
import { ExchangeFolder } from './exchange-helpers.ts';
import { SCRAPE } from './written-scrape.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

async function importError(contents: string | Buffer): Promise<string> {
  const file = folder.file('txt');
  writeFileSync(file, contents);
  return folder.imported(file).then(
    () => '',
    (error: Error) => error.message,
  );
}

it.each([
  ['whole', SCRAPE],
  ['saved on Windows', `\uFEFF${SCRAPE.replaceAll('\n', '\r\n')}`],
  [
    'pasted with its command',
    `$ curl localhost:2379/metrics | grep fsync\n${SCRAPE.replaceAll(/^#.*\n/gm, '')}`,
  ],
])('a scrape is recognised, and the plan command names its file: %s', async (_name, text) => {
  expect(await importError(text)).toMatch(
    /^\d+\.txt is a scrape of Prometheus metrics\..* plan --zones a=3 --fsync .+\d+\.txt["']?$/s,
  );
});

it('the command does not name a compressed scrape, which plan cannot read', async () => {
  expect(await importError(gzipSync(SCRAPE))).toMatch(
    /save it uncompressed as metrics\.txt.* --fsync metrics\.txt$/s,
  );
});

it.each([
  ['consul_raft_commitTime{quantile="0.5"} 3.1', 'Consul, Nomad and Vault export none.'],
  ['# TYPE go_threads gauge\ngo_threads 9', 'includes etcd_disk_wal_fsync_duration_seconds.'],
])('no command is given for a scrape without the fsync histogram: %s', async (text, end) => {
  expect((await importError(text)).slice(-end.length)).toBe(end);
});

it('a note that names the metric is no scrape', async () => {
  expect(await importError('See etcd_disk_wal_fsync_duration_seconds_bucket 2 times a day.')).toContain(
    'is not a trace',
  );
});
