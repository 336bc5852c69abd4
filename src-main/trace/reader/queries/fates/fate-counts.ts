/**
 * Implements the `fateCounts` query. Nearly every write of a long run is the only entry that was ever created at its
 * index, below a node's commit index. Such a write is committed, so only the others are followed through the events.
 */
import type { LogIndex, OperationId } from '../../../../consensus/replica.ts';
import type { Nanoseconds } from '../../../model/events.ts';
import type { ClientWrite } from '../../../model/fates/judge-fate.ts';
import { findUnrecordedChanges } from '../../../model/fates/unrecorded-changes.ts';
import { FATES, type Fate, type FateTotals } from '../../../model/fates/write-fate.ts';
import type { QueryParams } from '../../../model/queries/queries.ts';
import { findLogRangeAtIndex, type NodeState } from '../../../model/state/state.ts';
import { readRunOptions } from '../../../run-row.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { getClusterStateAt } from '../state-at.ts';
import { readCreations, type Creation } from './created-entries.ts';
import { resolveTime } from './fates.ts';
import { judgeAtIndexes, SELECT_OPERATIONS } from './judge-writes.ts';
import { AND_IS_WRITE } from '../clients/operations.ts';

type CountedWrite = Pick<ClientWrite, 'operation' | 'outcome'>;

export function queryFateCounts(trace: QueryableTrace, params: QueryParams<'fateCounts'>): FateTotals {
  const { atNs, isFinal } = resolveTime(trace, params.atNs);
  const writes = trace
    .statement(`SELECT operation, outcome FROM (${SELECT_OPERATIONS} ${AND_IS_WRITE})`)
    .all({ atNs }) as CountedWrite[];
  const fates = findFates(trace, writes, atNs);
  const counts = Object.fromEntries(FATES.map((fate) => [fate, 0])) as Record<Fate, number>;
  const totals = { counts, unacknowledged: 0 };
  for (const { operation, outcome } of writes) {
    const fate = fates.get(operation) ?? 'unknown';
    counts[fate]++;
    if (fate === 'committed' && (outcome === 'unknown' || (outcome === 'open' && isFinal)))
      totals.unacknowledged++;
  }
  return totals;
}

function findFates(
  trace: QueryableTrace,
  writes: readonly CountedWrite[],
  atNs: Nanoseconds,
): Map<OperationId | null, Fate> {
  const fates = new Map<OperationId | null, Fate>();
  if (writes.length === 0 || trace.coverage.logs === 'none') return fates;
  const creations = readCreations(trace, 0, atNs);
  const created = new Map<LogIndex, number>();
  for (const { index } of creations) created.set(index, (created.get(index) ?? 0) + 1);
  const { fillsGaps, dropsTail } = findUnrecordedChanges(readRunOptions(trace.database));
  const nodes = fillsGaps || dropsTail ? [] : getClusterStateAt(trace, atNs).nodes;
  const indexes = new Map<OperationId, LogIndex[]>();
  for (const creation of creations) {
    const { operation, index } = creation;
    if (created.get(index) === 1 && nodes.some((node) => hasCommitted(node, creation)))
      fates.set(operation, 'committed');
    else if (operation !== null) indexes.set(operation, [...(indexes.get(operation) ?? []), index]);
  }
  const ids = JSON.stringify(writes.map(({ operation }) => operation).filter((id) => !fates.has(id)));
  const others = trace
    .statement(`${SELECT_OPERATIONS} AND id IN (SELECT value FROM json_each(@ids))`)
    .all({ atNs, ids }) as ClientWrite[];
  for (const { write } of judgeAtIndexes(trace, others, indexes, atNs))
    fates.set(write.operation, write.fate);
  return fates;
}

function hasCommitted(node: NodeState, { index, term }: Creation): boolean {
  return index <= node.commit && (index <= node.compacted || findLogRangeAtIndex(node, index)?.term === term);
}
