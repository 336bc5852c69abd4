/** Implements the `faults` query. It corrects the times that an import of server logs could not know. */
import { hasServerClocks } from '../../model/coverage/coverage.ts';
import type { Nanoseconds } from '../../model/events.ts';
import { isInferredFault } from '../../model/faults/inferred.ts';
import type { FaultRow, LeaderlessPeriodRow } from '../../model/queries/rows.ts';
import type { QueryableTrace } from '../queryable-trace.ts';
import { queryLeaderlessPeriods } from './outages.ts';

const FAULTS_MAX = 10_000;

export function queryFaults(trace: QueryableTrace): { faults: FaultRow[] } {
  const faults = readFaults(trace);
  if (!hasServerClocks(trace.coverage)) return { faults };
  const ended =
    trace.coverage.alignment === undefined ? faults.map((fault) => endAtRestart(trace, fault)) : faults;
  return { faults: backdateStalls(ended, queryLeaderlessPeriods(trace).leaderless) };
}

function readFaults(trace: QueryableTrace): FaultRow[] {
  const rows = trace
    .statement(
      `SELECT id, type, targets, parameters, from_ns AS fromNs, to_ns AS toNs, event,
        applied_ns AS appliedNs, lifted_ns AS liftedNs FROM fault
      WHERE event IS NOT NULL ORDER BY from_ns, key LIMIT ?`,
    )
    .all(FAULTS_MAX) as (Omit<FaultRow, 'targets' | 'parameters'> & {
    targets: string;
    parameters: string;
  })[];
  return rows.map((row) => ({
    ...row,
    targets: JSON.parse(row.targets) as string[],
    parameters: JSON.parse(row.parameters) as object,
  }));
}

/** A nemesis may leave the restart of a server to its supervisor, so that only the server's log ends the fault. */
function endAtRestart(trace: QueryableTrace, fault: FaultRow): FaultRow {
  const { type, targets, fromNs, toNs } = fault;
  if (type !== 'kill' || targets.length !== 1 || toNs !== null) return fault;
  const startedNs = trace
    .statement(
      `SELECT min(at_ns) FROM event INDEXED BY event_by_kind WHERE kind = 'node-started' AND at_ns > ? AND source = ?`,
    )
    .pluck()
    .get(fromNs, targets[0]) as Nanoseconds | null;
  return { ...fault, toNs: startedNs };
}

/**
 * Starts each inferred stall of a leader with the leaderless period that it caused. The import
 * records a stall only when a peer notices it, whereas the period starts when the late heartbeats were due.
 */
export function backdateStalls(
  faults: readonly FaultRow[],
  periods: readonly LeaderlessPeriodRow[],
): FaultRow[] {
  return faults.map((fault) => {
    if (fault.type !== 'pause' || !isInferredFault(fault)) return fault;
    const period = periods.findLast(({ fromNs }) => fromNs <= fault.fromNs);
    if (!period || period.leader !== fault.targets[0] || (period.toNs ?? Infinity) < fault.fromNs)
      return fault;
    const hasOtherCause = faults.some(({ fromNs }) => period.fromNs <= fromNs && fromNs < fault.fromNs);
    return hasOtherCause ? fault : { ...fault, fromNs: period.fromNs };
  });
}
