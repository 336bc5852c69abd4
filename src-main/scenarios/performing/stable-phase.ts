/**
 * Records a stable phase: a period in which a majority is healthy, so the `liveness` rule requires the
 * cluster to make progress.
 */
import { getHighestCommitIndex } from '../../trace/model/state/members.ts';
import type { StablePhaseSpec } from '../language/step.ts';
import type { StepAction } from './step-action.ts';
import type { TargetResolver } from './target-resolver.ts';
import type { ClusterObserver } from '../../control/live-state.ts';
import type { ControllableCluster } from '../../cluster/running-cluster.ts';
import { pause } from '../../control/control-clock.ts';

/**
 * Runs a stable phase, a period in which a healthy majority must make progress. Resolves when the cluster has
 * made that progress or the deadline has passed. It injects no faults: any unhealthy nodes are the result of
 * earlier steps.
 */
export async function runStablePhase(
  { healthy, commitWithin: boundMs, noLeaderChange: calmMs }: StablePhaseSpec,
  cluster: ControllableCluster,
  live: ClusterObserver,
  cast: TargetResolver,
  action: StepAction,
  signal: AbortSignal | undefined,
): Promise<void> {
  const nodes = await cast.resolveAll(healthy);
  action.begin();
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
  // Updates of the cluster state arrive with a delay, so take the starting commit index from the first update
  // made after the phase began.
  let before: number | undefined;
  await live.until(
    ({ atNs, state }) => {
      if (atNs < nowNs) return undefined;
      before ??= getHighestCommitIndex(state.nodes);
      const known = before;
      return state.nodes.some(({ id, commit }) => commit > known && healthy.includes(id)) || undefined;
    },
    msMax,
    signal,
  );
}
