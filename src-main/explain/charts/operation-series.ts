/**
 * Converts time buckets of client operations into the latency and throughput series for the Latency view, the
 * Cluster view and the report.
 */
import { median } from '../../runtime/quantile.ts';
import type { OperationBucket } from '../../trace/model/queries/timeline-rows.ts';
import { TICK_INTERVALS_NS } from '../drawing/ticks.ts';

export interface TimeSeriesPoint {
  /** Seconds since the start of the run. */
  readonly x: number;
  /** The value, or null for a gap in the line. */
  readonly y: number | null;
  /** True if the point only extends the next one back to the start of its operation. */
  readonly isExtension?: boolean;
}

interface ThroughputInterval {
  readonly fromNs: number;
  readonly toNs: number;
  readonly acknowledged: number;
  readonly perSecond: number;
}

export interface OperationSeries {
  readonly p50: TimeSeriesPoint[];
  readonly p99: TimeSeriesPoint[];
  /**
   * Acknowledged operations per second, with one data point per time bucket. Several consecutive buckets
   * share one averaged rate, so the line looks like a staircase.
   */
  readonly perSecond: TimeSeriesPoint[];
  readonly intervals: ThroughputInterval[];
  /** The length of the intervals over which throughput is averaged. It is a multiple of the bucket width. */
  readonly intervalNs: number;
}

const SECOND_NS = 1e9;
/**
 * The target number of operations in each interval over which throughput is averaged. With this many, a
 * difference of one operation changes the rate by only 5%.
 */
const OPERATIONS_PER_INTERVAL = 20;
/**
 * The minimum number of operations in an averaging interval that is one second or longer. It is lower than
 * `OPERATIONS_PER_INTERVAL`, because even longer intervals would hide outages. Clients usually send a whole
 * number of operations per second, so the throughput line still looks smooth.
 */
const OPERATIONS_PER_LONG_INTERVAL = 4;
const INTERVALS_MIN = 8;
/**
 * The latency line has a gap wherever two data points are further apart than this multiple of the median
 * spacing.
 */
const GAP_FACTOR = 3;

/**
 * Builds the latency and throughput series.
 * @param buckets Contiguous buckets of equal width, in order.
 * @param endNs The end of the recording.
 */
export function buildOperationSeries(buckets: readonly OperationBucket[], endNs: number): OperationSeries {
  const recorded = buckets.filter(({ fromNs }) => fromNs < endNs);
  const served = recorded.filter(({ acknowledged }) => acknowledged > 0);
  // For each bucket that contains operations, the time since the previous such bucket.
  const gaps = served.slice(1).map(({ fromNs, acknowledged }, at) => ({
    ns: fromNs - (served[at]?.fromNs ?? 0),
    acknowledged,
  }));
  const breakNs = Math.min(GAP_FACTOR * (median(gaps.map(({ ns }) => ns)) ?? 0), SECOND_NS);
  const intervalNs = intervalWidth(recorded, median(gaps.map(({ ns, acknowledged }) => ns / acknowledged)));
  const intervals = throughput(recorded, intervalNs, endNs);
  const rates = new Map(
    intervals.map(({ fromNs, perSecond }) => [Math.floor(fromNs / intervalNs), perSecond]),
  );
  return {
    p50: latencyLine(recorded, 'p50Ms', breakNs, endNs),
    p99: latencyLine(recorded, 'p99Ms', breakNs, endNs),
    perSecond: recorded.flatMap((bucket) => {
      const y = rates.get(Math.floor(bucket.fromNs / intervalNs));
      return y === undefined ? [] : [{ x: middleOf(bucket, endNs), y }];
    }),
    intervals,
    intervalNs,
  };
}

/** Returns true if no line segment touches this point, so that it must be drawn as a dot. */
export function isIsolatedDataPoint(points: readonly TimeSeriesPoint[], at: number): boolean {
  const hasValue = (position: number): boolean => Number.isFinite(points[position]?.y);
  return hasValue(at) && !hasValue(at - 1) && !hasValue(at + 1);
}

