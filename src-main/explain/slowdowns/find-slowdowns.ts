/** Finds the slowdowns among the periods of a run, and the faults with which each began and ended. */
import { getFaultEffect, isIdleFault } from '../../api/index.ts';
import type { FaultRow, Slowdown } from '../../api/index.ts';
import { isQueueMaterial } from '../../trace/model/load/latency-sample.ts';
import { getTotalDurationNs, type TimeInterval } from '../../trace/model/time-intervals.ts';
import type { RunRows } from '../summary/find-incidents.ts';
import { describeFaultEffect, formatFaultTitle } from '../wording/faults.ts';
import {
  compareWrites,
  isDrasticallySlower,
  isEquallySlow,
  isSlow,
  SLOWDOWN_KINDS,
  measureWrites,
  selectSlow,
  WRITES_MIN,
} from './compare-writes.ts';
import type { Baseline, WriteStats } from './compare-writes.ts';
import type { Period } from './load-periods.ts';
import type { ComparedPeriod } from './add-baselines.ts';

/** Consecutive periods that are clearly slow, and from which a slowdown is extended in both directions. */
interface Seed {
  readonly periods: readonly ComparedPeriod[];
  readonly stats: WriteStats;
  readonly baseline: Baseline;
  readonly kind: Slowdown['kind'];
}

/** The neighbours on one side of a seed, the nearest first. */
interface Side {
  readonly slow: readonly ComparedPeriod[];
  /** The periods after those, which have too few writes to tell. */
  readonly unclear: readonly ComparedPeriod[];
  /** The first period that is not part of the slowdown. */
  readonly beyond: ComparedPeriod | undefined;
}

/** Returns the slowdowns in time order. They do not overlap. */
export function findSlowdowns(periods: readonly ComparedPeriod[], run: RunRows): Slowdown[] {
  const taken = new Set<ComparedPeriod>();
  const slowdowns: Slowdown[] = [];
  // Other faults can cut the time of one fault into periods that are each too short to judge.
  const pooled = run.faults
    .map((fault) => periods.filter(({ faults }) => faults.includes(fault)))
    .filter((some) => some.length > 1 && some[0]?.setup === some.at(-1)?.setup && !isNormalAlone(some));
  for (const groups of [periods.map((period) => [period]), pooled]) {
    if (groups === pooled) slowdowns.push(...findRepeated(periods, taken, run));
    const isFree = (some: readonly ComparedPeriod[]): boolean => !some.some((one) => taken.has(one));
    const seeds = groups.filter(isFree).flatMap((some) => toSeed(some, run) ?? []);
    // The largest period is the best sample. The shortest fault is the closest fit.
    const order = groups === pooled ? 1 : -1;
    seeds.sort(
      (a, b) =>
        SLOWDOWN_KINDS.indexOf(a.kind) - SLOWDOWN_KINDS.indexOf(b.kind) ||
        order * (a.stats.count - b.stats.count),
    );
    for (const seed of seeds) {
      if (!isFree(seed.periods)) continue;
      const { fromNs, toNs } = getSpan(seed.periods);
      const left = extend(seed, periods.filter((one) => one.toNs <= fromNs).reverse(), taken);
      const right = extend(
        seed,
        periods.filter((one) => one.fromNs >= toNs),
        taken,
      );
      const { members, ...blame } = attribute(seed, left, right, run);
      for (const member of members) taken.add(member);
      slowdowns.push({ ...measureSlowdown(members, seed), ...blame });
    }
  }
  return slowdowns.sort((a, b) => a.fromNs - b.fromNs);
}

/** True if the slow writes during a fault are confined to the times in which further faults were active. */
function isNormalAlone(periods: readonly ComparedPeriod[]): boolean {
  const fewest = Math.min(...periods.map(({ faults }) => faults.length));
  const alone = measureWrites(periods.filter(({ faults }) => faults.length === fewest));
  const slowMs = periods[0]?.baseline?.slowMs.tail ?? Infinity;
  return (
    alone.count >= WRITES_MIN &&
    selectSlow(alone, slowMs).share < selectSlow(measureWrites(periods), slowMs).share / 4
  );
}

/** Finds the slowdowns of faults that recur, and are each too short to judge. Adds their periods to `taken`. */
function findRepeated(
  periods: readonly ComparedPeriod[],
  taken: Set<ComparedPeriod>,
  run: RunRows,
): Slowdown[] {
  const series = [...Map.groupBy(run.faults, (fault) => formatFaultTitle(fault)).values()];
  return series
    .filter(({ length }) => length > 1)
    .flatMap((alike) => {
      const isActive = ({ faults }: Period): boolean => faults.some((fault) => alike.includes(fault));
      const all = periods.slice(periods.findIndex(isActive), periods.findLastIndex(isActive) + 1);
      if (all.some((one) => taken.has(one) || one.setup !== all[0]?.setup)) return [];
      const seed = toSeed(all.filter(isActive), run);
      const between = measureWrites(all.filter((one) => !isActive(one)));
      if (seed?.kind !== 'typical' || isEquallySlow(between, seed.stats, seed.kind, seed.baseline) !== false)
        return [];
      for (const period of all) taken.add(period);
      // Another series of faults may have the same times.
      const rivals = series.filter(
        (other) =>
          seed.periods.every(
            ({ faults, writes }) => writes.length === 0 || faults.some((fault) => other.includes(fault)),
          ) && other.length > 1,
      );
      const ids = rivals.flat().map(({ id }) => id);
      const isClear = new Set(rivals.flat().map(describeFaultEffect)).size === 1;
      return {
        ...measureSlowdown(seed.periods, seed),
        faults: isClear ? ids : [],
        suspects: isClear ? [] : ids,
      };
    });
}

