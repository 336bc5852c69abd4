/** Recognizes a fault of size zero, which is not injected. It gives a sweep its baseline. */
import { getQuantileForZScore } from '../../trace/model/faults/distribution.ts';
import type { DelayDistribution, Fault, FaultType } from '../../trace/model/faults/fault.ts';

/** Faults that act at their start, however soon they heal. For example, a kill for 0 s is an immediate restart. */
const INSTANT_FAULTS: readonly FaultType[] = [
  'kill',
  'stop',
  'clock-step',
  'power-loss',
  'bit-rot',
  'stale-disk',
  'wiped-disk',
];

/** @param forMs The time after which the fault heals, if it has one. */
export function isZeroFault(fault: Fault, forMs: number | undefined): boolean {
  if (forMs === 0 && !INSTANT_FAULTS.includes(fault.type)) return true;
  if ('share' in fault && fault.share === 0) return true;
  if ('byMs' in fault) return fault.byMs === 0;
  if (fault.type === 'delay') return isAlwaysZero(fault.delay);
  if (fault.type === 'slow-disk') return isAlwaysZero(fault.write);
  if (fault.type === 'replay') return fault.afterMs === 0;
  if (fault.type === 'slow-close') return fault.ms === 0;
  if (fault.type === 'cpu-stall') return fault.busyMs === 0;
  return fault.type === 'clock-drift' && fault.rate === 1;
}

/** Every other distribution is positive above its median. */
function isAlwaysZero(distribution: DelayDistribution): boolean {
  return getQuantileForZScore(distribution, 1) === 0;
}
