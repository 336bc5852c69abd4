/** Runs a user's SQL in a reader process of its own, so that stopping the query disturbs nothing else. */
import { SupervisedChildProcess } from '../processes/child.ts';
import { ProcessWatchdog } from '../processes/process-watchdog.ts';
import type { ChildProcessReaper } from '../processes/reaper.ts';
import { SQL_LIMITS, type ExactSqlValue, type SqlResult } from '../trace/model/queries/sql.ts';
import { fileNeedsMigration } from '../trace/reader/check-trace-file.ts';
import { MEMORY_EXCEEDED } from '../trace/reader/memory-guard.ts';
import type { MessageFromReader, MessageToReader } from '../trace/trace-messages.ts';
import { AwakeTimer } from '../runtime/sleep/awake-timer.ts';
import { getMigrationLimits } from './migration.ts';
import { getTraceOpenLimits, readFileBytes, type TraceReaderOptions } from './reader-process.ts';

interface SqlQueryOptions extends TraceReaderOptions {
  rowsMax?: number;
  msMax?: number;
  /** Cancels the query. */
  signal?: AbortSignal;
}

const CANCELLED = 'The query was cancelled.';
/** Above the memory limit of a query, and enough to migrate a trace. */
const HEAP_MIB_MAX = 1_024;

/** Settles when the process has exited and the trace is closed. Rejects with a user-facing message. */
export async function runSqlQuery(
  file: string,
  sql: string,
  reaper: ChildProcessReaper,
  options: SqlQueryOptions = {},
): Promise<SqlResult<ExactSqlValue>> {
  const { foreign = false, name = file, signal } = options;
  const { rowsMax = SQL_LIMITS.rowsMax, msMax = SQL_LIMITS.msMax } = options;
  if (sql.length > SQL_LIMITS.charsMax)
    throw new Error(`A query can have at most ${SQL_LIMITS.charsMax} characters.`);
  if (signal?.aborted) throw new Error(CANCELLED);
  const opening = fileNeedsMigration(file)
    ? getMigrationLimits(file)
    : getTraceOpenLimits(readFileBytes(file));

  let outcome = undefined as SqlResult<ExactSqlValue> | Error | undefined;
  let deadline: AwakeTimer | undefined;
  const stop = (reason: string): void => {
    outcome ??= new Error(reason);
    child.signal('SIGKILL');
  };
  const cancel = (): void => stop(CANCELLED);
  const expire = (): void =>
    stop(
      `The query took longer than ${msMax / 1000} s and was stopped. Check that any recursion ends, or narrow the query with WHERE.`,
    );
  const child = new SupervisedChildProcess<MessageFromReader, MessageToReader>(
    'reader',
    reaper,
    (message) => {
      if (message.kind === 'loaded') {
        if (foreign) watchdog.begin(opening);
        child.send({ kind: 'start-sql', traceFile: file, foreign });
      } else if (message.kind === 'ready') {
        watchdog.end();
        deadline = new AwakeTimer(expire, msMax);
        child.send({ kind: 'sql', sql, rowsMax });
      } else if (message.kind === 'rows') outcome ??= message.result;
      else if (message.kind === 'refused') outcome ??= new Error(message.error.replaceAll(file, () => name));
    },
    { heapMibMax: HEAP_MIB_MAX },
  );
  const watchdog = new ProcessWatchdog(child);
  signal?.addEventListener('abort', cancel);
  const exit = await child.exited;
  deadline?.cancel();
  watchdog.end();
  signal?.removeEventListener('abort', cancel);

  if (outcome instanceof Error) throw outcome;
  if (outcome !== undefined) return outcome;
  if (watchdog.exceeded !== undefined)
    throw new Error(
      `${name} cannot be opened: its reader ${watchdog.exceeded} and was stopped. The file may be damaged or malicious, so get a fresh copy from its source.`,
    );
  if (exit.lastWords === MEMORY_EXCEEDED)
    throw new Error(
      `The query used more than ${SQL_LIMITS.memoryMibMax} MiB of memory and was stopped. Build smaller values, or sort and group fewer rows.`,
    );
  throw new Error(`The query on ${name} failed: its reader exited (${exit.signal ?? `code ${exit.code}`}).`);
}
