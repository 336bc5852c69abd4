/** Measures a slowdown whose periods are known: its length, its latencies and whose writes were slow. */
import type { Slowdown } from '../../formats/model/slowdowns.ts';
import { isQueueMaterial } from '../../trace/model/load/latency.ts';
import { getTotalDurationNs, type TimeInterval } from '../../trace/model/time-intervals.ts';
import { getMedianMs, listBlockedWrites, measureWrites, selectSlow, WRITES_MIN } from './compare-writes.ts';
import type { Baseline, WriteStats } from './compare-writes.ts';
import type { Period, Write } from './load-periods.ts';

/** A member is named if at least this share of the slow writes went through it. */
const MEMBER_SHARE_MIN = 0.9;

export function getSpan(periods: readonly Period[]): TimeInterval {
  return { fromNs: periods[0]?.fromNs ?? 0, toNs: periods.at(-1)?.toNs ?? 0 };
}

/** @param seedKind What was worse in the period from which the slowdown was found. */
export function measureSlowdown(
  members: readonly Period[],
  seedKind: Slowdown['kind'],
  baseline: Baseline,
): Omit<Slowdown, 'faults' | 'suspects'> {
  const whole = measureWrites(members);
  // The seed's typical write can be slow although that of the whole time is not.
  const kind = seedKind === 'typical' && whole.getMs(0.5) < baseline.slowMs.typical ? 'tail' : seedKind;
  const periods = kind === 'typical' ? trimNormalEnds(whole, baseline) : members;
  const stats = periods === members ? whole : measureWrites(periods);
  const queuedMs = findLongestQueueMs(periods);
  const tail =
    kind === 'tail' ? selectTail(stats, baseline, seedKind === 'tail' ? 'tail' : 'typical') : undefined;
  const { beforeMs, duringMs } = measureMedians(stats, baseline);
  const [shownMs, answerMs] = tail
    ? [getMedianLatencyMs(tail.writes), getMedianMs(tail.writes)]
    : [duringMs, stats.getMs(0.5)];
  return {
    kind,
    ...getSpan(periods),
    durationMs: getTotalDurationNs(periods) / 1e6,
    baseline: getSpan(baseline.periods),
    beforeMs,
    duringMs: stats.perSecond > 0 ? duringMs : null,
    beforePerSecond: baseline.perSecond,
    duringPerSecond: stats.perSecond,
    unacknowledgedShare: stats.unacknowledgedShare,
    ...(tail && { tail: { share: tail.share, ms: shownMs }, ...tail.whose }),
    ...(isQueueMaterial(queuedMs, queuedMs + stats.getMs(0.5)) && { queuedMs }),
    ...(isQueueMaterial(shownMs - answerMs, shownMs) && { answerMs }),
  };
}

/** Returns the median latencies of the acknowledged writes of two times, from when they were due. */
export function measureMedians(
  during: WriteStats,
  before: WriteStats,
): { beforeMs: number; duringMs: number } {
  const listAnswered = ({ periods }: WriteStats): Write[] =>
    periods.flatMap(({ writes }) => writes).filter(({ isAnswered }) => isAnswered);
  return {
    beforeMs: getMedianLatencyMs(omitDrainingQueue(listAnswered(before))),
    duringMs: getMedianLatencyMs(listAnswered(during)),
  };
}

function getMedianLatencyMs(writes: readonly Write[]): number {
  return getMedianMs(writes.map((write) => ({ ...write, ns: write.queuedNs + write.ns })));
}

/** A queue that an earlier outage or slowdown left behind is no part of the usual latency. */
function omitDrainingQueue(writes: readonly Write[]): readonly Write[] {
  const drainedAt = writes.findIndex(({ queuedNs }) => queuedNs === 0);
  if (drainedAt >= 0) return writes.slice(drainedAt);
  const isDraining = (writes.at(-1)?.queuedNs ?? 0) < (writes[0]?.queuedNs ?? 0);
  return isDraining ? writes.map((write) => ({ ...write, queuedNs: 0 })) : writes;
}

/** Returns the slow writes, their fraction of all writes, and the member or clients that they belong to. */
function selectTail(
  stats: WriteStats,
  baseline: Baseline,
  limit: keyof Baseline['slowMs'],
): { writes: readonly Write[]; share: number; whose: Pick<Slowdown, 'through' | 'blockedClients'> } {
  const sampled = selectSlow(stats, baseline.slowMs[limit]);
  const blocked = listBlockedWrites(stats, baseline);
  // A sample can miss the few writes of blocked clients.
  const isMissed = sampled.writes.length < Math.min(blocked.length, WRITES_MIN);
  const slow = isMissed ? blocked : sampled.writes;
  const answered = (stats.perSecond * getTotalDurationNs(stats.periods)) / 1e9;
  const countClients = (writes: readonly Write[]): number => new Set(writes.map(({ client }) => client)).size;
  const clients = { count: countClients(blocked), of: countClients([...stats.own, ...blocked]) };
  const through = findSlowMember(slow, stats, baseline.slowMs[limit]);
  return {
    writes: slow,
    share: isMissed ? blocked.length / answered : sampled.share,
    whose: {
      ...(through !== undefined && { through }),
      ...(clients.count > 0 && clients.count < clients.of && { blockedClients: clients }),
    },
  };
}

/** Returns the member that answered nearly all slow writes, if the fast writes went through other members. */
function findSlowMember(slow: readonly Write[], { own }: WriteStats, slowMs: number): string | undefined {
  const [node, through = []] =
    [...Map.groupBy(slow, (write) => write.node)].sort(([, a], [, b]) => b.length - a.length)[0] ?? [];
  if (!node || through.length < MEMBER_SHARE_MIN * slow.length) return undefined;
  const fast = own.filter(({ ns, isAnswered }) => isAnswered && ns <= slowMs * 1e6);
  const fastThrough = fast.filter((write) => write.node === node).length;
  return fastThrough < Math.min(through.length, fast.length) / 2 ? node : undefined;
}

/** Returns 0 for a queue that only drains. It has an earlier cause, such as an outage. */
function findLongestQueueMs(periods: readonly Period[]): number {
  const writes = periods.flatMap((period) => period.writes);
  const longestNs = writes.reduce((most, { queuedNs }) => Math.max(most, queuedNs), 0);
  return longestNs > (writes[0]?.queuedNs ?? 0) ? longestNs / 1e6 : 0;
}

/** Leaves out a long series of normal writes at either end, as when a queue takes time to fill or to drain. */
function trimNormalEnds({ periods, own }: WriteStats, { slowMs }: Baseline): readonly Period[] {
  const isWorse = own.map(({ ns, isAnswered }) => !isAnswered || ns >= slowMs.typical * 1e6);
  const [first, last] = [isWorse.indexOf(true), isWorse.lastIndexOf(true)];
  const least = Math.max(WRITES_MIN, own.length / 10);
  const fromNs = (first >= least && own[first]?.atNs) || 0;
  const toNs = (own.length - last > least && own[last + 1]?.atNs) || Infinity;
  if (fromNs === 0 && toNs === Infinity) return periods;
  return periods
    .filter((one) => one.toNs > fromNs && one.fromNs < toNs)
    .map((one) => ({
      ...one,
      fromNs: Math.max(one.fromNs, fromNs),
      toNs: Math.min(one.toNs, toNs),
      writes: one.writes.filter(({ atNs }) => fromNs <= atNs && atNs < toNs),
    }));
}
