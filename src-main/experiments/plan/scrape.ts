/** Reads the fsync histogram and the peer round-trip times from saved scrapes of etcd's `/metrics`. */
import {
  FSYNC_METRIC,
  FSYNC_METRICS,
  HASHICORP_METRIC,
  ROUND_TRIP_METRIC,
} from '../../formats/model/scrape-lines.ts';
import { findQuantileBucket, getQuantileMs, type Bucket } from './histogram.ts';
import { PlanError } from './plan-error.ts';
import { readHistograms, type HistogramSample } from './prometheus-text.ts';

export interface FsyncHistogram {
  /** In ascending order. The last bucket has no upper edge. */
  readonly buckets: readonly Bucket[];
  /** The number of fsyncs in all buckets, at least 1. */
  readonly count: number;
  /** The histograms that were added up, such as one for each member. None is empty. */
  readonly sources: readonly (readonly Bucket[])[];
}

export const SOURCES_MAX = 100;
export const BUCKETS_MAX = 64;

/** The lines of one histogram's buckets, keyed by their upper edge in milliseconds. */
type Snapshot = Map<number, HistogramSample>;

function fail(message: string): never {
  throw new PlanError('fsync', message);
}

/**
 * Returns the histogram of WAL fsyncs. If the text has several, those of different members are added up, and an
 * earlier scrape of the same member is dropped.
 *
 * @throws PlanError if the histogram is missing, incomplete, inconsistent or empty
 */
export function readFsyncHistogram(text: string): FsyncHistogram {
  let sources: { series: string; buckets: Bucket[] }[] = [];
  for (const { series, buckets: snapshot, count } of readHistograms(text, FSYNC_METRICS)) {
    if (snapshot.size === 0) continue;
    if (count !== undefined && !snapshot.has(Infinity)) snapshot.set(Infinity, count);
    const buckets = toBuckets(snapshot);
    const edges = sources[0]?.buckets ?? buckets;
    if (edges.length !== buckets.length || edges.some(({ toMs }, at) => toMs !== buckets[at]?.toMs))
      fail(
        `The fsync histogram at line ${getFirstLine(snapshot)} of the scrape has other buckets than the one before it. Keep only one of them.`,
      );
    // Counters only grow, so a later scrape of a member contains the earlier one.
    if (sources.some((other) => other.series === series && contains(other.buckets, buckets))) continue;
    sources = sources.filter((other) => other.series !== series || !contains(buckets, other.buckets));
    sources.push({ series, buckets });
    if (sources.length > SOURCES_MAX)
      fail(`The scrape has more than ${SOURCES_MAX} fsync histograms. Keep only those of one cluster.`);
  }
  const buckets = sources[0]?.buckets.map((bucket, at) => ({
    ...bucket,
    count: sources.reduce((sum, source) => sum + (source.buckets[at]?.count ?? 0), 0),
  }));
  if (buckets === undefined) fail(explainMissingHistogram(text));
  const count = buckets.reduce((sum, bucket) => sum + bucket.count, 0);
  if (count === 0)
    fail(
      'The fsync histogram in the scrape has no samples. Scrape a node that has served writes, or give an fsync time such as 2ms.',
    );
  return {
    buckets,
    count,
    sources: sources.map((source) => source.buckets).filter((own) => own.some((bucket) => bucket.count > 0)),
  };
}

function explainMissingHistogram(text: string): string {
  const cause = HASHICORP_METRIC.test(text)
    ? 'Consul, Nomad and Vault export no histogram of their fsyncs, so give an fsync time such as 2ms'
    : "It may be cut off. Save the whole output of etcd's /metrics, or give an fsync time such as 2ms";
  return `The scrape has no lines of ${FSYNC_METRIC}_bucket. ${cause}.`;
}

function contains(later: readonly Bucket[], earlier: readonly Bucket[]): boolean {
  return earlier.every(({ count }, at) => count <= (later[at]?.count ?? 0));
}

function getFirstLine(snapshot: Snapshot): number {
  return snapshot.values().next().value?.line ?? 1;
}

/** Converts cumulative counts into the count of each bucket. */
function toBuckets(snapshot: Snapshot): Bucket[] {
  const where = `The fsync histogram at line ${getFirstLine(snapshot)} of the scrape`;
  if (!snapshot.has(Infinity))
    fail(
      `${where} is cut off: it has no bucket le="+Inf". The slowest fsyncs cause the elections, so include all of its lines.`,
    );
  if (snapshot.size < 2) fail(`${where} has only the bucket le="+Inf". Include all of its lines.`);
  if (snapshot.size > BUCKETS_MAX)
    fail(`${where} has more than ${BUCKETS_MAX} buckets. Remove some of them.`);
  let below = { edgeMs: 0, value: 0 };
  return [...snapshot]
    .sort(([one], [other]) => one - other)
    .map(([edgeMs, { value, line }]) => {
      if (value < below.value)
        fail(
          `Line ${line} of the scrape counts ${value} fsyncs, fewer than the ${below.value} of a lower bucket. Buckets are cumulative, so the line is cut off or was changed. Save the output of /metrics again.`,
        );
      if (!Number.isInteger(value))
        fail(
          `Line ${line} of the scrape counts ${value} fsyncs, which is not a whole number. Use the counters from /metrics, not the result of a query such as rate().`,
        );
      const bucket = { fromMs: below.edgeMs, toMs: edgeMs, count: value - below.value };
      below = { edgeMs, value };
      return bucket;
    });
}

/**
 * Estimates the round-trip time in milliseconds to each peer that etcd has probed, by member id. If several
 * scrapes have a time for a peer, the longest one counts.
 *
 * @throws PlanError if a line of this metric is malformed
 */
export function readPeerRoundTrips(text: string): Map<string, number> {
  const times = new Map<string, number>();
  for (const { buckets, sum, count } of readHistograms(text, [ROUND_TRIP_METRIC])) {
    const peer = count?.labels.get('To');
    if (peer === undefined || sum === undefined || !count?.value) continue;
    const totals = new Map([...buckets].map(([edgeMs, { value }]) => [edgeMs, value]));
    // A count below that of a bucket has lost its last digits.
    if (totals.values().some((total) => total > count.value)) continue;
    const ms = estimateRoundTripMs(totals.set(Infinity, count.value), (1000 * sum.value) / count.value);
    times.set(peer, Math.max(times.get(peer) ?? 0, ms));
  }
  return times;
}

/**
 * Half of etcd's probes open a new connection, and so take several round trips. If that raises the mean above the
 * bucket of the faster half, the slowest probe of the faster half is the estimate.
 *
 * @param totals The cumulative count at each upper edge in milliseconds.
 */
function estimateRoundTripMs(totals: ReadonlyMap<number, number>, meanMs: number): number {
  const edges = [...totals].sort(([first], [second]) => first - second);
  const buckets = edges.map(([toMs, total], index) => {
    const [fromMs, below] = edges[index - 1] ?? [0, 0];
    return { fromMs, toMs, count: total - below };
  });
  const { toMs } = findQuantileBucket(buckets, 0.25);
  return meanMs <= toMs ? meanMs : Math.min(toMs, getQuantileMs(buckets, 0.5));
}
