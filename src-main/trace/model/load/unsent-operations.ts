/** Finds the operations that were due, but that no client was free to send before their workload stopped. */
import type { Nanoseconds } from '../events.ts';
import type { WorkloadPeriod } from './command-history.ts';
import type { OperationTable } from './operation-table.ts';

/** The reads, or the writes, among operations that became due at fixed intervals, and waited until `stopNs`. */
export interface UnsentOperations {
  readonly isRead: boolean;
  readonly count: number;
  readonly firstDueNs: Nanoseconds;
  /** When the last operation that was sent had been due. The others follow at intervals of `stepNs`. */
  readonly lastDueNs: Nanoseconds;
  readonly stepNs: Nanoseconds;
  readonly readRatio: number;
  readonly stopNs: Nanoseconds;
}

/** A real client that is free can miss an operation that became due this shortly before its workload stopped. */
const JITTER_NS = 50e6;

export function listUnsentOperations(operations: OperationTable, period: WorkloadPeriod): UnsentOperations[] {
  const { fromNs, toNs: stopNs, perSecond, clients, readRatio } = period;
  if (perSecond === 0) return [];
  const stepNs = 1e9 / perSecond;
  let lastDueNs = fromNs;
  let inFlight = 0;
  const [first, end] = operations.findRows(stopNs - stepNs, stopNs + stepNs);
  for (let row = end - 1; row >= 0 && (row >= first || lastDueNs === fromNs); row--) {
    if (!operations.isOfWorkload(row) || operations.getDueNs(row) > stopNs) continue;
    // The next workload sends its first operation when this one stops.
    if (operations.getDueNs(row) < stopNs) lastDueNs = Math.max(lastDueNs, operations.getDueNs(row));
    if (operations.getInvokedNs(row) <= stopNs && operations.getEndedNs(row) > stopNs) inFlight++;
    if (row < first && operations.getInvokedNs(row) < fromNs) break;
  }
  const count = Math.ceil((stopNs - lastDueNs) / stepNs) - 1;
  if (inFlight < clients && stopNs - lastDueNs - stepNs < JITTER_NS) return [];
  const series = { lastDueNs, stepNs, readRatio, stopNs };
  return [true, false]
    .map((isRead) => ({
      ...series,
      isRead,
      count: countOfKind(count, readRatio, isRead),
      firstDueNs: lastDueNs + stepNs * (isRead ? Math.ceil(1 / readRatio) : 1),
    }))
    .filter((unsent) => unsent.count > 0);
}

/** Returns how many of the operations were due at or before a time. */
export function countDueBy(unsent: UnsentOperations, atNs: Nanoseconds): number {
  const { isRead, count, lastDueNs, stepNs, readRatio } = unsent;
  const steps = Math.max(Math.floor((atNs - lastDueNs) / stepNs), 0);
  return Math.min(count, countOfKind(steps, readRatio, isRead));
}

/** The reads are taken to be evenly spread. */
function countOfKind(operations: number, readRatio: number, isRead: boolean): number {
  const reads = Math.floor(operations * readRatio);
  return isRead ? reads : operations - reads;
}
