import { createHistogram } from 'node:perf_hooks';
import type { Milliseconds } from '../../consensus/replica.ts';
import type { WorkloadMetrics } from '../node-messages.ts';
import { readAwakeMs } from '../../runtime/sleep/awake-clock.ts';
import type { OperationCompletion } from './operation.ts';

const figures = { lowest: 1, highest: 3_600_000_000, figures: 3 };

/**
 * Counts completed operations and records their latency in a fixed-size histogram with three significant
 * digits.
 */
export class LatencyMeter {
  readonly #startedMs = readAwakeMs();
  readonly #latencyUs = createHistogram(figures);
  #failed = 0;

  note(outcome: OperationCompletion['outcome'], tookMs: Milliseconds): void {
    if (outcome === 'ok') this.#latencyUs.record(Math.max(1, Math.round(tookMs * 1000)));
    else this.#failed++;
  }

  read(): WorkloadMetrics {
    const acknowledged = this.#latencyUs.count;
    const percentileMs = (share: number): number | null =>
      acknowledged === 0 ? null : this.#latencyUs.percentile(share) / 1000;
    return {
      ms: readAwakeMs() - this.#startedMs,
      acknowledged,
      failed: this.#failed,
      p50Ms: percentileMs(50),
      p99Ms: percentileMs(99),
    };
  }
}
