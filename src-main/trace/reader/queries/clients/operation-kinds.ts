import type { QueryResult } from '../../../model/queries/queries.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { overlapsDiscardedRange } from '../timeline/time-slots.ts';

/** What the rows up to `lastKey` contain. `call` has no index, so a live trace reads only its new rows. */
const scanned = new WeakMap<QueryableTrace, { lastKey: number; hasReads: boolean; hasWrites: boolean }>();

/** Implements the `operationKinds` query. */
export function queryOperationKinds(trace: QueryableTrace): QueryResult<'operationKinds'> {
  const before = scanned.get(trace) ?? { lastKey: -1, hasReads: false, hasWrites: false };
  const added = trace
    .statement(
      `SELECT max(key) AS lastKey, max(call = 'get') AS read, max(call <> 'get') AS write FROM operation WHERE key > ?`,
    )
    .get(before.lastKey) as Record<'lastKey' | 'read' | 'write', number | null>;
  const kinds = {
    hasReads: before.hasReads || added.read === 1,
    hasWrites: before.hasWrites || added.write === 1,
  };
  scanned.set(trace, { ...kinds, lastKey: added.lastKey ?? before.lastKey });
  return { ...kinds, isPartial: overlapsDiscardedRange(trace, { fromNs: 0, toNs: Infinity }) };
}
