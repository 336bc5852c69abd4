/** Decides whether the writes of some periods were worse than those of a baseline. */
import type { Slowdown } from '../../formats/model/slowdowns.ts';
import { getFaultEffect } from '../../trace/model/faults/effects.ts';
import { STALL_NS_MIN } from '../../trace/model/outages/normal-latency.ts';
import { getPercentileMs } from '../../trace/model/queries/latency.ts';
import { getTotalDurationNs } from '../../trace/model/time-intervals.ts';
import type { Period, Write } from './load-periods.ts';

/** The number of writes that each side needs, and the number that is enough for a drastic change. */
export const [WRITES_MIN, FEW_WRITES_MIN] = [20, 3];
const DRASTIC = { factor: 5, addedMs: 25 };
/** A lasting change shows in most of this many equal slices of the time. A hiccup or a backlog does not. */
const SLICES = 5;
/** In a shorter time, a few hiccups can hold up a client for most of it. */
const BLOCKED_NS_MIN = 2e9;
/** Real processes share their machine with other work, so they need a larger change. */
const LIMITS = {
  simulated: {
    addedMs: 5,
    clearAddedMs: 0.5,
    tailAddedMs: 10,
    tailShare: 0.002,
    tailSlices: 3,
    rateShare: 1 / 2,
    hiccupMs: 25,
    doubtFactor: 1.05,
  },
  real: {
    addedMs: 10,
    clearAddedMs: 10,
    tailAddedMs: 40,
    tailShare: 0.05,
    tailSlices: 4,
    rateShare: 1 / 4,
    hiccupMs: 250,
    doubtFactor: 1.25,
  },
};

/** On a busy machine, the median of one quiet period can reach the p80 of another. */
const NOISE_FACTOR = 1.5;

export interface WriteStats {
  readonly periods: readonly Period[];
  /** The writes that are evidence about these periods. */
  readonly own: readonly Write[];
  /** The number of acknowledged writes among `own`. */
  readonly count: number;
  readonly perSecond: number;
  readonly unacknowledgedShare: number;
  /** Returns a percentile of the acknowledged writes, or NaN if there is none. */
  getMs(share: number): number;
}

export interface Baseline extends WriteStats {
  readonly limits: (typeof LIMITS)['real'];
  /** The latencies above which the median, and a single write, are slow. */
  readonly slowMs: Readonly<Record<'typical' | 'tail', number>>;
  /** Set if `slowMs.typical` was lowered to fit a small change. Some normal writes then exceed it. */
  readonly isFitted?: true;
}

export type Comparison = Slowdown['kind'] | 'same' | 'few-writes' | 'inconclusive';

/** The kinds of slowdown, the clearest first. */
export const SLOWDOWN_KINDS: readonly Comparison[] = ['typical', 'tail', 'throughput'];

export function isSlow(comparison: Comparison): comparison is Slowdown['kind'] {
  return SLOWDOWN_KINDS.includes(comparison);
}

export function measureWrites(periods: readonly Period[]): WriteStats {
  const writes = ([] as Write[]).concat(...periods.map((period) => period.writes));
  const answered = writes.filter(({ isAnswered }) => isAnswered);
  const ascendingNs = sortLatencies(answered);
  const own = writes.filter(({ isOwn }) => isOwn);
  const lost = own.filter(({ isAnswered }) => !isAnswered);
  return {
    periods,
    own,
    count: own.length - lost.length,
    perSecond: sumWeights(answered) / (getTotalDurationNs(periods) / 1e9),
    unacknowledgedShare: sumWeights(lost) / (sumWeights(writes) || 1),
    getMs: (share) => getPercentileMs(ascendingNs, share) ?? NaN,
  };
}

function sortLatencies(writes: readonly Write[]): Float64Array {
  return new Float64Array(writes.map(({ ns }) => ns)).sort();
}

function sumWeights(writes: readonly Write[]): number {
  return writes.reduce((sum, { weight }) => sum + weight, 0);
}

function getTargetRate({ periods }: WriteStats): number {
  return periods[0]?.setup.workload?.perSecond ?? Infinity;
}

export function toBaseline(stats: WriteStats, isSimulated: boolean): Baseline {
  const limits = LIMITS[isSimulated ? 'simulated' : 'real'];
  const [median, high] = [stats.getMs(0.5), stats.getMs(0.95)];
  return {
    ...stats,
    // Clients exceed their rate while they work off a backlog.
    perSecond: Math.min(stats.perSecond, getTargetRate(stats)),
    limits,
    slowMs: {
      typical: Math.max(
        2 * median,
        median + limits.addedMs,
        (isSimulated ? 1 : NOISE_FACTOR) * stats.getMs(0.8),
      ),
      tail: Math.max(3 * high, high + limits.tailAddedMs),
    },
  };
}

