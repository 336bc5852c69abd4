/** Turns a fault into what it delays, by how much, and from when until when. */
import type { RunTimers } from '../../../trace/model/faults/delay-estimates.ts';
import { getFaultEffect } from '../../../trace/model/faults/effects.ts';
import { estimateFaultDelay } from '../../../trace/model/faults/estimate-fault-delay.ts';
import type { Delay } from '../../../trace/model/faults/quorum-model.ts';
import type { FaultRow } from '../../../trace/model/queries/rows.ts';
import type { TimeInterval } from '../../../trace/model/time-intervals.ts';

/** The effect of a fault, in the interval in which it has that effect. */
export interface Impairment extends TimeInterval, Delay {
  readonly fault: FaultRow;
}

/** Returns undefined for a fault that delays nothing, such as duplicated messages. */
export function toImpairment(fault: FaultRow, timers: RunTimers): Impairment | undefined {
  const effect = getFaultEffect(fault);
  const { part, messages } = effect;
  const lastedNs = (fault.toNs ?? fault.fromNs) - fault.fromNs;
  const {
    usualNs,
    worstNs = usualNs,
    startsAfterNs = 0,
    lingersNs = 0,
  } = estimateFaultDelay(effect, timers, lastedNs);
  const [fromNs, endNs] = [fault.fromNs + startsAfterNs, fault.toNs ?? Infinity];
  if (part === undefined || !(worstNs > 0) || fromNs > endNs) return undefined;
  return { fault, part, messages, usualNs, worstNs, fromNs, toNs: endNs + lingersNs };
}

export function isNodeDown({ part, usualNs }: Impairment): boolean {
  return part === 'process' && usualNs === Infinity;
}
