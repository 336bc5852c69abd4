/** The second stage of the search: the scenarios of _Why?_, with the changed rules in place of any planted bug. */
import { parse } from 'yaml';
import type { ChangedRules } from '../../consensus/changed-rules/catalog.ts';
import { listApplicableProtocols } from '../../scenarios/cluster-setup.ts';
import { listWhyEntries } from '../../scenarios/catalogue/gallery-entries.precomputed.ts';
import { changesMembership, flattenSteps, listFaultsInStep } from '../../scenarios/language/step.ts';
import {
  applyOptionOverrides,
  findOptionsProblem,
  splitOptionsByProtocolSupport,
} from '../../scenarios/options.ts';
import { readProfile } from '../../scenarios/profile.ts';
import type { OptionOverrides } from '../../scenarios/options-schema.ts';
import { loadBuiltInScenario, type Scenario } from '../../scenarios/scenario.ts';
import {
  assumesFixedMembership,
  findHarm,
  omitTimeout,
  type Counterexample,
  type ReportRun,
  type RuleSearchRequest,
  type ScenarioDraft,
} from './counterexample.ts';
import { confirmDraft, playScenario } from './play-scenario.ts';

/** No shipped scenario needs longer, unless it waits for something that the changed rules prevent. */
const SCENARIO_MS_MAX = 20_000;
/** Crashes and an unreliable network. A rule is not blamed for what a lost disk or a wrong clock does. */
const FAIR_FAULTS: readonly string[] = [
  'kill',
  'pause',
  'partition',
  'loss',
  'delay',
  'hold',
  'duplicate',
  'reorder',
  'replay',
];

/** Returns the counterexample with the fewest messages. */
export async function searchShippedScenarios(
  request: RuleSearchRequest,
  report: ReportRun,
): Promise<Counterexample | undefined> {
  const rules = omitTimeout(request.rules);
  if (rules === undefined) return undefined;
  const { protocol } = request;
  const questions = listWhyEntries().filter(({ topic }) => (topic === 'raft') === (protocol === 'raft'));
  const shipped = questions
    .map(({ name }) => loadBuiltInScenario(name))
    .filter(({ scenario }) => isFair(scenario, request, rules));
  let best: Counterexample | undefined;
  for (const [at, { scenario, text }] of shipped.entries()) {
    const own = splitOptionsByProtocolSupport(scenario.cluster.options, protocol).known;
    const options = { rules, ...own, ...request.options } as OptionOverrides;
    const resolved = applyOptionOverrides(readProfile(scenario.cluster.profile, protocol).options, options);
    if (findOptionsProblem(protocol, resolved, scenario.cluster.nodes) !== undefined) continue;
    const tried = { ...scenario, bug: undefined, cluster: { ...scenario.cluster, protocol, options } };
    const harm = findHarm(await playScenario(tried, SCENARIO_MS_MAX));
    await report((at + 1) / shipped.length);
    // These scenarios have fixed deadlines, so the other stages judge progress.
    if (harm === undefined || harm === 'no-progress') continue;
    const found = await confirmDraft(toDraft(text, { protocol, options }), SCENARIO_MS_MAX);
    if (found !== undefined && found.messages < (best?.messages ?? Infinity)) best = found;
  }
  return best;
}

function isFair(scenario: Scenario, { protocol, nodes }: RuleSearchRequest, rules: ChangedRules): boolean {
  const { cluster, engines, workload } = scenario;
  if (cluster.groups !== undefined || cluster.logs !== undefined || cluster.options.quorums !== undefined)
    return false;
  if (!engines.includes('simulation') || workload.clients > 0 || cluster.nodes !== (nodes ?? cluster.nodes))
    return false;
  if (!listApplicableProtocols(scenario).includes(protocol)) return false;
  return flattenSteps(scenario.steps).every(
    (step) =>
      listFaultsInStep(step).every(({ type }) => FAIR_FAULTS.includes(type)) &&
      (step.forceNewCluster ?? step.replace) === undefined &&
      !(changesMembership(step) && assumesFixedMembership(rules)),
  );
}

/** Keeps the steps of a shipped scenario, and drops what it says and expects about its own bug. */
function toDraft(text: string, changes: object): ScenarioDraft {
  const { cluster, patience, steps } = parse(text) as ScenarioDraft;
  return {
    cluster: { ...cluster, ...changes },
    ...(patience !== undefined && { patience }),
    steps: steps
      .filter((step) => !('say' in step || 'expect' in step))
      .map(({ caption: _caption, ...step }) => step),
  };
}
