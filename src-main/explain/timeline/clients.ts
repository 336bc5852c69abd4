/**
 * The data for the Timeline's clients row: acknowledged operations, and the periods in which none was
 * acknowledged.
 */
import type { ElectionRow, OperationBucket, OperationRow } from '../../api/index.ts';
import { formatDuration, formatMilliseconds, getLeaderlessTimeMs } from '../../api/index.ts';
import { quantile, sortAscending } from '../../runtime/quantile.ts';
import type { TimelineAxis } from '../drawing/axis.ts';
import { getElectionEndNs, assignSpansToRows } from '../drawing/spans.ts';
import { isWaitLikeOutage } from '../wording/client-wait.ts';
import type { TimelineLayout } from './layout.ts';

/** A period in which clients were active but no operation was acknowledged. */
export interface DowntimePeriod {
  readonly fromNs: number;
  readonly toNs: number;
  readonly text: string;
}

/**
 * Periods without an acknowledged operation that are shorter than this are normal. They are not shown as
 * downtime unless they contain an election.
 */
const SILENCE_NS_MIN = 150_000_000;
const SILENT_BUCKETS_MIN = 3;

/**
 * Drops the buckets at the start of a silence in which no client was waiting, as when the workload is off.
 * `next` is the bucket that ends the silence. Its slowest operation shows since when a client has waited.
 */
function trimIdleBuckets(
  silent: readonly OperationBucket[],
  next: OperationBucket | undefined,
): readonly OperationBucket[] {
  const waitingSinceNs = next === undefined ? Infinity : next.fromNs - (next.maxMs ?? 0) * 1e6;
  const firstActive = silent.find(({ invoked, failed, unknown }) => invoked + failed + unknown > 0);
  // An operation that gives up before any other is invoked has been waiting since before the silence.
  if (firstActive && firstActive.failed + firstActive.unknown > 0) return silent;
  const fromNs = Math.min(waitingSinceNs, firstActive?.fromNs ?? Infinity);
  return silent.filter(({ toNs }) => toNs > fromNs);
}

/**
 * Finds consecutive time buckets in which operations were pending or invoked but none was acknowledged. If
 * such a period overlaps an election, its label has the exact wait, if that differs much from the failover.
 * Otherwise the duration is only as precise as the buckets, and the label says "about".
 */
export function findDowntimePeriods(
  buckets: readonly OperationBucket[],
  elections: readonly ElectionRow[],
): DowntimePeriod[] {
  const periods: DowntimePeriod[] = [];
  let served = false;
  let start = 0;
  const close = (end: number): void => {
    const silent = served ? trimIdleBuckets(buckets.slice(start, end), buckets[end]) : [];
    const [first, last] = [silent[0], silent.at(-1)];
    if (!first || !last || silent.length < SILENT_BUCKETS_MIN) return;
    const election = elections.findLast(
      (row) => row.startedNs < last.toNs && getElectionEndNs(row) > first.fromNs && row.downtimeMs !== null,
    );
    if (!election && last.toNs - first.fromNs < SILENCE_NS_MIN) return;
    const text = labelWait(last.toNs - first.fromNs, election);
    periods.push({ fromNs: first.fromNs, toNs: last.toNs, text });
  };
  for (const [position, bucket] of buckets.entries()) {
    if (bucket.acknowledged === 0) continue;
    close(position);
    served = true;
    start = position + 1;
  }
  close(buckets.length);
  return periods;
}

function labelWait(bucketsNs: number, election: ElectionRow | undefined): string {
  if (election === undefined || election.downtimeMs === null)
    return `clients waited about ${formatDuration(bucketsNs)}`;
  return isWaitLikeOutage(election.downtimeMs, getLeaderlessTimeMs(election))
    ? 'clients waited'
    : `clients waited ${formatMilliseconds(election.downtimeMs)}`;
}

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
