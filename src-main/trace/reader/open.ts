/** Opens a trace and runs the queries in `TraceQueries`. Both the reader process and the CLI use it. */
import { getErrorMessage } from '../../runtime/error-message.ts';
import type { QueryResult, QueryName, QueryParams } from '../model/queries/queries.ts';
import { TraceConnection } from './connection.ts';
import { runQuery } from './queries/index.ts';
import { validateQueryResult } from './validate-result.ts';
import { createDamagedTraceError, toTraceOpenError } from './check-trace-file.ts';
import { readTraceStatus } from './status.ts';
import type { TraceQueryFunction } from '../model/queries/query-function.ts';

/** How long an idle connection to a truncated trace stays open. */
const IDLE_MS = 1_000;

export interface TraceHandle {
  readonly file: string;
  /**
   * Runs a query.
   *
   * @throws If the part of the trace that the query reads is corrupt.
   */
  query<Q extends QueryName>(name: Q, params: QueryParams<Q>): QueryResult<Q>;
  close(): void;
}

/**
 * Opens a trace file, whether it is complete, still being recorded, or truncated.
 *
 * @throws TraceOpenError with a message that names the file and says what to do.
 */
export function openTrace(file: string, options: { foreign?: boolean } = {}): TraceHandle {
  return new TraceReader(file, options.foreign ?? false);
}

class TraceReader implements TraceHandle {
  readonly file: string;
  readonly #foreign: boolean;
  #connection: TraceConnection | undefined;
  #idle: NodeJS.Timeout | undefined;

  constructor(file: string, foreign: boolean) {
    this.file = file;
    this.#foreign = foreign;
    this.#connection = new TraceConnection(file, { foreign });
    this.#releaseIfShared();
  }

  query<Q extends QueryName>(name: Q, params: QueryParams<Q>): QueryResult<Q> {
    clearTimeout(this.#idle);
    const connection = (this.#connection ??= new TraceConnection(this.file, { foreign: this.#foreign }));
    const { database } = connection;
    try {
      // Use one transaction, so that a result built from several statements sees a consistent snapshot.
      const answer = database.transaction(() => runQuery(connection, name, params))();
      if (this.#foreign) validateQueryResult(answer);
      return answer;
    } catch (error) {
      const code = error instanceof Error && 'code' in error ? String(error.code) : '';
      if (code.startsWith('SQLITE_CORRUPT') || code === 'SQLITE_NOTADB')
        throw toTraceOpenError(error, this.file);
      // Malformed trace data causes these errors deep inside a query. Their messages would not help the user,
      // so report a damaged trace instead.
      if (error instanceof TypeError || error instanceof RangeError || error instanceof SyntaxError)
        throw Object.assign(
          createDamagedTraceError(this.file, `the data for the query "${name}" is malformed`),
          {
            cause: error,
          },
        );
      const why = getErrorMessage(error).replace(/\.$/, '');
      throw new Error(`The query "${name}" failed on ${this.file}: ${why}.`, { cause: error });
    } finally {
      this.#releaseIfShared();
    }
  }

  close(): void {
    clearTimeout(this.#idle);
    this.#connection?.close();
    this.#connection = undefined;
  }

  /**
   * Closes the connection if the file may still be written, because a recorder needs exclusive access to
   * close its trace. The connection to a truncated trace is closed only after a short idle period, because
   * reopening it means reading SQLite's write-ahead log again.
   */
  #releaseIfShared(): void {
    const connection = this.#connection;
    if (!connection?.shared) return;
    if (readTraceStatus(connection).status === 'truncated')
      this.#idle = setTimeout(() => this.close(), IDLE_MS).unref();
    else this.close();
  }
}

/** Opens a trace in this process for the duration of `work`. */
export async function withTraceQueries<T>(
  file: string,
  options: { readonly foreign: boolean },
  work: (ask: TraceQueryFunction) => Promise<T>,
): Promise<T> {
  const trace = openTrace(file, options);
  try {
    return await work((name, params) => Promise.resolve(trace.query(name, params)));
  } finally {
    trace.close();
  }
}