/** Returns the midpoint of a bucket, in seconds. */
function middleOf({ fromNs, toNs }: OperationBucket, endNs: number): number {
  return (fromNs + Math.min(toNs, endNs)) / 2 / SECOND_NS;
}

/**
 * Builds the line for one latency percentile. Under a light load many buckets are empty, so the line
 * continues across them and is interrupted only by an idle time longer than `breakNs`.
 *
 * Few operations end while they are very slow. The value of a slow operation therefore also covers the empty
 * buckets during which it was in flight.
 */
function latencyLine(
  buckets: readonly OperationBucket[],
  percentile: 'p50Ms' | 'p99Ms',
  breakNs: number,
  endNs: number,
): TimeSeriesPoint[] {
  const served = buckets.filter(({ acknowledged }) => acknowledged > 0);
  return served.flatMap((bucket, at) => {
    const point = { x: middleOf(bucket, endNs), y: bucket[percentile] };
    const emptyFromNs = served[at - 1]?.toNs ?? buckets[0]?.fromNs ?? 0;
    const latencyNs = (point.y ?? 0) * 1e6;
    const isSlow = latencyNs > bucket.toNs - bucket.fromNs;
    const fromNs = isSlow ? Math.max(emptyFromNs, point.x * SECOND_NS - latencyNs) : bucket.fromNs;
    const isBreak = at > 0 && fromNs - emptyFromNs >= breakNs;
    return [
      ...(isBreak ? [{ x: (emptyFromNs + fromNs) / 2 / SECOND_NS, y: null }] : []),
      ...(fromNs < bucket.fromNs ? [{ x: fromNs / SECOND_NS, y: point.y, isExtension: true }] : []),
      point,
    ];
  });
}

/**
 * Chooses the width of the throughput intervals to suit the load. Intervals with only one or two operations
 * would turn a steady load into a sawtooth.
 *
 * @param spacingNs The typical time between two acknowledgements, or null if there are too few.
 */
function intervalWidth(buckets: readonly OperationBucket[], spacingNs: number | null): number {
  const [first] = buckets;
  if (first === undefined) return SECOND_NS;
  const bucketNs = first.toNs - first.fromNs;
  if (spacingNs === null) return bucketNs;
  const widestNs = (buckets.length * bucketNs) / INTERVALS_MIN;
  const widths = [
    bucketNs,
    ...TICK_INTERVALS_NS.filter((ns) => ns > bucketNs && ns % bucketNs === 0 && ns <= widestNs),
  ];
  const isEnough = (ns: number): boolean =>
    ns / spacingNs >= (ns >= SECOND_NS ? OPERATIONS_PER_LONG_INTERVAL : OPERATIONS_PER_INTERVAL);
  return widths.find(isEnough) ?? Math.max(...widths);
}

/**
 * Computes the throughput in each interval. The recording may cover only part of the first and last
 * intervals. Their rate is then computed from the covered part, and they are omitted if less than half is
 * covered.
 */
function throughput(
  buckets: readonly OperationBucket[],
  intervalNs: number,
  endNs: number,
): ThroughputInterval[] {
  const sums = new Map<number, Omit<ThroughputInterval, 'perSecond'>>();
  for (const { fromNs, toNs, acknowledged } of buckets) {
    const position = Math.floor(fromNs / intervalNs);
    const before = sums.get(position);
    sums.set(position, {
      fromNs: before?.fromNs ?? fromNs,
      toNs: Math.min(toNs, endNs),
      acknowledged: (before?.acknowledged ?? 0) + acknowledged,
    });
  }
  return [...sums.values()]
    .filter(({ fromNs, toNs }) => toNs - fromNs >= intervalNs / 2)
    .map((sum) => ({ ...sum, perSecond: (sum.acknowledged * SECOND_NS) / (sum.toNs - sum.fromNs) }));
}
