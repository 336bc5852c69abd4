/** Records a stable phase, which the `liveness` rule uses to check the run. */
import type { StableForm } from '../language/step.ts';
import type { Cast } from './cast.ts';
import type { Watched } from '../../control/live-state.ts';
import type { StagedCluster } from '../../cluster/running-cluster.ts';
import { pause } from '../../control/stage.ts';

/**
 * Resolves when the phase's guarantees have been observed or are overdue. Injects no faults: any unhealthy
 * nodes are the result of earlier steps.
 */
export async function passStablePhase(
  { healthy, commitWithin: boundMs, noLeaderChange: calmMs }: StableForm,
  cluster: StagedCluster,
  live: Watched,
  cast: Cast,
  signal: AbortSignal | undefined,
): Promise<void> {
  const nodes = await cast.resolveAll(healthy);
  cluster.recordOperator(
    { kind: 'stable-phase', healthy: nodes, boundMs, ...(calmMs === undefined ? {} : { calmMs }) },
    'scenario',
  );
  if (calmMs === undefined) await somethingNewIsCommitted(nodes, boundMs, cluster, live, signal);
  else await pause(live.clock, boundMs + calmMs, signal);
}

async function somethingNewIsCommitted(
  healthy: readonly string[],
  msMax: number,
  { nowNs }: StagedCluster,
  live: Watched,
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
