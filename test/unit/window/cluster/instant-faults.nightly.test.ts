/** Tests seeded runs in which faults are injected in the same nanosecond as an election or a commit. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { MeasureCollector } from '../../../../src-main/experiments/measures/measures.ts';
import { createSeededRandom } from '../../../../src-main/node/random.ts';
import { resolveClusterSetup } from '../../../../src-main/scenarios/cluster-setup.ts';
import { createRunHeader } from '../../../../src-main/scenarios/header.ts';
import { runSimulatedScenario } from '../../../../src-main/scenarios/run-simulated.ts';
import { parseScenario } from '../../../../src-main/scenarios/scenario.ts';
import { VirtualTimeScenarioRun } from '../../../../src-main/scenarios/virtual-run.ts';
import { formatEventId, type TraceEvent } from '../../../../src-main/trace/model/events.ts';
import { openTrace } from '../../../../src-main/trace/reader/open.ts';
import { readAllEvents } from '../../../../src-main/trace/reader/rows.ts';
import { openDatabase } from '../../../../src-main/trace/sqlite.ts';
import { listLeaderlessDurationsMs } from '../../../../src-main/explain/charts/distribution-metrics.ts';
import { findLeadersWithoutQuorum } from '../../../../src-renderer/features/faults/sides-store.ts';
import { sized } from '../../../support/full-size.ts';
import { expectSqlToAgree } from '../../trace/elections/independent-sql.ts';
import { MAJORITY } from '../../../../src-main/trace/model/quorums.ts';

const FAULTS = [
  'kill: $old',
  'pause: $old',
  'stop: $old',
  'partition: { isolate: $old }',
  'partition: { oneWay: { from: followers, to: $old } }',
  'loss: { on: all, share: 1 }',
  'hold: { on: all }',
];

/**
 * The first fault immediately follows the first election. Each later fault immediately follows an election or
 * a commit.
 */
function scenarioText(seed: number): string {
  const random = createSeededRandom(seed);
  const pick = <T>(choices: readonly T[]): T => choices[Math.floor(random() * choices.length)]!;
  const steps = [0, 1, 2].flatMap((round) => {
    const fault = pick(FAULTS);
    const isReplaced = !/loss|hold|oneWay/.test(fault) && random() < 0.7;
    const committed = `wait: entry ${round * 30 + 8} committed on leader`;
    return [
      ...(random() < 0.5 ? [committed] : []),
      'let: { $old: leader }',
      fault,
      isReplaced ? 'wait: leader elected' : `{ after: ${pick([20, 100])}ms, say: Healing }`,
      'heal: all',
      'wait: a leader',
    ];
  });
  return `format: quorum-lab/scenario
version: 1
title: Instant faults
cluster: { nodes: ${pick([3, 5])}, profile: raft-paper }
workload: { clients: 2, perSecond: 100 }
steps:
${[...steps, '{ after: 700ms, end: run }'].map((step) => `  - ${step}`).join('\n')}
`;
}

it.each(Array.from({ length: sized(6, 200) }, (_, at) => at + 1))(
  'seed %i: the trace preserves the event order, and all sources agree on the leaderless time',
  async (seed) => {
    const folder = mkdtempSync(path.join(tmpdir(), 'instant-faults-'));
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
    const text = scenarioText(seed);
    const scenario = parseScenario('instant.yaml', text);
    const { protocol, options } = resolveClusterSetup(scenario, {
      protocol: seed % 3 === 0 ? 'paxos' : 'raft',
    });
    const { profile, nodes } = scenario.cluster;
    const header = createRunHeader({
      title: scenario.title,
      protocol,
      profile,
      options,
      nodes,
      seed,
      scenario: text,
    });
    const traceFile = path.join(folder, 'run.qlab');

    // Compute the leaderless time as `quorum-lab run` does.
    const result = await runSimulatedScenario({ scenario, header, options, folder, traceFile });
    expect(result).toMatchObject({ failure: null, findings: [] });
    const periods = expectSqlToAgree(traceFile);
    const lengthsMs = periods.map(({ from_ns, to_ns }) => (to_ns === null ? null : (to_ns - from_ns) / 1e6));
    expect(result.leaderless.map(({ ms }) => ms)).toEqual(lengthsMs);
    expect(Math.max(...lengthsMs.map(Number))).toBeGreaterThan(15);

    // Compute the leaderless time as an experiment does, from the events as they happen.
    const happened: TraceEvent[] = [];
    const plan = { scenario, nodes: header.nodes, protocol, options, seed };
    await new VirtualTimeScenarioRun(plan, (event) => happened.push(event)).perform();
    const readings = new MeasureCollector(['leaderless'], options);
    for (const event of happened) if (readings.kinds.has(event.kind)) readings.feed(event);
    const database = openDatabase(traceFile, { readonly: true });
    const measured = readings.read(database)['leaderless'];
    expect([...readAllEvents(database)].map(formatEventId)).toEqual(happened.map(formatEventId));
    database.close();

    // Compute the leaderless time as the UI does.
    const trace = openTrace(traceFile);
    const { leaderless } = trace.query('leaderless', {});
    const lastLossNs = leaderless.at(-1)!.fromNs;
    const faultNs = trace.query('faults', {}).faults.findLast(({ fromNs }) => fromNs <= lastLossNs)!.fromNs;
    const failover = leaderless.find(({ fromNs }) => fromNs >= faultNs)!;
    // A fault that removes a leader before its first commit starts another failover.
    const { elections } = trace.query('elections', {});
    const electedNs = elections.find((one) => one.electedNs > failover.fromNs)?.electedNs ?? Infinity;
    const removal = trace
      .query('faults', {})
      .faults.findLast(({ fromNs }) => electedNs <= fromNs && fromNs < failover.toNs!);
    expect(measured).toBeCloseTo((failover.toNs! - (removal ?? failover).fromNs) / 1e6, 3);
    for (const [at, period] of leaderless.entries()) {
      expect(listLeaderlessDurationsMs([period], Infinity)[0]).toBeCloseTo(lengthsMs[at]!, 6);
      const able = (atNs: number) => {
        const { nodes, faults } = trace.query('stateAt', { atNs });
        const cutOff = findLeadersWithoutQuorum(nodes, faults, MAJORITY);
        return nodes.filter(
          ({ id, role, status }) => role === 'leader' && status === 'running' && !cutOff.has(id),
        );
      };
      // Check slightly after the start of the period, because starting or stopping a process takes a few
      // events.
      if (period.toNs! - period.fromNs > 1e6) expect(able(period.fromNs + 100), `period ${at}`).toEqual([]);
    }
    trace.close();
  },
);
