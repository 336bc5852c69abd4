/** The entry point of the reader process, which runs queries on one trace. It may be killed at any time. */
import { connectToSupervisor } from '../../runtime/forked.ts';
import { getErrorMessage } from '../../runtime/error-message.ts';
import type { QueryName, QueryParams } from '../model/queries/queries.ts';
import { SQL_LIMITS } from '../model/queries/sql.ts';
import type { MessageFromReader, MessageToReader } from '../trace-messages.ts';
import { TraceConnection } from './connection.ts';
import { limitMemoryGrowth } from './memory-guard.ts';
import { openTrace } from './open.ts';
import type { TraceHandle } from './open.ts';
import { queryHandlers } from './queries/index.ts';
import { runUserSql } from './user-sql.ts';
import { verifyTrace } from './verify.ts';
import { pickMissingEventsFlag } from '../model/missing-events.ts';
import { readTraceStatus } from './status.ts';
import { queryChangedRules } from './queries/overview.ts';

/**
 * The reader process counts as idle after this long without a query. Queries that belong to one burst arrive
 * at shorter intervals.
 */
const IDLE_MS = 1;

const { say, leave } = connectToSupervisor<MessageFromReader>();
let trace: TraceHandle | undefined;
let sqlConnection: TraceConnection | undefined;
let idle: NodeJS.Timeout | undefined;

/**
 * Runs a minor garbage collection between queries, when almost no objects are live and it takes about 0.3 ms.
 * A collection during a query would have to copy the query's live data, which takes as long as the query
 * itself.
 */
function collectGarbage(): void {
  void globalThis.gc?.({ type: 'minor' });
}

function answer(
  trace: TraceHandle | undefined,
  message: Extract<MessageToReader, { kind: 'query' }>,
): MessageFromReader {
  const { id, query, params } = message;
  try {
    if (trace === undefined) throw new Error('the reader has no trace open');
    if (!Object.hasOwn(queryHandlers, query)) throw new Error(`unknown trace query "${String(query)}"`);
    const found = trace.query<QueryName>(query, params as QueryParams<QueryName>);
    return { kind: 'answer', id, json: JSON.stringify(found) };
  } catch (error) {
    return { kind: 'error', id, error: getErrorMessage(error) };
  }
}

async function answerSql(sql: string, rowsMax: number): Promise<MessageFromReader> {
  try {
    if (sqlConnection === undefined) throw new Error('the reader has no trace open');
    await limitMemoryGrowth(SQL_LIMITS.memoryMibMax);
    const missing = {
      ...pickMissingEventsFlag(readTraceStatus(sqlConnection)),
      ...queryChangedRules(sqlConnection),
    };
    return { kind: 'rows', result: { ...runUserSql(sqlConnection.database, sql, rowsMax), ...missing } };
  } catch (error) {
    return { kind: 'refused', error: getErrorMessage(error) };
  } finally {
    sqlConnection?.close();
  }
}

process.on('message', (message: MessageToReader) => {
  if (message.kind === 'start' || message.kind === 'start-sql') {
    try {
      const options = { foreign: message.foreign ?? false };
      if (message.kind === 'start') trace = openTrace(message.traceFile, options);
      else sqlConnection = new TraceConnection(message.traceFile, options);
      say({ kind: 'ready' });
    } catch (error) {
      leave({ kind: 'refused', error: getErrorMessage(error) });
    }
  } else if (message.kind === 'sql') {
    void answerSql(message.sql, message.rowsMax).then((reply) => leave(reply));
  } else if (message.kind === 'verify') {
    const { traceFile, part } = message;
    const problems = verifyTrace(traceFile, part, (done) => say({ kind: 'verifying', done }));
    leave({ kind: 'verified', problems });
  } else {
    const { id, query } = message;
    clearTimeout(idle);
    try {
      say(answer(trace, message));
    } catch {
      // The result is too large or too deeply nested to send.
      say({ kind: 'error', id, error: `the result of the query "${query}" is too large to display.` });
    }
    idle = setTimeout(collectGarbage, IDLE_MS).unref();
  }
});
say({ kind: 'loaded' });
