/** Estimates how long a pause between commits the injected delays explain. This module does no I/O. */
import type { NodeId } from '../../../consensus/replica.ts';
import type { QuorumMembers } from '../elections/commit-ability.ts';
import type { Nanoseconds } from '../events.ts';
import type { FaultEffect } from '../faults/effects.ts';
import { QuorumModel, type Delay, type Estimate } from '../faults/quorum-model.ts';

/** The effect of an active fault, which began at `atNs`. */
export interface ActiveEffect extends FaultEffect {
  readonly targets: readonly string[];
  readonly atNs: Nanoseconds;
}

/** A write can queue behind one other write. */
const DELAYS_PER_PAUSE = 2;
/** From this delay on, a disk or link counts as hung until a commit has got through it. */
const HUNG_NS = 2e9;
/** The percentile of a random delay that a pause may reach, as a standard normal value. */
const WORST_Z = 3;

export class DelayAllowance {
  readonly #options: object;
  /** The usual delay on the path to a quorum. */
  #pathNs: Nanoseconds = 0;
  /** The longest pause that the delays explain. */
  #pauseNs: Nanoseconds = 0;
  /** The usual delay with which the cluster has last shown that it still commits. */
  #provenNs: Nanoseconds = 0;
  /** Syncs and messages that began under an earlier delay keep it until they complete. */
  #earlier = { ns: 0, untilNs: 0 };

  constructor(options: object) {
    this.#options = options;
  }

  getNs(nowNs: Nanoseconds): Nanoseconds {
    const isHung = this.#pathNs >= HUNG_NS && this.#pathNs > this.#provenNs;
    return Math.max(isHung ? 0 : this.#pauseNs, nowNs < this.#earlier.untilNs ? this.#earlier.ns : 0);
  }

  /** Notes that a commit ended a long pause before any client had timed out. */
  noteSlowCommit(): void {
    this.#provenNs = this.#pathNs;
  }

  /** @param leader Undefined in a protocol without a leader. */
  update(
    faults: readonly ActiveEffect[],
    leader: NodeId | undefined,
    { voters, absent }: QuorumMembers,
    atNs: Nanoseconds,
  ): void {
    const delays = faults.flatMap(toDelay);
    const model = delays.length === 0 ? undefined : new QuorumModel(voters, this.#options, absent);
    const { pathNs = 0, pauseNs = 0 } = (model && estimateDelay(model, delays, leader)) ?? {};
    if (pauseNs < this.#pauseNs) {
      const ns = this.getNs(atNs);
      this.#earlier = { ns, untilNs: atNs + ns / DELAYS_PER_PAUSE };
    }
    this.#pathNs = pathNs;
    this.#pauseNs = pauseNs;
    this.#provenNs = Math.min(this.#provenNs, pathNs);
  }
}

/** Returns undefined if no quorum can be reached. */
function estimateDelay(
  model: QuorumModel,
  delays: readonly Delay[],
  leader: NodeId | undefined,
): { pathNs: Nanoseconds; pauseNs: Nanoseconds } | undefined {
  const getPathNs = (estimate: Estimate): Nanoseconds => {
    if (leader !== undefined) return model.replication(leader)(delays, estimate);
    // Without a leader, a write takes two round trips from whichever node the client has asked.
    const allNs = model.members.map((node) => model.replication(node)(delays, estimate));
    return 2 * Math.max(0, ...allNs.filter(Number.isFinite));
  };
  // A leader answers only after the sync that it began while it waited for its followers.
  const answerNs = leader === undefined ? 0 : model.append(leader)(delays, 'worstNs');
  const pauseNs = DELAYS_PER_PAUSE * getPathNs('worstNs') + answerNs;
  return Number.isFinite(pauseNs) ? { pathNs: getPathNs('usualNs'), pauseNs } : undefined;
}

/** A blocked link counts too, because the path to a quorum must then avoid it. */
function toDelay({ part, blocks, delayNs, messages, targets }: ActiveEffect): Delay[] {
  if (part !== 'disk' && part !== 'link') return [];
  const getNs = (z: number): Nanoseconds => (blocks ? Infinity : (delayNs(z) ?? 0));
  return [{ fault: { targets }, part, messages, usualNs: getNs(0), worstNs: getNs(WORST_Z) }];
}
