/** Estimates what a fault delays, by how much, and from when until when. */
import { blocksMessages } from '../../api/index.ts';
import type { FaultRow, Nanoseconds } from '../../api/index.ts';
import { readFaultDelayNs, readFaultNumber } from '../../trace/model/faults/fault-size.ts';
import type { TimeInterval } from '../../trace/model/time-intervals.ts';
import { getFaultEffect, getFaultKind } from './fault-kinds.ts';
import type { RunTimers } from './run-timers.ts';
import { SECOND } from './time-windows.ts';

interface Effect {
  /** What the fault delays. `late-timers` and `early-timers` are the effects of a wrong clock. */
  readonly part: 'process' | 'disk' | 'apply' | 'restore' | 'link' | 'late-timers' | 'early-timers';
  /** The usual delay. Infinity if the fault blocks the part outright. */
  readonly usualNs: Nanoseconds;
  /** The delay that is possible in the worst case, or under a load or in a state that the estimate does not know. */
  readonly worstNs: Nanoseconds;
  /** How long after the start of the fault its effect begins. */
  readonly startsAfterNs?: Nanoseconds;
  /** How long the effect outlasts the fault. A write or a message that is in flight keeps its delay. */
  readonly lingersNs?: Nanoseconds;
}

/** The effect of a fault, in the interval in which it has that effect. */
export interface Impairment extends Effect, TimeInterval {
  readonly fault: FaultRow;
}

/** Longer than any timer, for a fault that stops a part without ending or disconnecting the process. */
const ENDLESS_NS = 3_600 * SECOND;
/** The percentiles of the usual and the worst delay, as standard normal values. */
const [USUAL_Z, WORST_Z] = [0.5, 4];
/** A series of lost messages that is less probable than this is not expected to happen. */
const NEGLIGIBLE_PROBABILITY = 0.01;
/** The bytes that queue on a link with a rate limit: a few messages, and a large batch. */
const [USUAL_QUEUE_BYTES, WORST_QUEUE_BYTES] = [1_000, 100_000];

/** Returns undefined for a fault that delays nothing, such as duplicated messages. */
export function toImpairment(fault: FaultRow, timers: RunTimers): Impairment | undefined {
  const effect = estimateEffect(fault, timers);
  if (effect === undefined || !(effect.worstNs > 0)) return undefined;
  const [fromNs, endNs] = [fault.fromNs + (effect.startsAfterNs ?? 0), fault.toNs ?? Infinity];
  return fromNs > endNs ? undefined : { ...effect, fault, fromNs, toNs: endNs + (effect.lingersNs ?? 0) };
}

export function isNodeDown({ part, usualNs }: Impairment): boolean {
  return part === 'process' && usualNs === Infinity;
}

function estimateEffect(fault: FaultRow, timers: RunTimers): Effect | undefined {
  if (getFaultEffect(fault) === 'none') return undefined;
  if (getFaultEffect(fault) === 'down') return always('process', Infinity);
  if (blocksMessages(fault)) return always('link', Infinity);
  if (getFaultKind(fault) === 'network') return estimateLinkEffect(fault, timers);
  if (getFaultKind(fault) === 'clock') return estimateClockEffect(fault, timers);
  if (fault.type === 'cpu-stall') return estimateCpuStalls(fault);
  if (fault.type === 'slow-apply') return always('apply', ENDLESS_NS);
  if (fault.type !== 'slow-restore') return estimateDistribution('disk', fault, 'write', timers);
  return { part: 'restore', usualNs: 0, worstNs: readNs(fault, 'byMs'), lingersNs: readNs(fault, 'byMs') };
}

function always(part: Effect['part'], ns: Nanoseconds): Effect {
  return { part, usualNs: ns, worstNs: ns };
}

function readNs({ parameters }: FaultRow, name: string): Nanoseconds {
  return (readFaultNumber(parameters, name) ?? 0) * 1e6;
}

/** A nemesis does not record the size of its faults, so they may be of any size. */
function estimateDistribution(
  part: Effect['part'],
  fault: FaultRow,
  name: string,
  timers: RunTimers,
): Effect {
  const usualNs = readFaultDelayNs(fault.parameters, name, USUAL_Z) ?? 0;
  const worstNs = readFaultDelayNs(fault.parameters, name, WORST_Z) ?? timers.maxNs;
  return { part, usualNs, worstNs, lingersNs: usualNs };
}

/** The first stall begins after one interval, and the last one runs to its end. */
function estimateCpuStalls(fault: FaultRow): Effect {
  const [busyNs, everyNs] = [readNs(fault, 'busyMs'), readNs(fault, 'everyMs')];
  const sinceLastNs = ((fault.toNs ?? fault.fromNs) - fault.fromNs) % everyNs || 0;
  return { ...always('process', busyNs), startsAfterNs: everyNs, lingersNs: busyNs - sinceLastNs };
}

function estimateLinkEffect(fault: FaultRow, timers: RunTimers): Effect {
  const read = (name: string): number => readFaultNumber(fault.parameters, name) ?? 0;
  switch (fault.type) {
    case 'loss':
    case 'corrupt':
      return estimateLosses(read('share'), ENDLESS_NS, timers);
    case 'reorder':
      return estimateLosses(read('share'), readNs(fault, 'byMs'), timers);
    case 'rate':
      return estimateQueue(read('bytesPerSecond'));
    case 'slice':
      return estimateQueue((read('bytes') * SECOND) / readNs(fault, 'gapMs'));
    case 'reset':
      return {
        part: 'link',
        usualNs: 0,
        worstNs: readNs(fault, 'everyMs') < timers.minNs ? timers.maxNs : 0,
      };
    default:
      return estimateDistribution('link', fault, 'delay', timers);
  }
}

/** A message that is lost or overtaken is sent again with each heartbeat, until one copy arrives. */
function estimateLosses(share: number, limitNs: Nanoseconds, { heartbeatNs }: RunTimers): Effect {
  if (share >= 1) return always('link', limitNs);
  return {
    part: 'link',
    usualNs: Math.min((heartbeatNs * share) / (1 - share), limitNs),
    worstNs: Math.min(heartbeatNs * Math.floor(Math.log(NEGLIGIBLE_PROBABILITY) / Math.log(share)), limitNs),
  };
}

function estimateQueue(bytesPerSecond: number): Effect {
  const getNs = (bytes: number): Nanoseconds => Math.min((bytes * SECOND) / bytesPerSecond, ENDLESS_NS);
  return { part: 'link', usualNs: getNs(USUAL_QUEUE_BYTES), worstNs: getNs(WORST_QUEUE_BYTES) };
}

function estimateClockEffect(fault: FaultRow, { heartbeatNs, minNs, maxNs }: RunTimers): Effect {
  const [byNs, rate] = [readNs(fault, 'byMs'), readFaultNumber(fault.parameters, 'rate')];
  if (fault.type === 'clock-freeze') return always('late-timers', ENDLESS_NS);
  if (byNs < 0) return { ...always('late-timers', -byNs), lingersNs: -byNs };
  if (byNs > 0) return { ...always('early-timers', byNs), lingersNs: heartbeatNs };
  if (rate === undefined) return { part: 'early-timers', usualNs: 0, worstNs: maxNs };
  if (rate > 1) return always('early-timers', heartbeatNs * (rate - 1));
  return { part: 'late-timers', usualNs: heartbeatNs * (1 / rate - 1), worstNs: minNs * (1 / rate - 1) };
}
