import { describe, expect, it } from 'vitest';
import { keepPlanScrapeLines } from '../../../../src-main/formats/model/scrape-lines.ts';
import { resolveNetwork } from '../../../../src-main/experiments/plan/network.ts';
import { readFsyncHistogram, readPeerRoundTrips } from '../../../../src-main/experiments/plan/scrape.ts';
import fc from '../../../support/fast-check.ts';
import { formatBuckets, METRIC, REAL_SCRAPE, STALLING_SCRAPE } from './scrapes.ts';

const lines = REAL_SCRAPE.split('\n').filter((line) => line.startsWith(`${METRIC}_bucket`));
const pasted = lines.join('\n');
const twoBuckets = (fast: number, slow: number, labels?: string): string =>
  formatBuckets(
    [
      ['0.5', fast],
      ['+Inf', slow],
    ],
    labels,
  );

describe('the fsync histogram of a scrape', () => {
  const real = readFsyncHistogram(REAL_SCRAPE);

  it('has the count of each bucket of a real scrape', () => {
    expect(real).toMatchObject({ count: 307, sources: [real.buckets] });
    expect(real.buckets.slice(0, 2)).toEqual([
      { fromMs: 0, toMs: 1, count: 285 },
      { fromMs: 1, toMs: 2, count: 13 },
    ]);
    expect(real.buckets.at(-1)).toEqual({ fromMs: 8192, toMs: Infinity, count: 0 });
  });

  it.each([
    ['pasted lines', pasted],
    ['Windows line endings', pasted.replaceAll('\n', '\r\n')],
    ['the old name', REAL_SCRAPE.replaceAll(METRIC, 'etcd_wal_fsync_durations_seconds')],
    ['another order', lines.toReversed().join('\n')],
    [
      'a prefix, labels and timestamps',
      lines.map((line) => `> a.txt:${line.replace('{', '{job="a}b",')} 1700000000000`).join('\n'),
    ],
    [
      'the command that printed it',
      `host$ curl -s localhost:2379/metrics | grep ${METRIC}_bucket\n${pasted}`,
    ],
    ['the colours of grep', pasted.replaceAll('wal_fsync', '\u001B[01;31m\u001B[Kwal_fsync\u001B[m\u001B[K')],
    ['an exponent', pasted.replaceAll(' 307', ' 3.07e+02')],
    ['_count in place of +Inf', REAL_SCRAPE.replaceAll(/^.*\+Inf.*\n/gm, '')],
    ['an exponent in the timestamps', lines.map((line) => `${line} 1.7e+09`).join('\n')],
    ['quoted label names', pasted.replaceAll('{le=', '{"k8s.pod"="grep, a=\\"b\\"","le"=')],
    ['quoted metric names', pasted.replaceAll(`${METRIC}_bucket{`, `{job="a", "${METRIC}_bucket",`)],
    [
      'its name in a label of another metric',
      `${pasted}\nseries{a="x ${METRIC}_count ",b="${METRIC}_sum"} 1`,
    ],
    [
      'an earlier sample of each series',
      lines.flatMap((line) => [`${line} 9`, line.replace(/\d+$/, '1 8')]).join('\n'),
    ],
    ['the same scrape twice', REAL_SCRAPE + REAL_SCRAPE],
  ])('is the same with %s', (_name, text) => {
    expect(readFsyncHistogram(text)).toEqual(real);
  });

  it('is the same or rejected wherever the scrape is cut off', () => {
    const outcomes = new Set<string>();
    const start = REAL_SCRAPE.indexOf(METRIC);
    for (let end = start; end < REAL_SCRAPE.indexOf('etcd_network'); end++) {
      try {
        outcomes.add(JSON.stringify(readFsyncHistogram(REAL_SCRAPE.slice(0, end))));
      } catch (error) {
        expect(String(error)).toContain('cut off');
      }
    }
    expect([...outcomes]).toEqual([JSON.stringify(real)]);
  });

  it('keeps the latest scrape of a member, and adds up different members', () => {
    const counts = (text: string): number[] => readFsyncHistogram(text).buckets.map(({ count }) => count);
    expect(counts(twoBuckets(10, 1) + twoBuckets(20, 2))).toEqual([20, 2]);
    expect(counts(twoBuckets(20, 2) + twoBuckets(10, 1))).toEqual([20, 2]);
    expect(counts(twoBuckets(10, 3) + twoBuckets(20, 2))).toEqual([30, 5]);
    expect(counts(twoBuckets(10, 1, 'instance="a",') + twoBuckets(10, 1, 'instance="b",'))).toEqual([20, 2]);
  });

  it.each([
    ['', 'has no lines of'],
    ['consul_raft_commitTime_sum 3', 'Consul, Nomad and Vault export no histogram'],
    [twoBuckets(0, 0), 'has no samples'],
    [lines.slice(0, 9).join('\n'), 'is cut off: it has no bucket le="+Inf"'],
    [lines.at(-1) ?? '', 'has only the bucket'],
    [twoBuckets(0.5, 1), 'not a whole number'],
    [twoBuckets(5, -1), 'Line 2 of the scrape counts 4 fsyncs, fewer than the 5'],
    [pasted.replace(' 285', ' 1,285'), 'Line 1 of the scrape is cut off or malformed'],
    [pasted.replace('0.002', '0,002'), 'Line 2 of the scrape has no valid bucket edge'],
    [REAL_SCRAPE + STALLING_SCRAPE, 'has other buckets than the one before it'],
    [Array.from({ length: 101 }, (_, at) => twoBuckets(1, 1, `id="${at}",`)).join(''), 'more than 100'],
  ])('names the cause of a rejection: %#', (text, message) => {
    expect(() => readFsyncHistogram(text)).toThrow(message);
  });
});