/** Returns the acknowledged writes above a latency, their fraction of all, and their median. */
export function selectSlow(
  { own, count }: WriteStats,
  aboveMs: number,
): { writes: Write[]; share: number; ms: number } {
  const writes = own.filter(({ ns, isAnswered }) => isAnswered && ns > aboveMs * 1e6);
  return { writes, share: writes.length / (count || 1), ms: getMedianMs(writes) };
}

export function getMedianMs(writes: readonly Write[]): number {
  return getPercentileMs(sortLatencies(writes), 0.5) ?? NaN;
}

export function compareWrites(during: WriteStats, before: Baseline): Comparison {
  const isEnough = Math.min(during.count, before.count) >= WRITES_MIN;
  if (isDrasticallySlower(during, before)) return 'typical';
  // A backlog is a higher load, under which writes are slower without any fault.
  const isBacklog = during.perSecond > 1.5 * getTargetRate(during);
  const isTypical = during.getMs(0.5) >= before.slowMs.typical || isClearlySlower(during, before);
  if (isEnough && isTypical) return isBacklog ? 'inconclusive' : 'typical';
  if (isEnough && (hasSlowTail(during, before) || listBlockedWrites(during, before).length > 0))
    return 'tail';
  if (before.count >= WRITES_MIN && hasFewerWrites(during, before)) return 'throughput';
  if (!isEnough) return 'few-writes';
  return isSomewhatWorse(during, before) ? 'inconclusive' : 'same';
}

export function isDrasticallySlower(during: WriteStats, before: Baseline): boolean {
  const usualMs = before.getMs(0.8);
  const addedMs = during.count < WRITES_MIN ? before.limits.hiccupMs : DRASTIC.addedMs;
  const { writes, share } = selectSlow(during, Math.max(DRASTIC.factor * usualMs, usualMs + addedMs));
  // A long injected delay leaves time for only one or two writes.
  const isDelayed = during.periods.some(({ faults }) =>
    faults.some((fault) => getFaultEffect(fault).delayNs(0) !== undefined),
  );
  const isEnough =
    writes.length >= FEW_WRITES_MIN || (isDelayed && writes.some(({ ns }) => ns > STALL_NS_MIN));
  return isEnough && share >= 2 / 3;
}

/** True if the latencies of the two times hardly overlap, however small their difference is. */
function isClearlySlower(during: WriteStats, before: Baseline): boolean {
  return during.getMs(0.2) > before.getMs(0.8) && hasHigherMedian(during, before, before.limits.clearAddedMs);
}

export function hasHigherMedian(during: WriteStats, before: Baseline, addedMs: number): boolean {
  const usual = before.getMs(0.5);
  return during.getMs(0.5) >= Math.max(before.limits.doubtFactor * usual, usual + addedMs);
}

/** For a small but clear change, returns a baseline whose limit lies between the two distributions. */
export function fitBaseline(during: WriteStats, before: Baseline): Baseline {
  if (during.getMs(0.5) >= before.slowMs.typical || !isClearlySlower(during, before)) return before;
  const typical = (before.getMs(0.8) + during.getMs(0.2)) / 2;
  return { ...before, slowMs: { ...before.slowMs, typical }, isFitted: true };
}

/**
 * Returns the slow writes of the clients that spent most of the time in them, and did not before. The slower such a client
 * is, the fewer writes it sends, so their share of all writes says little.
 */
export function listBlockedWrites(during: WriteStats, before: Baseline): Write[] {
  const groupBlocked = ({ periods }: WriteStats): Write[][] => {
    const slow = periods
      .flatMap(({ slowest }) => slowest)
      .filter(({ ns, isAnswered, isOwn }) => isAnswered && isOwn && ns > before.slowMs.tail * 1e6);
    const leastNs = Math.max(getTotalDurationNs(periods), BLOCKED_NS_MIN) / 2;
    return [...Map.groupBy(slow, ({ client }) => client).values()].filter(
      (own) => own.length >= FEW_WRITES_MIN && own.reduce((sum, { ns }) => sum + ns, 0) >= leastNs,
    );
  };
  const blocked = groupBlocked(during);
  const usual = blocked.length === 0 ? [] : groupBlocked(before).map(([write]) => write?.client);
  return blocked.flat().filter(({ client }) => !usual.includes(client));
}

/** Returns how many of the writes began in each slice of the periods. */
function countBySlice(writes: readonly Write[], { periods }: WriteStats): number[] {
  const [fromNs, toNs] = [periods[0]?.fromNs ?? 0, periods.at(-1)?.toNs ?? 0];
  const counts = Array.from({ length: SLICES }, () => 0);
  for (const { atNs, weight } of writes) {
    const slice = Math.floor(((atNs - fromNs) / (toNs - fromNs)) * SLICES);
    counts[slice] = (counts[slice] ?? 0) + weight;
  }
  return counts;
}

