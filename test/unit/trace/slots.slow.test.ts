import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { writeSimulatedTrace } from '../../../src-main/simulation/write-trace.ts';
import type { EventKind } from '../../../src-main/trace/model/events.ts';
import { summarizeOperations } from '../../../src-main/trace/model/latency.ts';
import { openTrace, type TraceHandle } from '../../../src-main/trace/reader/open.ts';
import { chooseRunBuckets } from '../../../src-renderer/features/latency/run-buckets.ts';
import { MS, plainSchedule, writer } from '../simulation/plain-schedule.ts';
import { sampleHeader } from './sample-run.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-slots-'));
let trace: TraceHandle;

/** Records a run so busy that queries use aggregates instead of single operations and commits. */
beforeAll(async () => {
  const clients = ['c1', 'c2', 'c3', 'c4', 'c5', 'c6', 'c7', 'c8'].map((name) => writer(name, 1_500, 1));
  const file = path.join(folder, 'busy.qlab');
  await writeSimulatedTrace(plainSchedule({ clients, untilMs: 8_000 }), file, sampleHeader());
  trace = openTrace(file);
});
afterAll(() => {
  trace.close();
  rmSync(folder, { recursive: true, force: true });
});

describe('the aggregates of a busy time range', () => {
  it('give exact operation counts, and latencies within 2.2%', () => {
    const [widthNs, buckets] = [300 * MS, 27];
    const window = { fromNs: 0, toNs: widthNs * buckets };
    const { operations, total } = trace.query('operations', { ...window, limit: 50_000 });
    expect(total).toBeGreaterThan(4_000);
    const told = trace.query('operationBuckets', { ...window, buckets }).buckets;
    expect(told).toHaveLength(buckets);
    for (const bucket of told) {
      const isIn = (atNs: number | null) => atNs !== null && atNs >= bucket.fromNs && atNs < bucket.toNs;
      const ended = operations.filter(({ completedNs }) => isIn(completedNs));
      const tookNs = ended
        .filter(({ outcome }) => outcome === 'ok')
        .map(({ completedNs, invokedNs }) => (completedNs ?? 0) - invokedNs);
      const counts = {
        invoked: operations.filter(({ invokedNs }) => isIn(invokedNs)).length,
        failed: ended.filter(({ outcome }) => outcome === 'fail').length,
        unknown: ended.filter(({ outcome }) => outcome === 'unknown').length,
      };
      const { p50Ms, p99Ms, ...exact } = summarizeOperations(bucket, counts, tookNs);
      expect(bucket).toMatchObject(exact);
      if (p50Ms === null || p99Ms === null) continue;
      expect(Math.abs((bucket.p50Ms ?? 0) / p50Ms - 1)).toBeLessThan(0.023);
      expect(Math.abs((bucket.p99Ms ?? 0) / p99Ms - 1)).toBeLessThan(0.023);
    }
  });

  it('count every operation in the totals of the Latency view, wherever the run ends', () => {
    const { operations } = trace.query('operations', { fromNs: 0, toNs: 9_000 * MS, limit: 50_000 });
    for (const endNs of [6_210 * MS + 1, 6_790 * MS + 7, 7_420 * MS + 3]) {
      const { whole } = chooseRunBuckets(endNs);
      const done = operations.filter(
        ({ outcome, completedNs }) => outcome === 'ok' && completedNs < whole.toNs,
      );
      expect(whole.toNs).toBeGreaterThanOrEqual(endNs);
      expect(done.length).toBeGreaterThan(4_000);
      expect(trace.query('operationBuckets', whole).buckets).toMatchObject([{ acknowledged: done.length }]);
    }
  });

  it.each([0.5, 1, 10])('give each node’s commit index, in buckets of %s ms', (widthMs) => {
    const [widthNs, fromNs, buckets] = [widthMs * MS, 2_000.5 * MS, 1_000];
    const window = { fromNs, toNs: fromNs + widthNs * buckets };
    const ofKind = (kind: EventKind) =>
      trace.query('events', { ...window, limit: 50_000, filter: { kinds: [kind] } }).events;
    const events = ofKind('commit');
    expect(events.length).toBeGreaterThan(400);
    const { nodes, appended } = trace.query('commits', { ...window, buckets });
    expect(nodes.map(({ node }) => node)).toEqual(['n1', 'n2', 'n3']);
    // The aggregates have a resolution of one millisecond.
    const slot = Math.ceil(MS / widthNs);
    for (const { event } of ofKind('append')) {
      const at = (event.atNs - fromNs) / widthNs;
      const { buckets: grown = [] } = appended.find(({ node }) => node === event.source) ?? {};
      const isTold = grown.some(
        (first, place) =>
          place % 2 === 0 && at >= first - slot && at < first + (grown[place + 1] ?? 0) + slot,
      );
      expect(isTold).toBe(true);
    }
    for (const { node, indexes } of nodes) {
      for (const { event } of events) {
        if (event.kind !== 'commit' || event.source !== node) continue;
        const at = Math.floor((event.atNs - fromNs) / widthNs);
        const near = indexes.slice(Math.max(0, at - slot), at + slot + 1);
        expect(Math.max(...near.map((index) => index ?? 0))).toBeGreaterThanOrEqual(event.to);
      }
      const risen = indexes.filter((index) => index !== null);
      expect(risen).toEqual([...risen].sort((a, b) => a - b));
    }
  });
});
