import type { Nanoseconds } from '../../trace/model/events.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';

type Lineage = Pick<TraceInfo, 'runId' | 'forkedFrom' | 'fork'>;

/**
 * Returns the fork point in the time of each run, if one run is a fork of the other, or if both were forked from the
 * same point.
 */
export function findForkPoints(a: Lineage, b: Lineage): { a: Nanoseconds; b: Nanoseconds } | undefined {
  if (b.fork && b.forkedFrom?.runId === a.runId) return { a: b.forkedFrom.atNs, b: b.fork.startNs };
  if (a.fork && a.forkedFrom?.runId === b.runId) return { a: a.fork.startNs, b: a.forkedFrom.atNs };
  const isSamePoint =
    a.forkedFrom?.runId === b.forkedFrom?.runId && a.forkedFrom?.atNs === b.forkedFrom?.atNs;
  return a.fork && b.fork && isSamePoint ? { a: a.fork.startNs, b: b.fork.startNs } : undefined;
}
