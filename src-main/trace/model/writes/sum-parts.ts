import type { WriteLeg, PartTime } from './write-path.ts';
import { WRITE_PARTS } from './write-path.ts';
import type { OperationRow } from '../queries/rows.ts';
import { getTotalDurationNs } from '../time-intervals.ts';

/** A node with less than this share of a part's time is not named. */
const NAMED_SHARE_MIN = 0.03;

/** Returns the wait for a free client that precedes the path of a write, if it had to wait. */
export function listQueueLegs({ dueNs, invokedNs }: OperationRow): WriteLeg[] {
  return dueNs < invokedNs
    ? [{ step: 'queue', part: 'client-queue', node: null, fromNs: dueNs, toNs: invokedNs }]
    : [];
}

/** Returns the mean time per part of some writes. Means add up, and percentiles of parts would not. */
export function sumParts(writes: readonly (readonly WriteLeg[])[]): PartTime[] {
  const byPart = Map.groupBy(writes.flat(), ({ part }) => part);
  return WRITE_PARTS.flatMap((part) => {
    const legs = byPart.get(part);
    if (legs === undefined) return [];
    const ns = getTotalDurationNs(legs);
    const nodes = [...Map.groupBy(legs, ({ node }) => node)].flatMap(([node, own]) =>
      node !== null && getTotalDurationNs(own) >= ns * NAMED_SHARE_MIN ? node : [],
    );
    return { part, ns: ns / writes.length, nodes };
  });
}
