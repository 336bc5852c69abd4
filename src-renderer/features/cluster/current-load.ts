import type { Nanoseconds, OperationBucket } from '../../../src-main/api/index.ts';

const WINDOW_NS = 1e9;
/** After this many operations, a silence this long and much longer than any of them means that writes have stopped. */
const STOP = { operations: 5, silenceMs: 500 };

export interface CurrentLoad {
  /** Acknowledged operations per second. */
  readonly perSecond: number;
  /** Null if no operation was acknowledged. `typicalMs` is the weighted median of the buckets' medians. */
  readonly latency: { readonly typicalMs: number; readonly slowestMs: number } | null;
}

/** Summarizes the buckets that ended in the second before `atNs`. Returns null if there are none. */
export function measureCurrentLoad(
  buckets: readonly OperationBucket[],
  atNs: Nanoseconds,
): CurrentLoad | null {
  const recent = buckets.filter(({ toNs }) => toNs <= atNs && toNs > atNs - WINDOW_NS);
  if (recent.length === 0) return null;
  const count = recent.reduce((sum, { acknowledged }) => sum + acknowledged, 0);
  const coveredNs = recent.reduce((sum, { fromNs, toNs }) => sum + toNs - fromNs, 0);
  let seen = 0;
  const typicalMs =
    recent
      .toSorted((a, b) => (a.p50Ms ?? 0) - (b.p50Ms ?? 0))
      .find(({ acknowledged }) => (seen += acknowledged) >= count / 2)?.p50Ms ?? null;
  const slowestMs = Math.max(...recent.map(({ maxMs }) => maxMs ?? 0));
  const silenceMs =
    ((recent.at(-1)?.toNs ?? 0) - (recent.findLast(({ acknowledged }) => acknowledged > 0)?.toNs ?? 0)) / 1e6;
  if (count >= STOP.operations && silenceMs >= Math.max(STOP.silenceMs, 2 * slowestMs))
    return { perSecond: 0, latency: null };
  return {
    perSecond: (count * 1e9) / coveredNs,
    latency: typicalMs === null ? null : { typicalMs, slowestMs },
  };
}
