import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import Database from 'better-sqlite3';
import { expect, it } from 'vitest';
import { createMeasureViews } from '../../../../src-main/experiments/measures/from-trace.ts';
import { parseExperiment } from '../../../../src-main/experiments/trials/experiment.ts';
import { recordSimulatedTrial } from '../../../../src-main/experiments/trials/simulated-trial.ts';
import { openTrace } from '../../../../src-main/trace/reader/open.ts';
import { queryScenario } from '../../../outages/simulate-scenario.ts';

/** The accept quorum is two of four nodes, so values are chosen as long as two are up. */
const experiment = parseExperiment(
  'flexible.yaml',
  `format: quorum-lab/experiment
version: 1
title: A leader that needs one follower
scenario:
  cluster: { nodes: 4, protocol: paxos, profile: raft-paper, options: { quorums: { prepare: 3, accept: 2 } } }
  workload: { clients: 2, pause: 2ms to 12ms }
  steps:
    - { after: 1s, kill: follower }
    - { kill: follower }
    - { after: 2s, kill: leader }
    - { after: 200ms, heal: all }
    - { wait: leader elected }
    - { after: 1s, end: run }
trials: 100
measures: [leaderless]
`,
);

it('a trial is measured with the quorum sizes that it runs with', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'flexible-quorums-'));
  try {
    const file = path.join(folder, 'trial.qlab');
    const { readings, failure } = await recordSimulatedTrial(experiment, { point: 0, number: 1 }, file);
    expect(failure).toBeNull();
    const trace = openTrace(file);
    const { elections } = trace.query('elections', {});
    trace.close();
    const last = elections.at(-1);
    const lastedMs = ((last?.firstCommitNs ?? 0) - (last?.lostNs ?? 0)) / 1e6;
    expect(lastedMs).toBeGreaterThan(200);
    expect(lastedMs).toBeLessThan(2_000);
    expect(readings['leaderless']).toBeCloseTo(lastedMs, 6);
  } finally {
    rmSync(folder, { recursive: true });
  }
});

it.each([
  ['a small accept quorum', { quorums: { prepare: 4, accept: 2 } }, ['n2', 'n3'], false],
  ['a large accept quorum', { quorums: { prepare: 2, accept: 4 } }, ['n2', 'n3', 'n4'], true],
  [
    'a rule for a small one',
    { rules: { promisesNeeded: 'nodes - 1', acceptsNeeded: 'nodes - 3' } },
    ['n2', 'n3'],
    false,
  ],
  [
    'a rule for a large one',
    { rules: { promisesNeeded: '2', acceptsNeeded: 'nodes - 1' } },
    ['n2', 'n3', 'n4'],
    true,
  ],
])(
  'with %s, the published SQL counts a partition as a second failover only if it takes that quorum',
  async (_, options, side, isRemoved) => {
    const rest = ['n1', 'n2', 'n3', 'n4', 'n5'].filter((node) => !side.includes(node));
    const steps = [
      { campaign: 'n1' },
      { wait: 'n1 is leader' },
      { workload: { clients: 2, perSecond: 50 } },
      { after: '500ms', kill: 'n1' },
      { campaign: 'n2' },
      { wait: 'n2 is leader' },
      { partition: { groups: [side, rest] }, for: '100ms' },
      { after: '2s', end: 'run' },
    ];
    const scenario = {
      cluster: { nodes: 5, protocol: 'paxos', awaitLeader: false, options },
      steps,
    };
    const losses = await queryScenario(scenario, 1, async (_, file) => {
      const database = new Database(file, { readonly: true });
      createMeasureViews(database);
      const count = database.prepare('SELECT count(*) FROM loss').pluck().get();
      database.close();
      return count;
    });
    expect(losses).toBe(isRemoved ? 2 : 1);
  },
);
