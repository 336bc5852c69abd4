/** Runs scenarios with many Raft groups in the simulation, without a trace file. */
import { checkGroups } from '../../../../src-main/scenarios/check-groups.ts';
import { combineGroupChecks } from '../../../../src-main/scenarios/combine-group-checks.ts';
import { resolveClusterSetup } from '../../../../src-main/scenarios/cluster-setup.ts';
import { createInitialNodeIds } from '../../../../src-main/scenarios/language/names.ts';
import { parseScenario } from '../../../../src-main/scenarios/scenario.ts';
import {
  VirtualTimeScenarioRun,
  type VirtualTimeScenarioPlan,
} from '../../../../src-main/scenarios/virtual-run.ts';
import { summarizeGroups } from '../../../../src-main/simulation/groups/summarize-groups.ts';
import type { TraceEvent } from '../../../../src-main/trace/model/events.ts';

/**
 * Returns the text of a scenario. Each step is written as YAML.
 *
 * @param fields Further top-level fields, each followed by a comma.
 */
export function writeGroupScenario(cluster: string, steps: readonly string[], fields = ''): string {
  return `{ format: quorum-lab/scenario, version: 1, title: Groups, ${fields} cluster: { ${cluster} },
    steps: [${steps.map((step) => `{ ${step} }`).join(', ')}] }`;
}

export async function simulateGroups(text: string, plan: Partial<VirtualTimeScenarioPlan> = {}) {
  const scenario = parseScenario('groups.yaml', text);
  const { options } = resolveClusterSetup(scenario);
  const nodes = createInitialNodeIds(scenario.cluster.nodes);
  const events: TraceEvent[] = [];
  const run = new VirtualTimeScenarioRun(
    { scenario, nodes, options, seed: 1, ...(scenario.bug && { bug: scenario.bug }), ...plan },
    (event) => events.push(event),
  );
  const { performed } = await run.perform();
  const simulation = run.cluster.groups!;
  return {
    ...performed,
    events,
    simulation,
    hash: run.cluster.hash,
    overview: simulation.getOverview(plan.group ?? 0),
    measures: summarizeGroups(simulation),
    /** Needs `checksGroups`. */
    check: () => combineGroupChecks(checkGroups(simulation)),
  };
}

export const THREE_ZONES =
  'zones: { nodes: { a: 2, b: 2, c: 2 }, roundTrips: { a: { b: 10ms, c: 40ms }, b: { c: 40ms } }, clients: a }';

/**
 * Random faults on 20 groups, first under load and then with so few calls that quiescent groups sleep. The seed also
 * selects the cluster's size, profile and zones.
 */
function writeRandomFaultScenario(seed: number, quiescence: boolean): string {
  const nodes = ['nodes: 5', 'nodes: 9, replicas: 5', `nodes: 6, ${THREE_ZONES}, leaderZone: a`][seed % 3];
  const profile = seed % 2 === 0 ? 'cockroachdb' : 'tikv';
  const options = '{ snapshotEveryEntries: 10, snapshotKeepEntries: 2 }';
  return writeGroupScenario(
    `${nodes}, groups: 20, profile: ${profile}, quiescence: ${quiescence}, options: ${options}`,
    [
      'nemesis: { for: 10s, lasting: { min: 500ms, max: 8s } }',
      'workload: { clients: 8, perSecond: 2 }',
      'nemesis: { for: 30s, every: { min: 1s, max: 4s }, lasting: { min: 500ms, max: 8s } }',
      'workload: { clients: 0 }',
      'after: 60s, end: run',
    ],
    'workload: { clients: 40, perSecond: 60, keys: 40, readRatio: 0.4 },',
  );
}

/** Returns what is wrong with a run of {@link writeRandomFaultScenario}, and the run itself. */
export async function checkRandomFaults(seed: number, quiescence: boolean) {
  const run = await simulateGroups(writeRandomFaultScenario(seed, quiescence), { seed, checksGroups: true });
  const { verdict, losses } = run.check();
  const slept = new Map(run.overview.changes.map(({ group, isAsleep }) => [group, isAsleep]));
  const problems = [
    run.failure,
    ...verdict.findings.map(({ group, rule, text }) => `range ${group}: ${rule}: ${text}`),
    ...verdict.doubts.map(({ id, reason }) => `${id} is unknown: ${reason}`),
    losses.lost === 0 && losses.underReplicated === 0 ? null : `writes were lost: ${JSON.stringify(losses)}`,
    run.measures.unrecovered === 0 ? null : `${run.measures.unrecovered} ranges did not recover`,
    [...slept.values()].every((isAsleep) => isAsleep === quiescence) ? null : 'an idle range did not sleep',
  ];
  return { ...run, problems: problems.filter((problem) => problem !== null) };
}
