/** Estimates by how much a fault delays the part that it affects. */
import type { Nanoseconds } from '../events.ts';
import { ROUND_TRIPS } from '../protocols/round-trips.ts';
import { ENDLESS_NS, type DelayEstimate, type RunTimers } from './delay-estimates.ts';
import { affectsMessages, type FaultEffect } from './effects.ts';

/** The percentiles of the usual and the worst delay, as standard normal values. */
const [USUAL_Z, WORST_Z] = [0.5, 4];
const INDISPENSABLE_MESSAGES = [...ROUND_TRIPS.entry, ...ROUND_TRIPS.election].flat();

/** @param lastedNs 0 for a fault that has not ended. */
export function estimateFaultDelay(
  { blocks, estimate, delayNs, messages }: FaultEffect,
  timers: RunTimers,
  lastedNs: Nanoseconds,
): DelayEstimate {
  // Entries can replace the heartbeats of Paxos, so the effect of blocking only those is not certain.
  if (blocks)
    return { usualNs: affectsMessages({ messages }, INDISPENSABLE_MESSAGES) ? Infinity : ENDLESS_NS };
  if (estimate) return estimate(timers, lastedNs);
  // A nemesis does not record the size of its faults, so they may be of any size.
  const usualNs = delayNs(USUAL_Z) ?? 0;
  return { usualNs, worstNs: delayNs(WORST_Z) ?? timers.maxNs, lingersNs: usualNs };
}
