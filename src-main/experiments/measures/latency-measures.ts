/** The measures that are percentiles of the clients' latency, and the values that a trial stores beside them. */
import { UNANSWERED_READ_SHARE, UNANSWERED_SHARE } from '../model/results.ts';

export type OperationKind = 'write' | 'read';

export const LATENCY_MEASURES: ReadonlyMap<string, { readonly kind: OperationKind; readonly share: number }> =
  new Map([
    ['commitLatency', { kind: 'write', share: 0.5 }],
    ['commitLatencyP99', { kind: 'write', share: 0.99 }],
    ['writeLatency', { kind: 'write', share: 0.5 }],
    ['writeLatencyP99', { kind: 'write', share: 0.99 }],
    ['readLatency', { kind: 'read', share: 0.5 }],
    ['readLatencyP99', { kind: 'read', share: 0.99 }],
  ]);

/** The name under which a trial stores the share of the operations that got no answer. */
export const UNANSWERED_SHARES = { write: UNANSWERED_SHARE, read: UNANSWERED_READ_SHARE } as const;

/** Returns the kind of operation that a latency or the throughput describes. Undefined for any other measure. */
export function getOperationKind(measure: string): OperationKind | undefined {
  return measure === 'throughput' ? 'write' : LATENCY_MEASURES.get(measure)?.kind;
}

/** True if the measure describes the measured window. The others describe one failover, or the whole trial. */
export function isOfWindow(measure: string): boolean {
  return (
    ['unavailable', 'leaderChanges', 'downtime', 'clusterMessages'].includes(measure) ||
    getOperationKind(measure) !== undefined
  );
}

/** Returns the names of a latency's two parts, in milliseconds: the wait for a free client, and the cluster's answer. */
export function getPartNames(measure: string): { queued: string; answer: string } {
  return { queued: `${measure}Queued`, answer: `${measure}Answer` };
}
