/** Decides whether the clients kept up with the rate of their workload. The folder's README gives the rules. */
import type { Nanoseconds } from '../events.ts';
import { selectWorstBacklog, type Backlog } from './backlog.ts';
import type { WorkloadPeriod } from './command-history.ts';
import { findRisingLatency } from './find-rising-latency.ts';
import type { MeasuredWindow } from './measured-window.ts';
import type { ClientRecord } from './client-record.ts';
import type { OperationTable, TimedOperation } from './operation-table.ts';
import type { TimeInterval } from '../time-intervals.ts';

/** A queue that has lasted this long is not jitter. */
const LASTING_NS = 1e9;
/** Clients that exceed their rate by less than this share do not catch up in any useful time. */
const GAIN_MIN = 0.02;
/** A smaller fall from the longest wait can be jitter. */
const PEAK_SHARE_MAX = 0.9;

/** Returns the worst backlog among the workloads that were running in a time range. No operation outside `kept` is known. */
export function findWorstBacklog(
  { operations, history }: ClientRecord,
  { fromNs, toNs, endNs }: Pick<MeasuredWindow, 'fromNs' | 'toNs' | 'endNs'>,
  kept: TimeInterval = { fromNs: 0, toNs: endNs },
): Backlog | undefined {
  const periods = history
    .listWorkloads(kept.fromNs, endNs)
    .filter(
      (period) =>
        period.perSecond > 0 && period.toNs > fromNs && period.fromNs < toNs && period.toNs <= kept.toNs,
    );
  const latestFaultNs = history.faultsNs.at(-1) ?? 0;
  return selectWorstBacklog(
    periods.map((period) => {
      const sinceNs = Math.max(period.fromNs, latestFaultNs);
      const isLasting = period.toNs - sinceNs >= getLastingNs(period);
      const backlog = findBacklog(period, listSent(operations, period), latestFaultNs);
      return backlog ?? (isLasting ? findRisingLatency(operations, period, sinceNs) : undefined);
    }),
  );
}

interface SentOperation extends TimedOperation {
  /** How long it waited for a free client. */
  readonly queuedNs: Nanoseconds;
}

/** Returns the operations of a period, or none if the last one shows that it has no backlog. */
function listSent(operations: OperationTable, period: WorkloadPeriod): SentOperation[] {
  const first = operations.countInvokedBefore(period.fromNs);
  const sent: SentOperation[] = [];
  for (let row = operations.countInvokedBefore(period.toNs + 1) - 1; row >= first; row--) {
    if (!operations.isOfWorkload(row)) continue;
    const operation = operations.get(row);
    const queuedNs = operation.invokedNs - operation.dueNs;
    if (sent.length === 0 && queuedNs === 0 && period.toNs - operation.invokedNs < getLastingNs(period))
      break;
    sent.push({ ...operation, queuedNs });
  }
  return sent.reverse();
}

/** @param latestFaultNs A queue that drained before this time says nothing about the cluster as it is now. */
function findBacklog(
  period: WorkloadPeriod,
  sent: readonly SentOperation[],
  latestFaultNs: Nanoseconds,
): Backlog | undefined {
  const { toNs, perSecond, clients } = period;
  const last = sent.at(-1);
  const idleAt = sent.findLastIndex(({ queuedNs }) => queuedNs === 0);
  const queued = sent.slice(idleAt + 1);
  const inFlight = sent.filter(({ endedNs }) => endedNs > (last?.invokedNs ?? 0));
  if (last === undefined || (queued.length === 0 && inFlight.length < clients)) return undefined;

  // A client that became free and sent nothing had nothing to send, or had been stopped.
  const busyToNs = inFlight.reduce((least, { endedNs }) => Math.min(least, endedNs), toNs);
  const busyNs = busyToNs - (queued[0] ? queued[0].dueNs : last.invokedNs + 1e9 / perSecond);
  if (busyNs < getLastingNs(period)) return undefined;

  const waitNs = busyToNs - last.dueNs;
  const unsent = Math.floor((waitNs * perSecond) / 1e9);
  const isFamiliar = sent
    .slice(0, idleAt + 1)
    .some((one) => one.dueNs >= latestFaultNs && one.queuedNs >= waitNs);
  const isBlocked = queued.length < 2 * clients || hasStoppedAnswering(sent, busyToNs);
  const drains = isFamiliar || (!isBlocked && isDraining(queued, clients, busyNs));
  const trend = drains ? 'draining' : isBlocked ? 'blocked' : 'saturated';
  if (unsent === 0 && trend !== 'saturated') return undefined;
  return {
    trend,
    perSecond,
    clients,
    due: sent.length + unsent,
    sent: sent.length,
    reachedPerSecond: Math.min(perSecond, (queued.length * 1e9) / busyNs),
    readShare: sent.filter(({ isRead }) => isRead).length / sent.length,
  };
}

function getLastingNs({ fromNs, toNs }: WorkloadPeriod): Nanoseconds {
  return Math.min(LASTING_NS, (toNs - fromNs) / 2);
}

function isDraining(queued: readonly SentOperation[], clients: number, busyNs: Nanoseconds): boolean {
  const quarter = measureTrend(queued, clients * Math.max(1, Math.floor(queued.length / 4 / clients)));
  if (quarter.gain > GAIN_MIN || quarter.gain * busyNs > quarter.waitNs) return true;
  // A queue that began to drain only just now still has its long rise in those blocks.
  const round = measureTrend(queued, clients);
  const peakNs = queued.reduce((most, { queuedNs }) => Math.max(most, queuedNs), 0);
  return round.gain > GAIN_MIN && round.waitNs < PEAK_SHARE_MAX * peakNs;
}

/** Compares the last `size` operations with those before. `gain` is the fall of their mean wait per unit of time. */
function measureTrend(queued: readonly SentOperation[], size: number): { waitNs: Nanoseconds; gain: number } {
  const [earlier, later] = [queued.slice(-2 * size, -size), queued.slice(-size)];
  const getMean = (block: readonly SentOperation[], field: 'queuedNs' | 'invokedNs'): Nanoseconds =>
    block.reduce((sum, one) => sum + one[field], 0) / size;
  const waitNs = getMean(later, 'queuedNs');
  const elapsedNs = getMean(later, 'invokedNs') - getMean(earlier, 'invokedNs');
  return { waitNs, gain: (getMean(earlier, 'queuedNs') - waitNs) / elapsedNs };
}

/** True if the time since the last answer is much longer than that answer took. */
function hasStoppedAnswering(sent: readonly SentOperation[], toNs: Nanoseconds): boolean {
  const last = sent.findLast(({ isAnswered, endedNs }) => isAnswered && endedNs <= toNs);
  return (
    last === undefined || toNs - last.endedNs > Math.max(LASTING_NS, 2 * (last.endedNs - last.invokedNs))
  );
}
