/** Finds the entries that nodes created for operations. Only the events of the creator name an entry's operation. */
import type { LogIndex, OperationId, Term } from '../../../../consensus/replica.ts';
import type { Nanoseconds } from '../../../model/events.ts';
import type { TimeInterval } from '../../../model/time-intervals.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';

interface Creation {
  readonly operation: OperationId | null;
  readonly index: LogIndex;
  readonly term: Term;
}

/** The time range in which an operation's entries are wanted. */
interface Search extends TimeInterval {
  readonly operation: OperationId;
}

/** The recorder of a live run can still add events that are this much older than its latest one. */
const LATENESS_NS_MAX = 5_000_000_000;
const REMEMBERED_MAX = 10_000;

/** How far each operation has been searched. The console keeps asking about a write that is not committed. */
const searched = new WeakMap<
  QueryableTrace,
  Map<OperationId, { toNs: Nanoseconds; indexes: Set<LogIndex> }>
>();

/** Selects the {@link Creation} of each entry from `@fromNs` to `@toNs`. */
export const SELECT_CREATIONS = `SELECT entry.value ->> '$.id' AS operation, (body ->> '$.first') + entry.key AS "index", body ->> '$.term' AS term
  FROM event INDEXED BY event_by_kind, json_each(body, '$.entries') AS entry
  WHERE kind IN ('append', 'accept', 'choose', 'revealed', 'inherited') AND at_ns >= @fromNs AND at_ns <= @toNs
    AND instr(body, '"entries"') > 0`;

/** Returns the indexes of each operation's entries. It may include entries that were created after the time range. */
export function findEntryIndexes(
  trace: QueryableTrace,
  searches: readonly Search[],
): Map<OperationId, ReadonlySet<LogIndex>> {
  let known = searched.get(trace);
  if (known === undefined || known.size > REMEMBERED_MAX) searched.set(trace, (known = new Map()));
  const ranges: TimeInterval[] = [];
  const found = new Map<OperationId, Set<LogIndex>>();
  for (const { operation, fromNs, toNs } of searches) {
    const earlier = known.get(operation) ?? { toNs: fromNs, indexes: new Set<LogIndex>() };
    if (earlier.toNs <= toNs) ranges.push({ fromNs: earlier.toNs, toNs });
    const settledNs = trace.shared ? toNs - LATENESS_NS_MAX : toNs;
    known.set(operation, { ...earlier, toNs: Math.max(earlier.toNs, settledNs) });
    found.set(operation, earlier.indexes);
  }
  let readNs = -1;
  for (const { fromNs, toNs } of ranges.sort((a, b) => a.fromNs - b.fromNs)) {
    if (toNs <= readNs) continue;
    const creations = trace
      .statement(SELECT_CREATIONS)
      .iterate({ fromNs: Math.max(fromNs, readNs + 1), toNs });
    for (const { operation, index } of creations as Iterable<Creation>)
      if (operation !== null) found.get(operation)?.add(index);
    readNs = toNs;
  }
  return found;
}
