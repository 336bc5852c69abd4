/**
 * The data for the log activity band below each node's bar: when its log grew and when its commit index
 * advanced.
 */
import type { LogIndex, NodeId } from '../../consensus/replica.ts';
import type { QueryResult } from '../../trace/model/queries/queries.ts';
import type { TimelineAxis } from '../drawing/axis.ts';
import { getViewportDurationNs } from '../drawing/viewport.ts';
import type { Viewport } from '../drawing/viewport.ts';

/** The time ranges in which each node appended and committed entries. */
export interface LogActivity {
  readonly appended: ReadonlyMap<NodeId, readonly Viewport[]>;
  readonly committed: ReadonlyMap<NodeId, readonly Viewport[]>;
}

type Buckets = Viewport & { readonly buckets: number };

export function buildLogActivity({ nodes, appended }: QueryResult<'commits'>, window: Buckets): LogActivity {
  return {
    appended: new Map(appended.map(({ node, buckets }) => [node, toTimeRanges(buckets, window)])),
    committed: new Map(
      nodes.map(({ node, indexes }) => [node, toTimeRanges(runLengthEncodeCommits(indexes), window)]),
    ),
  };
}

/** Run-length encodes the buckets that contain a commit, as a flat list of (first bucket, count) pairs. */
function runLengthEncodeCommits(indexes: readonly (LogIndex | null)[]): number[] {
  const runs: number[] = [];
  for (const [at, index] of indexes.entries()) {
    if (index === null) continue;
    const [first = -1, count = 0] = runs.slice(-2);
    if (first + count === at && count > 0) runs[runs.length - 1] = count + 1;
    else runs.push(at, 1);
  }
  return runs;
}

function toTimeRanges(runs: readonly number[], window: Buckets): Viewport[] {
  const widthNs = getViewportDurationNs(window) / window.buckets;
  const found: Viewport[] = [];
  for (let at = 0; at + 1 < runs.length; at += 2) {
    const fromNs = window.fromNs + (runs[at] ?? 0) * widthNs;
    found.push({ fromNs, toNs: fromNs + (runs[at + 1] ?? 0) * widthNs });
  }
  return found;
}

/** Converts a node's time ranges to pixel ranges, clipped to the plot. */
export function toPixelRanges(
  found: readonly Viewport[],
  node: NodeId,
  axis: TimelineAxis,
): { x: number; width: number }[] {
  const rects: { x: number; width: number }[] = [];
  for (const { fromNs, toNs } of found) {
    const left = Math.max(axis.x(fromNs, node), 0);
    const right = Math.min(axis.x(toNs, node), axis.widthPx);
    if (right > left) rects.push({ x: left, width: right - left });
  }
  return rects;
}
