/** Turns a fault into what it delays, by how much, and from when until when. */
import { affectsMessages, getFaultEffect } from '../../api/index.ts';
import type { FaultRow } from '../../api/index.ts';
import { ENDLESS_NS, type DelayEstimate, type RunTimers } from '../../trace/model/faults/delay-estimates.ts';
import type { Delay } from '../../trace/model/faults/quorum-model.ts';
import type { TimeInterval } from '../../trace/model/time-intervals.ts';
import { ROUND_TRIPS } from '../../trace/model/protocols/round-trips.ts';

/** The effect of a fault, in the interval in which it has that effect. */
export interface Impairment extends TimeInterval, Delay {
  readonly fault: FaultRow;
}

/** The percentiles of the usual and the worst delay, as standard normal values. */
const [USUAL_Z, WORST_Z] = [0.5, 4];
const INDISPENSABLE_MESSAGES = [...ROUND_TRIPS.entry, ...ROUND_TRIPS.election].flat();

/** Returns undefined for a fault that delays nothing, such as duplicated messages. */
export function toImpairment(fault: FaultRow, timers: RunTimers): Impairment | undefined {
  const { part, messages } = getFaultEffect(fault);
  const { usualNs, worstNs = usualNs, startsAfterNs = 0, lingersNs = 0 } = estimateDelay(fault, timers);
  const [fromNs, endNs] = [fault.fromNs + startsAfterNs, fault.toNs ?? Infinity];
  if (part === undefined || !(worstNs > 0) || fromNs > endNs) return undefined;
  return { fault, part, messages, usualNs, worstNs, fromNs, toNs: endNs + lingersNs };
}

export function isNodeDown({ part, usualNs }: Impairment): boolean {
  return part === 'process' && usualNs === Infinity;
}

function estimateDelay(fault: FaultRow, timers: RunTimers): DelayEstimate {
  const { blocks, estimate, delayNs, messages } = getFaultEffect(fault);
  // Entries can replace the heartbeats of Paxos, so the effect of blocking only those is not certain.
  if (blocks)
    return { usualNs: affectsMessages({ messages }, INDISPENSABLE_MESSAGES) ? Infinity : ENDLESS_NS };
  if (estimate) return estimate(timers, (fault.toNs ?? fault.fromNs) - fault.fromNs);
  // A nemesis does not record the size of its faults, so they may be of any size.
  const usualNs = delayNs(USUAL_Z) ?? 0;
  return { usualNs, worstNs: delayNs(WORST_Z) ?? timers.maxNs, lingersNs: usualNs };
}
