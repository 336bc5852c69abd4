/** Implements the `writeLatency` expectation. */
import { formatMeasurement } from '../text/amounts.ts';
import { pluralizePlain } from '../text/words.ts';
import type { OperationMeasures } from '../trace/model/load/client-meter.ts';
import type { Expectation } from './language/expectation.ts';
import type { Measurement } from './performing/expectation-result.ts';

/**
 * A percentile that is only a lower bound never meets an upper limit.
 *
 * @param writes Undefined if the trace does not contain all of them.
 */
export function checkWriteLatency(
  expected: NonNullable<Expectation['writeLatency']>,
  writes: OperationMeasures | undefined,
): Measurement {
  if (writes === undefined) return { met: false, measured: 'unknown: part of the trace was discarded' };
  const { count, unanswered } = writes;
  if (count === 0) return { met: false, measured: 'no write was due in the measured time' };
  const checks = (['p50', 'p99', 'max'] as const).flatMap((name) => {
    const [bounds, latency] = [expected[name], writes[name]];
    if (bounds === undefined || latency === null) return [];
    const { atLeast = 0, atMost = Infinity } = bounds;
    const ms = latency.ns / 1e6;
    return {
      met: ms >= atLeast && (latency.isLowerBound ? Infinity : ms) <= atMost,
      measured: `${name} ${latency.isLowerBound ? 'at least ' : ''}${formatMeasurement(ms)} ms`,
    };
  });
  const counts = `${pluralizePlain(count, 'write')}${unanswered > 0 ? `, ${unanswered} unanswered` : ''}`;
  return {
    met: checks.every(({ met }) => met),
    measured: `${checks.map(({ measured }) => measured).join(', ')}; ${counts}`,
  };
}
