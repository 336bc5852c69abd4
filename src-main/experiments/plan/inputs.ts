/** Completes a request with its defaults and with what its scrape says. */
import type { PlanRequest, PlanTimers } from '../model/plan-request.ts';
import { findQuantileBucket, getQuantileMs, getUpperEdgeMs } from './histogram.ts';
import { getLongestRoundTripMs, type Layout } from './layouts.ts';
import { resolveNetwork, type PlanNetwork } from './network.ts';
import { readFsyncHistogram, type FsyncHistogram } from './scrape.ts';
import { readSyncCounts, type SyncCounts } from './syncs.ts';
import { DEFAULT_TIMERS, type Delays } from './timers.ts';

/** A typical fsync on an SSD. */
export const DEFAULT_FSYNC_MS = 2;
const DEFAULT_FSYNCS_PER_SECOND = 50;

export interface PlanInputs extends PlanNetwork {
  readonly request: PlanRequest;
  /** The operator's first setting, or else the system's default. */
  readonly currentTimers: PlanTimers;
  readonly syncs: SyncCounts;
  readonly histogram: FsyncHistogram | undefined;
  /** The disk that is simulated: the histogram, or a fixed time if that is longer than its median. */
  readonly disk: number | FsyncHistogram;
  /** The median fsync time of `disk`. */
  readonly fsyncMs: number;
  /** The fsync time of the slowest disk. In a scrape, this is the upper edge of the bucket with the highest p99. */
  readonly slowFsyncMs: number;
  /** The longest single fsync or stall that the operator reported. Infinity if a scrape gives no bound. */
  readonly longestFsyncMs: number;
  readonly fsyncsPerSecond: number;
}

/** @throws PlanError if the scrape is unusable or a round-trip time is missing */
export function resolveInputs(request: PlanRequest): PlanInputs {
  const { fsync = { ms: DEFAULT_FSYNC_MS }, fsyncsPerSecond = DEFAULT_FSYNCS_PER_SECOND } = request;
  const histogram = 'scrape' in fsync ? readFsyncHistogram(fsync.scrape) : undefined;
  const fixedMs = fsync.ms ?? 0;
  const medianMs = histogram === undefined ? 0 : getQuantileMs(histogram.buckets, 0.5);
  const disks = histogram?.sources ?? [];
  return {
    request,
    currentTimers: request.timers?.[0] ?? DEFAULT_TIMERS[request.system],
    syncs: readSyncCounts(request.system),
    histogram,
    disk: histogram !== undefined && medianMs >= fixedMs ? histogram : fixedMs,
    fsyncMs: Math.max(fixedMs, medianMs),
    slowFsyncMs: Math.max(
      fixedMs,
      ...disks.map((buckets) => getUpperEdgeMs(findQuantileBucket(buckets, 0.99))),
    ),
    longestFsyncMs: Math.max(
      fixedMs,
      request.stallMs ?? 0,
      ...disks.map((buckets) => findQuantileBucket(buckets, 1).toMs),
    ),
    fsyncsPerSecond,
    ...resolveNetwork(request),
  };
}

export function getDelays({ roundTrips, fsyncMs, syncs }: PlanInputs, layout: Layout): Delays {
  return {
    roundTripMs: getLongestRoundTripMs(layout, roundTrips),
    fsyncMs,
    electionSyncs: syncs.perElection,
  };
}
