/** The numbers, the distributions and the SQL of the Latency view describe the same operations. */
import { expect, it } from 'vitest';
import { listClientFigures } from '../../../src-main/explain/charts/client-figures.ts';
import { getQuantileFromCdf } from '../../../src-main/explain/charts/curves.ts';
import { loadWritesAnswer } from '../../../src-main/explain/slowdowns/load-writes-answer.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { loadMeasuredClients } from '../../../src-renderer/features/latency/measured-clients.ts';
import { measureDistribution } from '../../../src-renderer/features/latency/run-distributions.ts';
import { buildDistributionSql, ELECTIONS_SQL } from '../../../src-renderer/features/latency/trace-sql.ts';
import { queriesIn } from '../../golden/docs/sql.ts';
import { queryScenario } from '../../outages/simulate-scenario.ts';

function select(file: string, sql: string): Record<string, number>[] {
  const database = openDatabase(file, { readonly: true });
  try {
    return database.prepare(sql).all() as Record<string, number>[];
  } finally {
    database.close();
  }
}

it('draws writes and reads apart, from the first fault, and does not complete a curve without answers', () => {
  const scenario = {
    cluster: { nodes: 3 },
    workload: { clients: 4, perSecond: 50, readRatio: 0.3 },
    steps: [
      { after: '1s', kill: 'leader' },
      { after: '2s', kill: 'leader' },
      { after: '1s', end: 'run' },
    ],
  };
  return queryScenario(scenario, 1, async (ask, file) => {
    const clients = await loadMeasuredClients(ask);
    const { leaderless } = await ask('leaderless', {});
    const data = { elections: [], leaderless, measuredEndNs: clients.measures.window.endNs, clients };
    const [writes, reads] = [measureDistribution(data, 'operation'), measureDistribution(data, 'read')];
    expect(writes.values + reads.values).toBeCloseTo(150, -1);
    for (const [subject, { curve, values, bounds, p50, p99 }] of [
      ['operation', writes],
      ['read', reads],
    ]) {
      expect(bounds / values).toBeCloseTo(1 / 3, 1);
      expect(curve.at(-1).share).toBeCloseTo(1 - bounds / values, 9);
      expect(select(file, buildDistributionSql(subject, data)).at(-1).share).toBe(curve.at(-1).share);
      expect(getQuantileFromCdf(curve, 0.5) / p50.ms).toBeGreaterThan(0.97);
      expect([p99.isLowerBound, getQuantileFromCdf(curve, 0.99)]).toEqual([true, null]);
    }
    const figures = listClientFigures(clients.measures, (await ask('info', {})).coverage);
    expect(figures.at(-1)).toMatchObject({
      name: 'longest wait',
      value: expect.stringMatching(/^≥ 9\d\d ms/),
    });
    expect((await loadWritesAnswer(ask)).sentence).toContain('Measured: 3.00 s from the first fault');

    expect(measureDistribution(data, 'leaderless')).toMatchObject({ curve: [{ share: 0.5 }], bounds: 1 });
    expect(select(file, buildDistributionSql('leaderless', data)).map(({ share }) => share)).toEqual([
      0.5,
      null,
    ]);
  });
});

it.each([
  ['a queue', [{ kill: 'leader' }], { clients: 1, perSecond: 50 }],
  [
    'clients that give up',
    [{ partition: { groups: [['n1'], ['n2'], ['n3']] } }, { after: '5s', heal: 'all' }],
    { clients: 2, pause: '100ms' },
  ],
])("gives a failover's longest wait in SQL, with %s", (_name, faults, workload) => {
  const steps = [{ wait: '200ms' }, ...faults, { after: '2s', end: 'run' }];
  return queryScenario({ cluster: { nodes: 3 }, workload, steps }, 1, async (ask, file) => {
    const waits = (await ask('elections', {})).elections.map(({ downtimeMs }) => downtimeMs);
    expect(waits.at(-1)).toBeGreaterThan(100);
    const listWaits = (sql: string): number[] => select(file, sql).map((row) => row.downtime_ms);
    expect(listWaits(ELECTIONS_SQL)).toEqual(waits);
    expect(listWaits(queriesIn('figures').at(-1).sql)).toEqual(waits.slice(1));
  });
});
