import type { Nanoseconds } from '../../../model/events.ts';
import type { QueryResult } from '../../../model/queries/queries.ts';
import type { LaneSegment, LeasePeriod } from '../../../model/queries/timeline-rows.ts';
import { compareNodeIds } from '../../../model/state/reducer.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { getTraceEndNs } from '../state-at.ts';

interface Window {
  fromNs: Nanoseconds;
  toNs: Nanoseconds;
}

type StoredLane = LaneSegment & { lease: number };

/**
 * Implements the `lanes` query. For each node's row on the timeline, it returns the periods in which status,
 * role and term were constant, and the periods in which the node held a lease. Periods are clipped to the
 * time range. A node that never started has no periods.
 */
export function queryTimelineLanes(trace: QueryableTrace, window: Window): QueryResult<'lanes'> {
  const isOpen = window.toNs > getTraceEndNs(trace);
  const segments: LaneSegment[] = [];
  const leases: LeasePeriod[] = [];
  for (const node of nodesWithLanes(trace)) {
    let segment: LaneSegment | undefined;
    let lease: LeasePeriod | undefined;
    for (const row of clippedRows(trace, node, window, isOpen)) {
      const { fromNs, toNs, status, role, term } = row;
      // Merge consecutive rows that differ only in the lease, because leases and role segments are reported
      // separately.
      if (segment?.status === status && segment.role === role && segment.term === term) segment.toNs = toNs;
      else segments.push((segment = { node, fromNs, toNs, status, role, term }));
      if (row.lease === 0) lease = undefined;
      else if (lease !== undefined) lease.toNs = toNs;
      else leases.push((lease = { node, fromNs, toNs }));
    }
  }
  return { segments: segments.sort((a, b) => a.fromNs - b.fromNs || compareNodeIds(a.node, b.node)), leases };
}

/** Lists the distinct nodes by skipping through the index from one to the next. */
function nodesWithLanes(trace: QueryableTrace): string[] {
  return trace
    .statement(
      `WITH RECURSIVE node(id) AS (
        SELECT min(node) FROM lane UNION ALL
        SELECT (SELECT min(node) FROM lane WHERE node > id) FROM node WHERE id IS NOT NULL
      ) SELECT id FROM node WHERE id IS NOT NULL`,
    )
    .pluck()
    .all() as string[];
}

function clippedRows(
  trace: QueryableTrace,
  node: string,
  { fromNs, toNs }: Window,
  isOpen: boolean,
): StoredLane[] {
  const rows = trace
    .statement(
      `SELECT node, from_ns AS fromNs, to_ns AS toNs, status, role, term, lease FROM lane
      WHERE node = @node AND from_ns < @toNs
        AND from_ns >= coalesce((SELECT max(from_ns) FROM lane WHERE node = @node AND from_ns <= @fromNs), 0)
      ORDER BY from_ns`,
    )
    .all({ node, fromNs, toNs }) as StoredLane[];
  const [first] = rows;
  const last = rows[rows.length - 1];
  if (first !== undefined && first.fromNs < fromNs) first.fromNs = fromNs;
  if (last !== undefined && (last.toNs === null || last.toNs > toNs)) last.toNs = isOpen ? null : toNs;
  return rows;
}
