/** Tells planned transfers of leadership from failovers, by the same claim as the summary. */
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import { findTriggers, type RunRows } from '../summary/find-incidents.ts';
import { claimLoss, findWonElection } from '../summary/loss-claim.ts';
import type { Failover } from './failovers.ts';

const TRANSFER_EVENTS_MAX = 1_000;

export async function markTransfers(
  ask: TraceQueryFunction,
  failovers: readonly Failover[],
  run: RunRows,
): Promise<Failover[]> {
  const whole = { fromNs: 0, toNs: Number.MAX_SAFE_INTEGER, limit: TRANSFER_EVENTS_MAX };
  const { events } = await ask('events', { ...whole, filter: { kinds: ['transfer'] } });
  async function isTransfer({ startedNs, election }: Failover): Promise<boolean> {
    const period = events.length > 0 && run.periods.find(({ fromNs }) => fromNs === startedNs);
    if (!period || election === null) return false;
    const ledNs = findWonElection(period, run)?.electedNs ?? Infinity;
    const wasAttempted = events.some(({ event: { atNs } }) => ledNs <= atNs && atNs <= election.electedNs);
    return (
      wasAttempted && (await claimLoss(ask, period, findTriggers(period, run), run))?.how === 'transferred'
    );
  }
  return Promise.all(
    failovers.map(async (failover) =>
      (await isTransfer(failover)) ? { ...failover, isTransfer: true } : failover,
    ),
  );
}
