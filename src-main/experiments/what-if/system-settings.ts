/** Translates the settings of a model to those of a real system. */
import { PLAN_LIMITS, PLAN_SYSTEMS, type PlanSystem, type PlanTimers } from '../model/plan-request.ts';
import type { WhatIfSettings } from '../model/what-if.ts';
import { getTimeoutMs } from '../plan/timers.ts';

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
