/** Finds the syncs that were slow: those that a node timed, and those that a server warned about. */
import { formatEventId, type Nanoseconds, type TraceEvent } from '../../../model/events.ts';
import type { QueryParams, QueryResult } from '../../../model/queries/queries.ts';
import type { SlowSync } from '../../../model/queries/timeline-rows.ts';
import { getWarningInterval } from '../../../model/server-warnings.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { EVENT_COLUMNS, parseEventRow, type EventRow } from '../../rows.ts';
import { getTraceEndNs } from '../state-at.ts';
import { buildEventSelectionSql } from './time-slots.ts';

/** A sync is slow if it takes at least this long. A healthy disk needs a few milliseconds. */
const SLOW_SYNC_NS = 20e6;
/** No index has the duration, so every sync is read. This many take about 10 ms, and delay no other query for long. */
const SYNCS_MAX = 5_000;

const SYNCS = buildEventSelectionSql(['persist-completed']);
const WARNINGS = buildEventSelectionSql(['complaint']);

/** Implements the `slowSyncs` query. It reads about `syncsMax` syncs. */
export function querySlowSyncs(
  trace: QueryableTrace,
  { fromNs, toNs }: QueryParams<'slowSyncs'>,
  syncsMax = SYNCS_MAX,
): QueryResult<'slowSyncs'> {
  const endNs = Math.max(Math.min(getTraceEndNs(trace) + 1, toNs), fromNs);
  const lastNs = trace
    .statement(`SELECT at_ns ${SYNCS} ORDER BY at_ns LIMIT 1 OFFSET ?`)
    .pluck()
    .get(fromNs, endNs, syncsMax - 1) as Nanoseconds | undefined;
  const nextNs = lastNs === undefined ? endNs : lastNs + 1;
  const rows = [
    `${SYNCS} AND body ->> '$.tookNs' >= ${SLOW_SYNC_NS}`,
    `${WARNINGS} AND body ->> '$.about' = 'slow-disk'`,
  ].flatMap(
    (selection) => trace.statement(`SELECT ${EVENT_COLUMNS} ${selection}`).all(fromNs, nextNs) as EventRow[],
  );
  return { syncs: rows.flatMap((row) => toSlowSync(parseEventRow(row)) ?? []), nextNs };
}

function toSlowSync(event: TraceEvent): SlowSync | undefined {
  const own = { node: event.source, id: formatEventId(event) };
  if (event.kind === 'complaint')
    return { ...own, ...getWarningInterval(event), count: event.times, longestNs: event.worstNs ?? null };
  // A sync that was only inferred from its effects has no measured duration.
  if (event.kind !== 'persist-completed' || event.via === 'derived' || event.untold) return undefined;
  return { ...own, fromNs: event.atNs - event.tookNs, toNs: event.atNs, count: 1, longestNs: event.tookNs };
}
