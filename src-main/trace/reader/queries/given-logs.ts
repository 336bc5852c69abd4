/** Reads whether a run started from given logs, and when it had built them. */
import { parseRecordedCommand } from '../../model/commands/parse-recorded-command.ts';
import type { Nanoseconds } from '../../model/events.ts';
import type { GivenLogsStart } from '../../model/given-logs-start.ts';
import type { SqliteDatabase } from '../../sqlite.ts';
import { buildOversizedValueCondition } from '../value-size.ts';

export function readGivenLogsStart(database: SqliteDatabase): GivenLogsStart | undefined {
  const find = database.prepare(
    `SELECT at_ns AS atNs, body -> '$.command' AS command FROM event INDEXED BY event_by_kind
    WHERE kind = 'operator' AND NOT ${buildOversizedValueCondition('body')} AND json_valid(body)
      AND body ->> '$.command.kind' = ? ORDER BY at_ns LIMIT 1`,
  );
  const read = (kind: string) => find.get(kind) as { atNs: Nanoseconds; command: string } | undefined;
  const begun = read('build-logs');
  const command = begun && parseRecordedCommand(JSON.parse(begun.command) as object);
  if (command?.kind !== 'build-logs') return undefined;
  return { logs: command.logs, builtNs: read('logs-built')?.atNs ?? null };
}
