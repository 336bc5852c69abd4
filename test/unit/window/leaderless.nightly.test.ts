/**
 * Simulates the different ways in which a cluster can lose its leader, and checks that every part of the lab
 * reports the same leaderless time. The experiment computes it from the event stream, and all other parts
 * from the trace.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { MeasureCollector } from '../../../src-main/experiments/measures/measures.ts';
import { createRunHeader } from '../../../src-main/scenarios/header.ts';
import { readProfile } from '../../../src-main/scenarios/profile.ts';
import { resolveProfileOptions } from '../../../src-main/scenarios/options.ts';
import { runSimulatedScenario } from '../../../src-main/scenarios/run-simulated.ts';
import { parseScenario } from '../../../src-main/scenarios/scenario.ts';
import { formatMilliseconds } from '../../../src-main/text/time-format.ts';
import { openTrace } from '../../../src-main/trace/reader/open.ts';
import { readEventsOfKinds } from '../../../src-main/trace/reader/rows.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { listLeaderlessDurationsMs } from '../../../src-main/explain/charts/distribution-metrics.ts';
import { buildMetricsTable } from '../../../src-main/explain/comparison/metrics-table.ts';
import { describeElection } from '../../../src-renderer/stores/elections.ts';
import {
  formatElectionBreakdown,
  formatQuorumLossDuration,
} from '../../../src-main/explain/wording/election-times.ts';
import { sized } from '../../support/full-size.ts';
import { measureCalls } from '../../support/create-client-log.ts';

let folder: string;
beforeAll(() => (folder = mkdtempSync(path.join(tmpdir(), 'leaderless-everywhere-'))));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const CUT_OFF = '{ groups: [[$old, $other], [rest]] }';
const WAYS: [name: string, steps: string, lasts: { atLeast: number; atMost: number }, election: boolean][] = [
  ['a kill', 'kill: $old', { atLeast: 150, atMost: 900 }, true],
  ['a pause', 'pause: $old', { atLeast: 150, atMost: 900 }, true],
  ['a partition', `partition: ${CUT_OFF}`, { atLeast: 150, atMost: 900 }, true],
  [
    'a one-way partition',
    'partition: { oneWay: { from: $old, to: followers } }',
    { atLeast: 150, atMost: 900 },
    true,
  ],
  [
    'a one-way partition that the leader detects itself',
    'partition: { oneWay: { from: followers, to: $old } }',
    { atLeast: 150, atMost: 900 },
    true,
  ],
  ['a quorum lost and regained', `partition: ${CUT_OFF}\n    for: 60ms`, { atLeast: 60, atMost: 130 }, false],
];

function scenarioOf(steps: string): string {
  return `format: quorum-lab/scenario
version: 1
title: A leader is lost
cluster: { nodes: 5, profile: raft-paper, options: { preVote: false, checkQuorum: true } }
workload: { clients: 3, perSecond: ${sized(120, 300)} }
steps:
  - let: { $old: leader, $other: follower }
  - after: 700ms
    ${steps}
  - after: 1500ms
    end: run
`;
}

async function run(name: string, text: string) {
  const scenario = parseScenario('leaderless.yaml', text);
  const { profile, options: overrides, nodes } = scenario.cluster;
  const options = resolveProfileOptions(readProfile(profile), overrides);
  const header = createRunHeader({ title: scenario.title, profile, options, nodes, seed: 3, scenario: text });
  const own = path.join(folder, name);
  const traceFile = path.join(own, 'run.qlab');
  const result = await runSimulatedScenario({ scenario, header, options, folder: own, traceFile });
  expect(result).toMatchObject({ failure: null, findings: [] });

  const database = openDatabase(traceFile, { readonly: true });
  const readings = new MeasureCollector(['leaderless', 'detection', 'campaign', 'firstCommit'], options);
  for (const event of readEventsOfKinds(database, readings.kinds)) readings.feed(event);
  const measured = readings.read(database);
  database.close();

  const trace = openTrace(traceFile);
  const info = trace.query('info', {});
  const { elections } = trace.query('elections', {});
  const { leaderless } = trace.query('leaderless', {});
  const figures = trace.query('figures', {});
  const { faults } = trace.query('faults', {});
  trace.close();
  return { result, measured, info, elections, leaderless, figures, faults };
}

type Run = Awaited<ReturnType<typeof run>>;

/**
 * Checks that every part of the lab reports the same length for the first leaderless period as the experiment
 * does, and returns that length in ms.
 */
function agreed({ result, measured, info, elections, leaderless, figures }: Run): number {
  const [period] = leaderless;
  if (period === undefined) throw new Error('no leader was lost');
  const ms = result.leaderless[0]?.ms ?? NaN;
  expect(measured['leaderless']).toBeCloseTo(ms, 6);
  expect(listLeaderlessDurationsMs([period], Infinity)[0]).toBeCloseTo(ms, 6);
  const side = {
    info,
    elections,
    leaderless: [period],
    outages: [],
    setup: [],
    faults: [],
    figures,
    clients: measureCalls(),
    costs: null,
  };
  const compared = buildMetricsTable(side, side).flatMap(({ rows }) => rows);
  expect(compared.find(({ name }) => name === 'median time without a working leader')?.a).toBeCloseTo(ms, 6);
  const election = elections.find(({ number }) => number === period.election);
  if (election) expect(describeElection(election)).toContain(formatMilliseconds(ms));
  const timeline = election ? formatElectionBreakdown(election) : formatQuorumLossDuration(period);
  expect(timeline.split(/ =|, /)[0]).toBe(formatMilliseconds(ms));
  if (election) {
    const told = result.elections.find(({ term }) => term === election.term);
    expect(told?.leaderlessMs).toBeCloseTo(ms, 6);
    const { detection, campaign, firstCommit } = measured;
    expect(Number(detection) + Number(campaign) + Number(firstCommit)).toBeCloseTo(ms, 6);
  } else expect(measured).toMatchObject({ detection: null, campaign: null, firstCommit: null });
  return ms;
}

describe('all sources report the same leaderless time', () => {
  it.each(WAYS)('after %s', async (name, steps, { atLeast, atMost }, hasElection) => {
    const told = await run(name, scenarioOf(steps));
    const ms = agreed(told);
    expect(told.leaderless[0]?.election !== null).toBe(hasElection);
    expect(ms).toBeGreaterThan(atLeast);
    expect(ms).toBeLessThan(atMost);
  });

  it('after a kill that was armed much earlier, counting from the crash and not from the arming', async () => {
    const told = await run('armed', scenarioOf('kill: { node: $old, at: append-before-write, nth: 100 }'));
    expect(agreed(told)).toBeLessThan(900);
    const waited = (told.leaderless[0]?.fromNs ?? 0) - (told.faults[0]?.fromNs ?? Infinity);
    expect(waited).toBeGreaterThan(200e6);
  });

  it('after a member rejoins with a higher term, counting from when the leader steps down', async () => {
    const text = scenarioOf('partition: { isolate: $other }\n    for: 1s\n    as: cut');
    const told = await run('returning', text);
    expect(agreed(told)).toBeLessThan(900);
    expect((told.leaderless[0]?.fromNs ?? 0) - (told.elections[0]?.electedNs ?? 0)).toBeGreaterThan(1_700e6);
  });
});
