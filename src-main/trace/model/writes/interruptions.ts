/** Reassigns the time of a write during which a node was paused or stalling, or no leader could commit. */
import type { NodeId } from '../../../consensus/replica.ts';
import type { Nanoseconds } from '../events.ts';
import { getTotalDurationNs, type TimeInterval } from '../time-intervals.ts';
import { splitLeg, type LegPart } from './path-builder.ts';
import type { WriteLeg, WritePart } from './write-path.ts';

interface NodeInterval extends TimeInterval {
  readonly node: NodeId;
}

/** A fault that stalls a node for `busyNs` in every `everyNs`. The times of the single stalls are not recorded. */
export interface CpuStalls extends NodeInterval {
  readonly busyNs: Nanoseconds;
  readonly everyNs: Nanoseconds;
}

export interface Interruptions {
  readonly pauses: readonly NodeInterval[];
  readonly leaderless: readonly TimeInterval[];
  readonly stalls: readonly CpuStalls[];
}

/** The parts in which the trace shows no work on the write, so that a missing leader explains the wait. */
const IDLE_PARTS: readonly WritePart[] = [
  'retry',
  'to-and-from-leader',
  'forwarder',
  'leader',
  'send-queue',
  'unknown',
];
/** A write keeps its parts if stalls cannot have taken this share of it. */
const STALLED_SHARE_MIN = 0.5;
/** Stalls that hit less than this share of the writes cannot have delayed a typical one. */
const HIT_SHARE_MIN = 0.2;

/** Leaves out the stalls that are too rare to matter to the typical writes, which took `ns`. */
export function omitRareStalls(interruptions: Interruptions, ns: Nanoseconds): Interruptions {
  const stalls = interruptions.stalls.filter(
    ({ busyNs, everyNs }) => (busyNs + ns) / everyNs >= HIT_SHARE_MIN,
  );
  return { ...interruptions, stalls };
}

export function applyInterruptions(
  legs: readonly WriteLeg[],
  { pauses, leaderless, stalls }: Interruptions,
): WriteLeg[] {
  const mark = (leg: WriteLeg, part: WritePart, intervals: readonly LegPart[]): WriteLeg[] =>
    splitLeg(
      leg,
      intervals
        .filter(({ fromNs, toNs }) => fromNs < leg.toNs && toNs > leg.fromNs)
        .map(({ fromNs, toNs, node = null }) => ({ fromNs, toNs, part, node })),
    );
  const ns = getTotalDurationNs(legs);
  const active = stalls.filter((stall) =>
    legs.some((leg) => waitsFor(leg, stall) && stall.fromNs < leg.toNs && stall.toNs > leg.fromNs),
  );
  const stalledNsMax = active.reduce((sum, { busyNs, everyNs }) => sum + Math.ceil(ns / everyNs) * busyNs, 0);
  const possible = stalledNsMax >= ns * STALLED_SHARE_MIN ? active : [];
  return legs
    .flatMap((leg) =>
      mark(
        leg,
        'paused',
        pauses.filter((pause) => waitsFor(leg, pause)),
      ),
    )
    .flatMap((leg) =>
      IDLE_PARTS.includes(leg.part) && leg.step !== 'reply' ? mark(leg, 'no-leader', leaderless) : leg,
    )
    .flatMap((leg) =>
      mark(
        leg,
        'cpu-stall',
        possible.filter((stall) => mayBeStalled(leg, stall)),
      ),
    );
}

function waitsFor(leg: WriteLeg, { node }: NodeInterval): boolean {
  return leg.node === node || leg.peer === node;
}

function mayBeStalled(leg: WriteLeg, stalls: CpuStalls): boolean {
  return leg.part !== 'paused' && leg.part !== 'no-leader' && waitsFor(leg, stalls);
}
