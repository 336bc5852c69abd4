/** Chooses the time with which each period is compared. */
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import {
  compareWrites,
  FEW_WRITES_MIN,
  isSlow,
  measureWrites,
  toBaseline,
  WRITES_MIN,
} from './compare-writes.ts';
import type { Baseline, WriteStats } from './compare-writes.ts';
import type { Period } from './load-periods.ts';

export interface ComparedPeriod extends Period {
  readonly stats: WriteStats;
  /** Undefined if no other period with its setup has enough writes. */
  readonly baseline: Baseline | undefined;
}

/**
 * The baseline of a period is the last normal time without faults, or else the first time without faults, or else
 * the fastest time.
 */
export function addBaselines(periods: readonly Period[], { simulated, zones }: TraceInfo): ComparedPeriod[] {
  const isSimulated = simulated !== undefined;
  const measured = periods.map((period) => ({ ...period, stats: measureWrites([period]) }));
  return [...Map.groupBy(measured, ({ setup }) => setup).values()].flatMap((alike) => {
    const usable = alike.filter(({ stats }) => stats.count >= FEW_WRITES_MIN);
    const large = usable.filter(({ stats }) => stats.count >= WRITES_MIN);
    const ranked = large.toSorted((a, b) => a.stats.getMs(0.5) - b.stats.getMs(0.5));
    const [fastest] = ranked;
    const calm = [...large, ...usable].find(({ faults }) => faults.length === 0);
    const isCalmBetter =
      calm && (!fastest || large.includes(calm) || 2 * calm.stats.getMs(0.5) < fastest.stats.getMs(0.5));
    const first = isCalmBetter ? calm : fastest;
    let current = first && toBaseline(first.stats, isSimulated);
    return alike.map((period) => {
      // The times of a slower leader, such as a distant one, would hide a slowdown.
      const own = ranked.find(({ leader }) => leader === period.leader);
      if (
        own &&
        current &&
        current.periods[0]?.leader !== period.leader &&
        2 * own.stats.getMs(0.5) < current.getMs(0.5)
      )
        current = toBaseline(own.stats, isSimulated);
      const [compared] = current?.periods ?? [];
      // With zones, each leader has its own latency, so a later leader says nothing about an earlier time.
      const isForeign =
        zones && compared && compared.leader !== period.leader && compared.fromNs > period.fromNs;
      const baseline = isForeign || current?.periods === period.stats.periods ? undefined : current;
      if (baseline && period.faults.length === 0 && isNewNormal(period.stats, baseline)) {
        const perSecond = Math.min(baseline.perSecond, period.stats.perSecond);
        current = toBaseline({ ...period.stats, perSecond }, isSimulated);
      }
      return { ...period, baseline };
    });
  });
}

function isNewNormal(stats: WriteStats, baseline: Baseline): boolean {
  return (
    stats.count >= WRITES_MIN &&
    stats.getMs(0.95) < baseline.slowMs.tail &&
    !isSlow(compareWrites(stats, baseline))
  );
}
