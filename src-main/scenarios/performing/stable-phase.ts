/** Records a stable phase, which the `liveness` rule uses to check the run. */
import type { StablePhaseSpec } from '../language/step.ts';
import type { TargetResolver } from './target-resolver.ts';
import type { ClusterObserver } from '../../control/live-state.ts';
import type { ControllableCluster } from '../../cluster/running-cluster.ts';
import { pause } from '../../control/control-clock.ts';

/**
 * Resolves when the phase's guarantees have been observed or are overdue. Injects no faults: any unhealthy
 * nodes are the result of earlier steps.
 */
export async function runStablePhase(
  { healthy, commitWithin: boundMs, noLeaderChange: calmMs }: StablePhaseSpec,
  cluster: ControllableCluster,
  live: ClusterObserver,
  cast: TargetResolver,
  signal: AbortSignal | undefined,
): Promise<void> {
  const nodes = await cast.resolveAll(healthy);
  cluster.recordOperator(
    { kind: 'stable-phase', healthy: nodes, boundMs, ...(calmMs === undefined ? {} : { calmMs }) },
    'scenario',
  );
  if (calmMs === undefined) await waitForNewCommit(nodes, boundMs, cluster, live, signal);
  else await pause(live.clock, boundMs + calmMs, signal);
}

async function waitForNewCommit(
  healthy: readonly string[],
  msMax: number,
  { nowNs }: ControllableCluster,
  live: ClusterObserver,
  signal: AbortSignal | undefined,
): Promise<void> {
  // The recording lags behind the run, so the commit index at the start of the phase is only known a little
  // later.
  let before: number | undefined;
  await live.until(
    ({ atNs, state }) => {
      if (atNs < nowNs) return undefined;
      before ??= Math.max(...state.nodes.map(({ commit }) => commit));
      const known = before;
      return state.nodes.some(({ id, commit }) => commit > known && healthy.includes(id)) || undefined;
    },
    msMax,
    signal,
  );
}
