import type { OperationRow } from '../../../src-main/api/index.ts';
import { formatOperationLatency } from '../../../src-main/explain/writes/operation-latency.ts';

/** Names an operation without its value: `put k17 at 24.0 s`. */
export function formatOperationLabel(
  { call, key, invokedNs }: OperationRow,
  when: (ns: number) => string,
): string {
  return `${call} ${key} at ${when(invokedNs)}`;
}

/** Says how an operation ended: `took 56 ms`, `failed after 2.0 s`. */
export function formatOperationEnd(operation: OperationRow): string {
  const { outcome } = operation;
  const latency = formatOperationLatency(operation);
  if (latency === undefined || outcome === 'open') return 'has no recorded answer';
  const verb = { ok: 'took', fail: 'failed after', unknown: 'had no known outcome after' }[outcome];
  return `${verb} ${latency}`;
}
