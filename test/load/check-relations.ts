/** Generates a scenario that recovers from its faults, and checks that steps which do no harm change none of its measures. */
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { stringify } from 'yaml';
import { parseExperiment } from '../../src-main/experiments/trials/experiment.ts';
import {
  recordSimulatedTrial,
  runSimulatedTrial,
} from '../../src-main/experiments/trials/simulated-trial.ts';
import { planTrial } from '../../src-main/experiments/trials/trial.ts';
import { evaluateSimulatedRun, withSimulatedTrace } from '../../src-main/scenarios/run-simulated.ts';
import { formatMeasurement } from '../../src-main/text/amounts.ts';
import { Random } from '../twins/random.ts';
import type { Comparisons } from '../twins/twin.ts';
import { CLIENT_MEASURES, compareRoutes, selectRounded, type Values } from './compare-routes.ts';

const PROTOCOLS = ['raft', 'paxos', 'basic-paxos'];
const TOLERANCE = 0.05;
const FAILOVER_MEASURES = ['leaderless', 'election', 'firstCommit'];
const END = { end: 'run' };

function generateFault(random: Random, hasLeader: boolean): object {
  const node = random.pick(hasLeader ? ['leader', 'leader', 'follower'] : ['n1', 'n2']);
  const majority = hasLeader ? 'followers' : 'all';
  const fault = random.pick<object>([
    { kill: node },
    { pause: node },
    { pause: majority },
    { kill: majority },
    { partition: { isolate: node } },
    { slowDisk: { node: 'all', write: `${random.integer(5, 60)}ms` } },
    { delay: { on: 'all', by: `${random.integer(5, 50)}ms` } },
    { loss: { on: 'all', share: `${random.integer(5, 30)}%` } },
  ]);
  return { ...fault, for: `${random.pick([200, 600, 1_500, 2_500]) + random.integer(0, 99)}ms` };
}

/** @returns The experiment's rows. Each but the first adds a step after the cluster has recovered. */
function generateRows(seed: number): { rows: Record<string, object>; hasLeader: boolean } {
  const random = new Random(seed);
  const protocol = PROTOCOLS[seed % PROTOCOLS.length];
  const hasLeader = protocol !== 'basic-paxos';
  const load = random.pick([
    { perSecond: random.integer(20, hasLeader ? 100 : 40) },
    { perSecond: random.integer(20, 40), clients: random.integer(4, 30) },
    { clients: random.integer(1, 3), pause: '20ms to 60ms' },
  ]);
  const head = {
    format: 'quorum-lab/scenario',
    version: 1,
    title: 'Generated',
    cluster: { nodes: random.pick([3, 5]), protocol },
    workload: { ...load, readRatio: random.pick([0, 0, 0.4]) },
  };
  const faults = Array.from({ length: random.integer(1, 3) }, (_, at) => ({
    after: at === 0 ? `${random.integer(300, 900)}ms` : '3500ms',
    ...generateFault(random, hasLeader),
  }));
  const [recovered, rest] = [{ wait: '7s' }, { wait: '1s' }];
  const tails = {
    base: [rest, END],
    'a harmless fault': [{ lyingDisk: 'n1' }, rest, END],
    'a fault of size zero': [{ loss: { on: 'all', share: '0%' } }, rest, END],
    'a fault just before the end': [rest, { lyingDisk: 'all' }, END],
    'a tail without clients': [rest, { workload: { clients: 0 } }, { wait: '5s' }, END],
    'no end': [rest],
    'a longer trial': [rest, { wait: '3s' }, END],
  };
  const rows = Object.entries(tails).map(([name, tail]) => [
    name,
    { ...head, steps: [...faults, recovered, ...tail] },
  ]);
  return { rows: Object.fromEntries(rows), hasLeader };
}

function isClose(one: Values[string], other: Values[string]): boolean {
  if (one === null || other === null || typeof one !== typeof other) return one === other;
  const [a, b] = [one, other].map((value) => (typeof value === 'number' ? value : value.atLeast));
  return Math.abs(a - b) <= TOLERANCE * Math.max(a, b);
}

/** @param folder Receives the trace of the first row, as `SEED.qlab`. */
export async function checkRelations(seed: number, folder: string, comparisons: Comparisons): Promise<void> {
  const { rows, hasLeader } = generateRows(seed);
  const ofWindow = [...CLIENT_MEASURES.filter((id) => !id.startsWith('read')), 'unavailable'];
  const ofFailover = hasLeader ? FAILOVER_MEASURES : [];
  const parse = (cases: object, measures: string[]) =>
    parseExperiment(
      'generated.yaml',
      stringify({
        format: 'quorum-lab/experiment',
        version: 1,
        title: 'Generated',
        scenario: '<case>',
        // The measures of a failover need a row that removes the leader. It is not run.
        grid: { case: { ...cases, other: { ...rows['base'], steps: [{ kill: 'all' }, END] } } },
        seed,
        checkRules: false,
        measures,
      }),
    );
  const experiment = parse(rows, [...ofWindow, ...ofFailover]);
  const values: Values[] = [];
  for (const point of Object.keys(rows).keys()) {
    const { readings, failure } = await runSimulatedTrial(experiment, { point, number: 1 });
    comparisons.equal('the failure of a step', failure, null);
    values.push(readings);
  }
  const [base] = values;
  for (const [at, name] of Object.keys(rows).entries())
    for (const id of name === 'a longer trial' ? ofFailover : [...ofWindow, ...ofFailover])
      comparisons.assert(`${name} changes ${id}`, isClose(base[id], values[at][id]), [
        base[id],
        values[at][id],
      ]);

  // This measure needs a trace, so the trials are recorded.
  const traced = parse(rows, [...experiment.measures, 'outage']);
  const key = { point: 0, number: 1 };
  const [first, harmless] = [
    await recordSimulatedTrial(traced, key, undefined),
    await recordSimulatedTrial(traced, { ...key, point: 1 }, undefined),
  ].map(({ readings }) => readings);
  const { measures } = experiment;
  comparisons.equal('untraced, traced', selectRounded(base, measures), selectRounded(first, measures));
  comparisons.equal('a harmless fault changes outage', first['outage'], harmless['outage']);

  const limit = { atMost: '1ms' };
  const expect = [{ writeLatency: { p50: limit, p99: limit } }];
  const plan = planTrial(parse({ base: { ...rows['base'], expect } }, ['throughput']), key);
  const traceFile = path.join(folder, `${seed}.qlab`);
  mkdirSync(folder, { recursive: true });
  const result = await withSimulatedTrace(plan, (run) => evaluateSimulatedRun(run), { traceFile });
  const ofTrace = await compareRoutes(traceFile, comparisons, result);
  comparisons.equal(
    'trial, its trace',
    selectRounded(base, ofWindow.slice(0, -1)),
    selectRounded(ofTrace, ofWindow.slice(0, -1)),
  );
  const format = (value: Values[string]): string =>
    typeof value === 'number'
      ? formatMeasurement(value)
      : `at least ${formatMeasurement(value?.atLeast ?? 0)}`;
  comparisons.equal(
    'trial, expectation',
    `p50 ${format(base['writeLatency'])} ms, p99 ${format(base['writeLatencyP99'])} ms`,
    result.expectations[0].measured.split(';')[0],
  );
}
