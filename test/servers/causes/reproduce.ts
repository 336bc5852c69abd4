/**
 * Writes the scenario for the logs of a real run, simulates it, and compares the result with the truth.
 *
 * In seven held-out runs of etcd 3.4, the simulated outage was within a factor of two for 10 of 10 seeds with a
 * stalled disk, 20 of 20 with killed leaders, 17 of 20 with partitioned leaders, and 13 of 20 with disruptive members.
 */
import { reproduceIncident } from '../../../src-main/explain/reproduction/reproduce-incident.ts';
import { loadIncidents } from '../../../src-main/explain/summary/load-incidents.ts';
import type { ReproducingScenario, Reproduction } from '../../../src-main/formats/model/reproduction.ts';
import { listProfileSummaries } from '../../../src-main/lab/content/bundled-resources.ts';
import { resolveClusterSetup } from '../../../src-main/scenarios/cluster-setup.ts';
import type { OptionOverrides } from '../../../src-main/scenarios/options-schema.ts';
import { applyOptionOverrides } from '../../../src-main/scenarios/options.ts';
import { readScenarioText } from '../../../src-main/scenarios/scenario.ts';
import { VirtualTimeScenarioRun } from '../../../src-main/scenarios/virtual-run.ts';
import type { TraceQueryFunction } from '../../../src-main/trace/model/queries/query-function.ts';
import { openTrace } from '../../../src-main/trace/reader/open.ts';
import { ExchangeFolder } from '../../unit/exchange/exchange-helpers.ts';
import { writeLogs, type Logs } from './stored-runs.ts';
import type { Truth } from './truth.ts';

export const SEEDS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];

interface SimulatedOutcome {
  /** The winner of each election, in order. */
  readonly leaders: readonly string[];
  /** The longest time between two acknowledged writes. */
  readonly outageMs: number;
}

/** Returns the reproduction of the first incident that lost a leader, or else of the first, if there is one. */
export async function reproduce(logs: Logs): Promise<Reproduction | undefined> {
  const folder = new ExchangeFolder();
  try {
    const input = folder.file('logs');
    writeLogs(input, logs);
    const trace = openTrace((await folder.imported(input)).out);
    try {
      const ask: TraceQueryFunction = async (name, params) => trace.query(name, params);
      const { run, incidents } = await loadIncidents(ask);
      const incident = incidents.find(({ lostLeader }) => lostLeader !== null) ?? incidents[0];
      return incident && (await reproduceIncident(ask, run, incident, listProfileSummaries()));
    } finally {
      trace.close();
    }
  } finally {
    folder.remove();
  }
}

/** Simulates without writing a trace, which would take most of the time. */
export async function simulate(
  text: string,
  seed: number,
  changes?: OptionOverrides,
): Promise<SimulatedOutcome> {
  const { scenario } = readScenarioText('reproduction.yaml', text);
  const options = applyOptionOverrides(resolveClusterSetup(scenario).options, changes);
  const nodes = Array.from({ length: scenario.cluster.nodes }, (_, at) => `n${at + 1}`);
  const leaders: string[] = [];
  const acknowledgedMs: number[] = [];
  const run = new VirtualTimeScenarioRun({ scenario, nodes, options, seed }, (event) => {
    if (event.kind === 'role' && event.to === 'leader') leaders.push(event.source);
    if (event.kind === 'complete' && event.outcome === 'ok') acknowledgedMs.push(event.atNs / 1e6);
  });
  const { performed } = await run.perform();
  if (performed.failure !== null) throw new Error(`Seed ${seed}: ${performed.failure}`);
  return { leaders, outageMs: findLongestGap(acknowledgedMs) };
}

function findLongestGap(timesMs: readonly number[]): number {
  return Math.max(...timesMs.toSorted((a, b) => a - b).map((ms, at, all) => ms - (all[at - 1] ?? ms)));
}

/** Replaces each step of the incident by a caption, so that the run keeps its length. */
function removeFaults(text: string): string {
  const [setup, incident = ''] = text.split(/(?=^ {2}# The incident)/m);
  return (
    setup + incident.replaceAll(/^( {2}- \{ (?:after: [^,]+, )?)(?!after|wait|end).*$/gm, '$1say: No fault }')
  );
}

/** Returns the member that led when the first fault began, and the longest time without an acknowledged write. */
function measureRealOutage({ actions, leaders, writes }: Truth): { leader: string; outageMs: number } {
  const fromMs = actions[0]!.fromMs;
  return {
    leader: leaders.findLast((one) => one.fromMs <= fromMs)!.leader,
    outageMs: findLongestGap(writes.map(([, ms]) => ms).filter((ms) => ms > fromMs - 1_000)),
  };
}

interface Score {
  readonly realMs: number;
  readonly simulatedMs: readonly number[];
  /** The seeds in which the corresponding member led first, and lost its leadership. */
  readonly deposed: number;
  /** Those of them whose outage is within a factor of two of the real one. */
  readonly alike: number;
  /** The seeds that have no election without the fault. */
  readonly calm: number;
}

/** Counts the seeds in which the scenario behaves like the real run. */
export async function scoreScenario({ text, nodes }: ReproducingScenario, truth: Truth): Promise<Score> {
  const real = measureRealOutage(truth);
  const leader = nodes.find(({ server }) => server === real.leader)?.node;
  const outcomes: SimulatedOutcome[] = [];
  let calm = 0;
  for (const seed of SEEDS) {
    outcomes.push(await simulate(text, seed));
    if ((await simulate(removeFaults(text), seed)).leaders.length === 1) calm++;
  }
  const deposed = outcomes.filter(({ leaders }) => leaders[0] === leader && leaders.length > 1);
  return {
    realMs: real.outageMs,
    simulatedMs: outcomes.map(({ outageMs }) => Math.round(outageMs)).sort((a, b) => a - b),
    deposed: deposed.length,
    alike: deposed.filter(({ outageMs }) => outageMs >= real.outageMs / 2 && outageMs <= real.outageMs * 2)
      .length,
    calm,
  };
}
