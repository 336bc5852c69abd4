/** Implements the `writeLatency` expectation. */
import type { WriteTimes } from '../checks/disks/audit-messages.ts';
import { getQuantileRank } from '../runtime/quantile.ts';
import { formatMeasurement } from '../text/amounts.ts';
import { pluralizePlain } from '../text/words.ts';
import type { Expectation } from './language/expectation.ts';
import type { Measurement } from './performing/expectation-result.ts';

const PERCENTILES = { p50: 50, p99: 99, max: 100 } as const;

/**
 * Checks percentiles of the latency of these writes. The latency of an unanswered write is known only to be at
 * least as long as its client waited, so a bound is met only if it holds for every such latency.
 *
 * @param writes Undefined if the trace does not contain all of them.
 */
export function checkWriteLatency(
  expected: NonNullable<Expectation['writeLatency']>,
  writes: readonly WriteTimes[] | undefined,
): Measurement {
  const waitedMs = ({ fromNs, toNs }: WriteTimes): number => (toNs - fromNs) / 1e6;
  const all = writes ?? [];
  const shortest = Float64Array.from(all, waitedMs).sort();
  const longest = Float64Array.from(all, (one) => (one.isAnswered ? waitedMs(one) : Infinity)).sort();
  const checks = Object.entries(PERCENTILES).flatMap(([name, percent]) => {
    const bounds = expected[name as keyof typeof PERCENTILES];
    if (bounds === undefined) return [];
    const { atLeast, atMost } = bounds;
    const rank = getQuantileRank(percent / 100, all.length) - 1;
    const [low = 0, high = Infinity] = [shortest[rank], longest[rank]];
    return {
      met: low >= (atLeast ?? 0) && high <= (atMost ?? Infinity),
      measured: `${name} ${low === high ? '' : 'at least '}${formatMeasurement(low)} ms`,
    };
  });
  if (writes === undefined) return { met: false, measured: 'unknown: part of the trace was discarded' };
  if (writes.length === 0) return { met: false, measured: 'no write was started' };
  const unanswered = writes.filter(({ isAnswered }) => !isAnswered).length;
  const count = `${pluralizePlain(writes.length, 'write')}${unanswered > 0 ? `, ${unanswered} unanswered` : ''}`;
  return {
    met: checks.every(({ met }) => met),
    measured: `${checks.map(({ measured }) => measured).join(', ')}; ${count}`,
  };
}
