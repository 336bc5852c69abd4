/** Loads the rounds of the failovers that a chart shows. */
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import type { ElectionRounds } from '../../trace/model/rounds/election-rounds.ts';
import type { RunRows } from '../summary/find-incidents.ts';
import type { Failover } from './failovers.ts';
import { HEARD_SHARE_MIN } from './slowest-part.ts';
import { createLossLoader, type LossDescription } from './load-loss.ts';

export interface LoadedFailover extends Failover {
  readonly rounds: ElectionRounds | null;
  readonly loss: LossDescription | null;
  /** True if the trace shows that the time before the first round was an election timeout. */
  readonly waitedForTimeout: boolean;
}

/** @param rows The rows of the run, if the caller has them already. */
export function loadFailovers(
  ask: TraceQueryFunction,
  failovers: readonly Failover[],
  rows?: RunRows,
): Promise<LoadedFailover[]> {
  const loadLoss = createLossLoader(ask, rows);
  return Promise.all(
    failovers.map(async (failover) => {
      const [rounds, loss] = await Promise.all([
        ask('electionRounds', { election: failover.election?.number ?? 'open' }),
        failover.isFirst ? null : loadLoss(failover),
      ]);
      const waitedForTimeout = rounds !== null && isWaitATimeout(rounds);
      // Only the rounds know when a first election began that no node has won.
      return { ...failover, ms: rounds?.ms ?? failover.ms, rounds, loss, waitedForTimeout };
    }),
  );
}

function isWaitATimeout({
  rounds: [first],
  wasAsleep,
  quorumGaps,
  heardMs = 0,
  waitMs,
}: ElectionRounds): boolean {
  return (
    first?.candidacies[0]?.trigger === 'timeout' &&
    !wasAsleep &&
    heardMs <= HEARD_SHARE_MIN * waitMs &&
    quorumGaps.every(({ fromNs }) => fromNs >= first.fromNs)
  );
}
