/** Plans how to repeat a simulated experiment on real processes. */
import { getImitatedSystem, SIMULATION_LIMITS } from '../../trace/wording/simulation-limits.ts';
import type { RealRun } from '../model/real-run.ts';
import type { AppliedLimit } from './find-limits.ts';
import type { ScenarioFacts } from './scenario-facts.ts';

/** The fewest trials whose median has a confidence interval. */
const REAL_TRIALS = 6;
/** The time to start and stop the processes of a trial, measured on two cores. */
const OVERHEAD_MS = { perTrial: 1_000, perNode: 300 } as const;

export interface TimedPoint {
  readonly facts: ScenarioFacts;
  readonly trials: number;
  /** The mean length of its trials in virtual time. NaN if the results do not store it. */
  readonly simulatedMs: number;
}

/**
 * Returns null if the scenarios need the simulation.
 *
 * @param canRunOn Says whether a real system can run the experiment. If it cannot, the plan uses the lab's own nodes.
 */
export function planRealRun(
  points: readonly TimedPoint[],
  limits: readonly AppliedLimit[],
  canRunOn: (system: string) => boolean,
): RealRun | null {
  if (points.length === 0 || !points.every(({ facts }) => facts.canRunOnProcesses)) return null;
  const trials = Math.min(REAL_TRIALS, Math.max(...points.map((point) => point.trials)));
  const roundMs = points.reduce(
    (sum, { facts, simulatedMs }) =>
      sum + simulatedMs + OVERHEAD_MS.perTrial + OVERHEAD_MS.perNode * Number(facts.cluster['nodes']),
    0,
  );
  const checks = limits.map(({ id }) => SIMULATION_LIMITS[id].checkedOn);
  const [system, ...otherSystems] = new Set(points.map(({ facts }) => getImitatedSystem(facts.profile)));
  const needsSystem =
    checks.includes('system') && system !== undefined && otherSystems.length === 0 && canRunOn(system);
  return {
    trials,
    seconds: Number.isFinite(roundMs) ? (trials * roundMs) / 1_000 : null,
    ...(needsSystem && { system }),
    checksLimit: needsSystem || checks.includes('processes'),
  };
}
