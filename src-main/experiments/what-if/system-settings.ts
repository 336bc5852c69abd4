/** Translates the cluster of a model to the planner's terms. */
import { resolveZones } from '../../scenarios/language/zones.ts';
import {
  PLAN_LIMITS,
  PLAN_SYSTEMS,
  type PlanRequest,
  type PlanSystem,
  type PlanTimers,
} from '../model/plan-request.ts';
import type { WhatIfSettings } from '../model/what-if.ts';
import { getTimeoutMs } from '../plan/timers.ts';
import { validateDraft, type ScenarioDraft } from './scenario-draft.ts';

/** The range of the one setting that scales all timers of Consul, Nomad and Vault, and the timeout at 1. */
export const MULTIPLIERS = {
  min: 1,
  max: PLAN_LIMITS.multiplier,
  timeoutMs: getTimeoutMs({ multiplier: 1 }),
} as const;

export function toPlanSystem(system: string | null): PlanSystem | undefined {
  return PLAN_SYSTEMS.find((one) => one === system);
}

export function usesMultiplier(system: string | null): boolean {
  return toPlanSystem(system) !== undefined && system !== 'etcd';
}

/** Returns undefined if the system has no setting that gives this range of timeouts. */
export function toPlanTimers(
  system: PlanSystem,
  { electionTimeoutMs: { min, max }, heartbeatMs }: WhatIfSettings,
): PlanTimers | undefined {
  if (max !== 2 * min) return undefined;
  if (system === 'etcd') return { heartbeatMs, electionMs: min };
  const multiplier = min / MULTIPLIERS.timeoutMs;
  return Number.isInteger(multiplier) && multiplier <= MULTIPLIERS.max ? { multiplier } : undefined;
}

export type PlanZones = Pick<PlanRequest, 'zones' | 'roundTrips' | 'clientsIn'>;

/** Returns the zones that have members, and all round trips. A cluster without zones has one. */
export function toPlanZones(draft: ScenarioDraft): PlanZones {
  const { all, clients } = resolveZones(validateDraft(draft).cluster) ?? {};
  if (all === undefined) return { zones: [{ name: 'a', members: draft.cluster.nodes }], roundTrips: [] };
  return {
    zones: all
      .map(({ name, nodes }) => ({ name, members: nodes.length }))
      .filter(({ members }) => members > 0),
    roundTrips: all.flatMap(({ name, roundTripsMs }, at) =>
      all.map((other, to) => ({ between: [name, other.name] as const, ms: roundTripsMs[to] ?? 0 })).slice(at),
    ),
    clientsIn: clients,
  };
}
