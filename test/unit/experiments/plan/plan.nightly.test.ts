import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { OneGroupMeasureId } from '../../../../src-main/experiments/measures/definitions.ts';
import { explainUnobservableMeasure } from '../../../../src-main/experiments/measures/evidence.ts';
import type { Plan } from '../../../../src-main/experiments/model/plan.ts';
import type { PlanRequest } from '../../../../src-main/experiments/model/plan-request.ts';
import { computePlan } from '../../../../src-main/experiments/plan/compute-plan.ts';
import { createStallExperiment } from '../../../../src-main/experiments/plan/experiment-files.ts';
import { computeElectionProbability } from '../../../../src-main/experiments/plan/stalls.ts';
import { parseExperiment } from '../../../../src-main/experiments/trials/experiment.ts';
import { runSimulatedTrial } from '../../../../src-main/experiments/trials/simulated-trial.ts';
import { readSystem } from '../../../../src-main/scenarios/system-setup.ts';
import { runCliWith } from '../../../cluster/harness/run-cli.ts';
import { STALLING_SCRAPE } from './scrapes.ts';

let folder: string;
beforeAll(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-test-'));
  writeFileSync(path.join(folder, 'metrics.txt'), STALLING_SCRAPE);
  writeFileSync(path.join(folder, 'cut.txt'), STALLING_SCRAPE.slice(0, 90));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const plan = (flags: string) => runCliWith({ cwd: folder }, 'plan', ...flags.split(' '));

describe('quorum-lab plan', () => {
  it('predicts write latency and failover for each zone of the leader, and saves its experiments', async () => {
    const { code, stdout } = await plan(
      '--zones a=2,b=1,office=0 --rtt a-b=60ms,a-office=10ms,b-office=40ms --clients-in office --fsync 5ms --stall 2s --trials 30 --out saved --json',
    );
    expect(code).toBe(0);
    const { rows, files } = JSON.parse(stdout) as Plan & { files: string[] };
    expect(rows.map(({ members }) => members)).toEqual([3, 3, 3, 3, 5, 5, 5, 5]);
    expect(rows[0]).toMatchObject({
      flags: '--heartbeat-interval=100 --election-timeout=1000',
      failoverMs: { p99: null },
      needlessElectionsPerMonth: null,
      stall: { electionProbability: 1 },
      fatalZones: ['a'],
    });
    for (const { writeMs, failoverMs, timers } of rows) {
      // The client's round trip, the round trip to the nearest majority, and one fsync.
      expect(Math.abs((writeMs.a ?? 0) - (10 + 0.5 + 5))).toBeLessThan(2);
      // After 40 + 60 + 5 ms, a write waits for the two fsyncs with which etcd commits its database every 100 ms.
      expect(Math.abs((writeMs.b ?? 0) - (100 + 2 * 5))).toBeLessThan(2);
      const timeouts = (failoverMs.p50 ?? 0) / ('electionMs' in timers ? timers.electionMs : 0);
      expect(timeouts).toBeGreaterThan(1);
      expect(timeouts).toBeLessThan(1.7);
    }
    expect(files).toHaveLength(6);
    for (const file of files) {
      const { points, measures } = parseExperiment(file, readFileSync(file, 'utf8'));
      expect(points).not.toEqual([]);
      for (const id of measures)
        expect(
          explainUnobservableMeasure(id as OneGroupMeasureId, readSystem('etcd').coverage),
        ).toBeUndefined();
    }
  });

  it('prints the recommendation first, then the tables, the error and the assumptions', async () => {
    const { code, stdout } = await plan(
      '--system vault --zones a=2,b=1 --rtt 200ms --fsync metrics.txt --timers 1 --trials 3 --details',
    );
    expect(code).toBe(0);
    expect(stdout).toMatch(
      /^Change the multiplier from 1 to 2\..*\nThis plan is outside[^]*\n +storage "raft" \{\n +performance_multiplier = 2\n/,
    );
    expect(stdout).toMatch(/Write latency: [\d.]+ ms with the leader in a, 2\d\d ms with the leader in b\n/);
    expect(stdout).toMatch(/Failover p50 +p50 from a/);
    expect(stdout).toContain('Zones whose loss stops the cluster: a\n');
    expect(stdout).toMatch(/\nmultiplier 2 +[\d.]+ s .* at least 1 h 7 min +recommended\n/);
    expect(stdout).toMatch(/multiplier 1 .* yours, unsuitable\n/);
    expect(stdout).toContain("The setting multiplier 1 is unsuitable. The leader's lease of 500 ms");
    expect(stdout).toMatch(
      /For comparison: 5 nodes[^]*\nError of the model\nVault was not measured[^]*\nAssumptions\n/,
    );
  });

  it('fits one screen, and starts with the decision', async () => {
    const { stdout } = await plan('--zones a=1,b=1,c=1 --rtt 2ms --trials 3');
    expect(stdout).toMatch(/^Keep the default timers\. Keep your 3 nodes\.\n(.{0,100}\n){1,29}$/);
  });

  it.each([
    ['--zones a=2,b=1', 2, '--rtt: No round-trip time is given for a-b.'],
    ['--zones a=3 --fsync cut.txt', 2, 'cut.txt: The fsync histogram at line 1 of the scrape is cut off'],
    ['--system nomad --zones a=3 --rtt 4s', 1, 'No setting of Nomad can be recommended'],
  ])('explains why %s has no answer', async (flags, expectedCode, message) => {
    const { code, stdout, stderr } = await plan(flags);
    expect(stdout + stderr).toContain(message);
    expect(code).toBe(expectedCode);
  });
});

describe('a plan', () => {
  const createRequest = (system: PlanRequest['system'], members: number): PlanRequest => ({
    system,
    zones: [{ name: 'a', members }],
    roundTrips: [{ between: ['a', 'a'], ms: 1 }],
  });

  it('simulates a timeout with which the first election takes more than a minute', async () => {
    const answer = await computePlan(
      { ...createRequest('etcd', 3), stallMs: 49_000 },
      { threads: 1, trials: 3 },
    );
    expect(answer?.recommendation.decision).toContain('to 50000 ms. Keep your 3 nodes');
  });

  it('has no failover for one member, and stops when it is cancelled', async () => {
    const answer = await computePlan(createRequest('consul', 1), { threads: 1, trials: 1 });
    expect(answer?.rows[0]).toMatchObject({ members: 1, trials: 0, failoverMs: { p50: null, p99: null } });
    expect(answer?.rows[0]?.writeMs.a).toBeGreaterThan(2);
    const stop = new AbortController();
    const options = { threads: 1, signal: stop.signal, progress: () => stop.abort() };
    expect(await computePlan(createRequest('etcd', 3), options)).toBeUndefined();
  });

  it.each([
    ['etcd', 3, 790, 20],
    ['etcd', 3, 1200, 120],
    ['etcd', 5, 1000, 80],
    ['etcd', 3, 2000, 20],
    ['etcd', 2, 3000, 5],
    ['nomad', 3, 3000, 5],
  ] as const)(
    'agrees with the simulated %s of %d members after a stall of %d ms',
    async (system, members, stallMs, trials) => {
      const request = createRequest(system, members);
      const timers = system === 'etcd' ? { heartbeatMs: 200, electionMs: 1000 } : { multiplier: 1 };
      const cluster = { request, layout: request.zones, roundTrips: request.roundTrips, disk: 1 };
      const { file, text } = createStallExperiment(cluster, [timers], stallMs);
      const experiment = parseExperiment(file, text);
      let elections = 0;
      for (let number = 1; number <= trials; number++)
        if ((await runSimulatedTrial(experiment, { point: 0, number })).readings.leaderChanges !== 0)
          elections++;
      const expected = system === 'etcd' ? computeElectionProbability(stallMs, timers, members) : 0;
      const standardError = Math.sqrt((expected * (1 - expected)) / trials);
      expect(Math.abs(elections / trials - expected)).toBeLessThanOrEqual(2.5 * standardError);
    },
  );
});