function getSpan(periods: readonly Period[]): TimeInterval {
  return { fromNs: periods[0]?.fromNs ?? 0, toNs: periods.at(-1)?.toNs ?? 0 };
}

function toSeed(periods: readonly ComparedPeriod[], run: RunRows): Seed | undefined {
  const [first, second] = periods;
  if (!first?.baseline) return undefined;
  const { baseline } = first;
  const stats = second ? measureWrites(periods) : first.stats;
  const kind = compareWrites(stats, baseline);
  if (!isSlow(kind)) return undefined;
  const isCredible =
    first.faults.some((fault) => mayAffectWrites(fault, run)) ||
    (kind === 'typical' && (run.info.simulated || isDrasticallySlower(stats, baseline)));
  return isCredible ? { periods, stats, baseline, kind } : undefined;
}

function mayAffectWrites(fault: FaultRow, { unsentMessages }: RunRows): boolean {
  const { part, cause } = getFaultEffect(fault);
  return (part !== undefined || cause === 'unknown') && !isIdleFault(fault, unsentMessages);
}

function extend(seed: Seed, neighbours: readonly ComparedPeriod[], taken: ReadonlySet<Period>): Side {
  const slow: ComparedPeriod[] = [];
  const unclear: ComparedPeriod[] = [];
  for (const next of neighbours) {
    const isOtherLoad = next.setup !== seed.periods[0]?.setup;
    const isApart =
      taken.has(next) || (isOtherLoad && (seed.kind === 'throughput' || next.writes.length === 0));
    const isSame = !isApart && isEquallySlow(next.stats, seed.stats, seed.kind, seed.baseline);
    // A time without faults needs evidence of its own.
    const isCalm =
      next.faults.length === 0 &&
      !(
        isSame &&
        next.baseline &&
        seed.kind === 'typical' &&
        compareWrites(next.stats, seed.baseline) === 'typical'
      );
    if (isSame === false || isCalm || hasOtherFaults(next, slow.at(-1) ?? seed.periods[0]))
      return { slow, unclear, beyond: next };
    if (isSame) slow.push(...unclear.splice(0), next);
    else unclear.push(next);
  }
  return { slow, unclear, beyond: undefined };
}

function hasOtherFaults({ faults }: Period, other: Period | undefined): boolean {
  const known = other?.faults ?? [];
  return faults.length > 0 && known.length > 0 && !faults.some((fault) => known.includes(fault));
}

/** Blames the faults that were active throughout and fit the start and the end best, unless they differ in kind. */
function attribute(
  seed: Seed,
  left: Side,
  right: Side,
  run: RunRows,
): Pick<Slowdown, 'faults' | 'suspects' | 'leader'> & { members: ComparedPeriod[] } {
  const core = [...left.slow.toReversed(), ...seed.periods, ...right.slow];
  const seen = [...new Set(core.flatMap(({ faults }) => faults))].filter((one) => mayAffectWrites(one, run));
  const active = seen.filter((fault) => core.every(({ faults }) => faults.includes(fault)));
  // If the leader changed too, the end of a fault is no evidence.
  const fits = (fault: FaultRow, side: Side): boolean =>
    side.beyond?.faults.includes(fault) === false &&
    (side === left || side.beyond.leader === core.at(-1)?.leader);
  const score = (fault: FaultRow): number => Number(fits(fault, left)) + Number(fits(fault, right));
  const bestScore = Math.max(0, ...active.map(score));
  const best = active.filter((fault) => score(fault) === bestScore);
  const isCovered = ({ faults }: Period): boolean => best.some((fault) => faults.includes(fault));
  const leader =
    left.beyond?.leader === undefined || left.beyond.leader === core[0]?.leader ? undefined : core[0]?.leader;
  // A new leader can be slower by itself, for example in a distant zone.
  const isShown = leader === undefined ? bestScore > 0 : best.some((fault) => fits(fault, right));
  const isBlamed = isShown && new Set(best.map(describeFaultEffect)).size === 1;
  const ids = (isShown ? best : active.length > 0 || leader !== undefined ? active : seen).map(
    ({ id }) => id,
  );
  return {
    members: [...left.unclear.filter(isCovered).reverse(), ...core, ...right.unclear.filter(isCovered)],
    faults: isBlamed ? ids : [],
    suspects: isBlamed ? [] : ids,
    ...(leader !== undefined && { leader }),
  };
}

function measureSlowdown(members: readonly Period[], seed: Seed): Omit<Slowdown, 'faults' | 'suspects'> {
  const { baseline } = seed;
  const whole = measureWrites(members);
  const isTail = seed.kind === 'typical' && whole.getMs(0.5) < baseline.slowMs.typical;
  const kind = isTail ? 'tail' : seed.kind;
  const periods = kind === 'typical' ? trimNormalEnds(whole, baseline) : members;
  const stats = periods === members ? whole : measureWrites(periods);
  const { share, ms } = selectSlow(stats, baseline.slowMs[seed.kind === 'tail' ? 'tail' : 'typical']);
  const queuedMs = findLongestQueueMs(periods);
  return {
    kind,
    ...getSpan(periods),
    durationMs: getTotalDurationNs(periods) / 1e6,
    baseline: getSpan(baseline.periods),
    beforeMs: baseline.getMs(0.5),
    duringMs: stats.perSecond > 0 ? stats.getMs(0.5) : null,
    beforePerSecond: baseline.perSecond,
    duringPerSecond: stats.perSecond,
    unacknowledgedShare: stats.unacknowledgedShare,
    ...(kind === 'tail' && { tail: { share, ms } }),
    ...(isQueueMaterial(queuedMs, queuedMs + stats.getMs(0.5)) && { queuedMs }),
  };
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
