/** Reads the client operations of a trace for the linearizability checker. */
import type { Operation } from '../model/linearizability/operation.ts';
import { copyDiscardedWrite, createRollbackOperations } from '../model/linearizability/rollback.ts';
import type { ForcedCluster } from '../model/forced-clusters.ts';
import type { OutsideWriteTracker } from '../../trace/model/outside-writes.ts';
import { readInheritedOperations } from './inherited-operations.ts';
import type { OperationInApplyOrder } from '../model/linearizability/witness.ts';
import { CAS_MISMATCH_ERROR } from '../../trace/model/events.ts';
import type { SqliteDatabase } from '../../trace/sqlite.ts';

interface Row {
  readonly id: string;
  readonly client: string | null;
  readonly call: string | null;
  readonly op_key: string | null;
  readonly value: string | null;
  readonly expected: string | null;
  readonly stale: number | null;
  readonly invoked_ns: number | null;
  readonly completed_ns: number | null;
  readonly outcome: string;
  readonly log_index: number | null;
  readonly result: string | null;
  readonly error: string | null;
}

export interface TraceOperations {
  /** The operations that must be linearizable. */
  readonly operations: readonly Operation[];
  /** The operations whose position in the state machine's apply order is known. */
  readonly placed: readonly OperationInApplyOrder[];
  /** The reason why operations on keys that an outside client changed were left out, if any were. */
  readonly skipReason?: string | undefined;
}

const CALLS: Readonly<Record<string, string>> = { get: 'read', put: 'write', delete: 'delete', cas: 'cas' };

/**
 * @param forcedClusters The changes to include as operations (see `rollback.ts`).
 * @param outside Ends the history of each key at its first outside change.
 */
export function readOperations(
  database: SqliteDatabase,
  forcedClusters: readonly ForcedCluster[] = [],
  outside?: OutsideWriteTracker,
): TraceOperations {
  const rows = database
    .prepare(
      `SELECT id, client, call, op_key, value, expected, stale, invoked_ns, completed_ns, outcome, log_index, result, error
      FROM operation WHERE invoked_ns IS NOT NULL ORDER BY invoked_ns`,
    )
    .iterate() as Iterable<Row>;
  const operations: Operation[] = readInheritedOperations(database);
  const placed: OperationInApplyOrder[] = [];
  for (const stored of rows) {
    const endNs = outside?.findChange(stored.op_key ?? '')?.atNs ?? Infinity;
    if ((stored.invoked_ns ?? 0) > endNs) continue;
    const row = (stored.completed_ns ?? 0) > endNs ? { ...stored, outcome: 'unknown' } : stored;
    const operation = operationOf(row);
    if (operation === undefined) continue;
    operations.push(operation);
    // A new cluster uses the discarded indexes again, so its operations are placed after them.
    let offset = operation.call === 'read' ? 0.5 : 0;
    for (const forced of forcedClusters) {
      const { at, writes, lateReplies } = forced;
      if ((operation.completed ?? Infinity) <= at.atNs || lateReplies.has(operation.id)) break;
      offset += countSkippedPlaces(forced);
      if (writes.has(operation.id)) operations.push(copyDiscardedWrite(operation));
    }
    if (row.log_index !== null) placed.push({ operation, at: row.log_index + offset });
  }
  let offset = 0;
  for (const forced of forcedClusters) {
    for (const operation of createRollbackOperations(forced)) {
      operations.push(operation);
      placed.push({ operation, at: offset + forced.committedIndex + 0.75 });
    }
    offset += countSkippedPlaces(forced);
  }
  return { operations, placed, skipReason: outside?.explainUnchecked('linearizable') };
}

function countSkippedPlaces({ committedIndex, keptIndex }: ForcedCluster): number {
  return committedIndex - keptIndex + 1;
}

/**
 * Converts a row to an operation. Returns undefined if it certainly had no effect, is a stale read, or is a
 * read with an unknown result.
 */
function operationOf(row: Row): Operation | undefined {
  const { id, client, op_key, value, expected, invoked_ns, completed_ns, outcome } = row;
  const call = CALLS[row.call ?? ''];
  if (call === undefined || invoked_ns === null) return undefined;
  const isKnown = outcome === 'ok' || outcome === 'fail';
  if (row.stale === 1 || (!isKnown && call === 'read')) return undefined;
  if (outcome === 'fail' && (call !== 'cas' || !comparedUnequal(row))) return undefined;
  return {
    id,
    process: client ?? id,
    call,
    ...(op_key === null ? {} : { key: op_key }),
    ...(value === null ? {} : { value }),
    ...(expected === null ? {} : { expected }),
    result: isKnown ? resultOf(call, outcome, row.result) : undefined,
    invoked: invoked_ns,
    completed: isKnown ? completed_ns : null,
  };
}

/**
 * True if a compare-and-set failed because the values differed. That is the case if it has a log index,
 * because it then reached the state machine. Imported histories and other systems have no indexes, so the error text is used
 * instead.
 */
function comparedUnequal({ log_index, error }: Row): boolean {
  return log_index !== null || error === CAS_MISMATCH_ERROR;
}

function resultOf(call: string, outcome: string, result: string | null): string | boolean | null {
  if (call === 'read') return result;
  return call === 'cas' ? outcome === 'ok' : null;
}
