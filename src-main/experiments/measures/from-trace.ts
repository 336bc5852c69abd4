/**
 * Computes measures (the quantities that an experiment reports) by running SQL queries on a trial's trace.
 */
import { getQuorumSize, readQuorums } from '../../trace/model/quorums.ts';
import { NODES_MAX } from '../../cluster/cluster-config.ts';
import type { SqliteDatabase } from '../../trace/sqlite.ts';
import type { MeasuredValue } from './measured-value.ts';
import { MEASURE_QUERIES, MEASURE_VIEWS_SQL } from './sql.ts';

/**
 * Returns the requested measures, with null for any that the trial has no value for. If the trial ended
 * before a measured duration was complete, the query gives a lower bound in the `…AtLeast` column instead.
 * Throws if no query defines one of the measures.
 */
export function readMeasuresFromTrace(
  trace: SqliteDatabase,
  ids: readonly string[],
): Record<string, MeasuredValue> {
  const missing = new Set(ids);
  const readings: Record<string, MeasuredValue> = {};
  if (missing.size === 0) return readings;
  createMeasureViews(trace);
  for (const query of MEASURE_QUERIES) {
    if (missing.size === 0) break;
    const statement = trace.prepare(query);
    const wanted = statement.columns().filter(({ name }) => missing.delete(name));
    if (wanted.length === 0) continue;
    const row = statement.get() as Readonly<Record<string, number | null>> | undefined;
    for (const { name } of wanted) {
      const atLeast = row?.[`${name}AtLeast`] ?? null;
      readings[name] = row?.[name] ?? (atLeast === null ? null : { atLeast });
    }
  }
  const [undefinedOne] = missing;
  if (undefinedOne !== undefined) throw new Error(`There is no SQL for the measure ${undefinedOne}.`);
  return readings;
}

/** Creates the views that the queries share, with the size of the run's commit quorum. */
export function createMeasureViews(trace: SqliteDatabase): void {
  trace.exec(MEASURE_VIEWS_SQL);
  const options = trace.prepare('SELECT options FROM run').pluck().get() as string;
  const { commit } = readQuorums(JSON.parse(options) as object);
  const insert = trace.prepare('INSERT INTO commit_quorum VALUES (?, ?)');
  for (let voters = 1; voters <= NODES_MAX; voters++) insert.run(voters, getQuorumSize(voters, commit));
}