describe('the round-trip times of a scrape', () => {
  const peer = (id: string, seconds: number, count: number): string =>
    ['sum', 'count']
      .map(
        (part) =>
          `etcd_network_peer_round_trip_time_seconds_${part}{To="${id}"} ${part === 'sum' ? seconds : count}\n`,
      )
      .join('');
  const scrape = peer('1', 0.01, 10) + peer('2', 0.4, 10);
  const resolve = (
    members: number[],
    text: string,
    roundTrips: { between: [string, string]; ms: number }[] = [],
  ) =>
    resolveNetwork({
      system: 'etcd',
      zones: members.map((count, at) => ({ name: 'abc'.charAt(at), members: count })),
      roundTrips,
      fsync: { scrape: text },
    });

  it('are those of the faster probes of a real scrape', () => {
    expect([...readPeerRoundTrips(REAL_SCRAPE).values()].map((ms) => ms.toFixed(2))).toEqual([
      '0.20',
      '0.10',
    ]);
  });

  it('leave out the probes that opened a connection', () => {
    // A TLS link of 88 ms, whose probes have a mean of 146 ms.
    const buckets = Object.entries({ '0.0512': 2, '0.1024': 15, '0.2048': 17, '0.4096': 28 }).map(
      ([edge, total]) => `etcd_network_peer_round_trip_time_seconds_bucket{To="1",le="${edge}"} ${total}\n`,
    );
    expect(resolve([1, 1], buckets.join('') + peer('1', 4.09, 28)).scraped?.ms).toBe(98.5);
  });

  it('give the time between two zones, unless the request has one', () => {
    expect(resolve([2, 1], scrape).scraped).toEqual({ between: ['a', 'b'], ms: 40 });
    const given = resolve([2, 1], scrape, [{ between: ['b', 'a'], ms: 7 }]);
    expect(given.roundTrips).toContainEqual({ between: ['a', 'b'], ms: 7 });
  });

  it('are not used for three zones, or if a peer is missing or was never probed', () => {
    expect(() => resolve([1, 1, 1], scrape)).toThrow(/given for a-b, a-c and b-c.*1\.00 ms and 40\.0 ms/);
    expect(() => resolve([3, 2], scrape)).toThrow('only if no peer is missing');
    expect(() => resolve([2, 1], peer('1', 0.01, 10) + peer('2', 0, 0))).toThrow('given for a-b');
  });
});

it('reads the samples of several members in any order', async () => {
  const samples = REAL_SCRAPE.split('\n')
    .filter((line) => /^etcd_(?:disk_wal_fsync|network_peer_round_trip)/.test(line))
    .concat(lines.map((line) => line.replace('{', '{pod="b",').replace(/ 307$/, ' 400')));
  const read = (order: readonly string[]) => ({
    fsync: readFsyncHistogram(order.join('\n')),
    peers: [...readPeerRoundTrips(order.join('\n'))],
  });
  const expected = read(samples);
  expect([expected.fsync.count, expected.peers.length]).toEqual([707, 2]);
  await fc.assert(
    fc.property(fc.shuffledSubarray(samples, { minLength: samples.length }), (order) => {
      expect(read(order)).toEqual(expected);
    }),
  );
});

describe('a scrape that the window has shrunk', () => {
  const read = (text: string): unknown => {
    try {
      return [readFsyncHistogram(text), readPeerRoundTrips(text)];
    } catch (error) {
      return (error as Error).message;
    }
  };

  it.each([
    ['several scrapes', REAL_SCRAPE.repeat(3)],
    ['the old name', REAL_SCRAPE.replaceAll(METRIC, 'etcd_wal_fsync_durations_seconds')],
    ['Windows line endings and a malformed line', `up 1\r\n\r\n${pasted}x`],
    ['the metrics of another system', 'up 1\nconsul_raft_apply 3\n'],
  ])('gives the same result with %s', (_name, text) => {
    expect(read(keepPlanScrapeLines(text))).toEqual(read(text));
  });

  it('gives the same result wherever it is cut off', () => {
    for (let length = 0; length < REAL_SCRAPE.length; length += Math.ceil(REAL_SCRAPE.length / 200)) {
      const text = REAL_SCRAPE.slice(0, length);
      expect(read(keepPlanScrapeLines(text))).toEqual(read(text));
    }
  });
});
