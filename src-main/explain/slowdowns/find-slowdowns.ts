/** Finds the slowdowns among the periods of a run, and the faults with which each began and ended. */
import type { Slowdown } from '../../formats/model/slowdowns.ts';
import { getFaultEffect, isIdleFault } from '../../trace/model/faults/effects.ts';
import type { FaultRow } from '../../trace/model/queries/rows.ts';
import type { RunRows } from '../summary/find-incidents.ts';
import { describeFaultEffect, formatFaultTitle } from '../wording/faults.ts';
import {
  compareWrites,
  fitBaseline,
  isDrasticallySlower,
  isEquallySlow,
  isSlow,
  SLOWDOWN_KINDS,
  measureWrites,
  selectSlow,
  WRITES_MIN,
} from './compare-writes.ts';
import type { Baseline, WriteStats } from './compare-writes.ts';
import { getSpan, measureSlowdown } from './measure-slowdown.ts';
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

/** The periods of a run, and those of them that already belong to a slowdown. */
interface Search {
  readonly run: RunRows;
  readonly periods: readonly ComparedPeriod[];
  readonly taken: Set<ComparedPeriod>;
}

/** Returns the slowdowns in time order. They do not overlap, because each pass skips what an earlier one has taken. */
export function findSlowdowns(periods: readonly ComparedPeriod[], run: RunRows): Slowdown[] {
  const search = { run, periods, taken: new Set<ComparedPeriod>() };
  return [...findInSinglePeriods(search), ...findRepeated(search), ...findInWholeFaults(search)].sort(
    (a, b) => a.fromNs - b.fromNs,
  );
}

/** Starts from the periods that are slow by themselves. The largest is the best sample, so it goes first. */
function findInSinglePeriods(search: Search): Slowdown[] {
  const seeds = search.periods.flatMap((period) => toSeed([period], search.run) ?? []);
  return growSeeds(
    seeds.sort((a, b) => rankByClarity(a) - rankByClarity(b) || b.stats.count - a.stats.count),
    search,
  );
}

/**
 * Pools the periods of each fault, because other faults can cut its time into periods that are each too short to judge.
 * The shortest fault is the closest fit, so it goes first.
 */
function findInWholeFaults(search: Search): Slowdown[] {
  const { run, periods, taken } = search;
  const seeds = run.faults
    .map((fault) => periods.filter(({ faults }) => faults.includes(fault)))
    .filter((some) => some.length > 1 && some[0]?.setup === some.at(-1)?.setup)
    .filter((some) => !some.some((one) => taken.has(one)) && !isNormalAlone(some))
    .flatMap((some) => toSeed(some, run) ?? []);
  return growSeeds(
    seeds.sort((a, b) => rankByClarity(a) - rankByClarity(b) || a.stats.count - b.stats.count),
    search,
  );
}

/** A small change comes last, so that it cannot absorb a larger one beside it. */
function rankByClarity({ kind, baseline }: Seed): number {
  return baseline.isFitted ? SLOWDOWN_KINDS.length : SLOWDOWN_KINDS.indexOf(kind);
}

/** Extends each seed over its equally slow neighbours, in the given order, and takes those periods. */
function growSeeds(seeds: readonly Seed[], { run, periods, taken }: Search): Slowdown[] {
  const slowdowns: Slowdown[] = [];
  for (const seed of seeds) {
    if (seed.periods.some((one) => taken.has(one))) continue;
    const { fromNs, toNs } = getSpan(seed.periods);
    const earlier = periods.filter((one) => one.toNs <= fromNs).reverse();
    const later = periods.filter((one) => one.fromNs >= toNs);
    const { members, ...blame } = attribute(
      seed,
      extend(seed, earlier, taken),
      extend(seed, later, taken),
      run,
    );
    for (const member of members) taken.add(member);
    slowdowns.push({ ...measureSlowdown(members, seed.kind, seed.baseline), ...blame });
  }
  return slowdowns;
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

/** Finds the slowdowns of faults that recur, and are each too short to judge. */
function findRepeated({ run, periods, taken }: Search): Slowdown[] {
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
        ...measureSlowdown(seed.periods, seed.kind, seed.baseline),
        faults: isClear ? ids : [],
        suspects: isClear ? [] : ids,
      };
    });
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
  if (!isCredible) return undefined;
  return { periods, stats, kind, baseline: kind === 'typical' ? fitBaseline(stats, baseline) : baseline };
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
