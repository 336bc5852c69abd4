/** Opens a trace and runs the queries in `TraceQueries`. Both the reader process and the CLI use it. */
import { getErrorMessage } from '../../runtime/error-message.ts';
import type { QueryResult, QueryName, QueryParams } from '../model/queries/queries.ts';
import { TraceConnection } from './connection.ts';
import { runQuery } from './queries/index.ts';
import { validateQueryResult } from './validate-result.ts';
import { createDamagedTraceError, toTraceOpenError } from './check-trace-file.ts';
import { findMalformedValue } from './find-malformed-value.ts';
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
      throw this.#explain(error, name, connection);
    } finally {
      this.#releaseIfShared();
    }
  }

  close(): void {
    clearTimeout(this.#idle);
    this.#connection?.close();
    this.#connection = undefined;
  }

  /** Returns the error to show for a failed query. It blames the file only if there is evidence of damage. */
  #explain(error: unknown, query: QueryName, { database }: TraceConnection): Error {
    if (isCorruption(error)) return toTraceOpenError(error, this.file);
    const failed = `The query "${query}" failed on ${this.file}: ${getErrorMessage(error).replace(/\.$/, '')}.`;
    // Both malformed data and a bug cause these errors, deep inside a query.
    if (!(error instanceof TypeError || error instanceof RangeError || error instanceof SyntaxError))
      return new Error(failed, { cause: error });
    let column: string | undefined;
    try {
      column = findMalformedValue(database);
    } catch (unreadable) {
      return toTraceOpenError(unreadable, this.file);
    }
    return column === undefined
      ? new Error(
          `${failed} No damage was found in the trace, so please report this as a bug in Quorum Lab.`,
          {
            cause: error,
          },
        )
      : createDamagedTraceError(this.file, `a value in ${column} is malformed`, { cause: error });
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

function isCorruption(error: unknown): boolean {
  return error instanceof Error && 'code' in error && /^SQLITE_(CORRUPT|NOTADB)/.test(String(error.code));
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
