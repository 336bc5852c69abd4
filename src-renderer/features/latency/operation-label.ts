import { formatDuration, type OperationRow } from '../../../src-main/api/index.ts';

/** Names an operation without its value: `put k17 at 24.0 s`. */
export function formatOperationLabel(
  { call, key, invokedNs }: OperationRow,
  when: (ns: number) => string,
): string {
  return `${call} ${key} at ${when(invokedNs)}`;
}

/** Says how an operation ended: `took 56 ms`, `failed after 2.0 s`. */
export function formatOperationEnd({ outcome, invokedNs, completedNs }: OperationRow): string {
  if (completedNs === null || outcome === 'open') return 'has no recorded answer';
  const verb = { ok: 'took', fail: 'failed after', unknown: 'had no known outcome after' }[outcome];
  return `${verb} ${formatDuration(completedNs - invokedNs)}`;
}
