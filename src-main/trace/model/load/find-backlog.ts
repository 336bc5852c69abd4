/** Decides whether the clients kept up with the rate of their workload. The folder's README gives the rules. */
import type { Nanoseconds } from '../events.ts';
import { selectWorstBacklog, type Backlog } from './backlog.ts';
import { getDueNs, type OperationLog, type RatePeriod, type TimedOperation } from './operation-log.ts';

/** A queue that has lasted this long is not jitter. */
const LASTING_NS = 1e9;
/** Clients that exceed their rate by less than this share do not catch up in any useful time. */
const GAIN_MIN = 0.02;
/** A smaller fall from the longest wait can be jitter. */
const PEAK_SHARE_MAX = 0.9;

/** Returns the worst backlog among the workloads that were running between `fromNs` and `endNs`. */
export function findWorstBacklog(
  log: OperationLog,
  fromNs: Nanoseconds,
  endNs: Nanoseconds,
): Backlog | undefined {
  const periods = log.listRatePeriods(endNs).filter(({ toNs }) => toNs > fromNs);
  return selectWorstBacklog(periods.map((period) => findBacklog(period, log.operations, log.lastFaultNs)));
}

/** False if the last operation of a period shows that it has no backlog, so that the others need not be read. */
export function mayHaveBacklog(period: RatePeriod, last: TimedOperation): boolean {
  return last.queuedNs !== 0 || period.toNs - last.invokedNs >= getLastingNs(period);
}

/** @param all Operations in the order in which they were invoked. Those of other workloads are ignored. */
export function findBacklog(
  period: RatePeriod,
  all: readonly TimedOperation[],
  lastFaultNs: Nanoseconds,
): Backlog | undefined {
  const { fromNs, toNs, perSecond, clients } = period;
  const sent = all.filter(
    ({ queuedNs, invokedNs }) => queuedNs !== null && fromNs <= invokedNs && invokedNs <= toNs,
  );
  const last = sent.at(-1);
  const idleAt = sent.findLastIndex(({ queuedNs }) => queuedNs === 0);
  const queued = sent.slice(idleAt + 1);
  const inFlight = sent.filter(({ endedNs }) => endedNs > (last?.invokedNs ?? 0));
  if (last === undefined || (queued.length === 0 && inFlight.length < clients)) return undefined;

  // A client that became free and sent nothing had nothing to send, or had been stopped.
  const busyToNs = inFlight.reduce((least, { endedNs }) => Math.min(least, endedNs), toNs);
  const busyNs = busyToNs - (queued[0] ? getDueNs(queued[0]) : last.invokedNs + 1e9 / perSecond);
  if (busyNs < getLastingNs(period)) return undefined;

  const waitNs = busyToNs - getDueNs(last);
  const unsent = Math.floor((waitNs * perSecond) / 1e9);
  const isFamiliar = sent
    .slice(0, idleAt + 1)
    .some((one) => getDueNs(one) >= lastFaultNs && (one.queuedNs ?? 0) >= waitNs);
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

function getLastingNs({ fromNs, toNs }: RatePeriod): Nanoseconds {
  return Math.min(LASTING_NS, (toNs - fromNs) / 2);
}

function isDraining(queued: readonly TimedOperation[], clients: number, busyNs: Nanoseconds): boolean {
  const quarter = measureTrend(queued, clients * Math.max(1, Math.floor(queued.length / 4 / clients)));
  if (quarter.gain > GAIN_MIN || quarter.gain * busyNs > quarter.waitNs) return true;
  // A queue that began to drain only just now still has its long rise in those blocks.
  const round = measureTrend(queued, clients);
  const peakNs = queued.reduce((most, { queuedNs }) => Math.max(most, queuedNs ?? 0), 0);
  return round.gain > GAIN_MIN && round.waitNs < PEAK_SHARE_MAX * peakNs;
}

/** Compares the last `size` operations with those before. `gain` is the fall of their mean wait per unit of time. */
function measureTrend(
  queued: readonly TimedOperation[],
  size: number,
): { waitNs: Nanoseconds; gain: number } {
  const [earlier, later] = [queued.slice(-2 * size, -size), queued.slice(-size)];
  const getMean = (block: readonly TimedOperation[], field: 'queuedNs' | 'invokedNs'): Nanoseconds =>
    block.reduce((sum, one) => sum + (one[field] ?? 0), 0) / size;
  const waitNs = getMean(later, 'queuedNs');
  const elapsedNs = getMean(later, 'invokedNs') - getMean(earlier, 'invokedNs');
  return { waitNs, gain: (getMean(earlier, 'queuedNs') - waitNs) / elapsedNs };
}

/** True if the time since the last answer is much longer than that answer took. */
function hasStoppedAnswering(sent: readonly TimedOperation[], toNs: Nanoseconds): boolean {
  const last = sent.findLast(({ isAnswered, endedNs }) => isAnswered && endedNs <= toNs);
  return (
    last === undefined || toNs - last.endedNs > Math.max(LASTING_NS, 2 * (last.endedNs - last.invokedNs))
  );
}
