/** Measures what the clients saw: latency, throughput and whether they kept their rate. `sql.ts` has the SQL for the first two. */
import type { EventKind, Nanoseconds, TraceEvent } from '../../trace/model/events.ts';
import type { Backlog } from '../../trace/model/load/backlog.ts';
import { findWorstBacklog } from '../../trace/model/load/find-backlog.ts';
import { LatencySample, type Latency } from '../../trace/model/load/latency-sample.ts';
import { OperationLog } from '../../trace/model/load/operation-log.ts';
import { LATENCY_MEASURES, OPERATION_VALUES, getPartNames, type OperationKind } from './latency-measures.ts';
import { toLoadValues } from './load-values.ts';
import type { IncrementalMetricCollector, MeasuredValue } from './metric-collector.ts';

export class ClientMetricsCollector implements IncrementalMetricCollector {
  // `run-stopped` marks the end of a trial that has no `end` command.
  readonly kinds = new Set<EventKind>([...OperationLog.kinds, 'run-stopped']);
  /** Only the shutdown shows whether an operation that is in flight at the last step gets an answer. */
  readonly needsShutdown = true;
  readonly #log = new OperationLog();

  feed(event: TraceEvent): void {
    this.#log.feed(event);
  }

  read(endNs: Nanoseconds): Record<string, MeasuredValue> {
    const log = this.#log;
    const backlog = findWorstBacklog(log, log.lastFaultNs, endNs);
    return {
      ...this.#readOperations('write', backlog, endNs),
      ...this.#readOperations('read', backlog, endNs),
      ...toLoadValues(log, backlog, endNs),
    };
  }

  #readOperations(
    kind: OperationKind,
    backlog: Backlog | undefined,
    endNs: Nanoseconds,
  ): Record<string, MeasuredValue> {
    const { lastFaultNs } = this.#log;
    const operations = this.#log.operations.filter(({ isRead }) => isRead === (kind === 'read'));
    const sample = new LatencySample(operations, { fromNs: lastFaultNs, toNs: endNs });
    const readShare = backlog?.readShare ?? 0;
    const names = OPERATION_VALUES[kind];
    const values: Record<string, MeasuredValue> = {
      [names.unansweredShare]: sample.count === 0 ? null : sample.unansweredNs.length / sample.count,
      ...(operations.length === 0 && { [names.absent]: 1 }),
    };
    for (const [id, { share }] of [...LATENCY_MEASURES].filter(([, measure]) => measure.kind === kind))
      Object.assign(
        values,
        toLatencyValues(
          id,
          sample.getPercentile(share, backlog, kind === 'read' ? readShare : 1 - readShare),
        ),
      );
    if (kind === 'read') return values;
    const windowNs = endNs - Math.max(lastFaultNs, operations[0]?.invokedNs ?? Infinity);
    return { ...values, throughput: windowNs > 0 ? (sample.acknowledged.length * 1e9) / windowNs : null };
  }
}

/** The parts are stored only if the operation waited for a client. */
function toLatencyValues(id: string, latency: Latency | null): Record<string, MeasuredValue> {
  if (latency === null) return { [id]: null };
  const { ns, isLowerBound, operation: { queuedNs } = { queuedNs: 0 } } = latency;
  const { queued, answer } = getPartNames(id);
  return {
    [id]: isLowerBound ? { atLeast: ns / 1e6 } : ns / 1e6,
    ...(queuedNs > 0 && { [queued]: queuedNs / 1e6, [answer]: (ns - queuedNs) / 1e6 }),
  };
}
