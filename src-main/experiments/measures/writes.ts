/** Measures the latency and throughput of writes from events. `sql.ts` computes the same values from a trace. */
import type { OperationId } from '../../consensus/replica.ts';
import { quantile, sortAscending } from '../../runtime/quantile.ts';
import type { EventKind, Nanoseconds, TraceEvent } from '../../trace/model/events.ts';
import { UNANSWERED_SHARE } from '../model/results.ts';
import type { IncrementalMetricCollector, MeasuredValue } from './metric-collector.ts';
import { parseRecordedCommand } from '../../trace/model/commands/parse-recorded-command.ts';

interface Write {
  readonly isCompareAndSet: boolean;
  /** When the write should have been sent. An open-loop client may send it later. */
  readonly dueNs: Nanoseconds;
  readonly invokedNs: Nanoseconds;
  /** When the write got a result, or Infinity. A compare-and-set that did not match has a result too. */
  answeredNs: Nanoseconds;
  isAcknowledged: boolean;
}

export class WriteMetricsCollector implements IncrementalMetricCollector {
  // `run-stopped` marks the end of a trial that has no `end` command.
  readonly kinds = new Set<EventKind>(['invoke', 'complete', 'fault-started', 'operator', 'run-stopped']);
  /** Only the shutdown shows whether a write that is in flight at the last step gets an answer. */
  readonly needsShutdown = true;
  readonly #writes: Write[] = [];
  readonly #inFlight = new Map<OperationId, Write>();
  #lastFaultNs: Nanoseconds = 0;

  feed(event: TraceEvent): void {
    const isZeroFault =
      event.kind === 'operator' && parseRecordedCommand(event.command)?.kind === 'zero-fault';
    if (event.kind === 'fault-started' || isZeroFault) this.#lastFaultNs = event.atNs;
    else if (event.kind === 'invoke' && event.call !== 'get') {
      const write = {
        isCompareAndSet: event.call === 'cas',
        dueNs: event.atNs - (event.waitedNs ?? 0),
        invokedNs: event.atNs,
        answeredNs: Infinity,
        isAcknowledged: false,
      };
      this.#writes.push(write);
      this.#inFlight.set(event.operation, write);
    } else if (event.kind === 'complete') {
      const write = this.#inFlight.get(event.operation);
      if (write === undefined) return;
      this.#inFlight.delete(event.operation);
      write.isAcknowledged = event.outcome === 'ok';
      const isMismatch = write.isCompareAndSet && event.outcome === 'fail' && event.index !== undefined;
      if (write.isAcknowledged || isMismatch) write.answeredNs = event.atNs;
    }
  }

  read(endNs: Nanoseconds): Record<string, MeasuredValue> {
    const measured = this.#writes.filter(
      ({ dueNs, invokedNs }) => dueNs >= this.#lastFaultNs && invokedNs <= endNs,
    );
    const latenciesNs = sortAscending(
      measured
        .filter(({ isAcknowledged, answeredNs }) => isAcknowledged && answeredNs <= endNs)
        .map(({ dueNs, answeredNs }) => answeredNs - dueNs),
    );
    const latencyMs = (share: number): MeasuredValue =>
      latenciesNs.length === 0 ? null : quantile(latenciesNs, share) / 1e6;
    const windowNs = endNs - Math.max(this.#lastFaultNs, this.#writes[0]?.invokedNs ?? Infinity);
    // An answer during the shutdown is too late if the write had already waited longer than every measured one.
    const longestNs = latenciesNs.at(-1) ?? 0;
    const unanswered = measured.filter(
      ({ dueNs, answeredNs }) => answeredNs === Infinity || (answeredNs > endNs && endNs - dueNs > longestNs),
    );
    return {
      commitLatency: latencyMs(0.5),
      commitLatencyP99: latencyMs(0.99),
      throughput: windowNs > 0 ? (latenciesNs.length * 1e9) / windowNs : null,
      [UNANSWERED_SHARE]: measured.length === 0 ? null : unanswered.length / measured.length,
    };
  }
}
