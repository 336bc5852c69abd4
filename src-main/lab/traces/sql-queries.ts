/** Runs the SQL that users write in the window, with at most one query per run. */
import type { RunId } from '../../api/contract.ts';
import type { ChildProcessReaper } from '../../processes/reaper.ts';
import { runSqlQuery } from '../../trace-tasks/sql-query.ts';
import { toJsonSqlResult, type SqlResult } from '../../trace/model/queries/sql.ts';
import type { CheckableTrace } from './trace-checks.ts';

interface RunningQuery {
  readonly runId: RunId;
  readonly aborted: AbortController;
  /** Settles when the reader has exited. Absent until the trace has been found. */
  exit?: Promise<unknown>;
}

export class SqlQueryManager {
  readonly #reaper: ChildProcessReaper;
  /** Includes cancelled queries whose reader has not exited yet. */
  readonly #running = new Set<RunningQuery>();

  constructor(reaper: ChildProcessReaper) {
    this.#reaper = reaper;
  }

  /**
   * Cancels the run's previous query and runs this one.
   *
   * @param find Returns the trace, or rejects with a user-facing message.
   */
  async run(
    runId: RunId,
    sql: string,
    rowsMax: number,
    find: () => Promise<CheckableTrace>,
  ): Promise<SqlResult> {
    void this.cancel(runId);
    const query: RunningQuery = { runId, aborted: new AbortController() };
    this.#running.add(query);
    try {
      const { file, name, foreign } = await find();
      const result = runSqlQuery(file, sql, this.#reaper, {
        name,
        foreign,
        rowsMax,
        signal: query.aborted.signal,
      });
      query.exit = result;
      return toJsonSqlResult(await result);
    } finally {
      this.#running.delete(query);
    }
  }

  /** Resolves when no query has the run's trace open. Call this before the file is closed, moved or removed. */
  async cancel(runId: RunId): Promise<void> {
    const queries = [...this.#running].filter((query) => query.runId === runId);
    for (const { aborted } of queries) aborted.abort();
    await Promise.allSettled(queries.flatMap(({ exit }) => (exit ? [exit] : [])));
  }

  async close(): Promise<void> {
    await Promise.all([...this.#running].map(({ runId }) => this.cancel(runId)));
  }
}
