/** Checks the percentiles of the Latency view against exact SQL, on simulated runs with random delays. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { getQuantileFromCdf } from '../../../src-main/explain/charts/curves.ts';
import { createRunHeader } from '../../../src-main/scenarios/header.ts';
import { readProfile } from '../../../src-main/scenarios/profile.ts';
import { runSimulatedScenario } from '../../../src-main/scenarios/run-simulated.ts';
import { parseScenario } from '../../../src-main/scenarios/scenario.ts';
import { openTrace } from '../../../src-main/trace/reader/open.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { measureDistribution } from '../../../src-renderer/features/latency/run-distributions.ts';
import { buildDistributionSql } from '../../../src-renderer/features/latency/trace-sql.ts';

let root: string;
beforeAll(() => (root = mkdtempSync(path.join(tmpdir(), 'latency-percentiles-'))));
afterAll(() => rmSync(root, { recursive: true, force: true }));

async function simulate(seed: number): Promise<string> {
  const text = `format: quorum-lab/scenario
version: 1
title: Random delays
cluster: { nodes: 3, profile: raft-paper }
workload: { clients: 4, pause: 2ms to 12ms }
steps:
  - delay: { on: all, by: { uniform: { min: 1ms, max: ${seed * 7}ms } } }
  - wait: 120 operations acknowledged
  - kill: leader
  - wait: 30 operations acknowledged
  - end: run
`;
  const scenario = parseScenario('delays.yaml', text);
  const { profile, nodes } = scenario.cluster;
  const { options } = readProfile(profile);
  const header = createRunHeader({ title: scenario.title, profile, options, nodes, seed, scenario: text });
  const folder = path.join(root, String(seed));
  const traceFile = path.join(folder, 'run.qlab');
  await runSimulatedScenario({ scenario, header, options, folder, traceFile });
  return traceFile;
}

it.each([1, 2, 3])(
  'shows the percentiles that SQL gives, and draws them within 2.2 percent (seed %i)',
  async (seed) => {
    const file = await simulate(seed);
    const trace = openTrace(file);
    const clients = { measures: trace.query('clientMeasures', {}), latencies: trace.query('latencies', {}) };
    const data = { elections: [], leaderless: [], measuredEndNs: 0, clients };
    trace.close();
    const database = openDatabase(file, { readonly: true });
    const rows = database.prepare(buildDistributionSql('operation', data)).all() as {
      ms: number;
      share: number;
    }[];
    database.close();
    const exact = (share: number): number => rows.find((row) => row.share >= share - 1e-9)?.ms ?? NaN;

    const { curve, ...table } = measureDistribution(data, 'operation');
    expect(rows.length).toBeGreaterThanOrEqual(150);
    expect(table).toMatchObject({ values: rows.length, p50: { ms: exact(0.5) }, p99: { ms: exact(0.99) } });
    for (let percent = 1; percent <= 100; percent++) {
      const drawn = getQuantileFromCdf(curve, percent / 100) ?? NaN;
      expect(Math.abs(drawn / exact(percent / 100) - 1), `p${percent}`).toBeLessThan(0.022);
    }
  },
);
