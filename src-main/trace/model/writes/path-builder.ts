/** Builds the legs of a write, so that they add up whatever the trace lacks. */
import type { NodeId } from '../../../consensus/replica.ts';
import type { Nanoseconds } from '../events.ts';
import type { TimeInterval } from '../time-intervals.ts';
import type { WriteLeg, WritePart, WriteStep } from './write-path.ts';

/** An interval, and the fields that it replaces in a leg that it overlaps. */
export type LegPart = TimeInterval & Partial<WriteLeg>;

export class PathBuilder {
  readonly #legs: WriteLeg[] = [];
  readonly #endNs: Nanoseconds;
  #atNs: Nanoseconds;

  constructor({ fromNs, toNs }: TimeInterval) {
    this.#atNs = fromNs;
    this.#endNs = toNs;
  }

  /** Adds a leg from the end of the last one to `untilNs`, or to the end of the write if that is earlier. */
  add(
    untilNs: Nanoseconds,
    step: WriteStep,
    part: WritePart,
    node: NodeId | null,
    { parts = [], peer }: { parts?: readonly LegPart[]; peer?: NodeId } = {},
  ): void {
    const toNs = Math.min(untilNs, this.#endNs);
    if (!(toNs > this.#atNs)) return;
    this.#legs.push(
      ...splitLeg({ step, part, node, fromNs: this.#atNs, toNs, ...(peer && { peer }) }, parts),
    );
    this.#atNs = toNs;
  }

  addUnknown(untilNs: Nanoseconds): void {
    this.add(untilNs, 'unknown', 'unknown', null);
  }

  /** Returns the legs. Any time that is left is unknown. */
  finish(): WriteLeg[] {
    this.addUnknown(this.#endNs);
    return this.#legs;
  }
}

/** Splits a leg at the parts that overlap it. Where parts overlap each other, the earlier one wins. */
export function splitLeg(leg: WriteLeg, parts: readonly LegPart[]): WriteLeg[] {
  const legs: WriteLeg[] = [];
  let atNs = leg.fromNs;
  for (const part of parts.toSorted((a, b) => a.fromNs - b.fromNs)) {
    const [fromNs, toNs] = [Math.max(atNs, part.fromNs), Math.min(leg.toNs, part.toNs)];
    if (!(toNs > fromNs)) continue;
    if (fromNs > atNs) legs.push({ ...leg, fromNs: atNs, toNs: fromNs });
    legs.push({ ...leg, ...part, fromNs, toNs });
    atNs = toNs;
  }
  return atNs < leg.toNs ? [...legs, { ...leg, fromNs: atNs }] : legs;
}
