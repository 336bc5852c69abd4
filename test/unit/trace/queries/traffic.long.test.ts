import { copyFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { columnsToRows } from '../../../../src-main/trace/model/queries/columns.ts';
import { openTrace, type TraceHandle } from '../../../../src-main/trace/reader/open.ts';
import { openDatabase } from '../../../../src-main/trace/sqlite.ts';
import { simulatedTrace } from '../../../e2e/harness/simulated-trace.ts';

let file: string;
let trace: TraceHandle;
beforeAll(async () => {
  file = await simulatedTrace();
  trace = openTrace(file);
});
afterAll(async () => {
  trace.close();
  await rm(path.dirname(file), { recursive: true, force: true });
});

describe('the traffic query', () => {
  const whole = () => {
    const { durationNs } = trace.query('info', {});
    const columnNs = 10_000_000;
    const buckets = Math.ceil((durationNs + 1) / columnNs);
    return { fromNs: 0, toNs: buckets * columnNs, buckets };
  };

  it('returns every message if they fit within the limit', () => {
    const { fromNs, toNs, buckets } = whole();
    const answer = trace.query('traffic', { fromNs, toNs, buckets, limit: 50_000, heartbeats: true });
    const { total } = trace.query('messages', { fromNs, toNs, limit: 1, heartbeats: true });
    expect(answer.crowded).toEqual([]);
    expect(answer.haze).toEqual([]);
    expect(columnsToRows(answer.rows)).toHaveLength(total);
  });

  it('shows which links were in use in narrow buckets', () => {
    const { rows } = trace.query('messages', { fromNs: 0, toNs: 1e12, limit: 50_000, heartbeats: true });
    const busiest = [...rows].sort((a, b) => a.sentNs - b.sentNs)[Math.floor(rows.length / 2)]!;
    const fromNs = Math.floor(busiest.sentNs / 1e6) * 1e6;
    const window = { fromNs, toNs: fromNs + 20_000_000, buckets: 20 };
    const answer = trace.query('traffic', { ...window, limit: 1, heartbeats: true });
    const links = new Set(answer.haze.map(({ from, to }) => `${from}>${to}`));
    for (const row of columnsToRows(answer.rows)) links.add(`${row.from}>${row.to}`);
    expect(links).toContain(`${busiest.from}>${busiest.to}`);
  });

  it('estimates counts in crowded narrow buckets, without bias between receivers served in turn', () => {
    const crowded = path.join(path.dirname(file), 'crowded.qlab');
    copyFileSync(file, crowded);
    const fromNs = 1e12;
    const each = 15_000;
    const database = openDatabase(crowded);
    database
      .prepare(
        `WITH RECURSIVE copy(at) AS (SELECT 0 UNION ALL SELECT at + 1 FROM copy WHERE at + 1 < @count)
        INSERT INTO message (id, sender, receiver, type, term, sent_ns, delivered_ns, ended_ns, fate, bytes, entries, rank, span)
        SELECT 'n1/9/' || at, 'n1', 'n' || (2 + at % 4), 'AppendEntries', 1, @fromNs + at * 100, @fromNs + at * 100,
          @fromNs + at * 100, 'delivered', 1, 1, 1, 0 FROM copy`,
      )
      .run({ count: 4 * each, fromNs });
    database.close();
    const busy = openTrace(crowded);
    const window = { fromNs, toNs: fromNs + 4 * each * 100, buckets: 6 };
    const { haze } = busy.query('traffic', { ...window, limit: 1, heartbeats: true });
    busy.close();
    expect(haze.map(({ from, to }) => `${from}>${to}`).sort()).toEqual(['n1>n2', 'n1>n3', 'n1>n4', 'n1>n5']);
    for (const { counts } of haze) {
      expect(counts).toHaveLength(6);
      const estimated = counts.reduce((sum, count) => sum + count, 0);
      expect(Math.abs(estimated / each - 1)).toBeLessThan(0.05);
    }
  });
});
