/** Estimates how long a write normally takes in a run. This module does no I/O. */
import type { NodeId } from '../../../consensus/replica.ts';
import type { Nanoseconds } from '../events.ts';
import type { FaultEffect } from '../faults/effects.ts';
import { listAllLinks } from '../faults/links.ts';

/** The effect of an active fault, which began at `atNs`. */
export interface ActiveEffect extends FaultEffect {
  readonly targets: readonly string[];
  readonly atNs: Nanoseconds;
}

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
  /** How long a write can wait under the active faults that slow the disks or the links of all voters. */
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

  /** @param faults The active faults that apply to the messages of a write. */
  setFaults(faults: readonly ActiveEffect[], voters: readonly NodeId[], atNs: Nanoseconds): void {
    this.#calmSinceNs = faults.length === 0 ? Math.min(this.#calmSinceNs, atNs) : Infinity;
    const evenNs =
      findEvenDelayNs(faults, 'disk', voters) + findEvenDelayNs(faults, 'link', listAllLinks(voters));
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

/** Returns the delay that every one of these nodes or links has. */
function findEvenDelayNs(
  faults: readonly ActiveEffect[],
  part: 'disk' | 'link',
  targets: readonly string[],
): Nanoseconds {
  const delaysNs = targets.map((target) =>
    faults
      .filter((fault) => fault.part === part && fault.targets.includes(target))
      .reduce((ns, { delayNs }) => Math.max(ns, delayNs(SIZE_Z) ?? 0), 0),
  );
  return targets.length === 0 ? 0 : delaysNs.reduce((a, b) => Math.min(a, b));
}
