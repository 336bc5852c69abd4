/** Estimates how long a write normally takes in a run. This module does no I/O. */
import type { Nanoseconds, TraceEvent } from '../events.ts';
import { readFaultDelayNs } from '../faults/fault-size.ts';

export type FaultStart = Extract<TraceEvent, { kind: 'fault-started' }>;

/** A shorter wait is never a stall. */
export const STALL_NS_MIN = 250e6;
/** The same for real processes, which a busy machine can delay by a few hundred milliseconds. */
const REAL_STALL_NS_MIN = 500e6;
/** A wait is a stall if it is this many times longer than a normal write. */
const STALL_FACTOR = 5;
/** Without this limit, the many writes of one fast second would outweigh a slow minute. */
const SAMPLE_EVERY_NS = 1e9;
/** A run can have a fault from its start. Its first write is still a sample, unless it takes longer than this. */
const FIRST_SAMPLE_NS_MAX = 1e9;
/** A write can need two round trips or four syncs, and can queue behind another write. */
const DELAYS_PER_WRITE = 10;
/** A longer wait is a stall however even its cause is: in a cluster that was faster before, and in one that was not. */
const [SLOWED_NS_MAX, ALWAYS_SLOW_NS_MAX] = [2e9, 5e9];
/** The percentile of a random delay that is taken for its size, as a standard normal value. */
const SIZE_Z = 1;

export class NormalLatency {
  isSimulated = false;
  /** How long a write can wait under the active faults that slow all disks or all links. */
  allowanceNs: Nanoseconds = 0;
  /** In ascending order. */
  readonly #samplesNs: Nanoseconds[] = [];
  #sampledNs = -Infinity;
  /** The time since which no fault has been active. Infinity while one is. */
  #calmSinceNs: Nanoseconds = 0;

  /** A longer wait is a stall, unless `allowanceNs` covers it. */
  get limitNs(): Nanoseconds {
    const medianNs = this.#samplesNs[(this.#samplesNs.length - 1) >> 1] ?? 0;
    return Math.max(this.isSimulated ? STALL_NS_MIN : REAL_STALL_NS_MIN, STALL_FACTOR * medianNs);
  }

  setFaults(faults: readonly FaultStart[], nodeCount: number, atNs: Nanoseconds): void {
    this.#calmSinceNs = faults.length === 0 ? atNs : Infinity;
    const evenNs =
      findEvenDelayNs(faults, 'write', nodeCount) +
      findEvenDelayNs(faults, 'delay', nodeCount * (nodeCount - 1));
    const limitNs = this.#samplesNs.length > 1 ? SLOWED_NS_MAX : ALWAYS_SLOW_NS_MAX;
    this.allowanceNs = Math.min(DELAYS_PER_WRITE * evenNs, evenNs < SLOWED_NS_MAX ? limitNs : 0);
  }

  /** Notes that a write or an entry that began at `fromNs` was committed at `toNs`. */
  add(fromNs: Nanoseconds, toNs: Nanoseconds): void {
    const ns = toNs - fromNs;
    const isFirst = this.#samplesNs.length === 0 && ns <= FIRST_SAMPLE_NS_MAX;
    if (!isFirst && (fromNs < this.#calmSinceNs || toNs - this.#sampledNs < SAMPLE_EVERY_NS)) return;
    this.#sampledNs = toNs;
    this.#samplesNs.splice(this.#samplesNs.findLastIndex((sampleNs) => sampleNs <= ns) + 1, 0, ns);
  }
}

/** Returns the delay that every one of `count` nodes or links has from the faults with this parameter. */
function findEvenDelayNs(
  faults: readonly FaultStart[],
  parameter: 'write' | 'delay',
  count: number,
): Nanoseconds {
  const delaysNs = new Map<string, Nanoseconds>();
  for (const { targets, parameters } of faults) {
    const ns = readFaultDelayNs(parameters, parameter, SIZE_Z);
    if (ns !== undefined)
      for (const target of targets) delaysNs.set(target, (delaysNs.get(target) ?? 0) + ns);
  }
  return delaysNs.size > 0 && delaysNs.size >= count ? Math.min(...delaysNs.values()) : 0;
}
