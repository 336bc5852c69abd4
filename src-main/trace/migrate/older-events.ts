/**
 * Corrects two timing defects in events that were recorded before trace version 6, whether they come from a
 * trace or from an export. The stored events are not modified; the corrections affect only the table rows
 * that are computed from them.
 *
 * - With real processes, the end of a fault was recorded only after every node had confirmed it, which is
 *   later than the nodes actually recovered.
 * - In the simulation, a node's reaction to an event had the same timestamp as that event, and could be
 *   sorted before it.
 */
import type { EventKind, TraceEvent } from '../model/events.ts';
import { readEventsOfKinds } from '../reader/rows.ts';
import type { SqliteDatabase } from '../sqlite.ts';

const IS_SIMULATED = `EXISTS (SELECT 1 FROM event WHERE kind = 'run-started' AND body ->> '$.simulated' IS NOT NULL)`;
const HAS_PROCESSES = `EXISTS (SELECT 1 FROM event WHERE kind = 'process-spawned' AND body ->> '$.port' IS NOT NULL)`;

const holds = (database: SqliteDatabase, condition: string): boolean =>
  database.prepare(`SELECT ${condition}`).pluck().get() === 1;

/**
 * Returns the events of the given kinds as the current version would have recorded them, or undefined if they
 * need no repair. Also stores the inferred end time of each fault in `fault.lifted_ns`.
 */
export function repairOlderEvents(
  database: SqliteDatabase,
  kinds: ReadonlySet<EventKind>,
): Iterable<TraceEvent> | undefined {
  const hasTies = `${IS_SIMULATED} AND EXISTS (
    SELECT 1 FROM event f JOIN event e INDEXED BY event_by_time ON e.at_ns = f.at_ns AND e.source <> f.source
    WHERE f.kind IN ('fault-started', 'fault-ended'))`;
  if (holds(database, hasTies)) return inCausalOrder(readEventsOfKinds(database, kinds));
  const isUnconfirmed = `${HAS_PROCESSES} AND EXISTS (
    SELECT 1 FROM event WHERE kind = 'fault-started' AND body ->> '$.confirmedBy' IS NULL)`;
  if (!holds(database, isUnconfirmed)) return undefined;
  const ends = inferEnds(database);
  return merged(readEventsOfKinds(database, kinds), ends);
}

/**
 * Infers when each link fault ended: when it expired or its end was requested, whichever came first. Returns
 * the ends in time order.
 */
function inferEnds(database: SqliteDatabase): TraceEvent[] {
  const rows = database
    .prepare(
      `WITH requested AS (
        SELECT ended.body ->> '$.fault' AS id, min(request.at_ns) AS at_ns
        FROM event ended JOIN event request
          ON (request.source, request.incarnation) = (ended.source, ended.incarnation)
          AND request.seq = CAST(substr(ended.cause, length(ended.source || '/' || ended.incarnation || '/') + 1) AS INTEGER)
        WHERE ended.kind = 'fault-ended' AND request.body ->> '$.command.kind' IN ('heal', 'end-fault', 'stepping')
        GROUP BY 1
      )
      SELECT id, min(to_ns, coalesce(requested.at_ns, to_ns), coalesce(from_ns + round((parameters ->> '$.forMs') * 1e6), to_ns)) AS atNs
      FROM fault LEFT JOIN requested USING (id) WHERE to_ns IS NOT NULL AND targets LIKE '%>%' ORDER BY atNs`,
    )
    .all() as { id: string; atNs: number }[];
  const store = database.prepare('UPDATE fault SET lifted_ns = ? WHERE id = ?');
  for (const { id, atNs } of rows) store.run(atNs, id);
  const head = { source: 'lab', incarnation: 0, seq: 0, step: 0 };
  return rows.map(({ id, atNs }) => ({ ...head, atNs, kind: 'fault-ended', fault: id }));
}

function* merged(events: Iterable<TraceEvent>, others: readonly TraceEvent[]): Generator<TraceEvent> {
  let next = 0;
  for (const event of events) {
    for (let other = others[next]; other !== undefined && other.atNs <= event.atNs; other = others[++next])
      yield other;
    yield event;
  }
}

/**
 * Sorts events with equal timestamps into causal order: first the events of nodes and clients, then those of
 * the supervisor, and finally node starts, which the supervisor causes.
 */
function* inCausalOrder(events: Iterable<TraceEvent>): Generator<TraceEvent> {
  const rank = ({ source, kind }: TraceEvent): number =>
    kind === 'node-started' ? 2 : source === 'lab' ? 1 : 0;
  let tied: TraceEvent[] = [];
  for (const event of events) {
    if (tied[0]?.atNs !== event.atNs) {
      yield* tied.sort((a, b) => rank(a) - rank(b));
      tied = [];
    }
    tied.push(event);
  }
  yield* tied.sort((a, b) => rank(a) - rank(b));
}
