/**
 * Implements the `fateCounts` query. Nearly every write of a long run is the only entry that was ever created at its
 * index, below a node's commit index. Such a write is committed, so only the others are followed through the events.
 * SQLite sorts on disk, and the others are followed in batches, so the memory does not grow with the run.
 */
import type { LogIndex, OperationId, Term } from '../../../../consensus/replica.ts';
import type { Nanoseconds } from '../../../model/events.ts';
import type { ClientWrite } from '../../../model/fates/judge-fate.ts';
import { FATES, type Fate } from '../../../model/fates/write-fate.ts';
import type { QueryParams, QueryResult } from '../../../model/queries/queries.ts';
import { findLogRangeAtIndex, withoutErasedLog, type NodeState } from '../../../model/state/state.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { getClusterStateAt } from '../state-at.ts';
import { SELECT_CREATIONS } from './created-entries.ts';
import { resolveTime } from './fates.ts';
import { judgeAtIndexes, SELECT_OPERATIONS } from './judge-writes.ts';
import { AND_IS_WRITE } from '../clients/operations.ts';

/** Following a write takes about 7 kB in a cluster of three. */
const BATCH_WRITES = 2_000;
/** One query follows only this many batches, to stay well below the CPU time limit for an external trace. */
const BATCHES_MAX = 4;

/** An entry of a write, and the number of all entries that were created at its index. */
type Entry = [index: LogIndex, term: Term, created: number];
interface CountedWrite extends Pick<ClientWrite, 'operation' | 'outcome'> {
  /** A JSON list of {@link Entry}. */
  readonly entries: string;
}

/** Groups instead of joining, because SQLite would scan all entries for each write. */
const SELECT_WRITES = `SELECT operation, max(outcome) AS outcome, json_group_array(json_array("index", term, created)) FILTER (WHERE created) AS entries
  FROM (
    SELECT operation, outcome, invokedNs, NULL AS "index", NULL AS term, NULL AS created FROM (${SELECT_OPERATIONS} ${AND_IS_WRITE})
    UNION ALL
    SELECT operation, NULL, NULL, "index", term, count(*) OVER (PARTITION BY "index") FROM (${SELECT_CREATIONS})
  )
  GROUP BY operation HAVING max(outcome) IS NOT NULL ORDER BY max(invokedNs), operation LIMIT -1 OFFSET @skip`;

export function queryFateCounts(
  trace: QueryableTrace,
  params: QueryParams<'fateCounts'>,
): QueryResult<'fateCounts'> {
  const { atNs, isFinal } = resolveTime(trace, params.atNs);
  const counts = Object.fromEntries(FATES.map((fate) => [fate, 0])) as Record<Fate, number>;
  const totals = { counts, unacknowledged: 0 };
  const isPartial = visitFates(trace, atNs, params.skip ?? 0, ([outcome, fate]) => {
    counts[fate]++;
    if (fate === 'committed' && (outcome === 'unknown' || (outcome === 'open' && isFinal)))
      totals.unacknowledged++;
  });
  return { ...totals, isPartial };
}

/** Visits the writes that follow the first `skip`. Returns true if it stopped before the last one was read. */
function visitFates(
  trace: QueryableTrace,
  atNs: Nanoseconds,
  skip: number,
  visit: (write: [ClientWrite['outcome'], Fate]) => void,
): boolean {
  const hasLogs = trace.coverage.logs !== 'none';
  const nodes = hasLogs ? readKnownLogs(trace, atNs) : [];
  const batch = new Map<OperationId, LogIndex[]>();
  const writes = trace.statement(SELECT_WRITES).iterate({ fromNs: 0, toNs: atNs, atNs, skip });
  let batches = 0;
  for (const { operation, outcome, entries: json } of writes as Iterable<CountedWrite>) {
    const entries = JSON.parse(json) as Entry[];
    if (!hasLogs) visit([outcome, 'unknown']);
    else if (entries.some((entry) => nodes.some((node) => hasCommittedAlone(node, entry))))
      visit([outcome, 'committed']);
    else
      batch.set(
        operation,
        entries.map(([index]) => index),
      );
    if (batch.size < BATCH_WRITES) continue;
    judgeBatch(trace, batch, atNs).forEach(visit);
    batch.clear();
    if (++batches === BATCHES_MAX) return true;
  }
  judgeBatch(trace, batch, atNs).forEach(visit);
  return false;
}

/** Returns no node if the state lacks some changes of the logs, which is possible in a converted trace. */
function readKnownLogs(trace: QueryableTrace, atNs: Nanoseconds): NodeState[] {
  const sql = `SELECT 1 FROM event INDEXED BY event_by_kind
    WHERE kind = 'node-started' AND body ->> '$.unrecorded' IS NOT NULL LIMIT 1`;
  if (trace.statement(sql).get() !== undefined) return [];
  const { nodes, faults } = getClusterStateAt(trace, atNs);
  return nodes.map((node) => withoutErasedLog(node, faults));
}

function judgeBatch(
  trace: QueryableTrace,
  indexes: ReadonlyMap<OperationId, readonly LogIndex[]>,
  atNs: Nanoseconds,
): [ClientWrite['outcome'], Fate][] {
  const writes = trace
    .statement(`${SELECT_OPERATIONS} AND id IN (SELECT value FROM json_each(@ids))`)
    .all({ atNs, ids: JSON.stringify([...indexes.keys()]) }) as ClientWrite[];
  return judgeAtIndexes(trace, writes, indexes, atNs).map(({ write }) => [write.outcome, write.fate]);
}

function hasCommittedAlone(node: NodeState, [index, term, created]: Entry): boolean {
  if (created > 1 || index > node.commit) return false;
  return index <= node.compacted || findLogRangeAtIndex(node, index)?.term === term;
}
