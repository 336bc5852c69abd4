/** Compares the runs of a change with those without it: the whole outage, the recovery, the slow runs and the elections. */
import { median } from '../../runtime/quantile.ts';
import type { WhatIfMeasure } from '../model/what-if.ts';
import { formatChangedMs } from '../plan/timer-advice.ts';
import { compareSamples, compareSlowRuns } from './compare-samples.ts';
import { listReadings, toRow, type Sample } from './samples.ts';
import { findOverload } from '../measures/summarize-load.ts';

export const PREVENTS_ELECTION = 'Prevents the election';

interface RunComparison {
  /** `open`: lower bounds leave the order of the two values open. `overloaded`: the same, because of the load. */
  readonly outcome: ReturnType<typeof compareSamples> | 'open' | 'overloaded';
  /** True if the outcome is that of the recovery, which is only a small part of the outage. */
  readonly isMinor: boolean;
  readonly effects: readonly string[];
}

/** @param quorumLossMs The time in which too few members ran for a quorum. */
export function compareRuns(
  baseline: Sample,
  sample: Sample,
  measure: WhatIfMeasure,
  quorumLossMs: number,
): RunComparison {
  const [without, changed] = [toRow(baseline, measure), toRow(sample, measure)];
  const [before, after] = [without.values, changed.values];
  const whole = compareSamples(before, after, measure.id);
  if (without.isLowerBound || changed.isLowerBound) {
    // A lower bound only shows that its own value is higher than an exact one.
    const isShown =
      (whole === 'helps' && !changed.isLowerBound) || (whole === 'hurts' && !without.isLowerBound);
    const isOverloaded =
      measure.id === 'write-latency' && [baseline, sample].some(({ trials }) => findOverload(trials));
    return { outcome: isShown ? whole : isOverloaded ? 'overloaded' : 'open', isMinor: false, effects: [] };
  }
  if (measure.unit !== 'ms' || whole === 'helps' || whole === 'hurts')
    return { outcome: whole, isMinor: false, effects: [] };
  const fixedMs = measure.id === 'unavailable' ? Math.min(quorumLossMs, ...before, ...after) : 0;
  const [restBefore, restAfter] = [before.map((ms) => ms - fixedMs), after.map((ms) => ms - fixedMs)];
  const recovery = compareSamples(restBefore, restAfter, measure.id);
  const isMinor = recovery === 'helps' || recovery === 'hurts';
  const slow = compareSlowRuns(restBefore, restAfter, measure.id);
  return {
    outcome: slow && !isMinor ? 'unclear' : recovery,
    isMinor,
    effects: [
      ...(isMinor ? [`Recovery: ${formatChangedMs(median(restBefore) ?? 0, median(restAfter) ?? 0)}`] : []),
      ...(slow ? [`Slow runs (p90): ${formatChangedMs(fixedMs + slow.before, fixedMs + slow.after)}`] : []),
    ],
  };
}

export function describeElections(baseline: Sample, sample: Sample): string[] {
  const [before, after] = [
    listReadings(baseline.trials, 'leaderChanges'),
    listReadings(sample.trials, 'leaderChanges'),
  ];
  // A cluster that cannot elect a leader has no leader changes either.
  const recovers = sample.trials.every(({ unmet }) => unmet.length === 0);
  if (
    !recovers ||
    before.length === 0 ||
    after.length === 0 ||
    compareSamples(before, after, 'violations') !== 'helps'
  )
    return [];
  return [after.every((count) => count === 0) ? PREVENTS_ELECTION : 'Fewer elections'];
}
