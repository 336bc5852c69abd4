import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parseExperiment } from '../../../../src-main/experiments/trials/experiment.ts';
import {
  recordSimulatedTrial,
  runSimulatedTrial,
} from '../../../../src-main/experiments/trials/simulated-trial.ts';
import { openDatabase } from '../../../../src-main/trace/sqlite.ts';

let folder: string;
beforeAll(() => (folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-open-loop-'))));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const parse = (...lines: string[]) =>
  parseExperiment(
    'open-loop.yaml',
    [
      'format: quorum-lab/experiment',
      'version: 1',
      'title: Load',
      'trials: 2',
      'quantiles: [50]',
      ...lines,
    ].join('\n'),
  );
const cluster =
  'cluster: { nodes: 3, profile: raft-paper, options: { electionTimeoutMs: { min: 2000, max: 3000 } } }';

describe('a simulated workload', () => {
  it('shows a stall in its p99 latency with an open loop, but barely with a closed loop', async () => {
    const experiment = parse(
      'scenario:',
      `  ${cluster}`,
      '  workload: <load>',
      '  steps: [{ after: 100ms, pause: leader, for: 200ms }, { after: 1500ms, end: run }]',
      'grid: { load: { closed: { clients: 4, pause: 2ms to 12ms }, open: { clients: 4, perSecond: 400 } } }',
      'measures: [commitLatency, commitLatencyP99, throughput]',
    );
    const readings = [];
    for (const point of [0, 1]) {
      const trace = path.join(folder, `stall-${point}.qlab`);
      readings.push((await recordSimulatedTrial(experiment, { point, number: 1 }, trace)).readings);
    }
    const [closed, open] = readings;
    expect(closed?.['commitLatencyP99']).toBeLessThan(50);
    expect(open?.['commitLatencyP99']).toBeGreaterThan(150);
    expect(open?.['commitLatency']).toBeLessThan(50);
    expect(open?.['throughput']).toBeGreaterThan(390);
    expect(open?.['throughput']).toBeLessThan(410);
  });

  it('has only a lower bound for its p99 latency if the trial ends before its queue has drained', async () => {
    const experiment = parse(
      'scenario:',
      `  ${cluster}`,
      '  workload: { clients: 4, perSecond: 200 }',
      '  steps: [{ after: 100ms, pause: leader, for: 400ms }, { after: <end>, end: run }]',
      'grid: { end: [410ms, 600ms] }',
      'measures: [commitLatencyP99]',
    );
    const measure = async (point: number) =>
      (await runSimulatedTrial(experiment, { point, number: 1 })).readings['commitLatencyP99'];
    expect([await measure(0), await measure(1)]).toEqual([
      { atLeast: expect.closeTo(401, 0) },
      expect.closeTo(397, 0),
    ]);
  });

  it('can switch between an open and a closed loop, and can be stopped', async () => {
    const experiment = parse(
      'scenario:',
      `  ${cluster}`,
      '  workload: { keys: 7, readRatio: 0.1 }',
      '  steps:',
      '    - workload: { clients: 4, pause: 10ms }',
      '    - { after: 200ms, workload: { clients: 4, perSecond: 100, valueBytes: 64 } }',
      '    - { after: 1s, workload: { clients: 2 } }',
      '    - { after: 200ms, workload: { clients: 0 } }',
      '    - { after: 500ms, end: run }',
      'measures: [throughput]',
    );
    const trace = path.join(folder, 'changes.qlab');
    await recordSimulatedTrial(experiment, { point: 0, number: 1 }, trace);
    const database = openDatabase(trace, { readonly: true });
    const counts = database
      .prepare(
        `WITH change AS (
          SELECT at_ns, lead(at_ns) OVER (ORDER BY at_ns) AS to_ns FROM event
          WHERE kind = 'operator' AND body ->> '$.command.kind' IN ('workload', 'end')
        )
        SELECT count(e.key) AS calls, count(body ->> '$.waitedNs') AS planned, count(DISTINCT body ->> '$.client') AS clients
        FROM change LEFT JOIN event e ON e.kind = 'invoke' AND e.at_ns > change.at_ns + 20e6 AND e.at_ns <= to_ns
        WHERE to_ns IS NOT NULL GROUP BY change.at_ns ORDER BY change.at_ns`,
      )
      .all() as { calls: number; planned: number; clients: number }[];
    const asked = database
      .prepare(
        "SELECT body -> '$.command' FROM event WHERE kind = 'operator' AND body ->> '$.command.kind' = 'workload' ORDER BY at_ns",
      )
      .pluck()
      .all() as string[];
    database.close();
    const own = { kind: 'workload', keys: 7, valueBytes: 128, readRatio: 0.1 };
    expect(asked.map((command) => JSON.parse(command) as object)).toEqual([
      { ...own, clients: 4, pauseMs: { min: 10, max: 10 } },
      { ...own, clients: 4, perSecond: 100, valueBytes: 64 },
      { ...own, clients: 2 },
      { kind: 'workload', clients: 0 },
    ]);
    const [closed, open, again, off] = counts;
    expect(closed).toMatchObject({ planned: 0, clients: 4 });
    // Expect slightly fewer than 100 calls in this one-second phase. The query skips its first 20 ms, while
    // operations from the previous phase complete.
    expect(open?.calls).toBeGreaterThanOrEqual(95);
    expect(open?.calls).toBeLessThanOrEqual(100);
    expect(open).toMatchObject({ planned: open?.calls, clients: 4 });
    expect(again).toMatchObject({ planned: 0, clients: 2 });
    expect(off).toMatchObject({ calls: 0 });
  });
});
