/** Lays out the Timeline's clients row: the bars of acknowledged operations, and single operations. */
import { quantile, sortAscending } from '../../runtime/quantile.ts';
import type { OperationRow } from '../../trace/model/queries/rows.ts';
import type { OperationBucket } from '../../trace/model/queries/timeline-rows.ts';
import type { TimelineAxis } from '../drawing/axis.ts';
import { assignSpansToRows } from '../drawing/spans.ts';
import type { TimelineLayout } from './layout.ts';

/**
 * Returns the value that corresponds to a full-height bar: the most operations acknowledged in any bucket,
 * and at least 1.
 */
export function getMaxAcknowledgedPerBucket(buckets: readonly OperationBucket[]): number {
  let most = 0;
  for (const bucket of buckets) most = Math.max(most, bucket.acknowledged);
  return Math.max(most, 1);
}

/** A bucket counts as a burst if its rate exceeds the 75th percentile by this factor. */
const BURST_FACTOR = 1.5;

/**
 * Returns a rate for a full-height bar, in acknowledged operations per second, or 0 if there are none. It ignores
 * bursts, because the queue that drains after an outage would flatten all other bars.
 */
export function chooseFullBarRate(buckets: readonly OperationBucket[]): number {
  const rates = sortAscending(
    buckets
      .filter(({ acknowledged }) => acknowledged > 0)
      .map(({ acknowledged, fromNs, toNs }) => (acknowledged * 1e9) / (toNs - fromNs)),
  );
  return rates.length === 0 ? 0 : BURST_FACTOR * quantile(rates, 0.75);
}

/** The position of an operation in the clients row, in drawing pixels. */
interface PositionedOperation {
  readonly row: OperationRow;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

const OPERATION_ROWS_MAX = 8;

/**
 * Places each operation in the first row where it overlaps no earlier one. If there are too many rows, the
 * rest share the last row.
 */
export function layoutOperations(
  operations: readonly OperationRow[],
  layout: TimelineLayout,
  axis: TimelineAxis,
): PositionedOperation[] {
  const stacked = assignSpansToRows(
    operations,
    (row) => row.invokedNs,
    (row) => row.completedNs ?? Infinity,
  );
  const rows = Math.min(
    stacked.reduce((most, { row }) => Math.max(most, row + 1), 1),
    OPERATION_ROWS_MAX,
  );
  const { topPx, heightPx } = layout.clients;
  const pitch = (heightPx - 12) / rows;
  const placed: PositionedOperation[] = [];
  for (const { item, row } of stacked) {
    const x = Math.max(axis.x(item.invokedNs), 0);
    const right = Math.min(axis.x(item.completedNs ?? Infinity), layout.plotPx);
    if (right < 0 || x > layout.plotPx) continue;
    placed.push({
      row: item,
      x,
      y: topPx + 5 + Math.min(row, rows - 1) * pitch,
      width: Math.max(right - x, 1),
      height: Math.max(Math.min(pitch - 1, 8), 2),
    });
  }
  return placed;
}
