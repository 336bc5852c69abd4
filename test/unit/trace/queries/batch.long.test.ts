/** Tests that a summary takes few requests, and that batches and shared events do not change it. */
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import type { TraceQueryFunction } from '../../../../src-main/api/index.ts';
import { loadSummaryPicture } from '../../../../src-main/explain/summary-layout/lane-picture.ts';
import { loadIncidents } from '../../../../src-main/explain/summary/load-incidents.ts';
import { loadSummary } from '../../../../src-main/explain/summary/load-summary.ts';
import { batchQueries } from '../../../../src-main/trace/model/queries/batch-queries.ts';
import { querySchemas } from '../../../../src-main/trace/model/queries/query-schemas.ts';
import { withTraceQueries } from '../../../../src-main/trace/reader/open.ts';
import { ExchangeFolder } from '../../exchange/exchange-helpers.ts';
import { simulate } from '../../report/report-helpers.ts';

const folder = new ExchangeFolder();
let few: string;
let many: string;
beforeAll(async () => {
  const steps = [
    { after: '300ms', kill: 'leader' },
    { wait: 'leader elected' },
    { after: '100ms', restart: 'killed' },
  ];
  const record = (times: number) =>
    simulate(folder, {
      workload: { clients: 1, perSecond: 2 },
      steps: [{ repeat: { times, steps } }, { after: '1s', end: 'run' }],
    });
  [few, many] = [await record(3), await record(30)];
}, 60_000);
afterAll(() => folder.remove());
afterEach(() => void vi.restoreAllMocks());

/** Answers as the lab does: later, with validated parameters, and as for an external trace. */
function withRemote<T>(file: string, use: (ask: TraceQueryFunction, requests: string[]) => Promise<T>) {
  const requests: string[] = [];
  return withTraceQueries(file, { foreign: true }, (ask) =>
    use(async (query, params) => {
      requests.push(query);
      await new Promise(setImmediate);
      return ask(query, querySchemas[query].parse(params) as never);
    }, requests),
  );
}

async function loadView(ask: TraceQueryFunction) {
  const summary = await loadSummary(ask, null);
  return { summary, picture: await loadSummaryPicture(ask, await ask('info', {}), summary) };
}

/** Makes every query of a batch seem to take this long. */
function setQueryMs(ms: number): void {
  let nowMs = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += ms));
}

describe('the summary of a run with many outages', () => {
  it('takes about as many requests as with a tenth of them', async () => {
    setQueryMs(0);
    const count = (file: string) =>
      withRemote(file, async (ask, requests) => {
        const { summary } = await loadView(batchQueries(ask));
        return { incidents: summary.incidentCount, requests: requests.length };
      });
    const [small, large] = [await count(few), await count(many)];
    expect([small.incidents, large.incidents]).toEqual([3, 30]);
    expect(large.requests).toBeLessThanOrEqual(small.requests + 5);
  });

  it('is the same without batches, and when each batch runs out of time', async () => {
    const expected = await withRemote(many, loadView);
    for (const ms of [0, 40, 1_000]) {
      setQueryMs(ms);
      expect(await withRemote(many, (ask) => loadView(batchQueries(ask)))).toEqual(expected);
    }
  });

  it('is the same with too many events to share, and when all events are replayed', async () => {
    const unshared = await withRemote(many, (ask) =>
      loadView((async (query, params) => {
        if (query === 'stateAt') return ask(query, { atNs: params.atNs });
        const answer = await ask(query, params);
        const isCount =
          query === 'events' && params.limit === 1 && params.filter?.kinds?.includes('operator');
        return isCount ? { ...answer, total: 1e6 } : answer;
      }) as TraceQueryFunction),
    );
    expect(await withRemote(many, loadView)).toEqual(unshared);
  });

  it('reports the number of incidents first, and then a growing share', async () => {
    const reports = [];
    await withRemote(many, (ask) => loadIncidents(batchQueries(ask), (progress) => reports.push(progress)));
    const shares = reports.map(({ share }) => share);
    expect(reports[0]).toEqual({ count: 30, share: 0 });
    expect(shares).toEqual(shares.toSorted((a, b) => a - b));
    expect(shares.at(-1)).toBeGreaterThan(0.75);
  });
});

describe('a batch', () => {
  it('rejects all of its queries if it fails, and later queries are still sent', async () => {
    await withRemote(few, async (remote) => {
      const ask = batchQueries((query, params) =>
        query === 'batch' ? Promise.reject(new Error('The reader was stopped.')) : remote(query, params),
      );
      const results = await Promise.allSettled([1, 2, 3].map((atNs) => ask('stateAt', { atNs })));
      expect(results.map(({ status }) => status)).toEqual(['fulfilled', 'rejected', 'rejected']);
      expect((await ask('stateAt', { atNs: 4 })).atNs).toBe(4);
    });
  });

  it.each([
    { query: 'batch', params: { queries: [] } },
    { query: 'events', params: { fromNs: 0, toNs: 1, limit: 1e9 } },
    { query: 'stateAt', params: { atNs: 0, kinds: ['no such kind'] } },
  ])('is invalid with $query $params', (call) => {
    expect(querySchemas.batch.safeParse({ queries: [call] }).success).toBe(false);
  });
});
