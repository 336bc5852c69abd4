/** Continues a fork on real processes once its nodes are up, as the original continued from the fork point. */
import type { ControllableCluster } from '../../cluster/running-cluster.ts';
import { hasLeader, type ClusterObserver, type ObservedClusterState } from '../../control/live-state.ts';
import type { Command } from '../../trace/model/commands/commands.ts';
import { readQuorums } from '../../trace/model/quorums.ts';
import { areAllNodesConnected, canAllNodesPropose } from '../performing/connected.ts';
import { ActionRepeater, FORK_ORIGIN, getLeaderWaitMs } from './action-repeater.ts';
import type { Repetition } from './repetition.ts';

export interface ForkContinuation {
  /** True if the original could commit at the fork point. The fork's first election is then no outage. */
  readonly wasServing: boolean;
  /** The commands that complete the state at the fork point: faults on running nodes, and the workload. */
  readonly opening: readonly Command[];
  /** Ends the timed faults that were active at the fork point. */
  readonly expiries: Repetition;
  readonly repetition: Repetition;
}

/**
 * Resolves when the fork has reached the state of its fork point, and has recorded that. `repeated` then resolves
 * after the last of the original's later actions. Abort `signal` before the cluster stops.
 */
export async function continueFork(
  { wasServing, opening, expiries, repetition }: ForkContinuation,
  cluster: ControllableCluster,
  live: ClusterObserver,
  signal: AbortSignal,
): Promise<{ repeated: Promise<void> }> {
  const isReady = (seen: ObservedClusterState): boolean =>
    wasServing
      ? hasLeader(seen) || canAllNodesPropose(seen.state.nodes, readQuorums(cluster.options))
      : areAllNodesConnected(seen.state.nodes);
  await live.until((seen) => isReady(seen) || undefined, getLeaderWaitMs(cluster), signal);
  const repeater = new ActionRepeater(cluster, live, signal);
  for (const command of opening) if (!signal.aborted) await repeater.execute(command);
  if (!signal.aborted) cluster.recordOperator({ kind: 'fork-resumed' }, FORK_ORIGIN);
  void repeater.perform(expiries);
  return { repeated: repeater.perform(repetition) };
}
