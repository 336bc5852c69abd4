/** Reads writes and what the trace shows about their entries, and gives each write its fate. */
import type { LogIndex, OperationId } from '../../../../consensus/replica.ts';
import type { Nanoseconds } from '../../../model/events.ts';
import {
  judgeWrite,
  listAttempts,
  type ClientWrite,
  type JudgedWrite,
} from '../../../model/fates/judge-fate.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { findEntryIndexes } from './created-entries.ts';
import { readIndexHistories } from './index-histories.ts';
import { readLogEvidence } from './log-evidence.ts';

/** Selects the operations that were invoked by `@atNs`, as their clients knew them at that time. */
export const SELECT_OPERATIONS = `SELECT id AS operation, client, call, op_key AS key, value, expected,
    due_ns AS dueNs, invoked_ns AS invokedNs, iif(completed_ns <= @atNs, completed_ns, NULL) AS completedNs,
    iif(completed_ns <= @atNs, outcome, 'open') AS outcome, iif(completed_ns <= @atNs, error, NULL) AS error
  FROM operation WHERE +invoked_ns <= @atNs`;

export function judgeWrites(
  trace: QueryableTrace,
  writes: readonly ClientWrite[],
  atNs: Nanoseconds,
): JudgedWrite[] {
  const judge = (
    some: readonly ClientWrite[],
    findEndNs: (write: ClientWrite) => Nanoseconds,
  ): JudgedWrite[] => {
    const searches = some.map((write) => ({ ...write, fromNs: write.invokedNs, toNs: findEndNs(write) }));
    return judgeAtIndexes(trace, some, findEntryIndexes(trace, searches), atNs);
  };
  // A node can store a write long after its client gave up, but that no longer matters once it is committed.
  const judged = judge(writes, ({ completedNs }) => completedNs ?? atNs);
  const open = writes.filter(
    (write, at) => write.completedNs !== null && judged[at]?.write.fate !== 'committed',
  );
  const later = new Map(judge(open, () => atNs).map((one) => [one.write.operation, one]));
  return judged.map((one) => later.get(one.write.operation) ?? one);
}

/** @param indexes The indexes at which each write has an entry. */
export function judgeAtIndexes(
  trace: QueryableTrace,
  writes: readonly ClientWrite[],
  indexes: ReadonlyMap<OperationId, Iterable<LogIndex>>,
  atNs: Nanoseconds,
): JudgedWrite[] {
  if (writes.length === 0) return [];
  const listIndexes = ({ operation }: ClientWrite): LogIndex[] => [...new Set(indexes.get(operation))];
  const histories = readIndexHistories(trace, writes.flatMap(listIndexes), atNs);
  const evidenceSince = readLogEvidence(trace, atNs);
  return writes.map((write) => {
    const own = listIndexes(write).flatMap((index) => histories.get(index) ?? []);
    return judgeWrite(write, listAttempts(write.operation, own), evidenceSince(write.invokedNs));
  });
}
