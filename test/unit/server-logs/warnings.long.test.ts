import { afterAll, describe, expect, it } from 'vitest';
import { getWarningInterval } from '../../../src-main/trace/model/server-warnings.ts';
import { ExchangeFolder, withTrace } from '../exchange/exchange-helpers.ts';
import { etcd, follower, hclog, importLogs, leader, stamp, vault } from './short-logs.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

const BOB = 'b2b2b2b2b2b2b2b2';
const warn = (second: number, msg: string, fields: object): string =>
  `${JSON.stringify({ level: 'warn', ts: stamp(second), msg, ...fields })}\n`;
const probe = (second: number, peer: string, error = 'i/o timeout'): string =>
  warn(second, 'prober detected unhealthy status', { 'remote-peer-id': peer, error });

/** Imports the warnings of ada, and returns the events with the seconds that they cover. */
async function importWarnings(lines: readonly string[]) {
  const { out } = await importLogs(folder, {
    ada: etcd([0, 'a1 became leader at term 2']) + lines.join(''),
    bob: etcd([0, `raft.node: ${BOB} elected leader a1 at term 2`]),
  });
  const query = { fromNs: 0, toNs: Number.MAX_SAFE_INTEGER, limit: 1_000, filter: { kinds: ['complaint'] } };
  return withTrace(out, (trace) => trace.query('events', query)).events.map(({ event, text }) => {
    const { fromNs, toNs } = getWarningInterval(event);
    return { text, times: event.times, covers: [fromNs, toNs].map((ns) => Math.round(ns / 1e8) / 10) };
  });
}

describe('a burst of warnings', () => {
  it('is about one peer, and quotes the error unchanged', async () => {
    const bursts = await importWarnings([
      probe(5, BOB, `failed to read ${BOB}: i/o timeout`),
      probe(5, 'e3'),
      probe(6, BOB),
    ]);
    expect(bursts.map(({ text }) => text)).toEqual([
      'ada reports 2 connection timeouts with bob within 1.00 s (failed to read b2b2b2b2b2b2b2b2: i/o timeout)',
      'ada reports a connection timeout with e3 (i/o timeout)',
    ]);
  });

  it('keeps a missing route apart from a timeout', async () => {
    const bursts = await importWarnings([probe(5, BOB), probe(6, BOB, 'no route to host')]);
    expect(bursts.map(({ text }) => text)).toEqual([
      'ada reports a connection timeout with bob (i/o timeout)',
      'ada reports a routing error with bob (no route to host)',
    ]);
  });

  it('covers its syncs and not the time between them, even at the end of the logs', async () => {
    const sync = (second: number, took: string): string => warn(second, 'slow fdatasync', { took });
    const bursts = await importWarnings([
      sync(10, '1.2s'),
      sync(11.2, '1.2s'),
      sync(13, '1.1s'),
      sync(22, '9s'),
    ]);
    expect(bursts.map(({ covers }) => covers)).toEqual([
      [8.8, 11.2],
      [11.9, 13],
      [13, 22],
    ]);
  });

  it('does not cover the offset of a clock', async () => {
    const drift = warn(10, 'prober found high clock drift', { 'remote-peer-id': BOB, 'clock-drift': '5s' });
    expect(await importWarnings([drift])).toMatchObject([{ covers: [10, 10] }]);
  });

  it('grows longer while a link fails for hours, and is short again for the next failure', async () => {
    const failing = Array.from({ length: 2_000 }, (_, at) => probe(5 + at * 5, BOB));
    const bursts = await importWarnings([...failing, probe(11_000, BOB), probe(11_005, BOB)]);
    expect(bursts.length).toBeLessThan(25);
    expect(bursts.reduce((sum, { times }) => sum + times, 0)).toBe(2_002);
    expect(bursts.slice(-3).map(({ covers }) => covers[1])).toEqual([10_000, 11_000, 11_005]);
  });

  it('leaves out the gossip about client agents', async () => {
    const suspect = (name: string): string => `memberlist: Suspect ${name} has failed, no acks received`;
    const run = await importLogs(folder, {
      ada: vault([0, leader(1)]) + hclog('agent', [1, suspect('web-7')]),
    });
    expect(run.nodes).toEqual(['ada']);
    expect(run.describe('complaint')).toEqual([]);
  });
});

describe('a leader of hashicorp/raft', () => {
  it('steps down at its warning if the log has no lines of level INFO', async () => {
    const run = await importLogs(folder, {
      ada: vault(
        [0, 'failed to contact: server-id=bob time=3s'],
        [1, 'failed to contact quorum of nodes, stepping down'],
      ),
    });
    expect(run.describe('role').at(-1)).toMatch(/^\(unnamed\) becomes follower.*did not hear from a quorum/);
  });

  it('steps down because it could not write its log', async () => {
    const run = await importLogs(folder, {
      ada: vault(
        [0, leader(1)],
        [9, 'failed to commit logs: error="write secrets: no space left on device"'],
        [9, follower(1)],
      ),
    });
    expect(run.describe('role').slice(1)).toEqual([
      expect.stringMatching(
        /^10\.0\.0\.1:8201 becomes follower.*failed to commit logs \(no space left on device\)/,
      ),
    ]);
  });
});
