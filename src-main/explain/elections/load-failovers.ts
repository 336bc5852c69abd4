/** Loads the rounds of the failovers that a chart shows. */
import type { ElectionRounds, TraceInfo, TraceQueryFunction } from '../../api/index.ts';
import type { Failover } from './failovers.ts';
import { createLossLoader, type LossDescription } from './load-loss.ts';

export interface LoadedFailover extends Failover {
  readonly rounds: ElectionRounds | null;
  readonly loss: LossDescription | null;
  /** True if the trace shows that the time before the first round was an election timeout. */
  readonly waitedForTimeout: boolean;
}

export function loadFailovers(
  ask: TraceQueryFunction,
  { groups }: Pick<TraceInfo, 'groups'>,
  failovers: readonly Failover[],
): Promise<LoadedFailover[]> {
  const loadLoss = createLossLoader(ask);
  return Promise.all(
    failovers.map(async (failover) => {
      const [rounds, loss] = await Promise.all([
        ask('electionRounds', { election: failover.election?.number ?? 'open' }),
        failover.isFirst ? null : loadLoss(failover),
      ]);
      // One of many ranges may have been asleep, with no timer running.
      const waitedForTimeout = rounds !== null && !groups && (await wasTimerRunning(ask, rounds));
      // Only the rounds know when a first election began that no node has won.
      return { ...failover, ms: rounds?.ms ?? failover.ms, rounds, loss, waitedForTimeout };
    }),
  );
}

/** True if the first candidate was a running follower for the whole wait, and started its election by itself. */
async function wasTimerRunning(
  ask: TraceQueryFunction,
  { startedNs, rounds }: ElectionRounds,
): Promise<boolean> {
  const first = rounds[0]?.candidacies[0];
  if (first?.trigger !== 'timeout' || first.startedNs <= startedNs) return false;
  const { segments } = await ask('lanes', { fromNs: startedNs, toNs: first.startedNs });
  return segments.every(
    ({ node, status, role }) => node !== first.node || (status === 'running' && role !== 'leader'),
  );
}