function hasSlowTail(during: WriteStats, before: Baseline): boolean {
  const { limits, slowMs } = before;
  const { writes, share } = selectSlow(during, slowMs.tail);
  // A short baseline can miss slow writes that are normal but rare.
  const usualShare = Math.max(4 * selectSlow(before, slowMs.tail).share, 1 / before.count);
  return (
    share >= Math.max(limits.tailShare, usualShare) &&
    countBySlice(writes, during).filter(Boolean).length >= limits.tailSlices
  );
}

function hasFewerWrites(during: WriteStats, before: Baseline): boolean {
  const { own, periods, unacknowledgedShare } = during;
  const lost = own.filter(({ isAnswered }) => !isAnswered);
  const losesMore = lost.length > 0 && unacknowledgedShare > 4 * before.unacknowledgedShare;
  if (
    losesMore &&
    unacknowledgedShare >= 0.1 &&
    countBySlice(lost, during).filter(Boolean).length > SLICES / 2
  )
    return true;
  // Without a known workload, the clients may simply have sent less.
  if (!losesMore && !periods[0]?.setup.workload?.clients) return false;
  const seconds = getTotalDurationNs(periods) / 1e9;
  const expected = before.perSecond * seconds;
  const share = losesMore ? LIMITS.simulated.rateShare : before.limits.rateShare;
  if (seconds < 1 || expected < 2 * WRITES_MIN || during.perSecond > share * before.perSecond) return false;
  const counts = countBySlice(
    own.filter(({ isAnswered }) => isAnswered),
    during,
  );
  return counts.filter((count) => count <= (share * expected) / SLICES).length > SLICES / 2;
}

/** True for a change that is too small or too brief to report, but that makes "no effect" doubtful. */
function isSomewhatWorse(during: WriteStats, before: Baseline): boolean {
  const { addedMs, hiccupMs, rateShare } = before.limits;
  const [median, usual] = [during.getMs(0.5), before.getMs(0.5)];
  return (
    hasHigherMedian(during, before, addedMs) ||
    median >= Math.max(2 * usual, usual + addedMs / 2) ||
    during.getMs(0.9) >= before.slowMs.tail ||
    selectSlow(during, 2 * before.getMs(0.99) + hiccupMs).share > 0 ||
    during.unacknowledgedShare > 2 * before.unacknowledgedShare ||
    (Boolean(during.periods[0]?.setup.workload?.clients) &&
      during.perSecond < 1.4 * rateShare * before.perSecond)
  );
}

/**
 * Says whether a neighbouring period is as bad as a slowdown. Returns undefined if it has too few writes to tell.
 */
export function isEquallySlow(
  next: WriteStats,
  slowdown: WriteStats,
  kind: Slowdown['kind'],
  before: Baseline,
): boolean | undefined {
  if (kind === 'throughput') {
    if ((before.perSecond * getTotalDurationNs(next.periods)) / 1e9 < WRITES_MIN / 2) return undefined;
    return slowdown.unacknowledgedShare >= 0.1 && next.own.length > 0
      ? next.unacknowledgedShare >= slowdown.unacknowledgedShare / 3
      : next.perSecond < Math.min(before.perSecond * 0.75, (before.perSecond + slowdown.perSecond) / 2);
  }
  const [known, found] = [selectSlow(slowdown, before.slowMs[kind]), selectSlow(next, before.slowMs[kind])];
  if (kind === 'typical' && next.count >= WRITES_MIN) {
    const medians = getRatio(next.getMs(0.5), slowdown.getMs(0.5));
    if (medians >= 1.5 && !isSlow(compareWrites(next, before))) return false;
    // If about half of the writes are slow, the median can jump although nothing has changed.
    if (medians >= 2 && (Math.abs(found.share - known.share) > 0.25 || getRatio(found.ms, known.ms) >= 2))
      return false;
  }
  // Slow writes come in bursts, so a short period can have none by chance.
  if (found.share < known.share / (before.isFitted ? 2 : 4))
    return known.share * next.count >= (known.share > 0.9 ? FEW_WRITES_MIN : WRITES_MIN / 2)
      ? false
      : undefined;
  if (found.writes.length < FEW_WRITES_MIN) return undefined;
  const ratio = getRatio(found.ms, known.ms);
  if (ratio < (known.share > 0.9 ? 2 : 4)) return true;
  return found.writes.length >= WRITES_MIN || ratio > DRASTIC.factor ? false : undefined;
}

function getRatio(a: number, b: number): number {
  return Math.max(a / b, b / a);
}
