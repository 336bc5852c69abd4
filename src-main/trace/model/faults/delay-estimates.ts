/** Estimates the delays of faults whose effect depends on the timers or on the load. */
import type { Nanoseconds } from '../events.ts';
import { readHeartbeatNs } from '../state/pending-entries.ts';

export interface RunTimers {
  readonly heartbeatNs: Nanoseconds;
  /** The bounds of the random election timeout. */
  readonly minNs: Nanoseconds;
  readonly maxNs: Nanoseconds;
}

export interface DelayEstimate {
  readonly usualNs: Nanoseconds;
  /** The delay in the worst case, or under a load that the estimate does not know. By default, the usual one. */
  readonly worstNs?: Nanoseconds;
  /** How long after the start of the fault its effect begins. */
  readonly startsAfterNs?: Nanoseconds;
  /** How long the effect outlasts the fault. A write or a message that is in flight keeps its delay. */
  readonly lingersNs?: Nanoseconds;
}

/** `lastedNs` is 0 for a fault that has not ended. */
export type DelayEstimator = (timers: RunTimers, lastedNs: Nanoseconds) => DelayEstimate;

/** Longer than any timer, for a fault that stops a part without ending or disconnecting the process. */
export const ENDLESS_NS = 3_600e9;
/** A series of lost messages that is less probable than this is not expected to happen. */
const NEGLIGIBLE_PROBABILITY = 0.01;
/** The bytes that queue on a link with a rate limit: a few messages, and a large batch. */
const [USUAL_QUEUE_BYTES, WORST_QUEUE_BYTES] = [1_000, 100_000];

/** The longest election timeout of etcd, for a run that does not state its own. */
export const DEFAULT_ELECTION_TIMEOUT_NS = 2e9;

/** Reads the timers from a run's options, which are untrusted. */
export function readTimers(options: object): RunTimers {
  const range = (options as { electionTimeoutMs?: { min?: unknown; max?: unknown } | null })
    .electionTimeoutMs;
  const toNs = (ms: unknown): number | undefined => (typeof ms === 'number' && ms > 0 ? ms * 1e6 : undefined);
  const maxNs = toNs(range?.max) ?? DEFAULT_ELECTION_TIMEOUT_NS;
  const minNs = toNs(range?.min) ?? maxNs / 2;
  const heartbeatNs = readHeartbeatNs(options);
  return { heartbeatNs: heartbeatNs === Infinity ? minNs / 10 : heartbeatNs, minNs, maxNs };
}

/** The first stall begins after one interval, and the last one runs to its end. */
export function estimateCpuStalls(busyNs: Nanoseconds, everyNs: Nanoseconds): DelayEstimator {
  return (_, lastedNs) => ({
    usualNs: busyNs,
    startsAfterNs: everyNs,
    lingersNs: busyNs - (lastedNs % everyNs || 0),
  });
}

/** A message that is lost or overtaken is sent again with each heartbeat, until one copy arrives. */
export function estimateLosses(share: number, limitNs: Nanoseconds): DelayEstimator {
  if (share >= 1) return () => ({ usualNs: limitNs });
  return ({ heartbeatNs }) => ({
    usualNs: Math.min((heartbeatNs * share) / (1 - share), limitNs),
    worstNs: Math.min(heartbeatNs * Math.floor(Math.log(NEGLIGIBLE_PROBABILITY) / Math.log(share)), limitNs),
  });
}

/** For a link that passes `bytes` in each interval of `everyNs`. */
export function estimateQueue(bytes: number, everyNs: Nanoseconds): DelayEstimator {
  const getNs = (queued: number): Nanoseconds => Math.min((queued * everyNs) / bytes, ENDLESS_NS);
  return () => ({ usualNs: getNs(USUAL_QUEUE_BYTES), worstNs: getNs(WORST_QUEUE_BYTES) });
}

export function estimateResets(everyNs: Nanoseconds): DelayEstimator {
  return ({ minNs, maxNs }) => ({ usualNs: 0, worstNs: everyNs < minNs ? maxNs : 0 });
}

/** A nemesis does not record the size of a jump, which is then read as 0 and may be of any size. */
export function estimateClockJump(byNs: Nanoseconds): DelayEstimator {
  if (byNs === 0) return ({ maxNs }) => ({ usualNs: 0, worstNs: maxNs });
  return ({ heartbeatNs }) => ({ usualNs: Math.abs(byNs), lingersNs: byNs < 0 ? -byNs : heartbeatNs });
}

export function estimateDrift(rate: number): DelayEstimator {
  if (rate > 1) return ({ heartbeatNs }) => ({ usualNs: heartbeatNs * (rate - 1) });
  return ({ heartbeatNs, minNs }) => ({
    usualNs: heartbeatNs * (1 / rate - 1),
    worstNs: minNs * (1 / rate - 1),
  });
}
