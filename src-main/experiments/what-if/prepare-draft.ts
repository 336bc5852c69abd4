/** Prepares the scenario of an incident for many quick runs whose results can be compared. */
import { resolveClusterSetup } from '../../scenarios/cluster-setup.ts';
import { estimateOperationMs } from '../../scenarios/implied-clients.ts';
import { dependsOnLoad } from '../../scenarios/language/depends-on-load.ts';
import { flattenSteps, listFaultsInStep } from '../../scenarios/language/step.ts';
import { countClientsForRate } from '../../scenarios/language/workload.ts';
import { getOperationTimeoutMs } from '../../scenarios/run-scenario.ts';
import type { Scenario } from '../../scenarios/scenario.ts';
import { isRecord } from '../../text/records.ts';
import { slowsWrites } from '../../trace/model/faults/effects.ts';
import { ELECTION_OPTIONS } from './change-advice.ts';
import type { IncidentModel, ModelScenario } from './incident-model.ts';
import { mapSteps, readDraft, validateDraft, type ScenarioDraft } from './scenario-draft.ts';
import type { ClusterChange } from './variants.ts';

/** The load that replaces a heavier one. An outage hardly depends on the load, but the cost of a run does. */
const LIGHT_LOAD_PER_SECOND = 20;

/** Removes the final expectations, which describe the incident as it was, and fixes the clients' behaviour. */
export function prepareDraft(
  { text, assumptions }: ModelScenario,
  model: IncidentModel,
  change: ClusterChange | undefined,
): { draft: ScenarioDraft; assumptions: readonly string[] } {
  const { expect: _, ...written } = readDraft(text);
  const { system: __, ...cluster } = written.cluster;
  const scenario = validateDraft({ ...written, cluster });
  const patienceMs = getOperationTimeoutMs(resolveClusterSetup(scenario).options, scenario);
  const draft: ScenarioDraft = { ...written, cluster, patience: `${patienceMs}ms` };
  // A model of logs has few clients, whose queue must not become part of the latency that is compared.
  if (model.source === 'logs' && model.isSlowdown)
    return { draft: { ...draft, workload: { perSecond: scenario.workload.perSecond } }, assumptions };
  if (!canLightenLoad(scenario, model, change)) return { draft, assumptions };
  const clientsMin = countClientsForRate(LIGHT_LOAD_PER_SECOND, estimateOperationMs(scenario));
  const lighten = <Owner extends Readonly<Record<string, unknown>>>(owner: Owner): Owner => {
    const { workload } = owner;
    if (!isRecord(workload) || !(workload['clients'] ?? workload['perSecond'])) return owner;
    const clients = workload['clients'] && Math.max(Number(workload['clients']), clientsMin);
    const { pause: _pause, ...kept } = workload;
    return { ...owner, workload: { ...kept, clients, perSecond: LIGHT_LOAD_PER_SECOND } };
  };
  return {
    draft: { ...lighten(draft), steps: mapSteps(draft.steps, lighten) },
    assumptions: [
      ...assumptions,
      `Clients send ${LIGHT_LOAD_PER_SECOND} operations per second in place of the original load.`,
    ],
  };
}

/** True if the change sets any option other than those of elections. */
export function setsOtherOptions(change: ClusterChange | undefined): boolean {
  return Object.keys(change?.options ?? {}).some((name) => !ELECTION_OPTIONS.includes(name));
}

function canLightenLoad(
  { workload, steps, bug, cluster }: Scenario,
  { violatedRules }: IncidentModel,
  change: ClusterChange | undefined,
): boolean {
  const rates = [workload, ...flattenSteps(steps).flatMap((step) => step.workload ?? [])]
    .filter(({ clients }) => clients > 0)
    .map(({ perSecond = workload.perSecond ?? Infinity }) => perSecond);
  // A fixed rate can overload a slow cluster, and a violation may need many operations to show.
  const mayOverload =
    rates.some(Number.isFinite) && flattenSteps(steps).flatMap(listFaultsInStep).some(slowsWrites);
  const mayViolate = bug !== undefined || violatedRules.length > 0 || setsOtherOptions(change);
  return (
    rates.some((rate) => rate > LIGHT_LOAD_PER_SECOND) &&
    ![{ options: cluster.options }, ...steps].some(dependsOnLoad) &&
    !mayOverload &&
    !mayViolate
  );
}

/** Lets a run continue until it commits again, so that its end does not cut short the outage of a slower setting. */
export function awaitRecovery(draft: ScenarioDraft, withinMs: number): ScenarioDraft {
  const { end, caption: _, ...timing } = draft.steps.at(-1) ?? {};
  if (end === undefined) return draft;
  const { workload, steps, cluster } = validateDraft(draft);
  const { clients } = flattenSteps(steps).findLast((step) => step.workload)?.workload ?? workload;
  // Without a client, every run would wait for the whole time.
  const addsClient = clients === 0 && (cluster.zones === undefined || cluster.zones.clients !== undefined);
  const recovery = { expect: [{ commitWithin: `${withinMs}ms` }] };
  const last = addsClient
    ? [{ ...timing, workload: { clients: 1, perSecond: LIGHT_LOAD_PER_SECOND } }, recovery]
    : [{ ...timing, ...recovery }];
  return { ...draft, steps: [...draft.steps.slice(0, -1), ...last, { end }] };
}
