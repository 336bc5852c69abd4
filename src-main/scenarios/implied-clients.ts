/** Decides how many clients a workload has if its file gives only a rate. */
import { getFaultEffect, slowsWrites, type AnyFault } from '../trace/model/faults/effects.ts';
import type { DelayedPart } from '../trace/model/faults/effect-table.ts';
import { flattenSteps, getStepFault, listFaultsInStep, type ScenarioStep } from './language/step.ts';
import { countClientsForRate } from './language/workload.ts';
import { resolveZones } from './language/zones.ts';
import type { Scenario } from './scenario.ts';

type PlannedRun = Pick<Scenario, 'cluster' | 'steps' | 'workload'>;

/** A write needs a round trip to the leader and one to a quorum. The third leaves room for a redirect or a batch. */
const ROUND_TRIPS_PER_OPERATION = 3;
/** On the leader and then on a follower, a write can wait for an earlier sync and then for its own. */
const SYNCS_PER_OPERATION = 4;
/** A random delay counts with its 84th percentile, because its mean can be well above its median. */
const DELAY_Z_SCORE = 1;

/** Returns the number of clients of the scenario's workload, or of the workload that a step sets. */
export function countClients(
  scenario: PlannedRun,
  { clients, perSecond = 0, impliesClients }: NonNullable<ScenarioStep['workload']>,
): number {
  if (impliesClients === undefined) return clients;
  const plannedMs = estimateOperationMs(scenario);
  const own = scenario.workload;
  const ownClients = own.impliesClients ? countClientsForRate(own.perSecond ?? 0, plannedMs) : own.clients;
  return Math.max(countClientsForRate(perSecond, plannedMs), ownClients);
}

/** Returns a generous estimate of an operation's time, as if all delays of the scenario were active at once. */
export function estimateOperationMs({ cluster, steps }: PlannedRun): number {
  const all = flattenSteps(steps);
  const sumDelaysMs = (part: DelayedPart): number =>
    all.reduce((sum, step) => sum + getLongestDelayMs(step, part), 0);
  const zonesMs = Math.max(0, ...(resolveZones(cluster)?.all.flatMap((zone) => zone.roundTripsMs) ?? []));
  const roundTripMs = zonesMs + 2 * sumDelaysMs('link');
  return ROUND_TRIPS_PER_OPERATION * roundTripMs + SYNCS_PER_OPERATION * sumDelaysMs('disk');
}

function getLongestDelayMs(step: ScenarioStep, part: DelayedPart): number {
  const effects = listFaults(step).filter(slowsWrites).map(getFaultEffect);
  const delaysNs = effects.map((effect) => (effect.part === part ? (effect.delayNs(DELAY_Z_SCORE) ?? 0) : 0));
  return Math.max(0, ...delaysNs) / 1e6;
}

/** Like `listFaultsInStep`, but with the delay between each pair of regions. */
function listFaults(step: ScenarioStep): AnyFault[] {
  const { draft } = getStepFault(step) ?? {};
  if (draft?.kind !== 'regions') return listFaultsInStep(step);
  const regions = Object.values(draft.regions);
  return regions.flatMap((from) =>
    regions.map((to) => ({ type: 'delay', parameters: { delay: { kind: 'wan', from, to } } })),
  );
}
