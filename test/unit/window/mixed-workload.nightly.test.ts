/** Checks the queries of the latency chart against SQL, in a run with reads and writes. */
import { expect, it, onTestFinished } from 'vitest';
import { openTrace } from '../../../src-main/trace/reader/open.ts';
import { validateQueryResult } from '../../../src-main/trace/reader/validate-result.ts';
import { buildOperationsSql } from '../../../src-renderer/features/latency/trace-sql.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { ExchangeFolder } from '../exchange/exchange-helpers.ts';
import { simulate } from '../report/report-helpers.ts';

it('leaves reads out of the chart, and finds the write behind each point', async () => {
  const folder = new ExchangeFolder();
  onTestFinished(() => folder.remove());
  const file = await simulate(folder, {
    workload: { clients: 4, perSecond: 100, readRatio: 0.7 },
    steps: [{ after: '400ms', end: 'run' }],
  });
  const trace = openTrace(file);
  onTestFinished(() => trace.close());
  const database = openDatabase(file, { readonly: true });
  const exact = database.prepare(buildOperationsSql(9e9, true)).get();
  database.close();

  const range = { fromNs: 0, toNs: 9e9, writesOnly: true };
  const { acknowledged, p50Ms, p99Ms } = trace.query('operationBuckets', { ...range, buckets: 1 })
    .buckets[0]!;
  expect(exact).toMatchObject({ acknowledged, p50_ms: p50Ms, p99_ms: p99Ms });
  const found = [0.5, 0.99].map(
    (quantile) => trace.query('operationAtQuantile', { ...range, quantile }).operation!,
  );
  expect(found.map(({ call, dueNs, completedNs }) => [call, (completedNs! - dueNs) / 1e6])).toEqual([
    ['put', p50Ms],
    ['put', p99Ms],
  ]);
  expect(trace.query('operationAtQuantile', { ...range, toNs: 1, quantile: 0.5 }).operation).toBeNull();
  expect(() => validateQueryResult(trace.query('operationStory', { id: found[0]!.id }))).not.toThrow();
  // The second query finds no new rows.
  for (let time = 1; time <= 2; time++)
    expect(trace.query('operationKinds', {})).toEqual({ hasReads: true, hasWrites: true, isPartial: false });
});
