/**
 * Writes findings (violations that the checks found) to an open trace. Only the process that has write access
 * to the file may do this: the recorder or, once recording has ended, a writer process.
 */
import type { NewFinding } from './model/queries/rows.ts';
import type { SqliteDatabase } from './sqlite.ts';

/** Writes findings, skipping duplicates from repeated checks. Returns the number of new findings. */
export function writeFindings(database: SqliteDatabase, findings: readonly NewFinding[]): number {
  const write = database.prepare(
    `INSERT INTO finding (rule, at_ns, event, text, detail)
    SELECT @rule, @atNs, @event, @text, @detail
    WHERE NOT EXISTS (SELECT 1 FROM finding WHERE rule = @rule AND event IS @event AND text = @text)`,
  );
  let written = 0;
  for (const { rule, atNs, event, text, events, lostWrites } of findings)
    written += write.run({ rule, atNs, event, text, detail: JSON.stringify({ events, lostWrites }) }).changes;
  return written;
}
