import { isLeaderlessProtocol } from '../../../model/protocols/protocols.ts';
import type { QueryParams } from '../../../model/queries/queries.ts';
import type { OperationRow } from '../../../model/queries/rows.ts';
import { compareRowPositions, getPositionAfter, getPositionAt } from '../../../model/queries/table-page.ts';
import type { RowPosition, TableItem, TableName, TablePage } from '../../../model/queries/table-page.ts';
import type { TimeInterval } from '../../../model/time-intervals.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { parseEventRow } from '../../rows.ts';
import { OPERATION_COLUMNS } from '../clients/operations.ts';
import { toEventDetail } from '../events/event-rows.ts';
import { buildIndexedEventQueries, eventContainsText, readEventRows } from '../events/events.ts';
import { buildMessageConditions } from '../events/filter.ts';
import { readOverlappingBallots } from '../paxos/ballots.ts';
import {
  getSendTimeBoundsByDelayClass,
  listMessageRanks,
  MESSAGE_COLUMNS,
  toMessageRow,
  type StoredMessage,
} from './messages.ts';
import { splitIntoSearchSlices } from './slices.ts';

type Params = QueryParams<'tablePage'>;
/** Returns at least the `limit` rows of a slice that are nearest to `start`, in any order. */
type SliceReader = (trace: QueryableTrace, slice: TimeInterval, params: Params) => TableItem[];

const READERS: Readonly<Record<TableName, SliceReader>> = {
  events: readEvents,
  messages: readMessages,
  operations: readOperations,
  ballots: readBallots,
};

/** Implements the `tablePage` query. It counts nothing, so a page costs the same anywhere in a trace of any length. */
export function queryTablePage(trace: QueryableTrace, params: Params): TablePage {
  const { table, start, isBackward, limit } = params;
  // A backward search must leave a timestamp that it has finished, or it could time out there forever.
  const isWithinTimestamp = compareRowPositions(start, getPositionAt(start[0])) > 0;
  const range = isBackward
    ? { fromNs: 0, toNs: start[0] + Number(isWithinTimestamp) }
    : { fromNs: start[0], toNs: Number.MAX_SAFE_INTEGER };
  const items: TableItem[] = [];
  let next: RowPosition | null = null;
  for (const slice of splitIntoSearchSlices(trace, range, isBackward)) {
    const found = READERS[table](trace, slice, params);
    found.sort((a, b) => compareRowPositions(a.position, b.position) * (isBackward ? -1 : 1));
    items.push(...found.slice(0, limit - items.length));
    const last = items[limit - 1];
    if (last) return { items, next: isBackward ? last.position : getPositionAfter(last.position) };
    next = slice.goOnNs === undefined ? null : getPositionAt(slice.goOnNs);
  }
  return { items, next };
}

function readEvents(trace: QueryableTrace, slice: TimeInterval, params: Params): TableItem[] {
  const { start, isBackward, limit, filter = {} } = params;
  const text = filter.text?.toLowerCase();
  return buildIndexedEventQueries(filter, false).flatMap(({ index, where, values }) => {
    const selection = {
      index,
      // The unary plus makes SQLite bound the index scan by the slice, and not by this condition.
      where: `${where} AND (+at_ns, source, incarnation, seq) ${isBackward ? '<' : '>='} (?, ?, ?, ?)`,
      values: [...values, ...start],
    };
    const items: TableItem[] = [];
    for (const row of readEventRows(
      trace,
      selection,
      { ...slice, newestFirst: isBackward },
      text ? -1 : limit,
    )) {
      if (text && !eventContainsText(trace, row, text)) continue;
      items.push({
        position: [row.at_ns, row.source, row.incarnation, row.seq],
        detail: toEventDetail(trace, parseEventRow(row)),
      });
      if (items.length === limit) break;
    }
    return items;
  });
}

/** Runs a `SELECT … WHERE …` on a table that is ordered by the column `time` and then by `rowid`. */
function selectRows<Row>(
  trace: QueryableTrace,
  { sql, values, time }: { sql: string; values: readonly (string | number)[]; time: string },
  { fromNs, toNs }: TimeInterval,
  { start, isBackward, limit }: Params,
): (Row & { seq: number })[] {
  const [beyond, order] = isBackward ? ['<', 'DESC'] : ['>=', 'ASC'];
  return trace
    .statement(
      `${sql} AND ${time} >= ? AND ${time} < ? AND (+${time}, rowid) ${beyond} (?, ?)
      ORDER BY ${time} ${order}, rowid ${order} LIMIT ?`,
    )
    .all(...values, fromNs, toNs, start[0], start[3], limit) as (Row & { seq: number })[];
}

function readMessages(trace: QueryableTrace, slice: TimeInterval, params: Params): TableItem[] {
  const { heartbeats = false, filter = {} } = params;
  const { sql: matches, values } = buildMessageConditions(filter);
  const spans = getSendTimeBoundsByDelayClass(0).map(({ span }) => span);
  const sql = `SELECT rowid AS seq, ${MESSAGE_COLUMNS} FROM message INDEXED BY message_by_rank
    WHERE rank IN (${listMessageRanks(heartbeats, filter).join()}) AND span IN (${spans.join()}) AND ${matches || 'TRUE'}`;
  return selectRows<StoredMessage>(trace, { sql, values, time: 'sent_ns' }, slice, params).map((row) => ({
    position: [row.sent_ns, '', 0, row.seq],
    message: toMessageRow(row),
  }));
}

function readOperations(trace: QueryableTrace, slice: TimeInterval, params: Params): TableItem[] {
  const sql = `SELECT rowid AS seq, ${OPERATION_COLUMNS} FROM operation INDEXED BY operation_by_invocation WHERE TRUE`;
  return selectRows<OperationRow>(trace, { sql, values: [], time: 'invoked_ns' }, slice, params).map(
    ({ seq, ...operation }) => ({ position: [operation.invokedNs, '', 0, seq], operation }),
  );
}

function readBallots(trace: QueryableTrace, slice: TimeInterval, { start, isBackward }: Params): TableItem[] {
  if (!isLeaderlessProtocol(trace.protocol)) return [];
  // A backoff that extends beyond the slice may be cut short by a later event, so read until it ends.
  const toNs = readOverlappingBallots(trace, slice, Infinity).reduce(
    (latestNs, { endedNs, pauseMs }) =>
      Math.max(latestNs, Math.ceil((endedNs ?? 0) + (pauseMs ?? 0) * 1e6) + 1),
    slice.toNs,
  );
  return readOverlappingBallots(trace, { ...slice, toNs }, Infinity)
    .filter(({ begunNs }) => begunNs >= slice.fromNs && begunNs < slice.toNs)
    .map((ballot): TableItem => ({ position: [ballot.begunNs, '', 0, ballot.ballot], ballot }))
    .filter(({ position }) => compareRowPositions(position, start) < 0 === isBackward);
}
