/** Reads the operations and commands of a trace once, and then only what a live run adds. */
import type { Nanoseconds } from '../../../model/events.ts';
import { ClientMeter } from '../../../model/load/client-meter.ts';
import { CommandHistory } from '../../../model/load/command-history.ts';
import { findMeasuredWindow, type MeasuredWindow } from '../../../model/load/measured-window.ts';
import type { ClientRecord } from '../../../model/load/client-record.ts';
import { OperationTable } from '../../../model/load/operation-table.ts';
import { IS_ANSWERED } from '../../../model/state/answers.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import {
  EVENT_COLUMNS,
  ORDER_BY_TIME,
  parseEventRow,
  readElections,
  readOutages,
  type EventRow,
} from '../../rows.ts';
import { buildOversizedValueCondition } from '../../value-size.ts';
import { buildValueArraySql, readColumns } from '../columns.ts';
import { IS_MANUAL } from './operations.ts';
import {
  findUncoveredIntervals,
  getTotalDurationNs,
  type TimeInterval,
} from '../../../model/time-intervals.ts';
import { listDiscardedRanges } from '../overview.ts';

export interface TraceClients extends ClientRecord {
  readonly meter: ClientMeter;
  readonly window: MeasuredWindow;
  /** True for the trace of one of many groups, which has only its share of the workload. */
  readonly isPartial: boolean;
  /** The latest time range in which no operation was discarded. */
  readonly kept: TimeInterval;
}

/** SQLite short-circuits only conditions. As a plain value, this would read every row besides its index entry. */
export const ANSWERED_FLAG = `CASE WHEN ${IS_ANSWERED} THEN 1 ELSE 0 END`;

const ROWS_MAX = 100_000;
const ROWS_PER_READ = 50_000;
/** An operation of another process can be recorded this long after a later one. */
const REORDER_NS = 2e9;
const [READ, MANUAL, ANSWERED, ACKNOWLEDGED] = [1, 2, 4, 8];
const COLUMNS = [
  'invoked_ns',
  'invoked_ns - coalesce(due_ns, invoked_ns)',
  'completed_ns - invoked_ns',
  `${READ} * (call IS 'get') + ${MANUAL} * (${IS_MANUAL}) + ${ANSWERED} * ${ANSWERED_FLAG} + ${ACKNOWLEDGED} * (outcome = 'ok')`,
].map(buildValueArraySql);
const INVOKED_FROM = 'FROM operation INDEXED BY operation_by_invocation WHERE invoked_ns >= ?';

const cache = new WeakMap<
  QueryableTrace,
  { events: unknown; discardedNs: Nanoseconds; clients: TraceClients }
>();

export function readClients(trace: QueryableTrace): TraceClients {
  const events = trace.statement('SELECT max(key) FROM event').pluck().get();
  const known = cache.get(trace);
  if (known !== undefined && known.events === events) return known.clients;
  const discarded = listDiscardedRanges(trace);
  const discardedNs = getTotalDurationNs(discarded);
  const operations = known?.discardedNs === discardedNs ? known.clients.operations : new OperationTable();
  updateOperations(trace, operations);
  const history = readCommandHistory(trace);
  const latestNs = trace.statement('SELECT coalesce(max(at_ns), 0) FROM event').pluck().get() as Nanoseconds;
  const elections = history.leaderChoices.length > 0 ? readElections(trace.database, ROWS_MAX) : [];
  const whole = findMeasuredWindow(
    { operations, history },
    readOutages(trace.database, ROWS_MAX),
    latestNs,
    elections,
  );
  const { endNs } = whole;
  const kept = findUncoveredIntervals(discarded, { fromNs: 0, toNs: endNs }).at(-1) ?? {
    fromNs: endNs,
    toNs: endNs,
  };
  const toNs = Math.min(whole.toNs, kept.toNs);
  const fromNs = Math.min(Math.max(whole.fromNs, kept.fromNs), toNs);
  const window: MeasuredWindow = {
    ...whole,
    fromNs,
    toNs,
    ...(fromNs !== whole.fromNs && { opening: 'kept' }),
  };
  const isPartial = trace.statement('SELECT 1 FROM group_run').get() !== undefined;
  const meter = new ClientMeter({ operations, history }, endNs, { isPartial, kept });
  const clients = { operations, history, window, isPartial, kept, meter };
  cache.set(trace, { events, discardedNs, clients });
  return clients;
}

function updateOperations(trace: QueryableTrace, operations: OperationTable): void {
  const unsettled = Math.min(operations.firstInFlight, operations.length - 1);
  let fromNs = unsettled < 0 ? Number.MIN_SAFE_INTEGER : operations.getInvokedNs(unsettled) - REORDER_NS;
  operations.removeFrom(fromNs);
  const findEnd = trace.statement(`SELECT invoked_ns ${INVOKED_FROM} ORDER BY invoked_ns LIMIT 1 OFFSET ?`);
  while (fromNs < Infinity) {
    const lastNs = findEnd.pluck().get(fromNs, ROWS_PER_READ) as Nanoseconds | undefined;
    const [invoked, queued, took, flags] = readColumns(
      trace,
      COLUMNS,
      `${INVOKED_FROM} AND invoked_ns <= ?`,
      [fromNs, lastNs ?? Number.MAX_SAFE_INTEGER],
    ) as [number[], number[], (number | null)[], number[]];
    for (const [at, atNs] of invoked.entries()) {
      const [flag = 0, tookNs = null] = [flags[at], took[at]];
      const row = operations.add(atNs - (queued[at] ?? 0), atNs, (flag & READ) > 0, (flag & MANUAL) === 0);
      if (tookNs !== null)
        operations.end(row, atNs + tookNs, (flag & ANSWERED) > 0, (flag & ACKNOWLEDGED) > 0);
    }
    // An untrusted trace can have a time that is no number, or that is too large to add 1 to.
    fromNs = Number.isSafeInteger(lastNs) ? Number(lastNs) + 1 : Infinity;
  }
}

function readCommandHistory(trace: QueryableTrace): CommandHistory {
  const rows = trace
    .statement(
      `SELECT ${EVENT_COLUMNS} FROM event INDEXED BY event_by_kind
      WHERE kind IN ('operator', 'fault-started') AND NOT ${buildOversizedValueCondition('body')} AND json_valid(body)
        AND (kind = 'fault-started' OR body ->> '$.command.kind' IN (SELECT value FROM json_each(?))) ${ORDER_BY_TIME} LIMIT ?`,
    )
    .all(JSON.stringify(CommandHistory.commandKinds), ROWS_MAX) as EventRow[];
  const history = new CommandHistory();
  for (const row of rows) history.feed(parseEventRow(row));
  return history;
}
