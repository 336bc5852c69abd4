/** Reads the commands between which the results of a run lie: the end of the history of given logs, and the last step. */
import { parseRecordedCommand } from '../../model/commands/parse-recorded-command.ts';
import type { Nanoseconds } from '../../model/events.ts';
import type { TraceInfo } from '../../model/queries/queries.ts';
import type { SqliteDatabase } from '../../sqlite.ts';
import { buildOversizedValueCondition } from '../value-size.ts';

interface CommandRow {
  readonly name: string;
  readonly atNs: Nanoseconds;
  readonly command: string;
}

export function readRunBounds(database: SqliteDatabase): Pick<TraceInfo, 'lastStepNs' | 'givenLogs'> {
  // With min(), SQLite takes the other columns from the earliest row of each group.
  const rows = database
    .prepare(
      `SELECT body ->> '$.command.kind' AS name, min(at_ns) AS atNs, body -> '$.command' AS command
      FROM event INDEXED BY event_by_kind
      WHERE kind = 'operator' AND NOT ${buildOversizedValueCondition('body')} AND json_valid(body)
        AND body ->> '$.command.kind' IN ('build-logs', 'logs-built', 'end') GROUP BY name`,
    )
    .all() as CommandRow[];
  const find = (name: string): CommandRow | undefined => rows.find((row) => row.name === name);
  const [begun, built, end] = [find('build-logs'), find('logs-built'), find('end')];
  const command = begun && parseRecordedCommand(JSON.parse(begun.command) as object);
  return {
    ...(end && { lastStepNs: end.atNs }),
    ...(command?.kind === 'build-logs' && {
      givenLogs: { logs: command.logs, builtNs: built?.atNs ?? null },
    }),
  };
}
