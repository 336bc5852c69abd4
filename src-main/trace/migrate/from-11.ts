/** Migrates a trace from version 9, 10 or 11. These have the tables of version 12, but found elections, outages and differences between disks by older rules. */
import { markElectionsOutdated } from '../coverage-rows.ts';
import { replaceGroupChanges } from '../group-rows.ts';
import { markOutages } from '../model/group-outages.ts';
import { GROUP_CHANGES_MAX } from '../model/group-schema.ts';
import type { GroupOverview } from '../model/groups.ts';
import { MALFORMED_ROW_CONDITIONS } from '../reader/malformed-rows.ts';
import { readGroupOverview } from '../reader/read-groups.ts';
import { readOutages } from '../reader/rows.ts';
import { ElectionTableWriter } from '../recorder/election-rows.ts';
import type { SqliteDatabase } from '../sqlite.ts';

const lacks = (path: string, type: string): string => `json_type(body, '$.${path}') IS NOT '${type}'`;
const hasWrong = (path: string, type: string): string => `json_type(body, '$.${path}') <> '${type}'`;
const LACKS_VOTERS = `${lacks('configuration.voters', 'array')} OR ${lacks('configuration.outgoing', 'array')}`;

/** Matches an event that is valid JSON, but lacks a field without which elections cannot be detected. */
const IS_INCOMPLETE_EVENT = `body ->> '$.kind' IS NOT kind OR CASE kind
  WHEN 'run-started' THEN ${lacks('nodes', 'array')}
  WHEN 'role' THEN ${lacks('term', 'integer')}
  WHEN 'configuration' THEN ${LACKS_VOTERS}
  WHEN 'node-started' THEN json_type(body, '$.configuration') IS NOT NULL AND (${LACKS_VOTERS})
  WHEN 'fault-started' THEN ${lacks('parameters', 'object')} OR ${lacks('targets', 'array')}
    OR EXISTS (SELECT 1 FROM json_each(body, '$.targets') WHERE type <> 'text')
    OR ${hasWrong('confirmedBy', 'array')} OR ${hasWrong('parameters.messages', 'array')}
END`;

/**
 * Recomputes the elections, leaderless periods and outages, except in discarded time ranges, whose events are gone. A
 * damaged trace keeps its stored rows and is marked, so that it still opens and verification can report the
 * damage.
 *
 * @throws If the computation fails although the trace is not damaged.
 */
export function migrateFromVersion11(database: SqliteDatabase): void {
  try {
    // An incomplete fault would not fail the computation, but would be taken for a harmless one.
    if (hasRow(database, 'event', `kind = 'fault-started' AND (${IS_INCOMPLETE_EVENT})`))
      markElectionsOutdated(database);
    else database.transaction(() => new ElectionTableWriter(database, { deferDetection: true }).finish())();
  } catch (error) {
    const { code = '' } = error as { code?: string };
    const isFileError = /^SQLITE_(?!ERROR|CONSTRAINT|MISMATCH)/.test(code);
    if (isFileError || !isDamaged(database)) throw error;
    markElectionsOutdated(database);
  }
  correctSelectedRange(database);
  dropFalseDifferences(database);
}

/**
 * These versions compared the disks of a Paxos run with the value of the highest ballot, and those of any run with a
 * state that skips retries. After a violation of one of these rules, that is not the committed state. The disks are
 * gone, so such a finding stays only if the events also show that nodes committed different entries.
 */
function dropFalseDifferences(database: SqliteDatabase): void {
  database.exec(`DELETE FROM finding WHERE rule = 'state-machine-safety' AND event IS NULL
    AND EXISTS (SELECT 1 FROM finding WHERE rule IN ('safe-value', 'one-value-a-ballot', 'promises-kept', 'exactly-once'))
    AND NOT EXISTS (SELECT 1 FROM finding WHERE rule = 'state-machine-safety' AND event IS NOT NULL)`);
}

/** A trace has the events of only one range, so the outages of the other ranges cannot be recomputed. */
function correctSelectedRange(database: SqliteDatabase): void {
  let overview: GroupOverview | null;
  try {
    overview = readGroupOverview(database);
  } catch {
    return; // Verification reports the damaged overview.
  }
  if (overview === null) return;
  const { selected, changes, countsStalls, endNs } = overview;
  // These versions marked their outages as changes without a leader, and those may have been wrong.
  const kept = changes.filter(({ group, leader }) => !countsStalls || group !== selected || leader !== null);
  const outages = new Map([[selected, readOutages(database, GROUP_CHANGES_MAX)]]);
  replaceGroupChanges(database, markOutages(kept, outages, endNs));
}

function isDamaged(database: SqliteDatabase): boolean {
  return (
    Object.entries(MALFORMED_ROW_CONDITIONS).some(([table, condition]) =>
      hasRow(database, table, condition),
    ) || hasRow(database, 'event', IS_INCOMPLETE_EVENT)
  );
}

function hasRow(database: SqliteDatabase, table: string, condition: string): boolean {
  return database.prepare(`SELECT 1 FROM ${table} WHERE ${condition} LIMIT 1`).get() !== undefined;
}
