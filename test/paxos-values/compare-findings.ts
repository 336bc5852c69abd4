/** Runs a Paxos scenario as `run` does, and compares its findings about values with what the nodes really did. */
import type { AuditedDisk } from '../../src-main/checks/disks/disk.ts';
import { checkTrace } from '../../src-main/checks/trace/check-trace.ts';
import { KeyValueStore } from '../../src-main/consensus/kv/store.ts';
import type { ProtocolId } from '../../src-main/consensus/protocols.ts';
import type { Entry } from '../../src-main/consensus/replica.ts';
import { listApplicableProtocols, resolveClusterSetup } from '../../src-main/scenarios/cluster-setup.ts';
import { planScenarioRun } from '../../src-main/scenarios/planning/plan-scenario-run.ts';
import { evaluateSimulatedRun, withSimulatedTrace } from '../../src-main/scenarios/run-simulated.ts';
import {
  listPlantedBugScenarios,
  loadBuiltInScenario,
  parseScenario,
} from '../../src-main/scenarios/scenario.ts';
import { listSimulatedBugs } from '../../src-main/simulation/schedule/bias.ts';
import { generateScenario } from '../twins/generate-scenario.ts';
import { formatState, hasDifference, WatchedNodes } from './watch-nodes.ts';

const VARIANTS: readonly ProtocolId[] = ['paxos', 'basic-paxos'];

export interface PaxosRun {
  readonly name: string;
  readonly protocol: ProtocolId;
  readonly text: string;
  readonly seed: number;
}

export interface FindingComparison {
  /** The rules that the nodes really broke, of those that are compared. */
  readonly broken: readonly string[];
  /** Each way in which the findings are wrong. */
  readonly errors: readonly string[];
}

/** Lists every scenario in `bugs` with each variant of Paxos that it can simulate. */
export function listShippedRuns(seed: number): PaxosRun[] {
  return listPlantedBugScenarios().flatMap(({ name, scenario }) =>
    listApplicableProtocols(scenario).flatMap((protocol) => {
      const variant = loadBuiltInScenario(name, protocol);
      const isSimulated = variant.name === name && scenario.engines.includes('simulation');
      return isSimulated && VARIANTS.includes(protocol)
        ? [{ name: `${protocol}:${name}`, protocol, text: variant.text, seed }]
        : [];
    }),
  );
}

/** Lists one generated scenario for each variant of Paxos and each planted bug, and one without a bug. */
export function listGeneratedRuns(seed: number): PaxosRun[] {
  return VARIANTS.flatMap((protocol) =>
    [undefined, ...listSimulatedBugs(protocol)].map((bug) => ({
      name: `${protocol}:${bug ?? 'none'}:${seed}`,
      protocol,
      text: generateScenario(seed, { protocol, bug }),
      seed,
    })),
  );
}

export async function compareFindings({ protocol, text, seed }: PaxosRun): Promise<FindingComparison> {
  const scenario = parseScenario('paxos.yaml', text);
  const plan = planScenarioRun(scenario, { text, seed, setup: resolveClusterSetup(scenario, { protocol }) });
  const nodes = new WatchedNodes(plan.header.nodes.length);
  const stopWatching = nodes.watch(protocol);
  const { result, disks } = await withSimulatedTrace(plan, async (run) => {
    stopWatching();
    // Checking the trace here saves starting a process for it.
    const check = await checkTrace(run.traceFile);
    return { result: await evaluateSimulatedRun({ ...run, check }), disks: run.cluster.readDisks() };
  }).finally(stopWatching);
  const truth = {
    'state-machine-safety': hasDifference(nodes.committed) || hasDifference(nodes.states),
    'chosen-once': hasDifference(nodes.chosen),
    'learned-was-chosen': nodes.hasLearnedUnchosen,
  };
  const errors: string[] = [];
  for (const [id, isBroken] of Object.entries(truth)) {
    // A value that no node proposed breaks `chosen-once` in a way that is not watched.
    const finding = result.findings.find(({ rule, text }) => rule === id && !text.includes('never proposed'));
    if (finding !== undefined && !isBroken) errors.push(`false finding of ${id}: ${finding.text}`);
    if (isBroken && result.rules.find((rule) => rule.id === id)?.verdict === 'holds')
      errors.push(`missed violation of ${id}: the rule is said to hold`);
  }
  if (truth['state-machine-safety'] && !truth['chosen-once'])
    for (const disk of disks) {
      const finding = result.findings.find(({ text }) => text.startsWith(`the state of ${disk.node} `));
      if (finding !== undefined && holdsChosenState(disk, nodes))
        errors.push(`wrong node blamed: ${finding.text}`);
    }
  return { broken: Object.entries(truth).flatMap(([id, isBroken]) => (isBroken ? [id] : [])), errors };
}

/** True if the disk holds the state that results from the chosen values, each of which a node has committed. */
function holdsChosenState({ applied, pairs }: AuditedDisk, { chosen, committed }: WatchedNodes): boolean {
  const store = new KeyValueStore();
  for (let slot = 1; slot <= applied; slot++) {
    const [value] = chosen.get(slot) ?? [];
    if (value === undefined || committed.get(slot)?.has(value) !== true) return false;
    store.apply(JSON.parse(value) as Entry);
  }
  return formatState(store.pairs) === formatState(pairs);
}
